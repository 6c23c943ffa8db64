/** The form: one control for each field of the table, over the text of the values. */

import { fill, h, prose, uniqueId } from "../dom";
import { EngineError } from "../engine/engine";
import type { Field, Finding } from "../engine/protocol";
import { tell } from "../notes/note";
import type { Context } from "../page/context";
import { control, type Control, type Path } from "./control";
import { shown } from "./scalar";
import { SECTIONS } from "./section";

export class Form {
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #body = h("div", { class: "form-body" });
  readonly #notice = h("p", { class: "banner", hidden: true });
  /** What the field with the focus is for. It stands in one place: a field that grew would push away what is clicked next. */
  readonly #about = h("p", { class: "about quiet", "aria-hidden": "true" });
  readonly #defaults = new Map<string, unknown>();
  #controls: [Field, Control][] = [];
  #made: Promise<void> | null = null;
  #findings: readonly Finding[] = [];
  #edits: Promise<void> = Promise.resolve();

  constructor(context: Context) {
    this.#context = context;
    const { t } = context;
    const id = uniqueId("find");
    const find = h("input", { id, type: "search", on: { input: () => this.#find(find.value) } });
    this.element = h("div", { class: "form" },
      h("div", { class: "choosers" }, h("label", { for: id }, t("formFind")), find), this.#notice, this.#body, this.#about);
    this.element.addEventListener("keydown", (event) => this.#history(event));
    this.element.addEventListener("focusin", (event) => this.#help(event.target));
  }

  /** Makes the controls when the form is first shown: what they say comes with the whole module. */
  open(): void {
    this.#made ??= this.#make();
  }

  /** Shows what the text gives. */
  async refresh(): Promise<void> {
    if (this.#controls.length === 0) return;
    const text = this.#context.editor.text;
    const nothing = { readable: undefined, tree: undefined, defaults: undefined };
    const { readable, tree, defaults = [] } = await this.#context.engine.ask("given", { text }, "given").catch(() => nothing);
    if (readable === undefined || text !== this.#context.editor.text) return;
    this.#notice.hidden = readable;
    this.#notice.textContent = this.#context.t("formUnreadable");
    this.#body.inert = !readable;
    for (const [path, value] of defaults) {
      this.#defaults.set(path, value);
      const input = this.#body.querySelector<HTMLInputElement>(`[data-path="${path}"] input`);
      if (input !== null) input.placeholder = shown(value);
    }
    const values = (tree ?? {}) as Record<string, unknown>;
    if (readable) for (const [field, one] of this.#controls) one.set(values[field.name]);
  }

  /** Sets a value as a control does. */
  set(path: Path, value: unknown): void {
    this.#edit(path, value);
  }

  /** Shows each finding at the control of its field. */
  mark(findings: readonly Finding[]): void {
    this.#findings = findings;
    for (const field of this.#body.querySelectorAll<HTMLElement>(".field")) {
      const path = field.dataset["path"] ?? "";
      const finding = findings.find((one) => one.path === path && one.severity !== "info");
      field.classList.toggle("wrong", finding?.severity === "error");
      const place = field.querySelector<HTMLElement>(":scope > .error");
      if (place !== null) tell(this.#context.language, place, finding);
      field.querySelector("input, select, textarea")?.setAttribute("aria-invalid", String(finding?.severity === "error"));
    }
  }

  async #make(): Promise<void> {
    const { fields } = await this.#context.engine.ask("fields", {}).catch(() => ({ fields: undefined }));
    const site = { context: this.#context, defaults: this.#defaults, edit: this.#edit, reveal: this.#reveal };
    this.#controls = (fields ?? []).map((field) => [field, control(field, { ...site, path: [field.name] })]);
    fill(this.#body, ...this.#controls.map(([, one]) => one.element));
    this.mark(this.#findings);
    await this.refresh();
  }

  /** Edits wait for one another: each is a change of the text that the one before has left. */
  readonly #edit = (path: Path, value?: unknown): void => {
    this.#edits = this.#edits.then(() => this.#work(path, value)).catch((error: unknown) => this.#fail(error));
  };

  async #work(path: Path, value: unknown): Promise<void> {
    const { engine, editor, t } = this.#context;
    for (;;) {
      const text = editor.text;
      const response = await engine.ask("edit", { text, path: [...path], ...(value === undefined ? {} : { value }) });
      // Somebody typed in the meantime: the change is worked out for the new text.
      if (editor.text !== text) continue;
      if (response.changes !== undefined) editor.change(response.changes);
      this.#say(response.changes === undefined ? t("formFailed", response.diagnostics[0]?.message ?? "") : null);
      return;
    }
  }

  #fail(error: unknown): void {
    if (error instanceof EngineError) this.#say(this.#context.t("formFailed", error.message));
    else throw error;
  }

  #help(target: EventTarget | null): void {
    const help = target instanceof Element ? target.closest(".field")?.querySelector(":scope > .quiet") : null;
    fill(this.#about, ...(help === null || help === undefined ? [] : [...help.childNodes].map((node) => node.cloneNode(true))));
  }

  #say(text: string | null): void {
    this.#notice.hidden = text === null;
    fill(this.#notice, ...prose(text ?? ""));
  }

  readonly #reveal = (path: Path): void => {
    void this.#show(path);
  };

  async #show(path: Path): Promise<void> {
    const { engine, editor, store } = this.#context;
    store.update({ view: "yaml" });
    const { place } = await engine.ask("locate", { text: editor.text, path: [...path] }).catch(() => ({ place: null }));
    if (place === null || place === undefined) {
      editor.reveal(editor.text.length);
      return;
    }
    editor.reveal(place.from, place.to);
  }

  #history(event: KeyboardEvent): void {
    const isUndo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "z";
    const isRedo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "y";
    if (!isUndo && !isRedo) return;
    event.preventDefault();
    if (isRedo || event.shiftKey) this.#context.editor.redo();
    else this.#context.editor.undo();
  }

  /** Shows the fields whose name, path or help holds a word; all of them for none. */
  #find(word: string): void {
    const wanted = word.trim().toLowerCase();
    const visit = (element: HTMLElement): boolean => {
      const section = element instanceof HTMLDetailsElement ? SECTIONS.get(element) : undefined;
      if (section === undefined) {
        const text = `${element.dataset["path"] ?? ""} ${element.textContent}`.toLowerCase();
        element.hidden = wanted !== "" && !text.includes(wanted);
        return !element.hidden;
      }
      if (wanted !== "") section.build();
      const children = [...(section.element.querySelector(":scope > .section")?.children ?? [])] as HTMLElement[];
      const isFound = children.map(visit).some(Boolean);
      section.element.hidden = wanted !== "" && !isFound;
      section.element.open = wanted !== "" && isFound;
      return isFound;
    };
    for (const [, one] of this.#controls) visit(one.element);
  }
}
