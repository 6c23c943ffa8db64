// What a first-time visitor sees: the Manifests tab, and the CoreDNS tab.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./browser.mjs";
import { waitForResult, replaceEditorText, openTab, editorText, readValues, waitFor } from "./user.mjs";

/** Asserts that a line of the panel is inside the viewport, without scrolling. */
async function assertInViewport(page, text) {
  const { y, height } = await page.locator("#panel .cm-line", { hasText: text }).first().boundingBox();
  assert.ok(y >= 0 && y + height <= page.viewportSize().height, `${text} is at ${y} px`);
}

export const tests = {
  "manifests and the CoreDNS snippet are visible without scrolling, at 1440 and 390 px, in both languages": async ({ serve, open, screenshot }) => {
    const { url } = await serve();
    for (const [locale, width, height] of [["en-US", 1440, 900], ["en-US", 390, 844], ["zh-CN", 1440, 900], ["zh-CN", 390, 844]]) {
      const { page, close } = await open(url, { locale, viewport: { width, height } });
      await waitForResult(page);
      await assertInViewport(page, "kind: ServiceAccount");
      assert.equal(await page.locator(".strip button:not(.info)").count(), 0, "the opening example has warnings");
      assert.equal(await page.locator(".box textarea").isVisible(), width === 1440);
      assert.ok(await page.getByRole("tablist").evaluate((list) => list.scrollWidth <= list.clientWidth), "the tabs do not fit");
      await screenshot(page, `opening-${locale}-${width}`);
      await openTab(page, "CoreDNS");
      await assertInViewport(page, "192.168.1.178 rocketmq-broker-2");
      await screenshot(page, `snippet-${locale}-${width}`);
      await close();
    }
  },

  "the agent's base64 jar is folded in the viewer but kept in the text": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await waitForResult(page);
    const row = page.getByRole("button", { name: /^ConfigMap rocketmq-agent-/ }).first();
    const label = `Manifest of ${await row.getAttribute("data-key")}`;
    await row.click();
    await waitForResult(page);
    await page.getByRole("textbox", { name: label }).press("Control+End");
    await page.locator("#panel .cm-line", { hasText: 'rmq-agent.jar: "…"' }).waitFor();
    const base64 = (await editorText(page, label)).split("rmq-agent.jar: ")[1].replaceAll(/[\s"\\]/g, "");
    assert.ok(Buffer.from(base64, "base64").equals(readFileSync(join(ROOT, "agent/rmq-agent.jar"))));
  },

  "the CoreDNS tab explains why no entries are needed, and can switch brokers to advertised names": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    const example = (name) => readFileSync(join(ROOT, `examples/${name}.yaml`), "utf8");
    await openTab(page, "CoreDNS");
    for (const [text, reason] of [
      [example("minimal"), "their Service names"],
      [example("standalone"), "their Service names"],
      ["nodes: [{name: a}, {name: b}]\nbroker: {replicas: 5, port: 10911}\n", "their Service names"],
      [example("host-network"), "the addresses of their nodes"],
      [example("load-balancers"), "the addresses of their load balancers"],
      ["external:\n  type: loadBalancer\n  domain: mq.test\n", "ExternalDNS creates their records"],
    ]) {
      await replaceEditorText(page, "Values as YAML", text);
      await page.locator("#panel").getByText(reason).waitFor();
      await waitForResult(page);
      assert.equal(await page.locator("#panel").getByRole("button").count(), 1);
      await page.getByRole("button", { name: "Switch to advertised names" }).click();
      await waitFor(async () => (await readValues(page)) !== text, "the edit");
      await page.locator('#panel:not([data-state="pending"])').waitFor();
      assert.equal(await page.locator(".strip").getAttribute("data-errors"), "0", await readValues(page));
      assert.match(await editorText(page, "Cluster CoreDNS"), /192\.168\.1\.176 rocketmq-broker-0/);
      assert.deepEqual(await page.locator(".strip button.warning").allTextContents(), text.includes("type: local") ? [] : [" 1 warning"], "only RMQ501 may remain");
    }
  },

  "a link from an earlier version restores its full state": async ({ serve, open }) => {
    const state = { values: "broker:\n  groups: 2\n", stream: "kind: List\n" };
    const fragment = readFileSync(join(ROOT, "tests/stored/share-link.txt"), "utf8").trim();
    const { page } = await open(`${(await serve()).url}${fragment}`);
    await page.locator('.map .gone[data-pod="orders-broker-1"]').waitFor();
    assert.deepEqual([await readValues(page), await page.getByLabel("Namespace", { exact: true }).inputValue()], [state.values, "shop"]);
    await openTab(page, "Plan");
    await page.getByText("Baseline: the values in the link").waitFor();
    await page.locator("#panel").getByText("No changes.").waitFor();
    await page.getByRole("button", { name: "Your manifests" }).click();
    assert.deepEqual([await editorText(page, "Manifests as YAML"), await page.getByLabel("Harden").isChecked()], [state.stream, false]);
  },
};
