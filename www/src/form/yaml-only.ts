/** The fallback control for free-form values: a summary, and a button that opens the value in the YAML editor. */

import { button, h } from "../dom";
import type { Field } from "../engine/protocol";
import type { Control, FieldBinding } from "./control";
import { createFrame } from "./frame";

const MAX_SUMMARY_LENGTH = 60;

/** Creates the control for a free-form value: a short summary, and a button that opens it in the YAML editor. */
export function yamlOnlyControl(field: Field, binding: FieldBinding): Control {
  const { t } = binding.context;
  const summary = h("code", { class: "summary" });
  const open = button(t("formInYaml"), () => binding.reveal(binding.path), { "aria-label": `${t("formInYaml")}: ${field.name}` });
  const frame = createFrame(field, binding, () => h("div", { class: "row-edit" }, summary, open), true);
  return {
    element: frame.element,
    set(value) {
      const text = value === undefined ? "" : JSON.stringify(value);
      summary.textContent = text.length > MAX_SUMMARY_LENGTH ? `${text.slice(0, MAX_SUMMARY_LENGTH)}…` : text;
      frame.setHasValue(value !== undefined);
    },
  };
}
