/** Controls for scalars. Each shows the value in the YAML, or the default as a placeholder if it is unset. */

import { h } from "../dom";
import type { Field } from "../engine/protocol";
import { formatPath, type Control, type FieldBinding } from "./control";
import { createFrame } from "./frame";

export function booleanControl(field: Field, binding: FieldBinding): Control {
  const { t } = binding.context;
  return selectControl(field, binding, [["true", t("formOn")], ["false", t("formOff")]], (option) => option === "true");
}

export function enumControl(field: Field, binding: FieldBinding): Control {
  // `words` lists the allowed values. Each is also its own label.
  return selectControl(field, binding, (field.words ?? []).map((option) => [option, option]), (option) => option);
}

/** Creates a drop-down from `[value, label]` options. An extra first option removes the key from the YAML. */
function selectControl(field: Field, binding: FieldBinding, options: [string, string][], parse: (option: string) => unknown): Control {
  const { t } = binding.context;
  const select = h("select", {});
  select.addEventListener("change", () => {
    if (select.value === "") binding.edit(binding.path);
    else binding.edit(binding.path, parse(select.value));
  });
  const defaultLabel = new Map(options).get(String(field.default)) ?? "";
  const unsetLabel = defaultLabel === "" ? "–" : `${defaultLabel} (${t("formDefault")})`;
  select.append(h("option", { value: "" }, unsetLabel));
  select.append(...options.map(([value, label]) => h("option", { value }, label)));
  return withFrame(field, binding, select, (value) => (select.value = String(value ?? "")));
}

export function numberControl(field: Field, binding: FieldBinding): Control {
  const bounds = { min: field.min ?? null, max: field.max ?? null };
  const input = h("input", { type: "number", step: 1, ...bounds, placeholder: defaultText(field, binding) });
  input.addEventListener("input", () => {
    // An empty input removes the key. The browser also reports half-typed text as empty, but sets `badInput`.
    if (input.value === "" && !input.validity.badInput) binding.edit(binding.path);
    else if (Number.isSafeInteger(input.valueAsNumber)) binding.edit(binding.path, input.valueAsNumber);
  });
  return withFrame(field, binding, input, (value) => setInputValue(input, value));
}

export function textControl(field: Field, binding: FieldBinding): Control {
  const input = h("input", { type: field.secret === true ? "password" : "text", spellcheck: "false", autocomplete: "off", placeholder: defaultText(field, binding) });
  input.addEventListener("input", () => {
    // An empty input removes the key.
    if (input.value === "") binding.edit(binding.path);
    else binding.edit(binding.path, input.value);
  });
  return withFrame(field, binding, input, (value) => setInputValue(input, value));
}

function defaultText(field: Field, binding: FieldBinding): string {
  return formatValue(binding.defaults.get(formatPath(binding.path)) ?? field.default);
}

/** Sets an input's value only if it differs, because assigning it moves the cursor. */
export function setInputValue(input: HTMLInputElement | HTMLTextAreaElement, value: unknown): void {
  const text = formatValue(value);
  // Leave another spelling of the same number, such as `1.0`, alone while the user is typing it.
  const isTypingSameNumber = input === document.activeElement && Number(input.value) === value;
  if (input.value !== text && !isTypingSameNumber) input.value = text;
}

export function formatValue(value: unknown): string {
  if (value === undefined || value === null) return "";
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}

/** Wraps `input` in a frame with a label, help and reset button. `display` shows a value in `input`. */
function withFrame(field: Field, binding: FieldBinding, input: HTMLElement, display: (value: unknown) => void): Control {
  const frame = createFrame(field, binding, (id, describedBy) => {
    input.id = id;
    input.setAttribute("aria-describedby", describedBy);
    return input;
  });
  return {
    element: frame.element,
    set(value) {
      display(value);
      frame.setHasValue(value !== undefined);
    },
  };
}
