/** Several edits of the values, applied as one undo step. */

import { EngineError } from "../engine/engine";
import type { Context } from "../page/context";

/** A change of one value; without a value the key goes. */
export interface Adjustment {
  path: (string | number)[];
  value?: unknown;
}

/**
 * Applies all adjustments or none, and keeps comments and layout.
 *
 * Returns null on success, else the reason. `plan` gets the parsed values, and the defaults that depend on their mode.
 */
export async function adjust({ engine, editor, t }: Context, plan: (tree: unknown, defaults: [string, unknown][]) => Adjustment[]): Promise<string | null> {
  const before = editor.text;
  let text = before;
  try {
    const { tree, defaults = [] } = await engine.ask("given", { text });
    for (const adjustment of plan(tree ?? {}, defaults).flatMap(singly)) {
      const { changes, diagnostics } = await engine.ask("edit", { text, ...adjustment });
      if (changes === undefined) return t("adjustFailed", diagnostics[0]?.message ?? "");
      for (const change of [...changes].sort((a, b) => b.from - a.from)) {
        text = text.slice(0, change.from) + change.insert + text.slice(change.to);
      }
    }
  } catch (error) {
    if (!(error instanceof EngineError)) throw error;
    return t("adjustFailed", error.message);
  }
  if (editor.text !== before) return t("adjustOvertaken");
  editor.replace(text);
  return null;
}

/** Returns a change for each single value in this one: they are written in their order. */
function singly({ path, value }: Adjustment): Adjustment[] {
  if (typeof value !== "object" || value === null) return [value === undefined ? { path } : { path, value }];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([step, inner]) => singly({ path: [...path, step], value: inner as unknown }));
}
