// For every example, the web UI renders the same manifests as the native CLI.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./browser.mjs";
import { captureDownload, waitForResult, chooseFromMenu, openTab } from "./user.mjs";

export const tests = {
  "every preset downloads the same manifests as rmq render": async ({ serve, open, rmq }) => {
    const { page } = await open((await serve()).url);
    await waitForResult(page);
    await openTab(page, "Install");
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
};
