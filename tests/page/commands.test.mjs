// What the tab Install says; the scenario `commands` of e2e types it into a shell.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./browser.mjs";
import { begin, downloaded, fresh, menu, paste, tab } from "./user.mjs";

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
    await begin(page);
    const values = readFileSync(join(ROOT, "tests/e2e/values/commands.yaml"), "utf8");
    await paste(page, "Values as YAML", values);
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
      const steps = [...(word === "argocd" ? [] : await commands(page, "before")), ...(await commands(page, "apply")), ...tried];
      assert.ok(steps.length > 1 && steps.every((step) => step.trim() !== ""), word);
      ways.push({ word, namespace, steps, files: await files(page, folder) });
    }
    writeFileSync(join(folder, "commands.json"), JSON.stringify({ name: "orders", values, ways }, null, 2));
    // Every file that a step names is offered, and the programs lead to where they are.
    assert.deepEqual(ways.map((way) => Object.keys(way.files)), [
      ["manifests.yaml", "smoke-test.yaml"], ["values.yaml"], ["values.yaml"], ["manifests.yaml", "values.yaml", "application.yaml"]]);
    assert.match(ways[3].files["application.yaml"], /^kind: Application$/m);
    const chart = ways[1].steps.join().match(/rocketmq-\S+\.tgz/)[0];
    execFileSync("tar", ["-xzf", join(folder, chart), "-C", out]);
    execFileSync("diff", ["-r", "-x", ".helmignore", join(out, "rocketmq"), join(ROOT, "charts/rocketmq")]);
    for (const [word, name] of [["helm3", "Where to get rmq"], ["helm4", /^Where to get rmq-post-renderer-/]]) {
      await choose(page, word);
      await page.getByRole("button", { name }).click();
      await page.getByRole("dialog").getByRole("listitem").getByText(/^rmq-post-renderer-/).waitFor();
      await page.keyboard.press("Escape");
    }
  },

  "a change tells what it does, also to what kubectl prints": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await begin(page);
    await tab(page, "Change");
    await page.locator("#panel").getByText("Nothing changes.").waitFor();
    await paste(page, "Values as YAML", "broker: {groups: 2}\n");
    await page.locator("#panel").getByText("A broker group is added.").waitFor();
    await page.getByRole("button", { name: "This is what runs now" }).click();
    await paste(page, "Values as YAML", "broker: {groups: 1}\n");
    await page.locator("#panel").getByText(/^Brokers are removed, and their unconsumed messages stay/).waitFor();
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.locator("#panel").getByRole("button", { name: "Open a file" }).click()]);
    await chooser.setFiles({ name: "web.yaml", mimeType: "text/yaml", buffer: Buffer.from("apiVersion: v1\nkind: Service\nmetadata: {name: web}\n") });
    await page.locator("#panel").getByText("These two do not describe the same cluster").waitFor();
  },

  "folders are made by a block for each node": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url);
    await begin(page);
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
    await begin(page);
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
