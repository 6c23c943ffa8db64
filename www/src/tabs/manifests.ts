/** The Manifests tab: the objects grouped by component, and the YAML of one object or of all. */

import { button, fill, h, icon, prose, uniqueId } from "../dom";
import { Viewer } from "../editor/viewer";
import type { Rationale, RenderedObject } from "../engine/protocol";
import { download } from "../files";
import { clusterOf, type Context } from "../page/context";
import type { Preview, PreviewResult } from "../page/preview";
import { openRuleDialog } from "../rules/dialog";
import { copyButton } from "./components";
import type { Tab, TabView } from "./tab";

const ID = "manifests";

export const manifests: Tab = {
  id: ID,
  title: "tabManifests",
  mode: "cluster",
  count: ({ result }) => (result?.kind === "manifests" ? result.objects.length : null),
  make: (context) => new ManifestsView(context),
};

type RenderResult = Extract<PreviewResult, { kind: "manifests" }>;

class ManifestsView implements TabView {
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #viewer = new Viewer();
  readonly #tree = h("div", { class: "tree" });
  readonly #count = h("p", { class: "quiet" });
  readonly #filter: HTMLInputElement;
  #result: RenderResult | null = null;
  #signature = "";

  constructor(context: Context) {
    this.#context = context;
    const { t } = context;
    const id = uniqueId("filter");
    this.#filter = h("input", { id, type: "search", on: { input: () => this.#renderList() } });
    const actions = h("div", { class: "actions" },
      copyButton(context, () => this.#viewer.text),
      button(t("download"), () => this.#download()),
    );
    const side = h("div", { class: "side" },
      h("label", { class: "choice", for: id }, t("filter")), this.#filter, this.#count, this.#tree);
    this.element = h("div", { class: "split-side" }, side, h("div", { class: "output-text" }, actions, this.#viewer.host));
  }

  async show(preview: Preview): Promise<void> {
    if (preview.result?.kind !== "manifests") return;
    this.#result = preview.result;
    const signature = preview.result.objects.map((object) => `${object.kind}/${object.name}`).join("\n");
    if (signature !== this.#signature) {
      this.#signature = signature;
      this.#renderList();
    }
    this.#showSelected();
    await this.#explain(preview);
  }

  destroy(): void {
    this.#viewer.destroy();
  }

  get #selected(): string {
    return this.#context.store.option(ID, "object", "");
  }

  #renderList(): void {
    const { t } = this.#context;
    const objects = this.#result?.objects ?? [];
    const query = this.#filter.value.toLowerCase();
    const matching = objects.filter((object) => `${object.kind}/${object.name} ${object.component}`.toLowerCase().includes(query));
    this.#count.textContent = t("objects", matching.length);
    const all = query === "" ? [this.#row("", t("allObjects"))] : [];
    const groups = [...groupByComponent(matching)].map(([title, members]) => this.#group(title, members));
    fill(this.#tree, ...all, ...groups, matching.length === 0 ? h("p", {}, t("filterNone")) : null);
  }

  #group(title: string, objects: readonly RenderedObject[]): HTMLElement {
    const rows = objects.map((object) => h("li", {}, this.#row(keyOf(object), object.name, object.kind)));
    return h("details", { open: true }, h("summary", {}, title === "shared" ? this.#context.t("shared") : title), h("ul", {}, ...rows));
  }

  #row(key: string, name: string, kind = ""): HTMLElement {
    const label = [h("span", { class: "kind" }, kind), " ", name];
    const row = h("button", { type: "button", class: "row", "data-key": key, on: { click: () => this.#select(key) } }, ...label);
    if (key === this.#selected) row.setAttribute("aria-current", "true");
    return row;
  }

  #select(key: string): void {
    this.#context.store.setOption(ID, "object", key);
    // Only highlight the row here. Changing the selection triggers `show`, which updates the YAML viewer.
    for (const row of this.#tree.querySelectorAll<HTMLElement>(".row")) {
      if (row.dataset["key"] === key) row.setAttribute("aria-current", "true");
      else row.removeAttribute("aria-current");
    }
  }

  #showSelected(): void {
    if (this.#result === null) return;
    const { t } = this.#context;
    const object = this.#result.objects.find((candidate) => keyOf(candidate) === this.#selected);
    const text = object === undefined ? this.#result.output : this.#result.output.slice(object.from, object.to);
    this.#viewer.show(text, t("manifestLabel", object === undefined ? t("allObjects") : keyOf(object)));
  }

  /** Annotates the lines of the selected object with the reasons for its settings. */
  async #explain(preview: Preview): Promise<void> {
    const { language, engine } = this.#context;
    const object = this.#result?.objects.find((candidate) => keyOf(candidate) === this.#selected);
    if (this.#result === null || object === undefined) return this.#viewer.explain([]);
    const { reasons = [] } = await engine.run("reasons", { cluster: clusterOf(preview.state), object: keyOf(object) }, ID).catch(() => ({ reasons: [] }));
    // The selection may have changed during the request.
    if (keyOf(object) !== this.#selected) return;
    // Skip the first two lines in the viewer: the document separator and the comment that names the template.
    const headerLength = this.#viewer.text.indexOf("\n", this.#viewer.text.indexOf("\n") + 1) + 1;
    this.#viewer.explain(reasons.map((reason) => ({
      at: headerLength + reason.from,
      key: `${language} ${reason.text}`,
      make: () => this.#renderRationale(reason),
    })));
  }

  #renderRationale({ text, textZh, rule }: Rationale): HTMLElement {
    const { t, language } = this.#context;
    const ruleButton = rule === undefined ? null : button(rule, () => void openRuleDialog(this.#context, rule), { "aria-haspopup": "dialog", title: t("rulePage", rule) });
    return h("article", { class: "note info short" }, icon("info"), h("p", {}, ...prose(language === "zh" ? textZh : text)), h("div", { class: "do" }, ruleButton));
  }

  #download(): void {
    const object = this.#result?.objects.find((candidate) => keyOf(candidate) === this.#selected);
    download(object === undefined ? "manifests.yaml" : fileNameOf(object), this.#viewer.text);
  }
}

/** Returns one file for each object. */
export function filesOf({ objects, output }: RenderResult): { name: string; text: string }[] {
  return objects.map((object) => ({ name: fileNameOf(object), text: output.slice(object.from, object.to) }));
}

function keyOf(object: RenderedObject): string {
  return `${object.kind}/${object.name}`;
}

function fileNameOf(object: RenderedObject): string {
  return `${object.kind.toLowerCase()}-${object.name}.yaml`;
}

function groupByComponent(objects: readonly RenderedObject[]): Map<string, RenderedObject[]> {
  const groups = new Map<string, RenderedObject[]>();
  for (const object of objects) {
    const title = object.group === undefined || object.group === 0 ? object.component : `${object.component}-g${object.group}`;
    const members = groups.get(title);
    if (members === undefined) groups.set(title, [object]);
    else members.push(object);
  }
  return groups;
}
