/** Block widgets that show notes below the editor lines they refer to. */

import { StateEffect, StateField, type Extension, type Text } from "@codemirror/state";
import { Decoration, EditorView, WidgetType, type DecorationSet } from "@codemirror/view";
import { h } from "../dom";

export interface NoteBlock {
  /** A document offset. The block appears below the line that contains this offset. */
  offset: number;
  /** Identifies the block. A block with an unchanged key is not redrawn. */
  key: string;
  create(): HTMLElement;
}

class BlockWidget extends WidgetType {
  constructor(readonly block: NoteBlock) {
    super();
  }

  override eq(other: BlockWidget): boolean {
    return other.block.key === this.block.key;
  }

  override toDOM(view: EditorView): HTMLElement {
    const element = h("div", { class: "block" }, this.block.create());
    // A note changes its height when it expands on hover, or when its translation loads.
    new ResizeObserver(() => view.requestMeasure()).observe(element);
    return element;
  }

  /** Makes CodeMirror ignore events inside the note, so that the note's buttons handle them. */
  override ignoreEvent(): boolean {
    return true;
  }
}

const setBlocksEffect = StateEffect.define<readonly NoteBlock[]>();

/** Holds the note widgets. They move with edits until `setBlocksEffect` replaces them. */
const noteBlocksField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(current, transaction) {
    const replacement = transaction.effects.find((effect) => effect.is(setBlocksEffect));
    if (replacement === undefined) return current.map(transaction.changes);
    return toDecorations(replacement.value as readonly NoteBlock[], transaction.state.doc);
  },
  provide: (field) => EditorView.decorations.from(field),
});

export const noteBlocks: Extension = noteBlocksField;

/** Replaces all block widgets that show notes in the editor. */
export function setBlocks(view: EditorView, items: readonly NoteBlock[]): void {
  view.dispatch({ effects: setBlocksEffect.of(items) });
}

/** Places each note's widget at the end of the line that contains its offset. */
function toDecorations(items: readonly NoteBlock[], text: Text): DecorationSet {
  const widgets = items.map((block) => {
    const line = text.lineAt(Math.min(block.offset, text.length));
    return Decoration.widget({ widget: new BlockWidget(block), block: true, side: 1 }).range(line.to);
  });
  return Decoration.set(widgets, true);
}
