// What the tab Install says; the scenario `commands` of e2e types it into a shell.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import { ROOT } from "./browser.mjs";
import { bring, downloaded, fresh, menu, paste, tab, values, waitFor } from "./user.mjs";

/** The e2e scenario unpacks the package of the Helm 4 plugin, in place of `cargo xtask install`. */
const PLUGIN = "mkdir -p ~/.local/share/rmq/helm4 && tar -xzf rmq-post-renderer-*.tgz -C ~/.local/share/rmq/helm4";

const WAYS = ["kubectl", "helm3", "helm4", "argocd"];

/** Chooses a tool. */
async function choose(page, word) {
  await page.locator(`.toggle [data-value="${word}"]`).click();
  await page.locator(`.steps[data-way="${word}"]`).waitFor();
}

/** Returns the commands that the page shows for these phases. */
async function commands(page, ...phases) {
  const found = await Promise.all(phases.map((phase) => page.locator(`[data-phase="${phase}"] pre code`).allTextContents()));
  return found.flat();
}

/** Saves what the page offers for the commands, by the names of the files; the chart goes into a folder. */
async function files(page, folder) {
  const saved = {};
  for (const button of await page.locator(".steps").getByRole("button", { name: /^Download / }).all()) {
    const { name, bytes } = await downloaded(page, () => button.click());
    if (name.endsWith(".tgz")) writeFileSync(join(folder, name), bytes);
    else saved[name] = bytes.toString();
  }
  return saved;
}

export const tests = {
  "every tool, each for a namespace of its own": async ({ serve, open, out }) => {
    const { page } = await open((await serve()).url);
    await fresh(page);
    const text = readFileSync(join(ROOT, "tests/e2e/values/commands.yaml"), "utf8");
    await paste(page, "Values as YAML", text);
    await page.getByLabel("Name", { exact: true }).fill("orders");
    await tab(page, "Install");
    await fresh(page);
    const found = await page.locator("#panel .toggle button").evaluateAll((buttons) => buttons.map((button) => button.dataset.value));
    assert.deepEqual(found, WAYS);
    const [ways, folder] = [[], join(out, "commands")];
    mkdirSync(folder);
    for (const word of WAYS) {
      const namespace = `shop-${word}`;
      await page.getByLabel("Namespace", { exact: true }).fill(namespace);
      await choose(page, word);
      await page.locator(".steps").filter({ hasText: namespace }).waitFor();
      await fresh(page);
      // A shell of the tests cannot follow logs or forward ports; Helm's own test it can run.
      const tried = (await commands(page, "try")).filter((text) => /^helm test| smoke-test.yaml/.test(text))
        .map((text) => text.split("\n").filter((line) => !line.includes(" logs ")).join("\n"));
      const steps = [...(word === "helm4" ? [PLUGIN] : []), ...(word === "argocd" ? [] : await commands(page, "before")), ...(await commands(page, "apply")), ...tried];
      assert.ok(steps.length > 1 && steps.every((step) => step.trim() !== ""), word);
      ways.push({ word, namespace, steps, files: await files(page, folder) });
    }
    writeFileSync(join(folder, "commands.json"), JSON.stringify({ name: "orders", values: text, ways }, null, 2));
    // Every file that a step names is offered, and the programs lead to where they are.
    assert.deepEqual(ways.map((way) => Object.keys(way.files)), [
      ["manifests.yaml", "smoke-test.yaml"], ["values.yaml"], ["values.yaml"], ["manifests.yaml", "values.yaml", "application.yaml"]]);
    assert.match(ways[3].files["application.yaml"], /^kind: Application$/m);
    const chart = ways[1].steps.join().match(/rocketmq-\S+\.tgz/)[0];
    execFileSync("tar", ["-xzf", join(folder, chart), "-C", out]);
    execFileSync("diff", ["-r", "-x", ".helmignore", join(out, "rocketmq"), join(ROOT, "charts/rocketmq")]);
    for (const word of ["helm3", "helm4"]) {
      await choose(page, word);
      await page.getByRole("button", { name: "Where to get rmq" }).click();
      await page.getByRole("dialog").locator("pre", { hasText: "cargo xtask install" }).waitFor();
      await page.keyboard.press("Escape");
    }
  },

  "the plan compares with the values as they were loaded, also after a reload": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    const panel = page.locator("#panel");
    await bring(page, "broker: {groups: 1} # old\n");
    await waitFor(async () => (await values(page)).includes("# old"), "the pasted values");
    await paste(page, "Values as YAML", "broker: {groups: 2}\n");
    await tab(page, "Plan");
    await panel.getByText("A broker group is added.").waitFor();
    // Share puts a link into the address bar. The link has no baseline, but the reload keeps it.
    await page.getByRole("button", { name: "Share" }).click();
    assert.doesNotMatch(inflateRawSync(Buffer.from(page.url().split("#s=")[1], "base64url")).toString(), /# old/);
    await page.reload();
    await panel.getByText("A broker group is added.").waitFor();
    await panel.getByText("Baseline: the values that you pasted").waitFor();
    await panel.locator(".cm-deletedChunk", { hasText: "# old" }).waitFor();
    await page.getByRole("button", { name: "Use the current values as baseline" }).click();
    await paste(page, "Values as YAML", "broker: {groups: 1}\n");
    await panel.getByText(/^Brokers are removed, and their unconsumed messages stay/).waitFor();
    await menu(page, '[data-example="standalone"]');
    await panel.getByText("Nothing changes.").waitFor();
    await panel.locator('input[type="file"]').setInputFiles({ name: "web.yaml", mimeType: "text/yaml", buffer: Buffer.from("apiVersion: v1\nkind: Service\nmetadata: {name: web}\n") });
    await panel.getByText("These two do not describe the same cluster").waitFor();
    await panel.getByText("Baseline: web.yaml").waitFor();
  },

  "folders are made by a block for each node": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url);
    await fresh(page);
    await menu(page, '[data-example="by-address"]');
    await tab(page, "Install");
    await fresh(page);
    const blocks = (await commands(page, "before")).filter((text) => text.includes("mkdir"));
    assert.equal(blocks.length, 3);
    for (const line of blocks.join("\n").split("\n")) assert.match(line, /^mkdir -p \/var\/lib\/rocketmq\/\S+ && chown 3000:3000 \S+$/);
    await page.locator("#panel").getByText("On node2", { exact: true }).waitFor();
    await shot(page, "install-folders");
  },

  "what is copied is what is shown": async ({ serve, open }) => {
    const { page } = await open((await serve()).url, { permissions: ["clipboard-read", "clipboard-write"] });
    await fresh(page);
    await menu(page, '[data-example="accounts"]');
    await tab(page, "Install");
    await fresh(page);
    for (const word of WAYS) {
      await choose(page, word);
      const shown = await commands(page, "before", "apply", "try");
      const isSecret = (text) => /^kubectl -n default create secret generic rocketmq-admin /.test(text);
      assert.ok((await commands(page, "before")).some(isSecret), "Pods wait for Secrets");
      for (const [index, text] of shown.entries()) {
        await page.locator(".steps .command").nth(index).getByRole("button").click();
        await page.waitForFunction(async (text) => (await navigator.clipboard.readText()) === text, text);
      }
    }
  },
};
