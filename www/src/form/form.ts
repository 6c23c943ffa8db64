/** The form view of the values: one control for each field of the schema. Controls edit the YAML text. */

import { setChildren, h, renderInlineCode, uniqueId } from "../dom";
import { EngineError } from "../engine/engine";
import type { Field, Finding } from "../engine/protocol";
import { showFindingMessage } from "../notes/note";
import type { AppContext } from "../page/context";
import { createControl, type Control, type Path } from "./control";
import { formatValue } from "./scalar";
import { SECTIONS_BY_ELEMENT } from "./section";

/** The form view of the values. Its controls edit the YAML text, and `refresh` updates them from that text. */
export class Form {
  readonly element: HTMLElement;
  readonly #context: AppContext;
  /** Hidden until the controls have their values. "Add" on a list that is still empty would overwrite its first item. */
  readonly #body = h("div", { class: "form-body", hidden: true });
  readonly #notice = h("p", { class: "banner", hidden: true });
  /** The focused field's help text. It has a fixed position, because showing it inline would shift click targets. */
  readonly #helpText = h("p", { class: "about quiet", "aria-hidden": "true" });
  readonly #defaults = new Map<string, unknown>();
  #controls: [Field, Control][] = [];
  #buildPromise: Promise<void> | null = null;
  #findings: readonly Finding[] = [];
  #editQueue: Promise<void> = Promise.resolve();

