/** Everything that brings the cluster to Kubernetes, with the tool that the reader has. */

import { button, fill, h, prose, toggle } from "../dom";
import type { Step, Way } from "../engine/protocol";
import { download, downloadZip } from "../files";
import type { MessageKey } from "../i18n/index";
import { NodesForm } from "../nodes/form";
import { clusterOf, VALUES, type Context } from "../page/context";
import type { Preview } from "../page/preview";
import { showHowToGet } from "./get-rmq";
import { filesOf } from "./manifests";
import { command } from "./parts";
import type { Tab, TabView } from "./tab";

const ID = "install";

export const install: Tab = { id: ID, title: "tabInstall", mode: "cluster", isMain: true, make: (context) => new Install(context) };

const SMOKE_TEST = "smoke-test.yaml";

const APPLICATION = "application.yaml";

/** The files that steps name, and the page makes. */
const FILES = /(?<=[ /])(values|manifests|smoke-test|application)\.yaml|(?<= \.\/)rocketmq-[\w.-]+\.tgz/g;

const PHASES: readonly (readonly [Step["phase"], MessageKey])[] = [["before", "stepsBefore"], ["apply", "stepsApply"], ["try", "stepsTry"]];

class Install implements TabView {
  readonly element = h("div", { class: "sheet" });
  readonly #context: Context;
  readonly #chooser = h("div", { class: "choosers" });
  readonly #steps = h("div", { class: "steps" });
  readonly #nodes: NodesForm;
  #shown = "";

  constructor(context: Context) {
    this.#context = context;
    this.#nodes = new NodesForm(context);
    this.element.append(this.#nodes.element, this.#chooser, this.#steps);
  }

  async show(preview: Preview): Promise<void> {
    const { engine, store } = this.#context;
    const { ways = [] } = await engine.ask("commands", { cluster: clusterOf(preview.state) }, "commands");
    const way = ways.find(({ word }) => word === store.option(ID, "way", "")) ?? ways[0];
    if (way === undefined) return;
    this.#nodes.show(store.state);
    this.#offer(ways, way, preview);
    const signature = JSON.stringify(way);
    if (signature === this.#shown) return;
    this.#shown = signature;
    fill(this.#steps, ...PHASES.map(([phase, title]) => this.#phase(way, phase, title)));
    this.#steps.dataset["way"] = way.word;
  }

  #offer(ways: readonly Way[], way: Way, { result }: Preview): void {
    const { t, store } = this.#context;
    const options = ways.map(({ word, title }) => ({ value: word, label: title }));
    const files = () => (result?.kind === "manifests" ? filesOf(result) : []);
    fill(this.#chooser, toggle(t("tool"), options, way.word, (word) => store.setOption(ID, "way", word)),
      button(t("downloadZip"), () => downloadZip("manifests.zip", files())));
  }

  #phase(way: Way, phase: Step["phase"], title: MessageKey): HTMLElement | null {
    const steps = way.steps.filter((step) => step.phase === phase);
    if (steps.length === 0) return null;
    const start = way.steps.findIndex((step) => step.phase === phase) + 1;
    return h("section", { "data-phase": phase }, h("h2", {}, this.#context.t(title)),
      h("ol", { start }, ...steps.map((step) => this.#step(way, step))));
  }

  #step(way: Way, step: Step): HTMLElement {
    const isChinese = this.#context.language === "zh";
    const end = step.text === "" ? (isChinese ? "。" : ".") : isChinese ? "：" : ":";
    const { t } = this.#context;
    const machines = (step.machines ?? []).flatMap(({ node, text }) => [
      h("p", { class: "quiet" }, node === null ? t("onEveryNode") : t("onNode", node)), command(this.#context, text.trimEnd())]);
    const commands = machines.length > 0 ? machines : step.text === "" ? [] : [command(this.#context, step.text)];
    return h("li", {}, h("p", {}, ...prose((isChinese ? step.aboutZh : step.about) + end)), this.#files(way, step), ...commands);
  }

  /** Offers each file at the first step that needs it. */
  #files(way: Way, step: Step): HTMLElement {
    const { t } = this.#context;
    const named = ({ about, text }: Step): string[] => (about.includes(APPLICATION) ? about : text).match(FILES) ?? [];
    const fresh = [...new Set(named(step))].filter((name) => way.steps.find((one) => named(one).includes(name)) === step);
    return h("div", { class: "actions" },
      ...fresh.map((file) => button(`${t("download")} ${file}`, () => void this.#save(file, step))),
      step.text.includes("--post-renderer ") && button(t("whereToGet"), () => showHowToGet(this.#context), { class: "link", "aria-haspopup": "dialog" }));
  }

  async #save(file: string, step: Step): Promise<void> {
    const { engine, store } = this.#context;
    const cluster = clusterOf(store.state);
    if (file === VALUES) return download(file, store.state.values);
    if (file === APPLICATION) return download(file, step.text);
    if (file.endsWith(".tgz")) return download(file, (await import("./chart")).archive(), "application/gzip");
    const only = file === SMOKE_TEST ? ["smoke-test"] : [];
    const { output } = await engine.ask("render", { cluster, only }, file);
    if (output !== undefined) download(file, output);
  }
}
