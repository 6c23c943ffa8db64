/** CoreDNS config for the broker names: a snippet, a distribution's manifest, or a merge into the user's Corefile. */

import { checkbox, setChildren, h, labelledSelect, uniqueId } from "../../dom";
import { DiffView } from "../../editor/diff";
import type { SelectorOptions, Response } from "../../engine/protocol";
import { toClusterInput, type AppContext } from "../../page/context";
import type { Preview } from "../../page/preview";
import { additionalFindings, OutputView } from "../components";
import type { TabView } from "../tab";

/** The key of this view's options in the store. It also coalesces the view's WebAssembly calls. */
const VIEW_ID = "coredns";
const COREFILE_NAME = "Corefile";

/** Shows CoreDNS config for the broker names: a snippet, a distribution's manifest, or the user's merged Corefile. */
export class CorednsView implements TabView {
  readonly element = h("div", { class: "column" });
  readonly #context: AppContext;
  readonly #controls = h("div", { class: "choosers" });
  readonly #output: OutputView;
  readonly #diff = new DiffView();
  readonly #mergeSection: HTMLElement;
  readonly #corefileInput: HTMLTextAreaElement;
  #choices: SelectorOptions | null = null;

  constructor(context: AppContext) {
    this.#context = context;
    const { t } = context;
    this.#output = new OutputView(context);
    const id = uniqueId("corefile");
    this.#corefileInput = h("textarea", { id, rows: 8, spellcheck: "false", "aria-describedby": `${id}-hint`, on: { input: () => this.#setOption("corefile", this.#corefileInput.value) } });
    this.#corefileInput.value = this.#option("corefile", "");
    this.#mergeSection = h("div", { class: "column merge" },
      h("label", { for: id }, t("corefile")), h("p", { class: "quiet", id: `${id}-hint` }, t("corefileHint")), this.#corefileInput,
      checkbox(t("remove"), this.#option("job", "put") === "remove", (on) => this.#setOption("job", on ? "remove" : "put")),
      h("h2", {}, t("diff")), this.#diff.host, h("h2", {}, t("merged")));
    this.element.append(this.#controls, this.#mergeSection, this.#output.element);
  }

  async show(preview: Preview): Promise<void> {
    if (this.#choices === null) {
      const choices = await this.#context.engine.run("choices", {});
      this.#choices = choices as SelectorOptions;
      this.#renderControls(this.#choices);
    }
    const target = this.#option("what", "snippet");
    this.#mergeSection.hidden = target !== "merge";
    if (target === "merge") await this.#showMerge(preview);
    else if (target === "snippet") await this.#showSnippet(preview);
    else await this.#showDistributionConfig(preview, target);
  }

  destroy(): void {
    this.#output.destroy();
    this.#diff.destroy();
  }

  #renderControls(choices: SelectorOptions): void {
    const { t } = this.#context;
    const descriptions = { hosts: "strategyHosts", zone: "strategyZone", rewrite: "strategyRewrite" } as const;
    const title = (name: string) => (name in descriptions ? `${name}: ${t(descriptions[name as keyof typeof descriptions])}` : name);
    const targets = [
      { value: "snippet", label: t("whatSnippet") },
      { value: "merge", label: t("whatMerge") },
      ...choices.distributions.map((distribution) => ({ value: distribution.word, label: distribution.title })),
    ];
    const strategies = choices.strategies.map((name) => ({ value: name, label: title(name) }));
    strategies.unshift({ value: "", label: t("strategyOfValues") });
    setChildren(this.#controls,
      labelledSelect(t("what"), targets, this.#option("what", "snippet"), (value) => this.#setOption("what", value)),
      labelledSelect(t("strategy"), strategies, this.#option("strategy", ""), (value) => this.#setOption("strategy", value)),
      checkbox(t("nodeLocal"), this.#option("nodeLocal", "") === "yes", (on) => this.#setOption("nodeLocal", on ? "yes" : "")));
  }

  #option(name: string, fallback: string): string {
    return this.#context.store.option(VIEW_ID, name, fallback);
  }

  /** The selected CoreDNS strategy, or an empty object to use `dns.strategy` from the values. */
  get #strategy(): { strategy?: string } {
    const strategy = this.#option("strategy", "");
    return strategy === "" ? {} : { strategy };
  }

  #setOption(name: string, value: string): void {
    this.#context.store.setOption(VIEW_ID, name, value);
  }

  async #showSnippet(preview: Preview): Promise<void> {
    const { engine, language } = this.#context;
    const response = await engine.run("coredns", { cluster: toClusterInput(preview.state), ...this.#strategy, language }, VIEW_ID);
    this.#showOutput(preview, response, "rmq.Corefile");
  }

  /** Shows the manifest that adds the broker names to CoreDNS on a Kubernetes distribution. */
  async #showDistributionConfig(preview: Preview, distribution: string): Promise<void> {
    const request = {
      cluster: toClusterInput(preview.state),
      distribution,
      ...this.#strategy,
      nodeLocal: this.#option("nodeLocal", "") === "yes",
      language: this.#context.language,
    };
    const response = await this.#context.engine.run("corednsCustom", request, VIEW_ID);
    const explanatoryComments = response.beside ?? "";
    const output = response.output === undefined ? undefined : explanatoryComments + response.output;
    this.#showOutput(preview, { ...response, ...(output === undefined ? {} : { output }) }, `coredns-${distribution}.yaml`);
  }

  /** Shows the user's Corefile with the DNS entries of `rmq` added (`put`) or removed, and the diff. */
  async #showMerge(preview: Preview): Promise<void> {
    const { t } = this.#context;
    const text = this.#corefileInput.value;
    if (text.trim() === "") {
      this.#diff.show("", t("corefileEmpty"), t("diff"));
      this.#output.show(undefined, t("merged"), COREFILE_NAME);
      return;
    }
    const requested = this.#option("job", "put") as "put" | "remove";
    const job = requested === "put" && this.#option("nodeLocal", "") === "yes" ? "nodelocaldns" : requested;
    const strategy = job === "put" ? this.#strategy : {};
    const request = { cluster: toClusterInput(preview.state), file: { name: COREFILE_NAME, text }, job, ...strategy } as const;
    const response = await this.#context.engine.run("corednsMerge", request, VIEW_ID);
    const { before, after } = response;
    this.#diff.show(before ?? "", after ?? "", t("diff"));
    this.#showOutput(preview, response, COREFILE_NAME);
  }

  #showOutput(preview: Preview, response: Response<"coredns">, file: string): void {
    this.#output.show(response.output, this.#context.t("coredns"), file, additionalFindings(response.diagnostics, preview.findings));
  }
}
