/** Applies several edits to the values YAML as one undo step. */

import { EngineError } from "../engine/engine";
import type { AppContext } from "../page/context";

/** Sets the value at `path`, or removes the key if `value` is absent. */
export interface ValueEdit {
  path: (string | number)[];
  value?: unknown;
}

/**
 * Applies all edits or none, and preserves comments and layout.
 *
 * Returns null on success, else an error message. `computeEdits` receives the parsed values and their defaults.
 */
export async function applyEdits({ engine, editor, t }: AppContext, computeEdits: (tree: unknown, defaults: [string, unknown][]) => ValueEdit[]): Promise<string | null> {
  const before = editor.text;
  let text = before;
  try {
    // The `given` call parses the values that the text sets explicitly.
    const { tree, defaults = [] } = await engine.run("given", { text });
    for (const edit of computeEdits(tree ?? {}, defaults).flatMap(toScalarEdits)) {
      const { changes, diagnostics } = await engine.run("edit", { text, ...edit });
      if (changes === undefined) return t("editFailed", diagnostics[0]?.message ?? "");
      // Apply the changes from last to first, so that the earlier offsets stay valid.
      for (const change of [...changes].sort((a, b) => b.from - a.from)) {
        text = text.slice(0, change.from) + change.insert + text.slice(change.to);
      }
    }
  } catch (error) {
    if (!(error instanceof EngineError)) throw error;
    return t("editFailed", error.message);
  }
  if (editor.text !== before) return t("editConflict");
  editor.replace(text);
  return null;
}

/** Flattens an edit into one edit per scalar, so that keys are written in their original order. */
function toScalarEdits({ path, value }: ValueEdit): ValueEdit[] {
  const isRemoval = value === undefined;
  if (isRemoval) return [{ path }];
  if (typeof value !== "object" || value === null) return [{ path, value }];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([segment, inner]) => toScalarEdits({ path: [...path, segment], value: inner as unknown }));
}