  constructor(context: AppContext) {
    this.#context = context;
    const { t } = context;
    const id = uniqueId("find");
    const search = h("input", { id, type: "search", on: { input: () => this.#filterFields(search.value) } });
    this.element = h("div", { class: "form" },
      h("div", { class: "choosers" }, h("label", { for: id }, t("formFind")), search), this.#notice, this.#body, this.#helpText);
    this.element.addEventListener("keydown", (event) => this.#handleUndoKeys(event));
    this.element.addEventListener("focusin", (event) => this.#showHelp(event.target));
  }

  /** Builds the controls on first use, because the schema needs the full WebAssembly module. */
  ensureBuilt(): void {
    this.#buildPromise ??= this.#build();
  }

  /** Updates the controls from the YAML. */
  async refresh(): Promise<void> {
    if (this.#controls.length === 0) return;
    const text = this.#context.editor.text;
    // The `given` call parses the YAML. `readable` is false for invalid YAML.
    const response = await this.#context.engine.run("given", { text }, "given").catch(() => null);
    const isOutdated = text !== this.#context.editor.text;
    if (response === null || isOutdated) return;
    const { readable, tree, defaults = [] } = response;
    if (readable === undefined) return;
    this.#notice.hidden = readable;
    this.#notice.textContent = this.#context.t("formUnreadable");
    this.#body.inert = !readable;
    for (const [path, value] of defaults) {
      this.#defaults.set(path, value);
      const input = this.#body.querySelector<HTMLInputElement>(`[data-path="${path}"] input`);
      if (input !== null) input.placeholder = formatValue(value);
    }
    const values = (tree ?? {}) as Record<string, unknown>;
    if (readable) for (const [field, control] of this.#controls) control.set(values[field.name]);
    this.#body.hidden = false;
  }

  /** Sets the value at `path` in the YAML, as if the user had changed its form control. */
  setValue(path: Path, value: unknown): void {
    this.#edit(path, value);
  }

  /** Shows each finding at the control of its field. */
  showFindings(findings: readonly Finding[]): void {
    this.#findings = findings;
    for (const field of this.#body.querySelectorAll<HTMLElement>(".field")) {
      const path = field.dataset["path"] ?? "";
      const finding = findings.find((candidate) => candidate.path === path && candidate.severity !== "info");
      field.classList.toggle("wrong", finding?.severity === "error");
      const errorElement = field.querySelector<HTMLElement>(":scope > .error");
      if (errorElement !== null) showFindingMessage(this.#context.language, errorElement, finding);
      field.querySelector("input, select, textarea")?.setAttribute("aria-invalid", String(finding?.severity === "error"));
    }
  }

  async #build(): Promise<void> {
    const { fields } = await this.#context.engine.run("fields", {}).catch(() => ({ fields: undefined }));
    const binding = { context: this.#context, defaults: this.#defaults, edit: this.#edit, reveal: this.#reveal };
    this.#controls = (fields ?? []).map((field) => [field, createControl(field, { ...binding, path: [field.name] })]);
    setChildren(this.#body, ...this.#controls.map(([, control]) => control.element));
    this.showFindings(this.#findings);
    await this.refresh();
  }

  /** Edits are serialized: each one applies to the text that the previous one produced. */
  readonly #edit = (path: Path, value?: unknown): void => {
    this.#editQueue = this.#editQueue.then(() => this.#applyEdit(path, value)).catch((error: unknown) => this.#showEditError(error));
  };

  async #applyEdit(path: Path, value: unknown): Promise<void> {
    const { engine, editor, t } = this.#context;
    for (;;) {
      const text = editor.text;
      const response = await engine.run("edit", { text, path: [...path], ...(value === undefined ? {} : { value }) });
      // The editor's text changed while the WebAssembly call was running, so compute the edit again.
      if (editor.text !== text) continue;
      if (response.changes !== undefined) editor.applyChanges(response.changes);
      this.#showNotice(response.changes === undefined ? t("formFailed", response.diagnostics[0]?.message ?? "") : null);
      return;
    }
  }

  #showEditError(error: unknown): void {
    if (error instanceof EngineError) this.#showNotice(this.#context.t("formFailed", error.message));
    else throw error;
  }

  /** Copies the help text of the field that contains `target` to the shared help area. */
  #showHelp(target: EventTarget | null): void {
    const help = target instanceof Element ? target.closest(".field")?.querySelector(":scope > .quiet") : null;
    setChildren(this.#helpText, ...(help === null || help === undefined ? [] : [...help.childNodes].map((node) => node.cloneNode(true))));
  }

  #showNotice(text: string | null): void {
    this.#notice.hidden = text === null;
    setChildren(this.#notice, ...renderInlineCode(text ?? ""));
  }

  readonly #reveal = (path: Path): void => {
    void this.#revealInEditor(path);
  };

  async #revealInEditor(path: Path): Promise<void> {
    const { engine, editor, store } = this.#context;
    store.update({ view: "yaml" });
    // `place` is the value's text range. Without one, move the cursor to the end of the text.
    const { place } = await engine.run("locate", { text: editor.text, path: [...path] }).catch(() => ({ place: null }));
    if (place === null || place === undefined) {
      editor.reveal(editor.text.length);
      return;
    }
    editor.reveal(place.from, place.to);
  }

  #handleUndoKeys(event: KeyboardEvent): void {
    const isUndo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "z";
    const isRedo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "y";
    if (!isUndo && !isRedo) return;
    event.preventDefault();
    if (isRedo || event.shiftKey) this.#context.editor.redo();
    else this.#context.editor.undo();
  }

  /** Shows only the fields whose name, path or help contains `input`. An empty input shows all fields. */
  #filterFields(input: string): void {
    const query = input.trim().toLowerCase();
    // Hides the element unless it or a descendant matches. Returns whether it has a match.
    const visit = (element: HTMLElement): boolean => {
      const section = element instanceof HTMLDetailsElement ? SECTIONS_BY_ELEMENT.get(element) : undefined;
      if (section === undefined) {
        const text = `${element.dataset["path"] ?? ""} ${element.textContent}`.toLowerCase();
        element.hidden = query !== "" && !text.includes(query);
        return !element.hidden;
      }
      if (query !== "") section.build();
      const children = [...(section.element.querySelector(":scope > .section")?.children ?? [])] as HTMLElement[];
      const hasMatch = children.map(visit).some(Boolean);
      section.element.hidden = query !== "" && !hasMatch;
      section.element.open = query !== "" && hasMatch;
      return hasMatch;
    };
    for (const [, control] of this.#controls) visit(control.element);
  }
}
