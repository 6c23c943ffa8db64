/** A finding in words: what is wrong, what to do, and why. */

import { button, fill, h, icon, prose } from "../dom";
import type { Finding } from "../engine/protocol";
import type { Context } from "../page/context";
import { hasPage, open } from "../rules/dialog";
import type { Language } from "../state/state";

/** Returns the note of a finding; `mend` sets what it tells to set. */
export function note(context: Context, finding: Finding, mend?: () => void): HTMLElement {
  const { t, language } = context;
  const why = hasPage(finding.code) ? button(t("why"), () => void open(context, finding.code), { "aria-haspopup": "dialog", title: t("rulePage", finding.code) }) : null;
  const body = h("div", { class: "words" }, ...said(finding, sentence));
  // Without the table the English words stay.
  if (language === "zh") import("./chinese").then(({ inChinese }) => fill(body, ...said(finding, inChinese)), () => undefined);
  return h("article", { class: `note ${finding.severity}${finding.severity === "info" ? " short" : ""}`, "data-code": finding.code },
    icon(finding.severity), body,
    h("div", { class: "do" }, finding.edit !== undefined && mend !== undefined ? button(t("setIt"), mend) : null, why, h("span", { class: "quiet" }, finding.code)));
}

/** Fills an element with the message of a finding, in the user's language. */
export function tell(language: Language, place: HTMLElement, finding: Finding | undefined): void {
  fill(place, ...prose(finding?.message ?? ""));
  const english = place.textContent;
  if (language !== "zh" || finding === undefined) return;
  import("./chinese").then(({ inChinese }) => place.textContent === english && fill(place, ...prose(inChinese(finding.message, finding))), () => undefined);
}

/** Fills an SVG title with one line for each finding. A title cannot hold markup, so backticks are dropped. */
export function tooltip(language: Language, title: Element, findings: readonly Finding[]): void {
  const write = (how: (text: string, finding: Finding) => string) => {
    title.textContent = findings.map((finding) => `${finding.code}: ${how(finding.message, finding)}`).join("\n").replaceAll("`", "");
  };
  write(sentence);
  if (language === "zh") import("./chinese").then(({ inChinese }) => write(inChinese), () => undefined);
}

/** What is wrong and what to do, then the reasons. */
function said(finding: Finding, how: (text: string, finding: Finding) => string): HTMLElement[] {
  const say = (text: string) => how(text, finding);
  const help = finding.help === undefined ? [] : [" ", ...prose(say(finding.help))];
  const reasons = finding.severity === "info" ? [] : finding.notes;
  return [h("p", {}, h("strong", {}, ...prose(say(finding.message))), ...help), ...reasons.map((one) => h("p", { class: "quiet" }, ...prose(say(one))))];
}

/** Findings begin small and have no point: on a command line they stand behind a word. */
export function sentence(text: string): string {
  const end = /[.?!:)。]$/.test(text) ? "" : ".";
  // The name of a program stays as it is written.
  const isName = /^\w+-/.test(text);
  return (isName ? text : text.charAt(0).toUpperCase() + text.slice(1)) + end;
}
