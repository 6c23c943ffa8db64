/** The control for a list of objects, such as `nodes`. */

import { button, setChildren, h } from "../dom";
import type { Field } from "../engine/protocol";
import { createControl, type Control, type FieldBinding } from "./control";
import { createFrame } from "./frame";

/** Creates one control for each field of the list item at `index`. */
function createItemControls(field: Field, binding: FieldBinding, index: number): Control[] {
  return (field.fields ?? []).map((child) => createControl(child, { ...binding, path: [...binding.path, index, child.name] }));
}

/** Creates the control for a list of objects. Each item has one control for each of its fields. */
export function listControl(field: Field, binding: FieldBinding): Control {
  const { t } = binding.context;
  const list = h("div", { class: "rows" });
  // The controls, by item index and then by field index.
  let controls: Control[][] = [];
  const add = button(t("formAdd"), () => {
    const required = (field.fields ?? []).filter((child) => child.required === true);
    binding.edit([...binding.path, controls.length], Object.fromEntries(required.map((child) => [child.name, ""])));
  }, { "aria-label": `${t("formAdd")}: ${field.name}` });
  const frame = createFrame(field, binding, () => h("div", {}, list, add), true);
  return {
    element: frame.element,
    set(value) {
      const items = Array.isArray(value) ? (value as Record<string, unknown>[]) : [];
      if (items.length !== controls.length) {
        controls = items.map((_, index) => createItemControls(field, binding, index));
        setChildren(list, ...controls.map((row, index) => createItem(field, binding, row, index)));
      }
      for (const [itemIndex, item] of items.entries()) {
        for (const [fieldIndex, child] of (field.fields ?? []).entries()) {
          controls[itemIndex]?.[fieldIndex]?.set(item?.[child.name]);
        }
      }
      frame.setHasValue(value !== undefined);
    },
  };
}

/** Groups the controls of the list item at `index` with a button that removes the item. */
function createItem(field: Field, binding: FieldBinding, row: Control[], index: number): HTMLElement {
  const { t } = binding.context;
  const remove = button("✕", () => binding.edit([...binding.path, index]), { class: "remove", "aria-label": `${t("formRemove")}: ${field.name}[${index}]` });
  const element = h("div", { class: "item", role: "group", "aria-label": `${field.name}[${index}]` }, ...row.map((control) => control.element), remove);
  return element;
}
