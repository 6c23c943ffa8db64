/** What the change from the baseline to the current values does to a running cluster, as `rmq plan` reports it. */

import { button, fill, h, prose } from "../dom";
import { Comparison } from "../editor/comparison";
import { Viewer } from "../editor/viewer";
import type { MessageKey } from "../i18n/index";
import { VALUES, type Context } from "../page/context";
import { MANIFESTS } from "../page/kind";
import { Opener } from "../page/open";
import type { Preview } from "../page/preview";
import type { Baseline } from "../state/state";
import { Output } from "./parts";
import type { Tab, TabView } from "./tab";

export const plan: Tab = { id: "plan", title: "tabPlan", mode: "cluster", make: (context) => new Plan(context) };

const ORIGINS: Record<Baseline["origin"], MessageKey> = {
  example: "baselineExample",
  questions: "baselineQuestions",
  file: "baselineFile",
  paste: "baselinePaste",
  link: "baselineLink",
  visit: "baselineVisit",
  editor: "baselineEditor",
};

class Plan implements TabView {
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #output: Output;
  readonly #origin = h("strong", { class: "origin" });
  readonly #title = h("h2", {});
  readonly #place = h("div", { class: "baseline" });
  readonly #comparison = new Comparison();
  readonly #viewer = new Viewer();

  constructor(context: Context) {
    const { t, store } = context;
    this.#context = context;
    this.#output = new Output(context);
    const opener = new Opener(context, (text, file) => store.update({ baseline: { text, origin: "file", file } }));
    const reset = button(t("planNow"), () => store.update({ baseline: { text: store.state.values, origin: "editor" } }));
    this.element = h("div", { class: "sheet plan" },
      h("p", {}, this.#origin), h("p", { class: "quiet" }, ...prose(t("planHelp"))),
      h("div", { class: "actions" }, reset, opener.element), opener.refusal, this.#output.element, this.#title, this.#place);
    opener.dropOn(this.element);
  }

  async show({ state: { values, name, namespace } }: Preview): Promise<void> {
    const { engine, store, language, t } = this.#context;
    const { baseline } = store.state;
    const request = {
      old: { name: "baseline.yaml", text: baseline.text },
      new: { name: VALUES, text: values },
      ...(name === "" ? {} : { name }),
      ...(namespace === "" ? {} : { namespace }),
      language,
    };
    const { output, diagnostics } = await engine.ask("plan", request, "plan");
    this.#output.show(output, t("tabPlan"), "plan.txt", diagnostics, "plain");
    this.#showBaseline(baseline, values);
  }

  destroy(): void {
    this.#output.destroy();
    this.#comparison.destroy();
    this.#viewer.destroy();
  }

  /** Shows the baseline as a diff against the values. Manifests and unchanged values are shown as they are. */
  #showBaseline({ text, origin, file = "" }: Baseline, values: string): void {
    const { t } = this.#context;
    this.#origin.textContent = t(ORIGINS[origin], file);
    const isDiff = text !== values && !MANIFESTS.test(text);
    const title = t(isDiff ? "baselineDiff" : "baseline");
    const { host } = isDiff ? this.#comparison : this.#viewer;
    this.#title.textContent = title;
    if (this.#place.firstElementChild !== host) fill(this.#place, host);
    if (isDiff) this.#comparison.show(text, values, title);
    else this.#viewer.show(text, title);
  }
}
