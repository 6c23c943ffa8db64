// What is given to a colleague: the card for those who connect, and links.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ROOT } from "./browser.mjs";
import { bring, CLIPBOARD, copiedLink, downloaded, fresh, menu, tab, values } from "./user.mjs";

/** Returns what the card offers to copy, by its titles. */
function card(page) {
  return page.locator(".reach h3").evaluateAll((all) => Object.fromEntries(all.map((title) => [title.textContent, title.nextElementSibling.querySelector("pre").textContent])));
}

export const tests = {
  "the card has a link of its own, which takes nothing away": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url, CLIPBOARD);
    await fresh(page);
    await menu(page, '[data-example="three-nodes"]');
    await tab(page, "Connect");
    await page.getByRole("button", { name: "outside of Kubernetes", pressed: true }).waitFor();
    await fresh(page);
    const shown = await card(page);
    assert.equal(shown["Name servers"], "192.168.1.176:29870;192.168.1.177:29871;192.168.1.178:29872");
    assert.equal(shown["TCP ports that the firewall must let through"], "29870, 29871, 29872, 30011, 30015, 30019");
    assert.match(shown["Lines for the hosts file"], /^192\.168\.1\.176 rocketmq-broker-0\n/);
    await page.getByRole("button", { name: "Copy a link for a colleague" }).click();
    const link = await copiedLink(page);
    await menu(page, '[data-example="standalone"]');
    const own = await values(page);
    await page.goto("about:blank");
    await page.goto(link);
    await page.getByRole("button", { name: "outside of Kubernetes", pressed: true }).waitFor();
    await fresh(page);
    assert.deepEqual(await card(page), shown);
    assert.equal(await page.getByRole("textbox", { name: "Values as YAML" }).count(), 0);
    await shot(page, "card");
    await page.getByLabel("Language").selectOption("go");
    await page.getByRole("button", { name: "Show the whole cluster" }).click();
    await page.locator(".map [data-node=node3]").waitFor();
    await page.goto("about:blank");
    await page.goto(link.split("#")[0]);
    await fresh(page);
    assert.equal(await values(page), own);
  },

  "the test of the card runs, and an address in it stays text": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    const manifests = readFileSync(join(ROOT, "tests/data/lint/healthy-outside.yaml"), "utf8");
    await bring(page, manifests.replaceAll("mq-namesrv", () => "a'$(echo)b"));
    await page.getByRole("tab", { name: "Report" }).waitFor();
    await tab(page, "Connect");
    await page.getByRole("button", { name: "in the namespace of the cluster" }).click();
    await fresh(page);
    const test = (await card(page))["A test, from where the program runs"];
    assert.match(execFileSync("sh", ["-c", `nc() { echo "$2 $3"; }; ${test}`], { encoding: "utf8" }), /^a'\$\(echo\)b\.shop\.svc\.cluster\.local 9876$/m);
  },

  "what Share says goes away": async ({ serve, open }) => {
    const { page } = await open((await serve()).url, { ...CLIPBOARD, prepare: (page) => page.clock.install() });
    await fresh(page);
    await page.getByRole("button", { name: "Share" }).click();
    assert.equal(await copiedLink(page), page.url());
    await page.clock.fastForward(12_000);
    await page.getByText("The link is copied").waitFor({ state: "detached" });
  },

  "one file says that its link serves nobody else, and offers the values": async ({ open, file }) => {
    const { page } = await open(pathToFileURL(file).href, { prepare: (page) => page.clock.install() });
    await fresh(page);
    await page.clock.pauseAt(Date.now() + 600_000);
    await page.getByRole("button", { name: "Share" }).click();
    await page.getByText("works for nobody else").waitFor();
    const { bytes } = await downloaded(page, () => page.getByRole("button", { name: "Download values.yaml" }).click());
    assert.equal(bytes.toString(), await values(page));
  },
};
