// For every example, the web UI renders the same manifests as the native CLI. Its chart is the same too.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./browser.mjs";
import { captureDownload, waitForResult, chooseFromMenu, openTab } from "./user.mjs";

export const tests = {
  "every preset downloads the same manifests as rmq render": async ({ serve, open, rmq }) => {
    const { page } = await open((await serve()).url);
    await waitForResult(page);
    await openTab(page, "Install");
    await page.locator('.toggle [data-value="kubectl"]').click();
    const names = readdirSync(join(ROOT, "examples")).filter((name) => name.endsWith(".yaml"));
    assert.ok(names.length >= 6);
    for (const name of names) {
      await chooseFromMenu(page, `[data-example="${name.replace(".yaml", "")}"]`);
      await page.waitForTimeout(50);
      await waitForResult(page);
      const { bytes } = await captureDownload(page, () => page.getByRole("button", { name: "Download manifests.yaml" }).click());
      const expected = execFileSync(rmq, ["render", "-f", join(ROOT, "examples", name)], { stdio: ["ignore", "pipe", "ignore"] });
      assert.ok(bytes.equals(expected), name);
    }
  },

  "the first install method downloads the same chart as rmq render -o chart": async ({ serve, open, rmq, out, screenshot }) => {
    const { page } = await open((await serve()).url);
    await waitForResult(page);
    await openTab(page, "Install");
    // The second name gives paths that do not fit into a plain tar header.
    for (const [example, name] of [["load-balancers", "rocketmq"], ["production", "orders-of-the-european-web-shop-x"]]) {
      await chooseFromMenu(page, `[data-example="${example}"]`);
      await page.getByLabel("Name", { exact: true }).fill(name);
      await waitForResult(page);
      const { bytes } = await captureDownload(page, () => page.getByRole("button", { name: `Download ${name}-chart.tgz` }).click());
      const directory = mkdtempSync(join(out, "exported-"));
      execFileSync("tar", ["-xzf", "-", "-C", directory], { input: bytes });
      const expected = join(directory, "expected");
      execFileSync(rmq, ["render", name, "-f", join(ROOT, "examples", `${example}.yaml`), "-o", "chart", "--output-dir", expected], { stdio: "ignore" });
      execFileSync("diff", ["-r", join(directory, name), expected]);
      await screenshot(page, `install-chart-${example}`);
    }
  },
};
