// Audits every tab with axe-core and takes a screenshot. Labels depend on the language, and contrast depends on the
// theme, so two runs cover both.
import assert from "node:assert/strict";
import { AXE_SCRIPT } from "./browser.mjs";
import { waitForResult, replaceEditorText, editorText } from "./user.mjs";

const TABS = { cluster: ["manifests", "dns", "map", "connect", "plan", "install"], "post-render": ["map", "connect", "changes", "report"] };

/** Returns the violations that axe-core finds, each with its selector. */
async function findViolations(page) {
  await page.addScriptTag({ path: AXE_SCRIPT }).catch(() => undefined);
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(await import("node:fs").then(({ readFileSync }) => readFileSync(AXE_SCRIPT, "utf8")));
  const { violations } = await page.evaluate(() => window.axe.run(document));
  return violations.flatMap(({ id, nodes }) => nodes.map(({ target, failureSummary }) => `${id}: ${target.flat().join(" ")}: ${failureSummary}`));
}

async function auditAllTabs({ serve, open, screenshot }, locale, colorScheme) {
  // Bypass the page's CSP, which would block the injected axe-core script.
  const { page } = await open((await serve()).url, { locale, colorScheme, bypassCSP: true });
  const name = (view) => `${view}-${locale.slice(0, 2)}-${colorScheme}`;
  await page.getByRole("button", { name: locale.startsWith("zh") ? "配置向导" : "Setup wizard" }).click();
  await page.locator('[value="balancers"]').check();
  const violations = (await findViolations(page)).map((line) => `questions: ${line}`);
  await screenshot(page, name("questions"));
  await page.goBack();
  // Without its local volumes, the initial example has a warning.
  const label = locale.startsWith("zh") ? "YAML 形式的 values" : "Values as YAML";
  await replaceEditorText(page, label, (await editorText(page, label)).split("\nbroker:")[0]);
  for (const [mode, tabs] of Object.entries(TABS)) {
    if (mode === "post-render") {
      await page.getByRole("button", { name: locale.startsWith("zh") ? "已有的清单" : "Your manifests" }).click();
      const stream = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: rocketmq-broker\nspec:\n  serviceName: b\n  selector: {matchLabels: {app: b}}\n  template:\n    metadata: {labels: {app: b}}\n    spec:\n      containers:\n      - name: broker\n        image: apache/rocketmq:4.9.7\n        command: [sh, mqbroker]\n        ports: [{containerPort: 10911}]\n";
      await replaceEditorText(page, locale.startsWith("zh") ? "YAML 清单" : "Manifests as YAML", stream);
    }
    for (const tab of tabs) {
      await page.locator(`#tab-${tab}`).click();
      await waitForResult(page);
      await page.locator(".input-place .note").first().waitFor();
      violations.push(...(await findViolations(page)).map((line) => `${mode} ${tab}: ${line}`));
      await screenshot(page, name(`${mode}-${tab}`));
    }
    if (mode === "cluster") {
      await page.getByRole("button", { name: locale.startsWith("zh") ? "表单" : "Form", exact: true }).click();
      await page.locator(".field").first().waitFor();
      violations.push(...(await findViolations(page)).map((line) => `form: ${line}`));
      await screenshot(page, name("form"));
      await page.getByRole("button", { name: "YAML", exact: true }).click();
      await page.locator('[data-code="RMQ501"]').getByRole("button", { name: locale.startsWith("zh") ? "原因" : "Why" }).click();
      await page.getByRole("dialog").getByRole("heading", { name: "RMQ501 unpinned-address" }).waitFor();
      violations.push(...(await findViolations(page)).map((line) => `page of a rule: ${line}`));
      await screenshot(page, name("rule"));
      await page.getByRole("dialog").getByRole("button").click();
    }
  }
  assert.deepEqual([...new Set(violations)], []);
}

export const tests = {
  "no violations in English with the light theme": (fixtures) => auditAllTabs(fixtures, "en-US", "light"),
  "no violations in Chinese with the dark theme": (fixtures) => auditAllTabs(fixtures, "zh-CN", "dark"),
};
