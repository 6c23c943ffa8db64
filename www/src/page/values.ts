/** The left side in cluster mode: the values as YAML or as a form, with what is wrong under the line that causes it. */

import { button, fill, h, icon, iconButton, toggle } from "../dom";
import type { Finding } from "../engine/protocol";
import { download } from "../files";
import { Form } from "../form/form";
import type { MessageKey } from "../i18n/index";
import { hasExampleDomain, hasExamples } from "../nodes/examples";
import { note } from "../notes/note";
import { PRESETS } from "../presets";
import { box, type Starts } from "../start/box";
import type { State, View } from "../state/state";
import { VALUES, type Context } from "./context";
import type { Preview } from "./preview";
import { Strip } from "./strip";

export interface FileActions extends Starts {
  loadExample(text: string): void;
  startOver(): void;
}

/** While somebody types, notes come only after this pause: lines must not jump at every key. */
const PAUSE = 500;

export class ValuesPane {
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #form: Form;
  readonly #body = h("div", { class: "body" });
  readonly #undo: HTMLButtonElement;
  readonly #redo: HTMLButtonElement;
  readonly #strip: Strip;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(context: Context, actions: FileActions) {
    this.#context = context;
    const { t, editor, store } = context;
    this.#form = new Form(context);
    this.#strip = new Strip(context, editor);
    this.#undo = iconButton(t("undo"), "undo", () => editor.undo());
    this.#redo = iconButton(t("redo"), "redo", () => editor.redo());
    editor.label(t("yamlLabel"), t("yamlKeys"));
    const views = [{ value: "yaml", label: t("viewYaml") }, { value: "form", label: t("viewForm") }];
    const view = toggle(t("view"), views, store.state.view, (chosen) => store.update({ view: chosen as View }));
    store.subscribe((state) => {
      for (const one of view.querySelectorAll<HTMLElement>("button")) one.setAttribute("aria-pressed", String(one.dataset["value"] === state.view));
    });
    const bar = h("div", { class: "bar" }, view, this.#menu(actions), h("span", { class: "right" }, this.#undo, this.#redo));
    this.element = h("section", { class: "pane values", "aria-label": t("values") }, bar, this.#body, this.#strip.element);
    this.element.append(box(context, this.element, actions));
    this.layOut();
  }

  /** Shows the chosen view. */
  layOut(): void {
    const { view } = this.#context.store.state;
    if (view === "form") this.#form.open();
    fill(this.#body, view === "form" ? this.#form.element : this.#context.editor.host);
  }

  /** The text was changed. */
  changed(): void {
    this.#undo.disabled = !this.#context.editor.canUndo;
    this.#redo.disabled = !this.#context.editor.canRedo;
    void this.#form.refresh();
  }

  show(preview: Preview): void {
    const { editor } = this.#context;
    if (preview.state.mode !== "cluster") return;
    this.#strip.show(preview.findings, doubtOf(preview.state));
    this.#form.mark(preview.findings);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      // Somebody went on typing: these places are of another text.
      if (preview.state.values === editor.text) editor.mark(preview.findings, VALUES, (finding) => note(this.#context, finding, () => this.#mend(finding)));
    }, PAUSE);
  }

  /** Sets what a finding tells to set. */
  #mend({ edit }: Finding): void {
    if (edit !== undefined) this.#form.set(edit.field.split("."), edit.value);
  }

  #menu(actions: FileActions): HTMLElement {
    const { t, editor, language } = this.#context;
    const list = h("div", { class: "list" });
    const menu = h("details", { class: "menu" }, h("summary", {}, VALUES, icon("open")), list);
    const item = (label: string, act: () => void, attributes = {}) => {
      const close = () => {
        menu.open = false;
        act();
      };
      return button(label, close, { class: "plain", ...attributes });
    };
    const examples = PRESETS.map(({ id, names, text }) => item(names[language], () => actions.loadExample(text), { "data-example": id, title: id }));
    list.append(
      item(t("downloadValues"), () => download(VALUES, editor.text)),
      h("h2", {}, t("examples")), ...examples,
      h("hr", {}), item(t("startOver"), actions.startOver));
    menu.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || !menu.open) return;
      menu.open = false;
      menu.querySelector("summary")?.focus();
    });
    document.addEventListener("pointerdown", (event) => {
      if (!event.composedPath().includes(menu)) menu.open = false;
    });
    return menu;
  }
}

/** Returns why values without findings are not ready to apply. */
function doubtOf(state: State): MessageKey | null {
  if (hasExamples(state)) return "nodesFirst";
  return hasExampleDomain(state) ? "domainFirst" : null;
}
