/** A read-only unified diff of two texts. */

import { yaml } from "@codemirror/lang-yaml";
import { unifiedMergeView } from "@codemirror/merge";
import { EditorState } from "@codemirror/state";
import { EditorView, lineNumbers } from "@codemirror/view";
import { localizedPhrases } from "./phrases";
import { createShadowHost } from "./shadow";
import { theme } from "./theme";
import { MAX_HIGHLIGHT_LENGTH } from "./viewer";

/** A read-only unified diff of two YAML texts. Attach `host` to the page to display it. */
export class DiffView {
  readonly host: HTMLElement;
  #root: ShadowRoot;
  #view: EditorView | null = null;
  #shown: { before: string; after: string; label: string } | null = null;

  constructor() {
    const { host, root } = createShadowHost("viewer");
    this.host = host;
    this.#root = root;
  }

  show(before: string, after: string, label: string): void {
    if (this.#shown?.before === before && this.#shown.after === after && this.#shown.label === label) return;
    this.#shown = { before, after, label };
    this.#view?.destroy();
    const extensions = [
      lineNumbers(),
      EditorState.readOnly.of(true),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": label, "aria-readonly": "true", tabindex: "0" }),
      localizedPhrases(),
      theme,
      after.length > MAX_HIGHLIGHT_LENGTH ? [] : yaml(),
      unifiedMergeView({
        original: before,
        mergeControls: false,
        collapseUnchanged: { margin: 3, minSize: 6 },
        syntaxHighlightDeletions: after.length <= MAX_HIGHLIGHT_LENGTH,
        diffConfig: { scanLimit: 1000, timeout: 300 },
      }),
    ];
    this.#view = new EditorView({ root: this.#root, parent: this.#root, state: EditorState.create({ doc: after, extensions }) });
  }

  destroy(): void {
    this.#view?.destroy();
  }
}
