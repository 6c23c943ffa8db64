/** The Connect tab: whether a client can reach the cluster from its location, sample code, and all addresses. */

import { button, setChildren, h, renderInlineCode, labelledSelect, toggleGroup } from "../dom";
import type { Address, SelectorOptions, Reachability } from "../engine/protocol";
import type { MessageKey, Translate } from "../i18n/index";
import { hasExampleDomain, hasExampleNodes } from "../nodes/examples";
import { NodesForm } from "../nodes/form";
import { renderNote, toSentence } from "../notes/note";
import { toClusterInput, type AppContext } from "../page/context";
import { mayContainK8sObjects } from "../page/detect";
import type { Preview } from "../page/preview";
import { encodeFragment } from "../share/codec";
import { ShareLink } from "../share/link";
import { DEFAULT_STATE, type State } from "../state/state";
import { connectionCard } from "./card";
import { additionalFindings, OutputView } from "./components";
import type { Tab, TabView } from "./tab";

const TAB_ID = "connect";
const ADDRESS_FORMATS = ["table", "csv", "json", "firewalld"];
/** The UI message for each reachability verdict. */
const VERDICT_LABELS = { works: "reachWorks", "works-with-names": "reachWorksWithNames", fails: "reachFails" } as const;
const LOCATION_LABELS: Record<string, MessageKey> = {
  "same-namespace": "fromSameNamespace",
  "other-namespace": "fromOtherNamespace",
  "other-cluster": "fromOtherCluster",
  outside: "fromOutside",
};

export const connect: Tab = { id: TAB_ID, title: "tabConnect", mode: "both", create: (context) => new ConnectView(context) };

/** The Connect tab: whether a client can reach the cluster from its location, sample code, and all addresses. */
class ConnectView implements TabView {
  readonly element = h("div", { class: "sheet" });
  readonly #context: AppContext;
  readonly #locationChooser = h("div", { class: "choosers" });
  readonly #reachabilitySection = h("div", { class: "reach" });
  readonly #sampleCodeControls = h("div", { class: "choosers" });
  readonly #sampleCode: OutputView;
  readonly #addressTable: HTMLElement;
  readonly #formatChooser = h("div", { class: "choosers" });
  readonly #addressOutput: OutputView;
  readonly #nodesForm: NodesForm;
  readonly #shareButton: HTMLElement;
  readonly #details: HTMLElement;
  #choices: SelectorOptions | null = null;
  #isExposed = false;

