/** The YAML editor. The form edits the same text, so both share one undo history. */

import { closeBrackets, closeBracketsKeymap, completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, redo, redoDepth, undo, undoDepth } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { bracketMatching, foldGutter, foldKeymap, indentOnInput, indentUnit } from "@codemirror/language";
import { lintKeymap, nextDiagnostic } from "@codemirror/lint";
import { highlightSelectionMatches, search, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState, type Extension } from "@codemirror/state";
import { drawSelection, dropCursor, EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import type { TextChange, Finding } from "../engine/protocol";
import { noteBlocks } from "../notes/blocks";
import { markFindings } from "../notes/marks";
import { localizedPhrases } from "./phrases";
import { createShadowHost } from "./shadow";
import { theme } from "./theme";
import { minimalChange, MAX_HIGHLIGHT_LENGTH } from "./viewer";

/** The CodeMirror editor for YAML text. Attach `host` to the page to display it. */
export class Editor {
  readonly host: HTMLElement;
  readonly #view: EditorView;
  readonly #labelCompartment = new Compartment();
  readonly #languageCompartment = new Compartment();
  readonly #extensions: Extension;
  #isHighlighted = true;

  constructor(text: string, onChange: (text: string) => void, extraExtensions: Extension = []) {
    const { host, root } = createShadowHost("editor");
    this.host = host;
    this.#extensions = [
      this.#labelCompartment.of([]),
      this.#languageCompartment.of(yaml()),
      extraExtensions,
      baseExtensions(),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) onChange(update.state.doc.toString());
      }),
    ];
    this.#view = new EditorView({ root, parent: root, state: this.#createState(text) });
    this.#updateHighlighting(text.length);
  }

  get text(): string {
    return this.#view.state.doc.toString();
  }

  get canUndo(): boolean {
    return undoDepth(this.#view.state) > 0;
  }

  get canRedo(): boolean {
    return redoDepth(this.#view.state) > 0;
  }

  /** Sets the accessible name and description. */
  setAccessibleLabel(label: string, description: string): void {
    const attributes = { "aria-label": label, "aria-description": description, tabindex: "0" };
    this.#view.dispatch({ effects: this.#labelCompartment.reconfigure([EditorView.contentAttributes.of(attributes), localizedPhrases()]) });
  }

  /** Replaces the text as one undoable step. */
  replace(text: string): void {
    const changes = minimalChange(this.text, text);
    if (changes !== null) this.#view.dispatch({ changes, userEvent: "input.replace", scrollIntoView: false });
    this.#updateHighlighting(text.length);
  }

  /** Replaces the text and clears the undo history. */
  reset(text: string): void {
    this.#view.setState(this.#createState(text));
  }

  /** Applies edits from the form. */
  applyChanges(changes: readonly TextChange[]): void {
    if (changes.length > 0) this.#view.dispatch({ changes: [...changes], userEvent: "input.form" });
  }

  undo(): void {
    undo(this.#view);
  }

  redo(): void {
    redo(this.#view);
  }

  /** Underlines the findings and shows a note below each affected line. */
  showFindings(findings: readonly Finding[], file: string, renderNote: (finding: Finding) => HTMLElement): void {
    markFindings(this.#view, findings, file, renderNote);
  }

  /** Moves the cursor to the next finding. */
  goToNextFinding(): void {
    nextDiagnostic(this.#view);
    this.#view.focus();
  }

  /** Selects a range and scrolls it into view. */
  reveal(from: number, to = from): void {
    const length = this.#view.state.doc.length;
    const selection = { anchor: Math.min(from, length), head: Math.min(to, length) };
    this.#view.dispatch({ selection, effects: EditorView.scrollIntoView(selection.anchor, { y: "center" }) });
    this.#view.focus();
  }

  #createState(doc: string): EditorState {
    return EditorState.create({ doc, extensions: this.#extensions });
  }

  /** Disables syntax highlighting for very long texts, to keep typing responsive. */
  #updateHighlighting(length: number): void {
    const isHighlighted = length <= MAX_HIGHLIGHT_LENGTH;
    if (isHighlighted === this.#isHighlighted) return;
    this.#isHighlighted = isHighlighted;
    this.#view.dispatch({ effects: this.#languageCompartment.reconfigure(isHighlighted ? yaml() : []) });
  }
}

/** Calls `handle` when a paste would replace the whole document. If `handle` returns true, the paste is ignored. */
export function onPasteReplacingDocument(handle: (text: string) => boolean): Extension {
  return EditorView.domEventHandlers({
    paste: (event, { state }) => {
      const { from, to } = state.selection.main;
      const isAllSelected = to - from === state.doc.length;
      return isAllSelected && handle(event.clipboardData?.getData("text/plain") ?? "");
    },
  });
}

function baseExtensions(): Extension {
  return [
    lineNumbers(),
    foldGutter(),
    history(),
    drawSelection(),
    dropCursor(),
    indentOnInput(),
    indentUnit.of("  "),
    bracketMatching(),
    closeBrackets(),
    highlightActiveLine(),
    highlightSelectionMatches(),
    search({ top: true }),
    noteBlocks,
    EditorView.lineWrapping,
    theme,
    // Tab is left to the browser, so that the keyboard can leave the editor.
    keymap.of([
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...searchKeymap,
      ...historyKeymap,
      ...foldKeymap,
      ...completionKeymap,
      ...lintKeymap,
    ]),
  ];
}
