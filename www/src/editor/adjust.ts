/** Changes of values that are made all at once. */

import type { Engine } from "../engine/engine";

/** A change of one value; without a value the key goes. */
export interface Adjustment {
  path: (string | number)[];
  value?: unknown;
}

/** Returns a text with these changes, made by the library as the form makes them. */
export async function adjusted(engine: Engine, text: string, adjustments: readonly Adjustment[]): Promise<string> {
  for (const { path, value } of adjustments.flatMap(singly)) {
    const { changes = [] } = await engine.ask("edit", { text, path, ...(value === undefined ? {} : { value }) });
    for (const change of [...changes].sort((a, b) => b.from - a.from)) {
      text = text.slice(0, change.from) + change.insert + text.slice(change.to);
    }
  }
  return text;
}

/** Returns a change for each single value in this one: they are written in their order. */
function singly({ path, value }: Adjustment): Adjustment[] {
  if (typeof value !== "object" || value === null) return [value === undefined ? { path } : { path, value }];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([step, inner]) => singly({ path: [...path, step], value: inner as unknown }));
}
