/** The control for a map of scalars: a row for each entry, and a row to add one. */

import { button, setChildren, h } from "../dom";
import type { Field } from "../engine/protocol";
import type { Control, FieldBinding } from "./control";
import { createFrame } from "./frame";
import { setInputValue, formatValue } from "./scalar";
import { suggestKeys } from "./suggestions";

/** Creates the control for a map of scalars: a row for each entry, and a row to add an entry. */
export function keyValueControl(field: Field, binding: FieldBinding): Control {
  const { t } = binding.context;
  const list = h("div", { class: "rows" });
  const keyInput = h("input", { type: "text", spellcheck: "false", "aria-label": `${field.name}: ${t("formKey")}`, placeholder: t("formKey") });
  const valueInput = h("input", { type: "text", spellcheck: "false", "aria-label": `${field.name}: ${t("formValue")}`, placeholder: t("formValue") });
  const add = button(t("formAdd"), () => {
    if (keyInput.value !== "") {
      binding.edit([...binding.path, keyInput.value], parseValue(field, valueInput.value));
      keyInput.value = "";
      valueInput.value = "";
    }
    keyInput.focus();
  }, { "aria-label": `${t("formAdd")}: ${field.name}` });
  const newEntryRow = h("div", { class: "row-edit" }, keyInput, valueInput, add);
  const body = h("div", {}, list, newEntryRow, field.type === "settings" ? suggestKeys(binding, keyInput) : null);
  const frame = createFrame(field, binding, () => body, true);
  const inputs = new Map<string, HTMLInputElement>();
  return {
    element: frame.element,
    set(mapping) {
      const entries = Object.entries((mapping ?? {}) as Record<string, unknown>);
      // Rebuild the rows only if the keys changed, so that the focused input is kept.
      if (entries.map(([name]) => name).join("\n") !== [...inputs.keys()].join("\n")) {
        inputs.clear();
        setChildren(list, ...entries.map(([name]) => createRow(field, binding, name, inputs)));
      }
      for (const [name, entry] of entries) {
        const input = inputs.get(name);
        if (input !== undefined && formatValue(entry) !== input.value) setInputValue(input, entry);
      }
      frame.setHasValue(mapping !== undefined);
    },
  };
}

/** Creates the row that edits the map entry `name`, and registers its input in `inputs`. */
function createRow(field: Field, binding: FieldBinding, name: string, inputs: Map<string, HTMLInputElement>): HTMLElement {
  const { t } = binding.context;
  const path = [...binding.path, name];
  const input = h("input", { type: "text", spellcheck: "false", "aria-label": `${field.name}.${name}` });
  input.addEventListener("input", () => binding.edit(path, parseValue(field, input.value)));
  inputs.set(name, input);
  return h("div", { class: "row-edit" }, h("code", {}, name), input,
    button("✕", () => binding.edit(path), { "aria-label": `${t("formRemove")}: ${field.name}.${name}` }));
}

/** Parses a typed map value. Fields of type `settings` also hold numbers and booleans; other maps hold only strings. */
function parseValue(field: Field, text: string): unknown {
  if (field.type !== "settings") return text;
  if (text === "true" || text === "false") return text === "true";
  // At most 15 digits, so that the integer is exact as a JavaScript number.
  return /^(0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text;
}
