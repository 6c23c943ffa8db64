/** What is switched off on the map, and what comes of it. */

import { button, fill, h, icon, prose, select } from "../dom";
import type { Drawn } from "../engine/protocol";
import type { MapNode, Picture } from "../map/picture";
import { hasExamples } from "../nodes/examples";
import { sentence } from "../notes/note";
import type { Context } from "../page/context";

const ID = "map";

export class Loss {
  /** Says above the map what is off and what comes of it, with the way back; before that, how to switch something off. */
  readonly banner = h("p", { hidden: true });
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #chooser = h("div", { class: "switches", role: "group" });
  readonly #pods = h("div", {});
  readonly #outcome = h("div", { class: "outcome", role: "status" });
  #offered = "";

  constructor(context: Context) {
    this.#context = context;
    const { t } = context;
    this.#chooser.setAttribute("aria-label", t("lossTitle"));
    this.element = h("section", { class: "loss" }, h("h2", {}, t("lossTitle")), this.#chooser, this.#pods, this.#outcome);
  }

  /** The nodes and Pods that are off. */
  get gone(): string[] {
    return this.#context.store.option(ID, "without", "").split(",").filter((name) => name !== "");
  }

  /** Switches a node or a Pod off, or on again. */
  toggle(name: string): void {
    const { gone } = this;
    this.#set(gone.includes(name) ? gone.filter((one) => one !== name) : [...gone, name]);
  }

  show({ outcome = "", isSurvived = null, without = [] }: Drawn, picture: Picture): void {
    const { t, store, language } = this.#context;
    this.element.hidden = outcome === "";
    this.banner.hidden = outcome === "";
    const [answer = "", ...reasons] = outcome.split("\n").filter((line) => line !== "");
    this.#say(this.#offer(without, picture), isSurvived, isSurvived === null ? t("lossUnknown") : sentence(answer.replace(/^.*?(: |：)/, "")));
    // The reason is known in English only.
    if (isSurvived === null) return fill(this.#outcome, h("p", {}, t("lossUnknown")), language === "en" && h("p", { class: "quiet" }, ...prose(sentence(outcome))));
    const state = !isSurvived ? "bad" : hasExamples(store.state) ? "" : "good";
    fill(this.#outcome, h("p", { class: state }, state !== "" && icon(isSurvived ? "good" : "error"), " ", ...prose(answer)),
      ...reasons.map((reason) => h("p", { class: "quiet" }, ...prose(reason.trim()))));
  }

  #say(labels: readonly string[], isSurvived: boolean | null, result: string): void {
    const { t } = this.#context;
    this.banner.className = labels.length === 0 ? "on" : `off ${isSurvived === null ? "unknown" : isSurvived ? "survived" : "outage"}`;
    if (labels.length === 0) return fill(this.banner, t("lossHint"));
    const off = t(labels.length === 1 ? "lossOff" : "lossOffs", labels.join(t("comma")), labels.length);
    fill(this.banner, h("span", {}, h("strong", {}, off), " ", ...prose(result)), button(t("lossBack"), () => this.#set([])));
  }

  #set(gone: readonly string[]): void {
    this.#context.store.setOption(ID, "without", gone.join(","));
  }

  /** Offers what the map shows: a switch for each node and for what is off, and a list of Pods. Returns what is off. */
  #offer(gone: readonly string[], picture: Picture): string[] {
    const { t } = this.#context;
    const { nodes } = picture;
    const others = gone.filter((name) => nodes.every((node) => node.name !== name));
    const all: MapNode[] = [...nodes, ...others.map((name) => ({ name, label: name }))];
    const pods = ["", ...picture.pods.filter((name) => !gone.includes(name))];
    const signature = JSON.stringify([all, pods]);
    if (signature !== this.#offered) {
      fill(this.#chooser, ...all.map(({ name, label }) => button(label, () => this.toggle(name), { "data-value": name })));
      const options = pods.map((name) => ({ value: name, label: name === "" ? "–" : name }));
      fill(this.#pods, select(t("lossPod"), options, "", (name) => this.toggle(name)));
    }
    this.#offered = signature;
    for (const one of this.#chooser.querySelectorAll("button")) one.setAttribute("aria-pressed", String(gone.includes(one.dataset["value"] ?? "")));
    return all.filter(({ name }) => gone.includes(name)).map(({ label }) => label);
  }
}
