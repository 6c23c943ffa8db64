/** The Connect tab: whether a client can reach the cluster from its location, sample code, and all addresses. */

import { button, fill, h, prose, select, toggle } from "../dom";
import type { Address, Choices, Reachability } from "../engine/protocol";
import type { MessageKey, Translate } from "../i18n/index";
import { hasExampleDomain, hasExampleNodes } from "../nodes/examples";
import { NodesForm } from "../nodes/form";
import { renderNote, toSentence } from "../notes/note";
import { clusterOf, type Context } from "../page/context";
import { hasObjects } from "../page/detect";
import type { Preview } from "../page/preview";
import { encodeFragment } from "../share/codec";
import { ShareLink } from "../share/link";
import { INITIAL, type State } from "../state/state";
import { connectionCard } from "./card";
import { additionalFindings, OutputView } from "./components";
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

export const connect: Tab = { id: ID, title: "tabConnect", mode: "both", make: (context) => new ConnectView(context) };

class ConnectView implements TabView {
  readonly element = h("div", { class: "sheet" });
  readonly #context: Context;
  readonly #from = h("div", { class: "choosers" });
  readonly #reach = h("div", { class: "reach" });
  readonly #programControls = h("div", { class: "choosers" });
  readonly #program: OutputView;
  readonly #table: HTMLElement;
  readonly #format = h("div", { class: "choosers" });
  readonly #addresses: OutputView;
  readonly #nodes: NodesForm;
  readonly #share: HTMLElement;
  readonly #details: HTMLElement;
  #choices: Choices | null = null;
  #isExposed = false;

