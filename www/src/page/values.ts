/** The left pane in cluster mode: the values as YAML or as a form, with inline findings. */

import { button, setChildren, h, icon, iconButton, toggleGroup } from "../dom";
import type { Finding } from "../engine/protocol";
import { download } from "../files";
import { Form } from "../form/form";
import type { MessageKey } from "../i18n/index";
import { hasExampleDomain, hasExampleNodes } from "../nodes/examples";
import { renderNote } from "../notes/note";
import { PRESETS } from "../presets";
import { createPasteBox, type InputActions } from "./paste-box";
import type { State, View } from "../state/state";
import { VALUES_FILE, type AppContext } from "./context";
import type { Preview } from "./preview";
import { StatusBar } from "./status-bar";

/** The actions of the paste box and of the `values.yaml` menu. */
export interface FileActions extends InputActions {
  loadExample(text: string): void;
  resetToExample(): void;
}

/** Inline findings appear after typing pauses for this long, so that lines do not shift at every keystroke. */
const NOTES_DELAY_MS = 500;

/** The left pane in cluster mode: the values as YAML or as a form, with inline findings. */
export class ValuesPane {
  readonly element: HTMLElement;
  readonly #context: AppContext;
  readonly #form: Form;
  readonly #body = h("div", { class: "body" });
  readonly #undoButton: HTMLButtonElement;
  readonly #redoButton: HTMLButtonElement;
  readonly #statusBar: StatusBar;
  #notesTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(context: AppContext, actions: FileActions) {
    this.#context = context;
    const { t, editor, store } = context;
    this.#form = new Form(context);
    this.#statusBar = new StatusBar(context, editor);
    this.#undoButton = iconButton(t("undo"), "undo", () => editor.undo());
    this.#redoButton = iconButton(t("redo"), "redo", () => editor.redo());
    editor.setAccessibleLabel(t("yamlLabel"), t("yamlKeys"));
    const views = [{ value: "yaml", label: t("viewYaml") }, { value: "form", label: t("viewForm") }];
    const view = toggleGroup(t("view"), views, store.state.view, (selected) => store.update({ view: selected as View }));
    store.subscribe((state) => {
      for (const option of view.querySelectorAll<HTMLElement>("button")) option.setAttribute("aria-pressed", String(option.dataset["value"] === state.view));
    });
    const bar = h("div", { class: "bar" }, view, this.#renderMenu(actions), h("span", { class: "right" }, this.#undoButton, this.#redoButton));
    this.element = h("section", { class: "pane values", "aria-label": t("values") }, bar, this.#body, this.#statusBar.element);
    this.element.append(createPasteBox(context, this.element, actions));
    this.showSelectedView();
  }

  /** Shows the selected view: the form or the YAML editor. */
  showSelectedView(): void {
    const { view } = this.#context.store.state;
    if (view === "form") this.#form.ensureBuilt();
    setChildren(this.#body, view === "form" ? this.#form.element : this.#context.editor.host);
  }

  /** Updates the undo buttons and the form after the text has changed. */
  onTextChange(): void {
    this.#undoButton.disabled = !this.#context.editor.canUndo;
    this.#redoButton.disabled = !this.#context.editor.canRedo;
    void this.#form.refresh();
  }

  show(preview: Preview): void {
    const { editor } = this.#context;
    if (preview.state.mode !== "cluster") return;
    this.#statusBar.show(preview.findings, placeholderWarning(preview.state));
    this.#form.showFindings(preview.findings);
    clearTimeout(this.#notesTimer);
    this.#notesTimer = setTimeout(() => {
      // If the user has typed since, the offsets of the findings are stale.
      if (preview.state.values !== editor.text) return;
      const renderFixableNote = (finding: Finding) => renderNote(this.#context, finding, () => this.#applyFix(finding));
      editor.showFindings(preview.findings, VALUES_FILE, renderFixableNote);
    }, NOTES_DELAY_MS);
  }

  #applyFix({ edit }: Finding): void {
    if (edit !== undefined) this.#form.setValue(edit.field.split("."), edit.value);
  }

  #renderMenu(actions: FileActions): HTMLElement {
    const { t, editor, language } = this.#context;
    const list = h("div", { class: "list" });
    const menu = h("details", { class: "menu" }, h("summary", {}, VALUES_FILE, icon("open")), list);
    const item = (label: string, action: () => void, attributes = {}) => {
      const closeAndRun = () => {
        menu.open = false;
        action();
      };
      return button(label, closeAndRun, { class: "plain", ...attributes });
    };
    const examples = PRESETS.map(({ id, names, text }) => item(names[language], () => actions.loadExample(text), { "data-example": id, title: id }));
    list.append(
      item(t("downloadValues"), () => download(VALUES_FILE, editor.text)),
      h("h2", {}, t("examples")), ...examples,
      h("hr", {}), item(t("startOver"), actions.resetToExample));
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

/** Returns a warning if the values still have placeholder nodes or a placeholder domain, and otherwise null. */
function placeholderWarning(state: State): MessageKey | null {
  if (hasExampleNodes(state)) return "nodesFirst";
  return hasExampleDomain(state) ? "domainFirst" : null;
}
