/** Failure simulation: lets the user fail nodes and Pods on the cluster map, and shows the outcome. */

import { button, fill, h, icon, prose, select } from "../dom";
import type { MapResponse } from "../engine/protocol";
import type { MapNode, Diagram } from "../map/diagram";
import { hasExampleNodes } from "../nodes/examples";
import { toSentence } from "../notes/note";
import type { Context } from "../page/context";

const ID = "map";

export class FailurePanel {
  /** Shown above the map: what is down, the outcome and a reset button, or a usage hint if nothing is down. */
  readonly banner = h("p", { hidden: true });
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #switches = h("div", { class: "switches", role: "group" });
  readonly #pods = h("div", {});
  readonly #outcome = h("div", { class: "outcome", role: "status" });
  #signature = "";

  constructor(context: Context) {
    this.#context = context;
    const { t } = context;
    this.#switches.setAttribute("aria-label", t("failTitle"));
    this.element = h("section", { class: "loss" }, h("h2", {}, t("failTitle")), this.#switches, this.#pods, this.#outcome);
  }

  /** The nodes and Pods that are down. */
  get down(): string[] {
    return this.#context.store.option(ID, "without", "").split(",").filter((name) => name !== "");
  }

  /** Switches a node or a Pod off, or on again. */
  toggle(name: string): void {
    const { down } = this;
    this.#setDown(down.includes(name) ? down.filter((other) => other !== name) : [...down, name]);
  }

  show({ outcome = "", isSurvived = null, without = [] }: MapResponse, diagram: Diagram): void {
    const { t, store, language } = this.#context;
    this.element.hidden = outcome === "";
    this.banner.hidden = outcome === "";
    const [summary = "", ...reasons] = outcome.split("\n").filter((line) => line !== "");
    this.#updateBanner(this.#renderControls(without, diagram), isSurvived, isSurvived === null ? t("failUnknown") : toSentence(summary.replace(/^.*?(: |：)/, "")));
    // The reason why the outcome is unknown has no translation, so only the English UI shows it.
    if (isSurvived === null) return fill(this.#outcome, h("p", {}, t("failUnknown")), language === "en" && h("p", { class: "quiet" }, ...prose(toSentence(outcome))));
    const state = !isSurvived ? "bad" : hasExampleNodes(store.state) ? "" : "good";
    fill(this.#outcome, h("p", { class: state }, state !== "" && icon(isSurvived ? "good" : "error"), " ", ...prose(summary)),
      ...reasons.map((reason) => h("p", { class: "quiet" }, ...prose(reason.trim()))));
  }

  #updateBanner(labels: readonly string[], isSurvived: boolean | null, result: string): void {
    const { t } = this.#context;
    this.banner.className = labels.length === 0 ? "on" : `off ${isSurvived === null ? "unknown" : isSurvived ? "survived" : "outage"}`;
    if (labels.length === 0) return fill(this.banner, t("failHint"));
    const off = t(labels.length === 1 ? "failOne" : "failMany", labels.join(t("comma")), labels.length);
    fill(this.banner, h("span", {}, h("strong", {}, off), " ", ...prose(result)), button(t("failReset"), () => this.#setDown([])));
  }

  #setDown(down: readonly string[]): void {
    this.#context.store.setOption(ID, "without", down.join(","));
  }

  /** Renders a toggle for each node and each failed Pod, and a Pod selector. Returns the labels of what is down. */
  #renderControls(down: readonly string[], diagram: Diagram): string[] {
    const { t } = this.#context;
    const { nodes } = diagram;
    const others = down.filter((name) => nodes.every((node) => node.name !== name));
    const all: MapNode[] = [...nodes, ...others.map((name) => ({ name, label: name }))];
    const pods = ["", ...diagram.pods.filter((name) => !down.includes(name))];
    const signature = JSON.stringify([all, pods]);
    if (signature !== this.#signature) {
      fill(this.#switches, ...all.map(({ name, label }) => button(label, () => this.toggle(name), { "data-value": name })));
      const options = pods.map((name) => ({ value: name, label: name === "" ? "–" : name }));
      fill(this.#pods, select(t("failPod"), options, "", (name) => this.toggle(name)));
    }
    this.#signature = signature;
    for (const element of this.#switches.querySelectorAll("button")) element.setAttribute("aria-pressed", String(down.includes(element.dataset["value"] ?? "")));
    return all.filter(({ name }) => down.includes(name)).map(({ label }) => label);
  }
}
