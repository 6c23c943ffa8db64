// Keyboard navigation and screen reader support.
import assert from "node:assert/strict";
import { waitForResult, openTab, readValues } from "./user.mjs";

/** Returns the role and label of the focused element. */
function describeFocus(page) {
  return page.evaluate(() => {
    const element = document.activeElement;
    if (element === null || element === document.body) return "";
    const inner = element.shadowRoot?.activeElement ?? element;
    const label = inner.getAttribute("aria-label") ?? inner.labels?.[0]?.textContent ?? inner.textContent ?? "";
    return `${inner.getAttribute("role") ?? inner.localName} ${label.trim().slice(0, 60)}`;
  });
}

/** Presses `key` until the description of the focused element matches `pattern`. */
async function pressUntilFocused(page, key, pattern, maxPresses = 400) {
  for (let presses = 0; presses < maxPresses; presses += 1) {
    if (pattern.test(await describeFocus(page))) return;
    await page.keyboard.press(key);
  }
  assert.fail(`${key} does not lead to ${pattern}`);
}

export const tests = {
  "the wizard, a finding and its rule documentation are reachable by keyboard": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await waitForResult(page);
    await pressUntilFocused(page, "Tab", /button Setup wizard/);
    await page.keyboard.press("Enter");
    await pressUntilFocused(page, "Tab", /input Only clients in the same/);
    await page.keyboard.press("ArrowDown");
    await pressUntilFocused(page, "Tab", /button Generate values/);
    await page.keyboard.press("Enter");
    await waitForResult(page);
    assert.match(await describeFocus(page), /^section Result/, "the focus is lost with the questions");

    // The editor accepts input and does not trap the focus.
    await pressUntilFocused(page, "Shift+Tab", /textbox Values as YAML/);
    await page.keyboard.press("Control+Home");
    await page.keyboard.type("namesrv: {replicas: 1}\n");
    assert.match(await readValues(page), /^namesrv: \{replicas: 1\}\n/);
    await page.locator('[data-code="RMQ201"]').waitFor();
    await page.keyboard.press("Escape");
    await page.keyboard.press("Tab");
    assert.doesNotMatch(await describeFocus(page), /Values as YAML/, "the editor is a trap");

    await pressUntilFocused(page, "Tab", /^tab Manifests/);
    for (const name of ["CoreDNS", "Map", "Connect", "Plan", "Install"]) {
      await page.keyboard.press("ArrowRight");
      assert.match(await describeFocus(page), new RegExp(`^tab ${name}`));
    }
    await waitForResult(page);
    // The note is inside the editor, so it follows the editor's text in the tab order.
    await pressUntilFocused(page, "Shift+Tab", /^button Why/);
    await page.keyboard.press("Enter");
    const dialog = page.getByRole("dialog", { name: "About RMQ201" });
    await dialog.getByRole("heading", { name: /^RMQ201/ }).waitFor();
    await page.keyboard.press("Escape");
    await dialog.waitFor({ state: "detached" });
    assert.match(await describeFocus(page), /^button Why/, "the focus does not come back");
  },

  "the focus cycles through every region without a trap": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await waitForResult(page);
    for (const mode of ["Cluster", "Your manifests"]) {
      await page.getByRole("button", { name: mode, exact: true }).click();
      for (const name of await page.getByRole("tab").evaluateAll((tabs) => tabs.map((tab) => tab.firstChild.textContent))) {
        await openTab(page, name);
        await page.getByRole("tab", { name, exact: true }).focus();
        const visited = [];
        // Tab out of the document and back in, until the focus has completed a full cycle.
        for (let presses = 0; presses < 600 && visited.filter((description) => description.startsWith(`tab ${name}`)).length < 2; presses += 1) {
          await page.keyboard.press("Tab");
          visited.push(await describeFocus(page));
        }
        assert.ok(visited.filter((description) => description.startsWith(`tab ${name}`)).length === 2, `${mode}, ${name}: no way round after ${visited.length}: ${visited.slice(-5)}`);
        for (const pattern of [/^(textbox Values as YAML|textbox Manifests as YAML)/, /^tabpanel/, /^button Share/, /^button 中文/]) {
          assert.ok(visited.some((description) => pattern.test(description)), `${mode}, ${name}: ${pattern} is not reached: ${[...new Set(visited)].join("; ")}`);
        }
      }
    }
  },

  "findings are announced once typing pauses": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await waitForResult(page);
    await page.evaluate(() => {
      window.announcements = [];
      const live = document.querySelector('[aria-live="polite"]');
      new MutationObserver(() => window.announcements.push(live.textContent)).observe(live, { childList: true, characterData: true, subtree: true });
    });
    await page.getByRole("textbox", { name: "Values as YAML" }).focus();
    await page.keyboard.press("Control+End");
    await page.keyboard.type("\nbrokr: 1\n", { delay: 40 });
    await page.waitForFunction(() => window.announcements.some((text) => text.includes("1 error") && text.includes("brokr")));
    const announcements = await page.evaluate(() => window.announcements);
    assert.ok(announcements.length <= 2, `at nearly every key: ${announcements.join(" | ")}`);
  },
};