  constructor(context: AppContext) {
    this.#context = context;
    const { t } = context;
    this.#sampleCode = new OutputView(context);
    this.#addressOutput = new OutputView(context);
    this.#addressTable = h("div", { class: "table", role: "region", tabindex: 0, "aria-label": t("addresses") });
    this.#nodesForm = new NodesForm(context);
    const link = new ShareLink(context, "card");
    this.#shareButton = context.isConnectionCardOnly
      ? button(t("cardFull"), () => location.assign(encodeFragment({ ...context.store.state, tab: "map" }, "page")))
      : button(t("cardLink"), () => void link.copy(this.#sharedState));
    this.#details = h("div", {},
      h("h2", {}, t("program")), this.#sampleCodeControls, this.#sampleCode.element,
      h("details", {}, h("summary", {}, t("addresses")), this.#addressTable, this.#formatChooser, this.#addressOutput.element));
    this.element.append(this.#nodesForm.element, h("div", { class: "title" }, h("h2", {}, t("connectFrom")), this.#shareButton), link.status, this.#locationChooser, this.#reachabilitySection, this.#details);
  }

  /** The state for a link to the connection card. It holds the values and this tab's options. */
  get #sharedState(): State {
    const { values, name, namespace, options } = this.#context.store.state;
    const tabOptions = { ...options[TAB_ID], from: this.#clientLocation };
    const sharedOptions = { nodes: options["nodes"] ?? {}, [TAB_ID]: tabOptions };
    return { ...DEFAULT_STATE, values, name, namespace, tab: TAB_ID, options: sharedOptions };
  }

  async show(preview: Preview): Promise<void> {
    const { engine, store, isConnectionCardOnly } = this.#context;
    this.#choices ??= (await engine.run("choices", {})) as SelectorOptions;
    if (!isConnectionCardOnly) this.#nodesForm.show(store.state);
    // Offer a share link only for values. Manifests hold Secrets, and are too long for a link.
    this.#shareButton.hidden = preview.state.mode !== "cluster";
    this.#isExposed = await this.#targetsExternalClients(preview.state);
    this.#renderControls(this.#choices);
    const reach = await this.#showReachability(preview);
    await Promise.all([this.#showSampleCode(preview, reach?.nameServers[0]), this.#showAddresses(preview)]);
  }

  destroy(): void {
    this.#sampleCode.destroy();
    this.#addressOutput.destroy();
  }

  /** Returns true if external clients can connect, or will once the load balancers have addresses. */
  async #targetsExternalClients(state: State): Promise<boolean> {
    const { engine } = this.#context;
    const { reach } = await engine.run("reach", { cluster: toClusterInput(state), from: "outside" }, "outside");
    if (reach === undefined) return false;
    if (reach.verdict !== "fails") return true;
    if (state.mode !== "cluster") return false;
    // `given` parses the values as the user wrote them.
    const { tree } = await engine.run("given", { text: state.values }, "given outside");
    return (tree as { external?: { type?: unknown } | null } | null)?.external?.type === "loadBalancer";
  }

  #renderControls(choices: SelectorOptions): void {
    const { t, store } = this.#context;
    const toOptions = (names: readonly string[]) => names.map((name) => ({ value: name, label: name }));
    const locations = choices.positions.map((name) => ({ value: name, label: t(LOCATION_LABELS[name] ?? "from") }));
    setChildren(this.#locationChooser, toggleGroup(t("from"), locations, this.#clientLocation, (value) => store.setOption(TAB_ID, "from", value)));
    // The language and format selectors are created only once.
    if (this.#sampleCodeControls.hasChildNodes()) return;
    const languages = labelledSelect(t("languageOfProgram"), toOptions(choices.languages), store.option(TAB_ID, "language", "java"), (value) => store.setOption(TAB_ID, "language", value));
    setChildren(this.#sampleCodeControls, languages, h("span", { class: "files" }));
    setChildren(this.#formatChooser, labelledSelect(t("format"), toOptions(ADDRESS_FORMATS), store.option(TAB_ID, "format", "table"), (value) => store.setOption(TAB_ID, "format", value)));
  }

  /** The client's location: the user's selection, or else a default that depends on whether the cluster is exposed. */
  get #clientLocation(): string {
    return this.#context.store.option(TAB_ID, "from", this.#isExposed ? "outside" : "same-namespace");
  }

  /** Shows whether a client at the selected location can connect. Returns that result, or undefined if unknown. */
  async #showReachability(preview: Preview): Promise<Reachability | undefined> {
    const { t, language, engine, store } = this.#context;
    const { reach, reasonZh, remedyZh, diagnostics } = await engine.run("reach", { cluster: toClusterInput(preview.state), from: this.#clientLocation }, "reach");
    this.#details.hidden = reach === undefined;
    // These notes appear only for third-party manifests. If reachability is unknown, they explain why.
    // Otherwise they are the lint findings about addresses.
    const addressFindings = preview.findings.filter(({ code, from }) =>
      diagnostics.some((diagnostic) => diagnostic.code === code && diagnostic.from === from));
    const relevant = reach === undefined ? diagnostics : addressFindings;
    const notes = (preview.state.mode === "cluster" ? [] : relevant).map((finding) => renderNote(this.#context, finding));
    if (reach === undefined) return void setChildren(this.#reachabilitySection, ...(mayContainK8sObjects(preview.state.stream) ? notes : [h("p", {}, t("reachUnknown"))]));
    const [reason, remedy] = language === "zh" ? [`${reasonZh ?? reach.reason}。`, remedyZh ?? reach.remedy] : [toSentence(reach.reason), reach.remedy];
    const caveat = reachabilityCaveat(reach, store.state, preview);
    // A caveat borrows the style of the `works-with-names` verdict, which marks a conditional success.
    const [verdict, label] = caveat === null ? [reach.verdict, t(VERDICT_LABELS[reach.verdict])] : ["works-with-names", t(caveat)];
    setChildren(this.#reachabilitySection, h("p", {}, h("strong", { class: `verdict ${verdict}` }, label, language === "zh" ? "：" : ": "), ...renderInlineCode(reason)),
      remedy == null ? null : h("p", {}, ...renderInlineCode(language === "zh" ? `${remedy}。` : toSentence(remedy))), ...notes, ...connectionCard(this.#context, reach));
    return reach;
  }

  async #showSampleCode(preview: Preview, nameServerAddress: string | undefined): Promise<void> {
    const { engine, store, t } = this.#context;
    const request = { cluster: toClusterInput(preview.state), language: store.option(TAB_ID, "language", "java"), from: this.#clientLocation };
    const response = await engine.run("client", request, "client");
    const files = response.files ?? [];
    const chosenByUser = files.find((file) => file.name === store.option(TAB_ID, "file", ""));
    const withAddress = files.find(({ text }) => nameServerAddress !== undefined && text.includes(nameServerAddress));
    const selected = chosenByUser ?? withAddress ?? files[0];
    const names = files.map((file) => ({ value: file.name, label: file.name }));
    const chooser = this.#sampleCodeControls.querySelector(".files");
    if (chooser !== null) setChildren(chooser, selected === undefined ? null : labelledSelect(t("file"), names, selected.name, (value) => store.setOption(TAB_ID, "file", value)));
    const findings = preview.state.mode === "cluster" || selected === undefined ? additionalFindings(response.diagnostics, preview.findings) : [];
    this.#sampleCode.show(selected?.text, t("program"), selected?.name ?? "program", findings, "plain");
  }

  async #showAddresses(preview: Preview): Promise<void> {
    const { engine, language, store, t } = this.#context;
    const format = store.option(TAB_ID, "format", "table");
    const request = { cluster: toClusterInput(preview.state), format, language };
    const { addresses = [], purposes = [], output } = await engine.run("addresses", request, "addresses");
    setChildren(this.#addressTable, addressTable(addresses.map((row, index) => ({ ...row, purpose: purposes[index] ?? row.purpose })), t));
    const extension = format === "table" ? "txt" : format === "firewalld" ? "sh" : format;
    this.#addressOutput.show(output, format, `addresses.${extension}`, [], "plain");
  }
}

/** Returns why a client might fail to connect although the cluster seems reachable, or null if there is no doubt. */
function reachabilityCaveat({ verdict, isUnsure }: Reachability, state: State, { findings }: Preview): MessageKey | null {
  if (verdict === "fails") return null;
  if (isUnsure === true) return "reachUnsure";
  if (hasExampleNodes(state)) return "nodesWait";
  if (hasExampleDomain(state)) return "domainWait";
  return findings.some(({ severity }) => severity === "error") ? "reachErrors" : null;
}

/** Renders the cluster's addresses as a table, with the same columns as `rmq addresses -o csv`. */
function addressTable(rows: readonly Address[], t: Translate): HTMLTableElement {
  const columns: MessageKey[] = ["columnComponent", "columnName", "columnInside", "columnOutside", "columnNode", "columnFor", "columnTest"];
  const headings = columns.map((column) => h("th", { scope: "col" }, t(column)));
  return h("table", {},
    h("thead", {}, h("tr", {}, ...headings)),
    h("tbody", {}, ...rows.map(addressRow)));
}

function addressRow({ component, name, inside, outside, node, purpose, test }: Address): HTMLTableRowElement {
  const nodeEndpoint = node == null ? "" : `${node.name} ${node.address}:${node.port}`;
  const cells = [component, name, inside, outside ?? "", nodeEndpoint, purpose, test];
  return h("tr", {}, ...cells.map((text) => h("td", {}, text)));
}
