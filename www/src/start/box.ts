/** The paste box below the values. It loads values, manifests or a config file that the user already has. */

import { button, h, prose, uniqueId } from "../dom";
import type { Context } from "../page/context";
import { Opener } from "../page/open";

export interface Starts {
  askQuestions(): void;
  /** Loads a text; `file` is absent if it was pasted or typed. */
  load(text: string, file?: string): void;
}

/** Returns the box. Files that are dropped on `pane` are loaded too. */
export function box(context: Context, pane: HTMLElement, { askQuestions, load }: Starts): HTMLElement {
  const { t } = context;
  const id = uniqueId("box");
  const opener = new Opener(context, load);
  opener.dropOn(pane);
  const submit = () => {
    load(field.value);
    field.value = "";
    go.hidden = true;
  };
  const go = button(t("boxGo"), submit, { hidden: true });
  const paste = (event: ClipboardEvent) => {
    const text = event.clipboardData?.getData("text/plain") ?? "";
    // After typing, a paste is only part of the text.
    if (field.value !== "" || text.trim() === "") return;
    event.preventDefault();
    load(text);
  };
  const input = () => (go.hidden = field.value.trim() === "");
  const field: HTMLTextAreaElement = h("textarea", { id, rows: 1, spellcheck: "false", autocapitalize: "off", placeholder: t("boxHint"), on: { paste, input } });
  return h("div", { class: "box" },
    h("label", { for: id }, h("strong", {}, t("boxTitle")), " ", ...prose(t("boxTakes"))), field,
    h("div", { class: "actions" }, go, opener.element, button(t("questions"), askQuestions)), opener.refusal);
}
