/** The post-render report: for each object, what was recognised, changed and skipped. */

import { button, setChildren, h, renderInlineCode } from "../dom";
import type { Effect, ReportSection } from "../engine/protocol";
import { download } from "../files";
import type { MessageKey, Translate } from "../i18n/index";
import { renderNote } from "../notes/note";
import type { AppContext } from "../page/context";
import type { Preview } from "../page/preview";
import { copyButton } from "./components";
import type { Tab, TabView } from "./tab";

export const report: Tab = { id: "report", title: "tabReport", mode: "post-render", create: (context) => new ReportView(context) };

const EFFECT_LABELS: Record<Effect, MessageKey> = {
  none: "effectNone",
  "rolling-restart": "effectRolling",
  "full-restart": "effectFull",
  immutable: "effectImmutable",
};

const ROLE_LABELS: Record<string, MessageKey> = {
  "name server": "roleNameServer",
  broker: "roleBroker",
  controller: "roleController",
  proxy: "roleProxy",
  console: "roleConsole",
  exporter: "roleExporter",
};

class ReportView implements TabView {
  readonly element = h("div", { class: "sheet report" });
  readonly #context: AppContext;

  constructor(context: AppContext) {
    this.#context = context;
  }

  show({ result }: Preview): void {
    if (result?.kind !== "stream") return;
    const { t } = this.#context;
    const { input, postRendered, postRenderFindings } = result;
    const notes = h("div", { class: "findings" }, ...postRenderFindings.map((finding) => renderNote(this.#context, finding)));
    if (postRendered === null) return setChildren(this.element, h("p", {}, t("changesImpossible")), notes);
    const actions = h("div", { class: "actions" },
      copyButton(this.#context, () => postRendered.report), button(t("download"), () => download("report.txt", postRendered.report, "text/plain")));
    setChildren(this.element, h("div", { class: "title" }, h("p", {}, t(postRendered.output === input ? "reportNone" : "reportHelp")), actions),
      notes, ...postRendered.sections.map((entry) => renderSection(entry, t)));
  }
}

/** Renders the report for one object: its RocketMQ roles, and what post-rendering changed, added and skipped. */
function renderSection({ object, template, recognised, expanded, changes, added, skipped, isRewritten }: ReportSection, t: Translate): HTMLElement {
  const list = (title: MessageKey, items: HTMLElement[]) => (items.length === 0 ? [] : [h("h3", {}, t(title)), h("ul", {}, ...items)]);
  const effectLine = (effect: Effect, pass: string) => h("p", { class: "quiet" }, h("span", { class: `tag ${effect}` }, t(EFFECT_LABELS[effect])), " ", pass);
  const roles = recognised.map(({ role, container, because: evidence }) => {
    const key = role === null ? "roleUnknown" : ROLE_LABELS[role];
    const name = `${key === undefined ? role : t(key)}${container === null ? "" : t("reportContainer", container)}`;
    return h("p", { class: "quiet" }, ...renderInlineCode(t("reportRecognised", name, evidence)));
  });
  return h("section", {},
    h("h2", {}, object), template !== null && h("p", { class: "quiet" }, h("code", {}, template)), ...roles,
    isRewritten && h("p", {}, t("reportRewritten")),
    ...list("reportChanged", changes.map(({ path, before, after, why, pass, effect }) => h("li", {},
      h("code", {}, h("strong", {}, path)),
      before !== null && h("del", {}, before), after !== null && h("ins", {}, after),
      why !== null && h("p", {}, ...renderInlineCode(why)), effectLine(effect, pass)))),
    ...list("reportAdded", [
      ...added.map(({ object: name, pass, effect }) => h("li", {}, h("p", {}, name), effectLine(effect, pass))),
      ...expanded.map((name) => h("li", {}, name)),
    ]),
    ...list("reportSkipped", skipped.map(({ why, passes, risksLoss }) =>
      h("li", {}, h("p", { class: risksLoss ? "bad" : "" }, ...renderInlineCode(why)), h("p", { class: "quiet" }, passes)))));
}
