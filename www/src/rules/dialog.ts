/** Modal dialogs, including the one for a rule's documentation. */

import { fill, h } from "../dom";
import type { Context } from "../page/context";
import { hasPage, loadRulePage } from "./pages";

export { hasPage };

export async function openRuleDialog(context: Context, code: string): Promise<void> {
  const { t, language } = context;
  const body = h("div", { class: "markdown" }, h("p", {}, t("loading")));
  showModal(context, t("rulePage", code), body);
  try {
    const [{ renderMarkdown: rendered }, page] = await Promise.all([import("./markdown"), loadRulePage(code, language)]);
    fill(body, ...rendered(page));
  } catch {
    fill(body, h("p", {}, t("rulePageFailed")));
  }
}

export function showModal({ t }: Context, title: string, body: HTMLElement): void {
  const close = h("button", { type: "button", on: { click: () => dialog.close() } }, t("close"));
  const dialog: HTMLDialogElement = h("dialog", { class: "rule", "aria-label": title, on: { close: () => dialog.remove() } }, close, body);
  document.body.append(dialog);
  dialog.showModal();
}
