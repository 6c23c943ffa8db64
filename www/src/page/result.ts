/** The right side: the tabs, and whether what they show is of the text as it is. */

import { button, fill, h, icon } from "../dom";
import { EngineError } from "../engine/engine";
import type { MessageKey } from "../i18n/index";
import { reveal, VALUES, VALUES_TAB, type Context } from "./context";
import { failure, type Preview, type PreviewSource } from "./preview";
import { TABS } from "../tabs/index";
import type { Tab, TabView } from "../tabs/tab";

/** How the panel stands to the text: `pending` is being worked on, `stale` is of an older text. */
type Freshness = "pending" | "fresh" | "stale" | "none";

const NARROW = "(max-width: 760px)";

export class ResultPane {
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #source: PreviewSource;
  readonly #list = h("div", { role: "tablist", class: "tabs" });
  readonly #banner = h("div", { class: "banner", role: "note", hidden: true });
  readonly #panel = h("div", { role: "tabpanel", id: "panel", class: "panel", tabindex: 0 });
  readonly #views = new Map<string, TabView>();
  readonly #busy = new Map<TabView, Promise<void>>();
  #shown: Tab | null = null;
  #hasResult = false;
  /** Counts what was to be shown: only the last of it may say that the panel is up to date. */
  #turn = 0;

  constructor(context: Context, source: PreviewSource) {
    this.#context = context;
    this.#source = source;
    this.#list.setAttribute("aria-label", context.t("result"));
    this.#list.addEventListener("keydown", (event) => this.#move(event));
    this.element = h("section", { class: "pane result", id: "result", "aria-label": context.t("result"), tabindex: -1 },
      h("div", { class: "bar" }, this.#list), h("p", { class: "working", "aria-hidden": "true" }, context.t("working")), this.#banner, this.#panel);
    this.#offer();
  }

  /** The tabs of the mode. */
  get #tabs(): Tab[] {
    const { mode } = this.#context.store.state;
    return TABS.filter((tab) => tab.mode === mode || tab.mode === "both");
  }

  get #current(): Tab {
    const tabs = this.#tabs;
    const tab = tabs.find((one) => one.id === this.#context.store.state.tab) ?? tabs[0];
    if (tab === undefined) throw new Error("a mode without tabs");
    return tab;
  }

  pending(): void {
    this.#mark("pending");
  }

  /** Shows a preview in the current tab. */
  async show(preview: Preview): Promise<void> {
    this.#turn += 1;
    const turn = this.#turn;
    const tab = this.#current;
    this.#count(preview);
    if (preview.result === null) {
      const isCleared = preview.crash === null && preview.findings.length === 0;
      this.#mark(this.#hasResult && this.#shown === tab && !isCleared ? "stale" : "none", preview);
      return;
    }
    const view = this.#view(tab);
    this.#put(view);
    try {
      // A tab asks several things in a row: the answers about an older text must not come last.
      const shown = (this.#busy.get(view) ?? Promise.resolve()).then(() => (turn === this.#turn ? view.show(preview) : undefined));
      this.#busy.set(view, shown.catch(() => undefined));
      await shown;
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      const crash = failure(error);
      if (crash !== null && turn === this.#turn) this.#mark("none", { ...preview, crash });
      return;
    }
    if (turn !== this.#turn || !this.#source.isCurrent(preview)) return;
    this.#hasResult = true;
    this.#mark("fresh");
  }

  /** Something that the tab was asked for is another thing now. */
  again(): void {
    this.#mark("pending");
    if (this.#source.current !== null) void this.show(this.#source.current);
  }

  /** The mode or the tab was changed. */
  async open(): Promise<void> {
    this.#offer();
    this.#hasResult = false;
    fill(this.#panel);
    this.#shown = null;
    this.#mark("pending");
    const { current } = this.#source;
    if (current?.state.mode === this.#context.store.state.mode) await this.show(current);
  }

  destroy(): void {
    for (const view of this.#views.values()) view.destroy?.();
  }

  #view(tab: Tab): TabView {
    const known = this.#views.get(tab.id);
    if (known !== undefined) return known;
    const view = tab.make(this.#context);
    this.#views.set(tab.id, view);
    return view;
  }

  #put(view: TabView): void {
    this.#shown = this.#current;
    if (this.#panel.firstElementChild !== view.element) fill(this.#panel, view.element);
  }

  #mark(freshness: Freshness, preview: Preview | null = null): void {
    this.element.dataset["state"] = freshness;
    this.#panel.dataset["state"] = freshness;
    this.#panel.setAttribute("aria-busy", String(freshness === "pending"));
    if (freshness === "pending") return;
    this.#banner.hidden = freshness === "fresh";
    if (preview !== null) fill(this.#banner, freshness === "stale" && h("strong", { class: "tag" }, this.#context.t("staleTag")), ...this.#why(freshness, preview));
    this.#banner.classList.toggle("calm", preview?.findings.length === 0 && preview.crash === null);
    if (freshness !== "none") return;
    this.#hasResult = false;
    fill(this.#panel);
  }

  /** Says why there is no result, or only an old one, with a way to the line that stops it. */
  #why(freshness: Freshness, { crash, findings }: Preview): (Node | string)[] {
    const { t, store } = this.#context;
    if (store.state.mode === "post-render" && store.state.stream.trim() === "") return [t("streamEmpty")];
    if (crash !== null) return [t(crash satisfies MessageKey)];
    const first = findings.find((finding) => finding.severity === "error");
    if (first?.line === undefined || first.file !== VALUES) return [icon("error"), " ", t(freshness === "stale" ? "stale" : "noResult")];
    const said = t(freshness === "stale" ? "staleAt" : "noResultAt", first.line);
    return [icon("error"), " ", said, " ", button(t("goTo", first.line), () => reveal(this.#context, first), { class: "link" })];
  }

  #offer(): void {
    const current = this.#current;
    const { t, store } = this.#context;
    const tab = (one: { id: string; title: MessageKey; isMain?: boolean }, isCurrent: boolean) =>
      h("button", {
        type: "button", role: "tab", id: `tab-${one.id}`, "aria-selected": String(isCurrent), "aria-controls": "panel",
        class: one.isMain === true ? "main" : one.id === VALUES_TAB ? "narrow-only" : "",
        tabindex: isCurrent ? 0 : -1, on: { click: () => store.update({ tab: one.id }) },
      }, t(one.title), h("span", { class: "count", "aria-hidden": "true" }));
    const areValues = store.state.tab === VALUES_TAB && matchMedia(NARROW).matches;
    fill(this.#list, tab({ id: VALUES_TAB, title: store.state.mode === "cluster" ? "values" : "stream" }, areValues), ...this.#tabs.map((one) => tab(one, one === current && !areValues)));
    this.#panel.setAttribute("aria-labelledby", `tab-${current.id}`);
    if (this.#source.current !== null) this.#count(this.#source.current);
  }

  #count(preview: Preview): void {
    for (const tab of this.#tabs) {
      const place = this.#list.querySelector(`#tab-${tab.id} .count`);
      const count = tab.count?.(preview) ?? null;
      if (place !== null && count !== null) place.textContent = String(count);
    }
  }

  #move(event: KeyboardEvent): void {
    const tabs = this.#tabs;
    const at = tabs.indexOf(this.#current);
    const next = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: tabs.length - 1 }[event.key];
    const tab = next === undefined ? undefined : tabs[(next + tabs.length) % tabs.length];
    if (tab === undefined) return;
    event.preventDefault();
    this.#context.store.update({ tab: tab.id });
    document.getElementById(`tab-${tab.id}`)?.focus();
  }
}
