/** The Map tab: the cluster's topology, client access, findings and failure simulation. */

import { button, fill, h, prose } from "../dom";
import type { Finding } from "../engine/protocol";
import { Diagram, type MapItem } from "../map/diagram";
import { hasExampleNodes } from "../nodes/examples";
import { NodesForm } from "../nodes/form";
import { setTooltip } from "../notes/note";
import { clusterOf, reveal, inputFileOf, type Context } from "../page/context";
import type { Preview } from "../page/preview";
import { renderFindings } from "./findings";
import { FailurePanel } from "./failures";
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
  readonly #diagram: Diagram;
  readonly #failures: FailurePanel;
  readonly #details = h("section", { class: "left" });
  readonly #nodes: NodesForm;
  #preview: Preview | null = null;
  #visited: Finding | undefined;

  constructor(context: Context) {
    this.#context = context;
    this.#diagram = new Diagram(context.engine, context.language, (item) => this.#onActivate(item), (title, item) => setTooltip(context.language, title, this.#findingsAt(item)));
    this.#failures = new FailurePanel(context);
    this.#nodes = new NodesForm(context);
    this.element.append(this.#nodes.element, this.#failures.banner, this.#diagram.host, h("div", { class: "below" }, this.#failures.element, this.#details));
  }

  async show(preview: Preview): Promise<void> {
    this.#preview = preview;
    const { state, result } = preview;
    const isPostRender = result?.kind === "stream";
    const subject = isPostRender ? { files: [inputFileOf(state)] } : { cluster: clusterOf(state), examples: hasExampleNodes(this.#context.store.state) };
    const [response] = await Promise.all([this.#diagram.show(subject, this.#failures.down), isPostRender ? null : this.#showSteps(preview)]);
    this.#nodes.show(this.#context.store.state);
    this.#failures.show(response, this.#diagram);
    this.element.classList.toggle("of-manifests", isPostRender);
    if (isPostRender) fill(this.#details, h("h2", {}, this.#context.t("tabFindings")), ...renderFindings(this.#context, preview.findings, result));
  }

  destroy(): void {
    this.#diagram.destroy();
  }

  /** Shows the prerequisite steps of the installation. */
  async #showSteps({ state }: Preview): Promise<void> {
    const { engine, store, language, t } = this.#context;
    const { ways = [] } = await engine.run("commands", { cluster: clusterOf(state) }, "commands");
    const before = ways[0]?.steps.filter((step) => step.phase === "before") ?? [];
    const items = before.map((step) => h("li", {}, h("span", {}, ...prose(language === "zh" ? step.aboutZh : step.about))));
    if (items.length === 0) return fill(this.#details);
    fill(this.#details, h("h2", {}, t("leftToDo")), h("ol", {}, ...items), button(t("allSteps"), () => store.update({ tab: "install" }), { class: "link" }));
  }

  /** Returns the findings that a badge on the map counts, in the order in which the badge lists them. */
  #findingsAt({ findings: refs }: MapItem): Finding[] {
    const all = this.#preview?.findings ?? [];
    return [...new Set(refs.flatMap(({ code, line }) => all.filter((finding) => finding.code === code && (line === null || (finding.line ?? 1) === line))))];
  }

  /** Selects the next finding of a map badge in the editor. Repeated clicks cycle through the badge's findings. */
  #revealNextFinding(badge: MapItem): void {
    const all = this.#findingsAt(badge);
    this.#visited = all[(all.findIndex((finding) => finding === this.#visited) + 1) % all.length];
    reveal(this.#context, this.#visited ?? {});
  }

  #onActivate(item: MapItem): void {
    const { kind, name } = item;
    const { store } = this.#context;
    const isPostRender = store.state.mode === "post-render";
    if (kind === "node") {
      this.#failures.toggle(name);
    } else if (kind === "pod") {
      if (isPostRender) this.#revealWorkload(name);
      else this.#openWorkload(name);
    } else if (kind === "finding") {
      this.#revealNextFinding(item);
    } else {
      store.setOption("connect", "from", name);
      store.update({ tab: "connect" });
    }
  }

  /** Opens the manifest of the workload that owns a Pod. */
  #openWorkload(pod: string): void {
    const { store } = this.#context;
    const result = this.#preview?.result;
    const objects = result?.kind === "manifests" ? result.objects : [];
    const workload = objects.find(({ kind, name }) => (kind === "StatefulSet" || kind === "Deployment") && workloadNames(pod).includes(name));
    if (workload === undefined) return;
    store.setOption("manifests", "object", `${workload.kind}/${workload.name}`);
    store.update({ tab: "manifests" });
  }

  /** Selects the name of a Pod's workload in the third-party manifests. */
  #revealWorkload(pod: string): void {
    const { stream } = this.#context.store.state;
    const line = [...stream.matchAll(/^[ \t-]*name: *["']?([\w.-]+)["']? *$/gm)].find(([, name = ""]) => workloadNames(pod).includes(name));
    if (line !== undefined) reveal(this.#context, { from: line.index, to: line.index + line[0].length });
  }
}

/** Returns the possible names of a Pod's workload: the Pod name with and without its ordinal. */
function workloadNames(pod: string): string[] {
  return [pod, pod.replace(/-\d+$/, "")];
}
