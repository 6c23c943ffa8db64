/** What the cluster looks like, who comes in, what is wrong, and what happens when a node dies. */

import { button, fill, h, prose } from "../dom";
import type { Finding } from "../engine/protocol";
import { Picture, type Part } from "../map/picture";
import { hasExamples } from "../nodes/examples";
import { NodesForm } from "../nodes/form";
import { tooltip } from "../notes/note";
import { clusterOf, reveal, textOf, type Context } from "../page/context";
import type { Preview } from "../page/preview";
import { findings } from "./findings";
import { Loss } from "./loss";
import type { Tab, TabView } from "./tab";

export const map: Tab = {
  id: "map",
  title: "tabMap",
  mode: "both",
  count: ({ findings, result }) => (result?.kind === "stream" ? findings.length : null),
  make: (context) => new MapView(context),
};

class MapView implements TabView {
  readonly element = h("div", { class: "map-view" });
  readonly #context: Context;
  readonly #picture: Picture;
  readonly #loss: Loss;
  readonly #left = h("section", { class: "left" });
  readonly #nodes: NodesForm;
  #preview: Preview | null = null;
  #visited: Finding | undefined;

  constructor(context: Context) {
    this.#context = context;
    this.#picture = new Picture(context.engine, context.language, (part) => this.#go(part), (title, part) => tooltip(context.language, title, this.#findingsAt(part)));
    this.#loss = new Loss(context);
    this.#nodes = new NodesForm(context);
    this.element.append(this.#nodes.element, this.#loss.banner, this.#picture.host, h("div", { class: "below" }, this.#loss.element, this.#left));
  }

  async show(preview: Preview): Promise<void> {
    this.#preview = preview;
    const { state, result } = preview;
    const isStream = result?.kind === "stream";
    const subject = isStream ? { files: [textOf(state)] } : { cluster: clusterOf(state), examples: hasExamples(this.#context.store.state) };
    const [drawn] = await Promise.all([this.#picture.show(subject, this.#loss.gone), isStream ? null : this.#showSteps(preview)]);
    this.#nodes.show(this.#context.store.state);
    this.#loss.show(drawn, this.#picture);
    this.element.classList.toggle("of-manifests", isStream);
    if (isStream) fill(this.#left, h("h2", {}, this.#context.t("tabFaults")), ...findings(this.#context, preview.findings, result));
  }

  destroy(): void {
    this.#picture.destroy();
  }

  /** Shows what is left to do before the cluster works. */
  async #showSteps({ state }: Preview): Promise<void> {
    const { engine, store, language, t } = this.#context;
    const { ways = [] } = await engine.ask("commands", { cluster: clusterOf(state) }, "commands");
    const before = ways[0]?.steps.filter((step) => step.phase === "before") ?? [];
    const items = before.map((step) => h("li", {}, h("span", {}, ...prose(language === "zh" ? step.aboutZh : step.about))));
    if (items.length === 0) return fill(this.#left);
    fill(this.#left, h("h2", {}, t("leftToDo")), h("ol", {}, ...items), button(t("allSteps"), () => store.update({ tab: "install" }), { class: "link" }));
  }

  /** Returns the findings behind a badge, in the order of the badge. */
  #findingsAt({ findings: marks }: Part): Finding[] {
    const all = this.#preview?.findings ?? [];
    return [...new Set(marks.flatMap(({ code, line }) => all.filter((one) => one.code === code && (line === null || (one.line ?? 1) === line))))];
  }

  /** Each click on a badge goes to its next finding. */
  #next(badge: Part): void {
    const all = this.#findingsAt(badge);
    this.#visited = all[(all.findIndex((one) => one === this.#visited) + 1) % all.length];
    reveal(this.#context, this.#visited ?? {});
  }

  #go(part: Part): void {
    const { kind, name } = part;
    const { store } = this.#context;
    const isStream = store.state.mode === "post-render";
    if (kind === "node") {
      this.#loss.toggle(name);
    } else if (kind === "pod") {
      if (isStream) this.#find(name);
      else this.#open(name);
    } else if (kind === "finding") {
      this.#next(part);
    } else {
      store.setOption("connect", "from", name);
      store.update({ tab: "connect" });
    }
  }

  /** Opens what makes a Pod. */
  #open(pod: string): void {
    const { store } = this.#context;
    const result = this.#preview?.result;
    const objects = result?.kind === "manifests" ? result.objects : [];
    const maker = objects.find(({ kind, name }) => (kind === "StatefulSet" || kind === "Deployment") && makers(pod).includes(name));
    if (maker === undefined) return;
    store.setOption("manifests", "object", `${maker.kind}/${maker.name}`);
    store.update({ tab: "manifests" });
  }

  /** Shows what makes a Pod in the manifests of others. */
  #find(pod: string): void {
    const { stream } = this.#context.store.state;
    const line = [...stream.matchAll(/^[ \t-]*name: *["']?([\w.-]+)["']? *$/gm)].find(([, name = ""]) => makers(pod).includes(name));
    if (line !== undefined) reveal(this.#context, { from: line.index, to: line.index + line[0].length });
  }
}

/** Returns how the workload of a Pod can be called: as the Pod without its number, or as the Pod. */
function makers(pod: string): string[] {
  return [pod, pod.replace(/-\d+$/, "")];
}
