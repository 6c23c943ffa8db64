/** The control for a list of strings, one per line. It also edits the keys of a map such as `transientGroups`. */

import { h } from "../dom";
import type { Field } from "../engine/protocol";
import type { Control, FieldBinding } from "./control";
import { createFrame } from "./frame";
import { editOnInput } from "./scalar";

export function stringListControl(field: Field, binding: FieldBinding): Control {
  const area = h("textarea", { rows: 2, spellcheck: "false" });
  const lines = () => area.value.split("\n").map((line) => line.trim()).filter((line) => line !== "");
  // Set while the YAML has a map. An entry that is null removes the entry of an earlier file.
  let entries: [string, unknown][] | undefined;
  const edited = () => {
    if (entries === undefined) return lines().length === 0 ? null : lines();
    const removals = entries.filter(([, entry]) => entry === null);
    return Object.fromEntries([...removals, ...lines().map((line) => [line, {}])]);
  };
  editOnInput(binding, area, edited);
  const frame = createFrame(field, binding, (id, describedBy) => {
    area.id = id;
    area.setAttribute("aria-describedby", describedBy);
    return area;
  });
  return {
    element: frame.element,
    set(value) {
      entries = typeof value === "object" && value !== null && !Array.isArray(value) ? Object.entries(value) : undefined;
      const keys = (entries ?? []).filter(([, entry]) => entry !== null).map(([key]) => key);
      const items = Array.isArray(value) ? value.map(String) : keys;
      // Preserve the whitespace and empty lines that the user is typing.
      if (items.join("\n") !== lines().join("\n")) area.value = items.join("\n");
      area.rows = Math.min(Math.max(items.length, 2), 10);
      frame.setHasValue(value != null);
    },
  };
}
