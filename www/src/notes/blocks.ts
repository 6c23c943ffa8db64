/** Block widgets that show notes below the editor lines they refer to. */

import { StateEffect, StateField, type Extension, type Text } from "@codemirror/state";
import { Decoration, EditorView, WidgetType, type DecorationSet } from "@codemirror/view";
import { h } from "../dom";

export interface Block {
  /** Any document offset within the line below which the block appears. */
  at: number;
  /** Identifies the block. A block with an unchanged key is not redrawn. */
  key: string;
  make(): HTMLElement;
}

class BlockWidget extends WidgetType {
  constructor(readonly block: Block) {
    super();
  }

  override eq(other: BlockWidget): boolean {
    return other.block.key === this.block.key;
  }

  override toDOM(view: EditorView): HTMLElement {
    const element = h("div", { class: "block" }, this.block.make());
    // A note changes its height when it expands on hover, or when its translation loads.
    new ResizeObserver(() => view.requestMeasure()).observe(element);
    return element;
  }

  /** Makes CodeMirror ignore events inside the note, so that the note's buttons handle them. */
  override ignoreEvent(): boolean {
    return true;
  }
}

const setBlocksEffect = StateEffect.define<readonly Block[]>();

const field = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(current, transaction) {
    const update = transaction.effects.find((effect) => effect.is(setBlocksEffect));
    return update === undefined ? current.map(transaction.changes) : decorations(update.value as readonly Block[], transaction.state.doc);
  },
  provide: (field) => EditorView.decorations.from(field),
});

export const blocks: Extension = field;

/** Replaces all block widgets that show notes in the editor. */
export function setBlocks(view: EditorView, items: readonly Block[]): void {
  view.dispatch({ effects: setBlocksEffect.of(items) });
}

function decorations(items: readonly Block[], text: Text): DecorationSet {
  const widgets = items.map((block) => {
    const line = text.lineAt(Math.min(block.at, text.length));
    return Decoration.widget({ widget: new BlockWidget(block), block: true, side: 1 }).range(line.to);
  });
  return Decoration.set(widgets, true);
}
