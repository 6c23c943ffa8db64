/** The control for a map of objects, such as `broker.groupOverrides`. */

import { button, setChildren, h } from "../dom";
import type { Field } from "../engine/protocol";
import { createControl, type Control, type FieldBinding } from "./control";
import { createFrame } from "./frame";

/** Creates one control for each field of the map entry `name`. */
function createEntryControls(field: Field, binding: FieldBinding, name: string): [Field, Control][] {
  return (field.fields ?? []).map((child): [Field, Control] => {
    const path = [...binding.path, name, child.name];
    return [child, createControl(child, { ...binding, path })];
  });
}

/** Creates the control for a map of objects. Each entry has one control for each of its fields. */
export function tableControl(field: Field, binding: FieldBinding): Control {
  const { t } = binding.context;
  const list = h("div", { class: "rows" });
  const key = h("input", { type: "text", spellcheck: "false", "aria-label": `${field.name}: ${t("formKey")}`, placeholder: t("formKey") });
  const add = button(t("formAdd"), () => {
    // Do not overwrite an existing entry.
    if (key.value !== "" && !controls.has(key.value)) binding.edit([...binding.path, key.value], {});
    key.value = "";
    key.focus();
  }, { "aria-label": `${t("formAdd")}: ${field.name}` });
  const frame = createFrame(field, binding, () => h("div", {}, list, h("div", { class: "row-edit" }, key, add)), true);
  let controls = new Map<string, [Field, Control][]>();
  return {
    element: frame.element,
    set(value) {
      const entries = Object.entries((value ?? {}) as Record<string, Record<string, unknown> | null>);
      // Rebuild the controls only if the keys changed, so that the focused input is kept.
      const names = entries.map(([name]) => name);
      if (names.join("\n") !== [...controls.keys()].join("\n")) {
        controls = new Map(names.map((name) => [name, createEntryControls(field, binding, name)]));
        setChildren(list, ...[...controls].map(([name, row]) => createItem(field, binding, name, row)));
      }
      for (const [name, entry] of entries) {
        for (const [child, control] of controls.get(name) ?? []) control.set(entry?.[child.name]);
      }
      frame.setHasValue(value !== undefined);
    },
  };
}

/** Groups the controls of the map entry `name` with a button that removes the entry. */
function createItem(field: Field, binding: FieldBinding, name: string, row: [Field, Control][]): HTMLElement {
  const { t } = binding.context;
  const remove = button("✕", () => binding.edit([...binding.path, name]), { class: "remove", "aria-label": `${t("formRemove")}: ${field.name}.${name}` });
  return h("div", { class: "item", role: "group", "aria-label": `${field.name}.${name}` }, h("code", {}, name), ...row.map(([, control]) => control.element), remove);
}
