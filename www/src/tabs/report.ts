/** The post-render report: for each object, what was recognised, changed and skipped. */

import { button, fill, h, prose } from "../dom";
import type { Effect, Section } from "../engine/protocol";
import { download } from "../files";
import type { MessageKey, Translate } from "../i18n/index";
import { note } from "../notes/note";
import type { Context } from "../page/context";
import type { Preview } from "../page/preview";
import { copyButton } from "./parts";
import type { Tab, TabView } from "./tab";

export const report: Tab = { id: "report", title: "tabReport", mode: "post-render", make: (context) => new Report(context) };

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

class Report implements TabView {
  readonly element = h("div", { class: "sheet report" });
  readonly #context: Context;

  constructor(context: Context) {
    this.#context = context;
  }

  show({ result }: Preview): void {
    if (result?.kind !== "stream") return;
    const { t } = this.#context;
    const { before, changed, messages } = result;
    const notes = h("div", { class: "findings" }, ...messages.map((finding) => note(this.#context, finding)));
    if (changed === null) return fill(this.element, h("p", {}, t("changesImpossible")), notes);
    const actions = h("div", { class: "actions" },
      copyButton(this.#context, () => changed.report), button(t("download"), () => download("report.txt", changed.report, "text/plain")));
    fill(this.element, h("div", { class: "title" }, h("p", {}, t(changed.output === before ? "reportNone" : "reportHelp")), actions),
      notes, ...changed.sections.map((one) => section(one, t)));
  }
}

function section({ object, template, recognised, expanded, changes, added, skipped, isRewritten }: Section, t: Translate): HTMLElement {
  const list = (title: MessageKey, items: HTMLElement[]) => (items.length === 0 ? [] : [h("h3", {}, t(title)), h("ul", {}, ...items)]);
  const cost = (effect: Effect, pass: string) => h("p", { class: "quiet" }, h("span", { class: `tag ${effect}` }, t(EFFECTS[effect])), " ", pass);
  const found = recognised.map(({ role, container, because }) => {
    const key = role === null ? "roleUnknown" : ROLES[role];
    const name = `${key === undefined ? role : t(key)}${container === null ? "" : t("reportContainer", container)}`;
    return h("p", { class: "quiet" }, ...prose(t("reportRecognised", name, because)));
  });
  return h("section", {},
    h("h2", {}, object), template !== null && h("p", { class: "quiet" }, h("code", {}, template)), ...found,
    isRewritten && h("p", {}, t("reportRewritten")),
    ...list("reportChanged", changes.map(({ path, before, after, why, pass, effect }) => h("li", {},
      h("code", {}, h("strong", {}, path)),
      before !== null && h("del", {}, before), after !== null && h("ins", {}, after),
      why !== null && h("p", {}, ...prose(why)), cost(effect, pass)))),
    ...list("reportAdded", [
      ...added.map(({ object: name, pass, effect }) => h("li", {}, h("p", {}, name), cost(effect, pass))),
      ...expanded.map((name) => h("li", {}, name)),
    ]),
    ...list("reportSkipped", skipped.map(({ why, passes, risksLoss }) =>
      h("li", {}, h("p", { class: risksLoss ? "bad" : "" }, ...prose(why)), h("p", { class: "quiet" }, passes)))));
}
