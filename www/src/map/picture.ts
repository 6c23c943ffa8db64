/** The map, which the library draws: its parts are buttons that lead to what they stand for. */

import { h, uniqueId } from "../dom";
import type { Engine } from "../engine/engine";
import type { Cluster, Drawn, Text } from "../engine/protocol";
import type { Language } from "../state/state";
import SHAPES from "../../../src/output/diagram/shapes.css?raw";

/** A part of the map, by what stands on it. */
export type Part = { kind: "from" | "pod" | "finding" | "node"; name: string; findings: Mark[] };

/** A finding behind a badge. Findings about values have no line on the map. */
export type Mark = { code: string; line: number | null };

/** What is drawn: the cluster of values, or that of manifests of anyone. */
export type Subject = { cluster: Cluster; examples: boolean } | { files: Text[] };

/** May put other words into the title of a finding. */
type Tell = (title: Element, part: Part) => void;

/** A node on the map, and what people call it. */
export interface MapNode {
  name: string;
  label: string;
}

/** Less room than this has the narrow map. */
const NARROW = 700;

const LOOK = new CSSStyleSheet();
LOOK.replaceSync(`${SHAPES}
:host { display: block; }
svg { display: block; width: 100%; height: auto; margin: 0 auto; }
svg[data-width="wide"] { max-width: 880px; }
svg[data-width="narrow"] { max-width: 400px; }
.gone > .box { fill: var(--ground); stroke-dasharray: 3 4; }
.gone > text:not(.sign) { fill: var(--quiet); text-decoration: line-through; }
.gone > .open { fill: var(--edge); }
.rim { stroke: var(--panel); stroke-width: 2; paint-order: stroke; }
/* Clients that only pause are amber for a moment. */
.changed .back { animation: back 2s; }
@keyframes back { from, to { --state: var(--care); } }
@media (prefers-reduced-motion: reduce) { .changed .back { animation: none; } }
.lost, .won { pointer-events: none; }
[tabindex] { cursor: pointer; }
[tabindex]:hover > .box { stroke: var(--ink); }
[data-node]:hover > .hit { fill: var(--ink); opacity: 0.06; }
[tabindex]:focus-visible { outline: 2px solid var(--blue); outline-offset: 2px; }`);

function partOf({ dataset }: SVGElement, kind: Part["kind"]): Part {
  const marks = (dataset["findings"] ?? dataset["finding"])?.split(" ").map((mark) => mark.split(":")) ?? [];
  return { kind, name: dataset[kind] ?? "", findings: marks.map(([code = "", line]) => ({ code, line: line === undefined ? null : Number(line) })) };
}

export class Picture {
  readonly host = h("div", { class: "map" });
  readonly #root = this.host.attachShadow({ mode: "open" });
  readonly #engine: Engine;
  readonly #language: Language;
  readonly #go: (part: Part) => void;
  readonly #tell: Tell;
  readonly #watch = new ResizeObserver(() => this.#resized());
  /** Maps that are drawn beside this one must not overtake it. */
  readonly #lane = uniqueId("map");
  #last: { subject: Subject; without: string[] } | null = null;
  #width: "wide" | "narrow" = innerWidth < NARROW ? "narrow" : "wide";

  constructor(engine: Engine, language: Language, go: (part: Part) => void, tell: Tell = () => undefined) {
    this.#tell = tell;
    this.#engine = engine;
    this.#language = language;
    this.#go = go;
    this.#root.adoptedStyleSheets = [LOOK];
    this.#watch.observe(this.host);
  }

