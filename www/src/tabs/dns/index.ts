/** The CoreDNS tab: resolves the advertised broker names in the cluster DNS and on external machines. */

import { fill, h, toggle } from "../../dom";
import { NodesForm } from "../../nodes/form";
import { clusterOf, type Context } from "../../page/context";
import type { Preview } from "../../page/preview";
import type { Tab, TabView } from "../tab";
import { CorednsView } from "./coredns";
import { HostsView } from "./hosts";
import { NoNamesView } from "./no-names";

const ID = "dns";
const NOTHING_TO_RESOLVE = "RMQ029";

export const dns: Tab = { id: ID, title: "tabDns", mode: "cluster", make: (context) => new DnsView(context) };

class DnsView implements TabView {
  readonly element = h("div", { class: "column" });
  readonly #context: Context;
  readonly #coredns: CorednsView;
  readonly #hosts: HostsView;
  readonly #noNames: NoNamesView;
  readonly #nodes: NodesForm;
  readonly #names: HTMLElement;
  readonly #container = h("div", { class: "column" });

  constructor(context: Context) {
    this.#context = context;
    this.#coredns = new CorednsView(context);
    this.#hosts = new HostsView(context);
    this.#noNames = new NoNamesView(context);
    this.#nodes = new NodesForm(context);
    const { t, store } = context;
    const options = [{ value: "coredns", label: t("coredns") }, { value: "hosts", label: t("machines") }];
    const chooser = toggle(t("dnsWhere"), options, this.#target, (value) => store.setOption(ID, "where", value));
    this.#names = h("div", { class: "column", hidden: true }, h("div", { class: "choosers" }, chooser), this.#container, this.#nodes.element);
    this.#noNames.element.hidden = true;
    this.element.append(this.#names, this.#noNames.element);
  }

  get #target(): string {
    return this.#context.store.option(ID, "where", "coredns");
  }

  async show(preview: Preview): Promise<void> {
    const { engine, language, store } = this.#context;
    const { diagnostics } = await engine.run("coredns", { cluster: clusterOf(preview.state), language }, ID);
    const hasNames = diagnostics.every(({ code }) => code !== NOTHING_TO_RESOLVE);
    if (!hasNames) await this.#noNames.show(preview.state.values);
    this.#names.hidden = !hasNames;
    this.#noNames.element.hidden = hasNames;
    if (!hasNames) return;
    this.#nodes.show(store.state);
    const view = this.#target === "hosts" ? this.#hosts : this.#coredns;
    if (this.#container.firstElementChild !== view.element) fill(this.#container, view.element);
    await view.show(preview);
  }

  destroy(): void {
    this.#coredns.destroy();
    this.#hosts.destroy();
  }
}
