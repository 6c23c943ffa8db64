/** Modal dialogs, including the one for a rule's documentation. */

import { setChildren, h } from "../dom";
import type { AppContext } from "../page/context";
import { hasRulePage, loadRulePage } from "./pages";

export { hasRulePage };

export async function openRuleDialog(context: AppContext, code: string): Promise<void> {
  const { t, language } = context;
  const body = h("div", { class: "markdown" }, h("p", {}, t("loading")));
  showModal(context, t("rulePage", code), body);
  try {
    const [{ renderMarkdown }, page] = await Promise.all([import("./markdown"), loadRulePage(code, language)]);
    setChildren(body, ...renderMarkdown(page));
  } catch {
    setChildren(body, h("p", {}, t("rulePageFailed")));
  }
}

export function showModal({ t }: AppContext, title: string, body: HTMLElement): void {
  const close = h("button", { type: "button", on: { click: () => dialog.close() } }, t("close"));
  const dialog: HTMLDialogElement = h("dialog", { class: "rule", "aria-label": title, on: { close: () => dialog.remove() } }, close, body);
  document.body.append(dialog);
  dialog.showModal();
}