  /** Draws a cluster; the answer is absent where it cannot be rendered. */
  async show(subject: Subject, without: string[] = []): Promise<Drawn> {
    const isChanged = this.#last !== null && this.#last.without.join() !== without.join();
    const last = { subject, without };
    this.#last = last;
    // Later the observer tells: to measure at every key would cost a layout.
    if (this.#root.firstChild === null) this.#measure();
    const response = await this.#ask(last, this.#lane);
    if (this.#last === last) this.#draw(response, isChanged);
    return response;
  }

  #ask({ subject, without }: { subject: Subject; without: string[] }, lane: string): Promise<Drawn> {
    const look = { width: this.#width, language: this.#language, without };
    return "cluster" in subject ? this.#engine.ask("map", { ...subject, ...look }, lane) : this.#engine.ask("survey", { ...subject, ...look }, lane);
  }

  /** The nodes on the map. */
  get nodes(): MapNode[] {
    const parts = [...this.#root.querySelectorAll<SVGElement>("[data-node]")];
    return parts.map((part) => ({ name: part.dataset["node"] ?? "", label: part.querySelector(".head")?.textContent?.trim() ?? "" }));
  }

  /** The names of the Pods on the map; those that Kubernetes names stand in no column. */
  get pods(): string[] {
    return [...this.#root.querySelectorAll<SVGElement>("[data-pod][data-at]")].map((part) => part.dataset["pod"] ?? "");
  }

  destroy(): void {
    this.#watch.disconnect();
  }

  /** The text is XML that the library wrote: names in it are text, and a script in it would not run under the page's policy. */
  #draw({ svg }: Drawn, isChanged = false): void {
    this.host.hidden = svg === undefined;
    if (svg === undefined) return;
    const drawing = document.importNode(new DOMParser().parseFromString(svg, "image/svg+xml").documentElement, true);
    drawing.removeAttribute("width");
    drawing.removeAttribute("height");
    drawing.setAttribute("data-width", this.#width);
    drawing.setAttribute("role", "group");
    drawing.classList.toggle("changed", isChanged);
    for (const kind of ["from", "pod", "finding", "node"] as const) {
      for (const part of drawing.querySelectorAll<SVGElement>(`[data-${kind}]`)) this.#button(part, partOf(part, kind));
    }
    // Whoever has switched a node off by a key can switch it on again by the same one.
    const focused = this.#root.activeElement?.getAttribute("data-node");
    this.#root.replaceChildren(drawing);
    [...drawing.querySelectorAll<SVGElement>("[data-node]")].find(({ dataset }) => dataset["node"] === focused)?.focus({ preventScroll: true });
    if (isChanged && !matchMedia("(prefers-reduced-motion: reduce)").matches) this.#handOver();
  }

  /** The sign of each master moves from the broker that has died to the one that takes over. */
  #handOver(): void {
    const [lost, won] = [".lost", ".won"].map((which) => [...this.#root.querySelectorAll<SVGGElement>(which)]);
    for (const [group, sign] of (won ?? []).entries()) {
      const [from, to] = [(lost?.[group] ?? sign).getBBox(), sign.getBBox()];
      const there = `translate(${from.x - to.x}px, ${from.y - to.y}px)`;
      sign.animate({ transform: [there, there, "none"], opacity: [0, 1, 1] }, { duration: 1800, easing: "ease-in-out" });
    }
  }

  #button(element: SVGElement, part: Part): void {
    // Without a blank the words of two texts would be read as one.
    for (const text of element.querySelectorAll("text")) text.append(" ");
    const title = element.querySelector("title");
    if (title !== null) this.#tell(title, part);
    element.setAttribute("role", "button");
    element.setAttribute("tabindex", "0");
    element.addEventListener("click", () => this.#go(part));
    element.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      this.#go(part);
    });
  }

  /** Returns true when the room is another one than before. */
  #measure(): boolean {
    const before = this.#width;
    if (this.host.clientWidth > 0) this.#width = this.host.clientWidth < NARROW ? "narrow" : "wide";
    return this.#width !== before;
  }

  #resized(): void {
    const last = this.#last;
    if (!this.#measure() || last === null) return;
    // Whoever waits for the first answer gets it: this one has a way of its own.
    this.#ask(last, `${this.#lane} again`).then((response) => this.#last === last && this.#draw(response), () => undefined);
  }
}
