/** For people who connect: whether a client gets through from where it runs, a program that does, and every address. */

import { button, fill, h, prose, select, toggle } from "../dom";
import type { Address, Choices, Reach } from "../engine/protocol";
import type { MessageKey, Translate } from "../i18n/index";
import { hasExampleDomain, hasExamples } from "../nodes/examples";
import { NodesForm } from "../nodes/form";
import { note, sentence } from "../notes/note";
import { clusterOf, type Context } from "../page/context";
import { hasObjects } from "../page/kind";
import type { Preview } from "../page/preview";
import { fragmentOf } from "../share/codec";
import { Link } from "../share/link";
import { INITIAL, type State } from "../state/state";
import { card } from "./card";
import { further, Output } from "./parts";
import type { Tab, TabView } from "./tab";

const ID = "connect";
const FORMATS = ["table", "csv", "json", "firewalld"];
const VERDICTS = { works: "reachWorks", "works-with-names": "reachWorksWithNames", fails: "reachFails" } as const;
const POSITIONS: Record<string, MessageKey> = {
  "same-namespace": "fromSameNamespace",
  "other-namespace": "fromOtherNamespace",
  "other-cluster": "fromOtherCluster",
  outside: "fromOutside",
};

export const connect: Tab = { id: ID, title: "tabConnect", mode: "both", make: (context) => new Connect(context) };

class Connect implements TabView {
  readonly element = h("div", { class: "sheet" });
  readonly #context: Context;
  readonly #from = h("div", { class: "choosers" });
  readonly #reach = h("div", { class: "reach" });
  readonly #programChoosers = h("div", { class: "choosers" });
  readonly #program: Output;
  readonly #table: HTMLElement;
  readonly #format = h("div", { class: "choosers" });
  readonly #addresses: Output;
  readonly #nodes: NodesForm;
  readonly #share: HTMLElement;
  readonly #details: HTMLElement;
  #choices: Choices | null = null;
  #isOpen = false;

