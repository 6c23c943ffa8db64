/** The post-render report: for each object, what was recognised, changed and skipped. */

import { button, fill, h, prose } from "../dom";
import type { Effect, ReportSection } from "../engine/protocol";
import { download } from "../files";
import type { MessageKey, Translate } from "../i18n/index";
import { renderNote } from "../notes/note";
import type { Context } from "../page/context";
import type { Preview } from "../page/preview";
import { copyButton } from "./components";
import type { Tab, TabView } from "./tab";

export const report: Tab = { id: "report", title: "tabReport", mode: "post-render", make: (context) => new ReportView(context) };

const EFFECTS: Record<Effect, MessageKey> = {
  none: "effectNone",
  "rolling-restart": "effectRolling",
  "full-restart": "effectFull",
  immutable: "effectImmutable",
};

const ROLES: Record<string, MessageKey> = {
  "name server": "roleNameServer",
  broker: "roleBroker",
  controller: "roleController",
  proxy: "roleProxy",
  console: "roleConsole",
  exporter: "roleExporter",
};

class ReportView implements TabView {
  readonly element = h("div", { class: "sheet report" });
  readonly #context: Context;

  constructor(context: Context) {
    this.#context = context;
  }

  show({ result }: Preview): void {
    if (result?.kind !== "stream") return;
    const { t } = this.#context;
    const { before, changed, messages } = result;
    const notes = h("div", { class: "findings" }, ...messages.map((finding) => renderNote(this.#context, finding)));
    if (changed === null) return fill(this.element, h("p", {}, t("changesImpossible")), notes);
    const actions = h("div", { class: "actions" },
      copyButton(this.#context, () => changed.report), button(t("download"), () => download("report.txt", changed.report, "text/plain")));
    fill(this.element, h("div", { class: "title" }, h("p", {}, t(changed.output === before ? "reportNone" : "reportHelp")), actions),
      notes, ...changed.sections.map((entry) => renderSection(entry, t)));
  }
}

function renderSection({ object, template, recognised, expanded, changes, added, skipped, isRewritten }: ReportSection, t: Translate): HTMLElement {
  const list = (title: MessageKey, items: HTMLElement[]) => (items.length === 0 ? [] : [h("h3", {}, t(title)), h("ul", {}, ...items)]);
  const effectLine = (effect: Effect, pass: string) => h("p", { class: "quiet" }, h("span", { class: `tag ${effect}` }, t(EFFECTS[effect])), " ", pass);
  const roles = recognised.map(({ role, container, because }) => {
    const key = role === null ? "roleUnknown" : ROLES[role];
    const name = `${key === undefined ? role : t(key)}${container === null ? "" : t("reportContainer", container)}`;
    return h("p", { class: "quiet" }, ...prose(t("reportRecognised", name, because)));
  });
  return h("section", {},
    h("h2", {}, object), template !== null && h("p", { class: "quiet" }, h("code", {}, template)), ...roles,
    isRewritten && h("p", {}, t("reportRewritten")),
    ...list("reportChanged", changes.map(({ path, before, after, why, pass, effect }) => h("li", {},
      h("code", {}, h("strong", {}, path)),
      before !== null && h("del", {}, before), after !== null && h("ins", {}, after),
      why !== null && h("p", {}, ...prose(why)), effectLine(effect, pass)))),
    ...list("reportAdded", [
      ...added.map(({ object: name, pass, effect }) => h("li", {}, h("p", {}, name), effectLine(effect, pass))),
      ...expanded.map((name) => h("li", {}, name)),
    ]),
    ...list("reportSkipped", skipped.map(({ why, passes, risksLoss }) =>
      h("li", {}, h("p", { class: risksLoss ? "bad" : "" }, ...prose(why)), h("p", { class: "quiet" }, passes)))));
}
