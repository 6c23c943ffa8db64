/** Modal dialogs, such as the one with the page of a rule. */

import { fill, h } from "../dom";
import type { Context } from "../page/context";
import { hasPage, pageOf } from "./pages";

export { hasPage };

/** Opens the page of a rule. */
export async function open(context: Context, code: string): Promise<void> {
  const { t, language } = context;
  const body = h("div", { class: "markdown" }, h("p", {}, t("loading")));
  modal(context, t("rulePage", code), body);
  try {
    const [{ rendered }, page] = await Promise.all([import("./markdown"), pageOf(code, language)]);
    fill(body, ...rendered(page));
  } catch {
    fill(body, h("p", {}, t("rulePageFailed")));
  }
}

export function modal({ t }: Context, title: string, body: HTMLElement): void {
  const close = h("button", { type: "button", on: { click: () => dialog.close() } }, t("close"));
  const dialog: HTMLDialogElement = h("dialog", { class: "rule", "aria-label": title, on: { close: () => dialog.remove() } }, close, body);
  document.body.append(dialog);
  dialog.showModal();
}
