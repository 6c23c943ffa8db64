// The map of values: what it shows, and what happens on it when nodes die or are only examples.
import assert from "node:assert/strict";
import { begin, fresh, menu, NODES, tab, textOf, values } from "./user.mjs";

export const tests = {
  "the map shows the cluster, what a loss costs, and leads on": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url);
    await begin(page);
    await menu(page, '[data-example="by-address"]');
    await fresh(page);
    const picture = page.locator(".map");
    const gone = () => picture.locator(".gone").evaluateAll((all) => all.map((one) => one.dataset.pod ?? one.dataset.node));
    await page.locator(".outcome").getByText("producers resume within 20 s, and no acknowledged message is lost").waitFor();
    // A node is taken away on the map, and the link has it.
    await picture.getByRole("button", { name: /^node2/ }).click();
    await page.locator(".outcome").getByText("If node2 fails").waitFor();
    assert.deepEqual((await gone()).sort(), ["node2", "rocketmq-broker-1", "rocketmq-controller-1", "rocketmq-namesrv-1"]);
    await shot(page, "map-without-node2");
    await page.getByRole("button", { name: "Share" }).click();
    await page.waitForFunction(() => location.hash.startsWith("#s="));
    const other = await open(page.url());
    await other.page.locator(".outcome").getByText("If node2 fails").waitFor();
    // A second one may be one too many, and can be given back. Firefox presses no buttons behind another window.
    await page.bringToFront();
    await page.locator('.loss [data-value="node3"]').press("Enter");
    await page.locator(".outcome").getByText("If node2 and node3 fail: producers cannot send").waitFor();
    await page.keyboard.press("Enter");
    await page.locator(".outcome").getByText("If node2 fails:").waitFor();
    await page.keyboard.press("Enter");
    // What is off stands above the map, clients there say that nothing is sent, and one click brings all back.
    await page.locator(".off").getByText("2 are off: node2, node3.").waitFor();
    assert.equal(await picture.locator("[data-from].bad").count(), 4);
    assert.equal(await picture.locator(".won").count(), 0);
    await shot(page, "map-without-two");
    await page.getByRole("button", { name: "Switch all on again" }).click();
    await page.locator(".off").waitFor({ state: "hidden" });
    assert.deepEqual(await gone(), []);
    // Its parts lead to what they stand for.
    await picture.getByRole("button", { name: /^Outside Kubernetes/ }).press("Enter");
    await page.getByRole("button", { name: "outside of Kubernetes", pressed: true }).waitFor();
    await tab(page, "Map");
    await picture.getByRole("button", { name: /^broker-1/ }).click();
    await page.getByRole("textbox", { name: "Manifest of StatefulSet/rocketmq-broker" }).waitFor();
  },

  "when a node dies, the master moves and clients are red for a moment": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url);
    await begin(page);
    const node = page.locator(".map").getByRole("button", { name: /^node 2/ });
    await page.getByText("Select a node to see what happens").waitFor();
    // The moment of the change is short, so what moves is noted as it begins.
    await page.locator(".map").evaluate(({ shadowRoot }) => {
      new MutationObserver(() => (window.moved ??= shadowRoot.getAnimations().map(({ effect }) => effect.target.getAttribute("class")))).observe(shadowRoot, { childList: true });
    });
    await node.click();
    await page.locator(".off").getByText("node 2 is off. Producers resume within 20 s").waitFor();
    await page.locator(".map [data-from=same-namespace]").getByText("goes on after 6 s, at most 20").waitFor();
    assert.deepEqual(await page.locator(".map :is(.won, .lost)").allTextContents(), ["new master", "was master"]);
    assert.deepEqual([...new Set(await page.evaluate(() => window.moved))].sort(), ["good back", "won"]);
    await shot(page, "map-without-any");
  },

  "one machine is one node, and no note makes brokers wait for more": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url);
    await begin(page, ["I only try it out, on one machine"]);
    assert.equal(await page.locator(".map [data-node]").count(), 1);
    assert.equal(await page.locator(".map [data-pod^=rocketmq-broker-]").count(), 3);
    await shot(page, "map-one-machine");
    for (const set = page.getByRole("button", { name: "Set it" }); ; ) {
      await page.waitForTimeout(700);
      if ((await set.count()) === 0) break;
      await set.first().click();
      await fresh(page);
    }
    await tab(page, "Manifests");
    await fresh(page);
    assert.doesNotMatch(await textOf(page, "Manifest of All objects"), /requiredDuringScheduling/);
  },

  "example addresses wait for those of the reader": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url);
    await begin(page, ["Also programs outside that can reach the machines"]);
    assert.equal(await page.locator(".good").count(), 0);
    await shot(page, "map-examples");
    for (const name of ["Install", "Connect", "Map"]) {
      await tab(page, name);
      await fresh(page);
      assert.ok(await page.locator(".todo").isVisible(), name);
      assert.equal(await page.locator(".good, .verdict.works").count(), 0, name);
    }
    await page.getByLabel(/^First, your own nodes/).fill(NODES);
    await page.locator(".map [data-node=work1]").getByText("10.0.0.1").waitFor();
    await fresh(page);
    assert.match(await values(page), /- name: work1\n *address: "?10\.0\.0\.1"?\n/);
    assert.ok((await page.locator(".map [data-from].good").count()) > 0);
    assert.equal(await page.locator(".todo").isVisible(), false);
    assert.doesNotMatch(await values(page), /name: (head|old)|192\.168/);
  },

  "names of examples wait too, unless they are those of the reader": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await begin(page, ["On the disks of the machines"]);
    assert.equal(await page.locator(".good").count(), 0);
    await page.getByRole("button", { name: "These are my nodes" }).click();
    await page.locator(".map [data-from=same-namespace].good").waitFor();
    await page.locator(".strip .good").waitFor();
  },
};