  constructor(context: Context) {
    this.#context = context;
    const { t } = context;
    this.#program = new OutputView(context);
    this.#addresses = new OutputView(context);
    this.#table = h("div", { class: "table", role: "region", tabindex: 0, "aria-label": t("addresses") });
    this.#nodes = new NodesForm(context);
    const link = new ShareLink(context, "card");
    this.#share = context.isCard
      ? button(t("cardFull"), () => location.assign(encodeFragment({ ...context.store.state, tab: "map" }, "page")))
      : button(t("cardLink"), () => void link.copy(this.#sharedState));
    this.#details = h("div", {},
      h("h2", {}, t("program")), this.#programControls, this.#program.element,
      h("details", {}, h("summary", {}, t("addresses")), this.#table, this.#format, this.#addresses.element));
    this.element.append(this.#nodes.element, h("div", { class: "title" }, h("h2", {}, t("connectFrom")), this.#share), link.status, this.#from, this.#reach, this.#details);
  }

  /** The state to share with a client's developer: the values and this tab's options, for the connection card. */
  get #sharedState(): State {
    const { values, name, namespace, options } = this.#context.store.state;
    return { ...INITIAL, values, name, namespace, tab: ID, options: { nodes: options["nodes"] ?? {}, [ID]: { ...options[ID], from: this.#position } } };
  }

  async show(preview: Preview): Promise<void> {
    const { engine, store, isCard } = this.#context;
    this.#choices ??= (await engine.run("choices", {})) as Choices;
    if (!isCard) this.#nodes.show(store.state);
    // Offer a share link only for values. Manifests hold Secrets, and are too long for a link.
    this.#share.hidden = preview.state.mode !== "cluster";
    this.#isExposed = await this.#targetsExternalClients(preview.state);
    this.#renderControls(this.#choices);
    const reach = await this.#showReach(preview);
    await Promise.all([this.#showProgram(preview, reach?.nameServers[0]), this.#showAddresses(preview)]);
  }

  destroy(): void {
    this.#program.destroy();
    this.#addresses.destroy();
  }

  /** Returns true if external clients can connect, or will once the load balancers have addresses. */
  async #targetsExternalClients(state: State): Promise<boolean> {
    const { engine } = this.#context;
    const { reach } = await engine.run("reach", { cluster: clusterOf(state), from: "outside" }, "outside");
    if (reach?.verdict !== "fails" || state.mode !== "cluster") return reach !== undefined && reach.verdict !== "fails";
    const { tree } = await engine.run("given", { text: state.values }, "given outside");
    return (tree as { external?: { type?: unknown } | null } | null)?.external?.type === "loadBalancer";
  }

  #renderControls(choices: Choices): void {
    const { t, store } = this.#context;
    const toOptions = (names: readonly string[]) => names.map((name) => ({ value: name, label: name }));
    const positions = choices.positions.map((name) => ({ value: name, label: t(POSITIONS[name] ?? "from") }));
    fill(this.#from, toggle(t("from"), positions, this.#position, (value) => store.setOption(ID, "from", value)));
    if (this.#programControls.hasChildNodes()) return;
    const languages = select(t("languageOfProgram"), toOptions(choices.languages), store.option(ID, "language", "java"), (value) => store.setOption(ID, "language", value));
    fill(this.#programControls, languages, h("span", { class: "files" }));
    fill(this.#format, select(t("format"), toOptions(FORMATS), store.option(ID, "format", "table"), (value) => store.setOption(ID, "format", value)));
  }

  /** The client's location: the user's selection, or else a default that depends on whether the cluster is exposed. */
  get #position(): string {
    return this.#context.store.option(ID, "from", this.#isExposed ? "outside" : "same-namespace");
  }

  async #showReach(preview: Preview): Promise<Reachability | undefined> {
    const { t, language, engine, store } = this.#context;
    const { reach, reasonZh, remedyZh, diagnostics } = await engine.run("reach", { cluster: clusterOf(preview.state), from: this.#position }, "reach");
    this.#details.hidden = reach === undefined;
    // For third-party manifests, show why reachability is unknown, or else the lint findings about addresses.
    const relevant = reach === undefined ? diagnostics : preview.findings.filter(({ code, from }) => diagnostics.some((diagnostic) => diagnostic.code === code && diagnostic.from === from));
    const notes = (preview.state.mode === "cluster" ? [] : relevant).map((finding) => renderNote(this.#context, finding));
    if (reach === undefined) return void fill(this.#reach, ...(hasObjects(preview.state.stream) ? notes : [h("p", {}, t("reachUnknown"))]));
    const [reason, remedy] = language === "zh" ? [`${reasonZh ?? reach.reason}。`, remedyZh ?? reach.remedy] : [toSentence(reach.reason), reach.remedy];
    const caveat = caveatOf(reach, store.state, preview);
    const [verdict, label] = caveat === null ? [reach.verdict, t(VERDICTS[reach.verdict])] : ["works-with-names", t(caveat)];
    fill(this.#reach, h("p", {}, h("strong", { class: `verdict ${verdict}` }, label, language === "zh" ? "：" : ": "), ...prose(reason)),
      remedy == null ? null : h("p", {}, ...prose(language === "zh" ? `${remedy}。` : toSentence(remedy))), ...notes, ...connectionCard(this.#context, reach));
    return reach;
  }

  async #showProgram(preview: Preview, servers: string | undefined): Promise<void> {
    const { engine, store, t } = this.#context;
    const request = { cluster: clusterOf(preview.state), language: store.option(ID, "language", "java"), from: this.#position };
    const response = await engine.run("client", request, "client");
    const files = response.files ?? [];
    // By default, show the file that contains the name server address.
    const selected = files.find((file) => file.name === store.option(ID, "file", "")) ?? files.find(({ text }) => servers !== undefined && text.includes(servers)) ?? files[0];
    const names = files.map((file) => ({ value: file.name, label: file.name }));
    const chooser = this.#programControls.querySelector(".files");
    if (chooser !== null) fill(chooser, selected === undefined ? null : select(t("file"), names, selected.name, (value) => store.setOption(ID, "file", value)));
    const findings = preview.state.mode === "cluster" || selected === undefined ? additionalFindings(response.diagnostics, preview.findings) : [];
    this.#program.show(selected?.text, t("program"), selected?.name ?? "program", findings, "plain");
  }

  async #showAddresses(preview: Preview): Promise<void> {
    const { engine, language, store, t } = this.#context;
    const format = store.option(ID, "format", "table");
    const request = { cluster: clusterOf(preview.state), format, language };
    const { addresses = [], purposes = [], output } = await engine.run("addresses", request, "addresses");
    fill(this.#table, addressTable(addresses.map((row, index) => ({ ...row, purpose: purposes[index] ?? row.purpose })), t));
    const extension = format === "table" ? "txt" : format === "firewalld" ? "sh" : format;
    this.#addresses.show(output, format, `addresses.${extension}`, [], "plain");
  }
}

/** Returns why a client might fail to connect although the cluster seems reachable, or null if there is no doubt. */
function caveatOf({ verdict, isUnsure }: Reachability, state: State, { findings }: Preview): MessageKey | null {
  if (verdict === "fails") return null;
  if (isUnsure === true) return "reachUnsure";
  if (hasExampleNodes(state)) return "nodesWait";
  if (hasExampleDomain(state)) return "domainWait";
  return findings.some(({ severity }) => severity === "error") ? "reachErrors" : null;
}

/** Renders the cluster's addresses as a table, with the same columns as `rmq addresses -o csv`. */
function addressTable(rows: readonly Address[], t: Translate): HTMLTableElement {
  const head = (["columnComponent", "columnName", "columnInside", "columnOutside", "columnNode", "columnFor", "columnTest"] as const).map((key) => t(key));
  const cells = (row: Address) => [
    row.component, row.name, row.inside, row.outside ?? "", row.node == null ? "" : `${row.node.name} ${row.node.address}:${row.node.port}`,
    row.purpose, row.test,
  ];
  return h("table", {},
    h("thead", {}, h("tr", {}, ...head.map((name) => h("th", { scope: "col" }, name)))),
    h("tbody", {}, ...rows.map((row) => h("tr", {}, ...cells(row).map((text) => h("td", {}, text))))));
}
