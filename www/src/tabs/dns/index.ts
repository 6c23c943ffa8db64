/** Who must know the names of the brokers: the cluster DNS, and machines outside. */

import { fill, h, toggle } from "../../dom";
import { NodesForm } from "../../nodes/form";
import { clusterOf, type Context } from "../../page/context";
import type { Preview } from "../../page/preview";
import type { Tab, TabView } from "../tab";
import { Coredns } from "./coredns";
import { Hosts } from "./hosts";
import { NoNames } from "./no-names";

const ID = "dns";
const NOTHING_TO_RESOLVE = "RMQ029";

export const dns: Tab = { id: ID, title: "tabDns", mode: "cluster", make: (context) => new Dns(context) };

class Dns implements TabView {
  readonly element = h("div", { class: "column" });
  readonly #context: Context;
  readonly #coredns: Coredns;
  readonly #hosts: Hosts;
  readonly #noNames: NoNames;
  readonly #nodes: NodesForm;
  readonly #names: HTMLElement;
  readonly #place = h("div", { class: "column" });

  constructor(context: Context) {
    this.#context = context;
    this.#coredns = new Coredns(context);
    this.#hosts = new Hosts(context);
    this.#noNames = new NoNames(context);
    this.#nodes = new NodesForm(context);
    const { t, store } = context;
    const options = [{ value: "coredns", label: t("coredns") }, { value: "hosts", label: t("machines") }];
    const chooser = toggle(t("dnsWhere"), options, this.#where, (value) => store.setOption(ID, "where", value));
    this.#names = h("div", { class: "column", hidden: true }, h("div", { class: "choosers" }, chooser), this.#place, this.#nodes.element);
    this.#noNames.element.hidden = true;
    this.element.append(this.#names, this.#noNames.element);
  }

  get #where(): string {
    return this.#context.store.option(ID, "where", "coredns");
  }

  async show(preview: Preview): Promise<void> {
    const { engine, language, store } = this.#context;
    const { diagnostics } = await engine.ask("coredns", { cluster: clusterOf(preview.state), language }, ID);
    const hasNames = diagnostics.every(({ code }) => code !== NOTHING_TO_RESOLVE);
    if (!hasNames) await this.#noNames.show(preview.state.values);
    this.#names.hidden = !hasNames;
    this.#noNames.element.hidden = hasNames;
    if (!hasNames) return;
    this.#nodes.show(store.state);
    const view = this.#where === "hosts" ? this.#hosts : this.#coredns;
    if (this.#place.firstElementChild !== view.element) fill(this.#place, view.element);
    await view.show(preview);
  }

  destroy(): void {
    this.#coredns.destroy();
    this.#hosts.destroy();
  }
}