  constructor(context: Context) {
    this.#context = context;
    const { t } = context;
    this.#program = new Output(context);
    this.#addresses = new Output(context);
    this.#table = h("div", { class: "table", role: "region", tabindex: 0, "aria-label": t("addresses") });
    this.#nodes = new NodesForm(context);
    const link = new Link(context, "card");
    this.#share = context.isCard
      ? button(t("cardWhole"), () => location.assign(fragmentOf({ ...context.store.state, tab: "map" }, "page")))
      : button(t("cardLink"), () => void link.copy(this.#linked));
    this.#details = h("div", {},
      h("h2", {}, t("program")), this.#programChoosers, this.#program.element,
      h("details", {}, h("summary", {}, t("addresses")), this.#table, this.#format, this.#addresses.element));
    this.element.append(this.#nodes.element, h("div", { class: "title" }, h("h2", {}, t("connectFrom")), this.#share), link.said, this.#from, this.#reach, this.#details);
  }

  /** What the link to the card carries: the values, and what is chosen here. */
  get #linked(): State {
    const { values, name, namespace, options } = this.#context.store.state;
    return { ...INITIAL, values, name, namespace, tab: ID, options: { nodes: options["nodes"] ?? {}, [ID]: { ...options[ID], from: this.#position } } };
  }

  async show(preview: Preview): Promise<void> {
    const { engine, store, isCard } = this.#context;
    this.#choices ??= (await engine.ask("choices", {})) as Choices;
    if (!isCard) this.#nodes.show(store.state);
    // Manifests hold Secrets, and are too long for a link.
    this.#share.hidden = preview.state.mode !== "cluster";
    this.#isOpen = await this.#isForOutside(preview.state);
    this.#offer(this.#choices);
    const reach = await this.#showReach(preview);
    await Promise.all([this.#showProgram(preview, reach?.nameServers[0]), this.#showAddresses(preview)]);
  }

  destroy(): void {
    this.#program.destroy();
    this.#addresses.destroy();
  }

  /** Clients outside are meant where they get through, and where they only wait for the addresses of load balancers. */
  async #isForOutside(state: State): Promise<boolean> {
    const { engine } = this.#context;
    const { reach } = await engine.ask("reach", { cluster: clusterOf(state), from: "outside" }, "outside");
    if (reach?.verdict !== "fails" || state.mode !== "cluster") return reach !== undefined && reach.verdict !== "fails";
    const { tree } = await engine.ask("given", { text: state.values }, "given outside");
    return (tree as { external?: { type?: unknown } | null } | null)?.external?.type === "loadBalancer";
  }

  #offer(choices: Choices): void {
    const { t, store } = this.#context;
    const plain = (words: readonly string[]) => words.map((word) => ({ value: word, label: word }));
    const positions = choices.positions.map((word) => ({ value: word, label: t(POSITIONS[word] ?? "from") }));
    fill(this.#from, toggle(t("from"), positions, this.#position, (value) => store.setOption(ID, "from", value)));
    if (this.#programChoosers.hasChildNodes()) return;
    const languages = select(t("languageOfProgram"), plain(choices.languages), store.option(ID, "language", "java"), (value) => store.setOption(ID, "language", value));
    fill(this.#programChoosers, languages, h("span", { class: "files" }));
    fill(this.#format, select(t("format"), plain(FORMATS), store.option(ID, "format", "table"), (value) => store.setOption(ID, "format", value)));
  }

  /** Where the client runs: as the reader says, else as the values do. */
  get #position(): string {
    return this.#context.store.option(ID, "from", this.#isOpen ? "outside" : "same-namespace");
  }

  async #showReach(preview: Preview): Promise<Reach | undefined> {
    const { t, language, engine, store } = this.#context;
    const { reach, reasonZh, remedyZh, diagnostics } = await engine.ask("reach", { cluster: clusterOf(preview.state), from: this.#position }, "reach");
    this.#details.hidden = reach === undefined;
    // For manifests: why there is no verdict, or else the findings of `rmq lint` that concern addresses.
    const relevant = reach === undefined ? diagnostics : preview.findings.filter(({ code, from }) => diagnostics.some((one) => one.code === code && one.from === from));
    const notes = (preview.state.mode === "cluster" ? [] : relevant).map((finding) => note(this.#context, finding));
    if (reach === undefined) return void fill(this.#reach, ...(hasObjects(preview.state.stream) ? notes : [h("p", {}, t("reachUnknown"))]));
    const [reason, remedy] = language === "zh" ? [`${reasonZh ?? reach.reason}。`, remedyZh ?? reach.remedy] : [sentence(reach.reason), reach.remedy];
    const doubt = doubtOf(reach, store.state, preview);
    const [verdict, said] = doubt === null ? [reach.verdict, t(VERDICTS[reach.verdict])] : ["works-with-names", t(doubt)];
    fill(this.#reach, h("p", {}, h("strong", { class: `verdict ${verdict}` }, said, language === "zh" ? "：" : ": "), ...prose(reason)),
      remedy == null ? null : h("p", {}, ...prose(language === "zh" ? `${remedy}。` : sentence(remedy))), ...notes, ...card(this.#context, reach));
    return reach;
  }

  async #showProgram(preview: Preview, servers: string | undefined): Promise<void> {
    const { engine, store, t } = this.#context;
    const request = { cluster: clusterOf(preview.state), language: store.option(ID, "language", "java"), from: this.#position };
    const response = await engine.ask("client", request, "client");
    const files = response.files ?? [];
    // The file that names the cluster is the one to read first.
    const chosen = files.find((file) => file.name === store.option(ID, "file", "")) ?? files.find(({ text }) => servers !== undefined && text.includes(servers)) ?? files[0];
    const names = files.map((file) => ({ value: file.name, label: file.name }));
    const chooser = this.#programChoosers.querySelector(".files");
    if (chooser !== null) fill(chooser, chosen === undefined ? null : select(t("file"), names, chosen.name, (value) => store.setOption(ID, "file", value)));
    const findings = preview.state.mode === "cluster" || chosen === undefined ? further(response.diagnostics, preview.findings) : [];
    this.#program.show(chosen?.text, t("program"), chosen?.name ?? "program", findings, "plain");
  }

  async #showAddresses(preview: Preview): Promise<void> {
    const { engine, language, store, t } = this.#context;
    const format = store.option(ID, "format", "table");
    const request = { cluster: clusterOf(preview.state), format, language };
    const { addresses = [], purposes = [], output } = await engine.ask("addresses", request, "addresses");
    fill(this.#table, table(addresses.map((row, index) => ({ ...row, purpose: purposes[index] ?? row.purpose })), t));
    const extension = format === "table" ? "txt" : format === "firewalld" ? "sh" : format;
    this.#addresses.show(output, format, `addresses.${extension}`, [], "plain");
  }
}

/** Returns why it is too early to say that a client gets through, though its way is there. */
function doubtOf({ verdict, isUnsure }: Reach, state: State, { findings }: Preview): MessageKey | null {
  if (verdict === "fails") return null;
  if (isUnsure === true) return "reachUnsure";
  if (hasExamples(state)) return "nodesWait";
  if (hasExampleDomain(state)) return "domainWait";
  return findings.some(({ severity }) => severity === "error") ? "reachDoubted" : null;
}

/** The columns are those of `rmq addresses -o csv`. */
function table(rows: readonly Address[], t: Translate): HTMLTableElement {
  const head = (["columnComponent", "columnName", "columnInside", "columnOutside", "columnNode", "columnFor", "columnTest"] as const).map((key) => t(key));
  const cells = (row: Address) => [
    row.component, row.name, row.inside, row.outside ?? "", row.node == null ? "" : `${row.node.name} ${row.node.address}:${row.node.port}`,
    row.purpose, row.test,
  ];
  return h("table", {},
    h("thead", {}, h("tr", {}, ...head.map((name) => h("th", { scope: "col" }, name)))),
    h("tbody", {}, ...rows.map((row) => h("tr", {}, ...cells(row).map((text) => h("td", {}, text))))));
}
