/** The page: it is laid out anew for another language, and keeps its editors and its state. */

import { button, fill, h } from "../dom";
import { assist } from "../editor/assist";
import { Editor, pastedOver } from "../editor/editor";
import { Engine } from "../engine/engine";
import { languageOf, translator } from "../i18n/index";
import { StreamPane } from "../post-render/stream";
import { NOTES } from "../notes/sheet";
import { opening } from "../start/opening";
import { FIRST_ANSWERS } from "../start/questions";
import { Start } from "../start/start";
import { savePreferences } from "../state/storage";
import { INITIAL, type Baseline, type Mode, type Preferences, type State } from "../state/state";
import type { Session } from "../state/session";
import type { Store } from "../state/store";
import { VALUES_TAB, type Context } from "./context";
import { grip } from "./grip";
import { MANIFESTS, modeFor } from "./kind";
import { isOther, PreviewSource } from "./preview";
import { ResultPane } from "./result";
import { notice } from "./notice";
import { top } from "./top";
import { ValuesPane } from "./values";

/** What marks the two screens in the history of the browser. */
const QUESTIONS = "questions";
const CLUSTER = "cluster";

export class Page {
  readonly #root: HTMLElement;
  readonly #session: Session;
  readonly #store: Store;
  readonly #engine = new Engine();
  readonly #source: PreviewSource;
  readonly #editor: Editor;
  readonly #streamEditor: Editor;
  readonly #notice = h("div", {});
  /** Kept here, so that the questions show the same answers when the user returns to them. */
  readonly #answers = { ...FIRST_ANSWERS };
  #preferences: Preferences;
  #values: ValuesPane | null = null;
  #stream: StreamPane | null = null;
  #result: ResultPane | null = null;
  #input = h("div", { class: "input-place" });
  #main = h("main", {});

  constructor(root: HTMLElement, session: Session, preferences: Preferences) {
    const { store } = session;
    this.#root = root;
    this.#session = session;
    this.#store = store;
    this.#preferences = preferences;
    this.#source = new PreviewSource(this.#engine, store, () => languageOf(this.#preferences));
    const manifests = pastedOver((text) => {
      const areManifests = MANIFESTS.test(text);
      if (areManifests) this.#put(text, "post-render", { origin: "paste" });
      return areManifests;
    });
    this.#editor = new Editor(store.state.values, (values) => this.#typed({ values }), [assist(this.#engine, () => languageOf(this.#preferences)), manifests]);
    this.#streamEditor = new Editor(store.state.stream, (stream) => this.#typed({ stream }));
    this.#source.onPending(() => {
      this.#input.dataset["state"] = "pending";
      this.#result?.pending();
    });
    this.#source.onPreview((preview) => {
      this.#input.dataset["state"] = "fresh";
      this.#values?.show(preview);
      this.#stream?.show(preview);
      void this.#result?.show(preview);
    });
    store.subscribe((state, before) => this.#changed(state, before));
    this.#engine.onHealth(() => this.#tell());
    document.adoptedStyleSheets = [NOTES];
    addEventListener("popstate", ({ state }) => {
      if (state === QUESTIONS) this.#ask();
      else if (state === CLUSTER) this.#lay();
    });
    this.#lookAs();
    history.replaceState(CLUSTER, "");
    this.#lay();
  }

  /** Lays the page out in the language of the reader. */
  #lay(): void {
    const { state } = this.#store;
    const context = this.#context();
    this.#result?.destroy();
    const load = (text: string, file?: string) => void this.#load(text, file);
    const loadExample = (text: string) => this.#put(text, "cluster", { origin: "example" });
    const askQuestions = () => {
      history.pushState(QUESTIONS, "");
      this.#ask();
    };
    this.#values = new ValuesPane(context, { askQuestions, load, loadExample, startOver: () => this.#startOver(context) });
    this.#stream = new StreamPane(context, load);
    this.#result = new ResultPane(context, this.#source);
    fill(this.#input, state.mode === "cluster" ? this.#values.element : this.#stream.element);
    this.#main = context.isCard
      ? h("main", { class: "alone" }, this.#result.element)
      : h("main", { class: "split", "data-tab": state.tab }, this.#input, grip(context.t("gripLabel")), this.#result.element);
    fill(this.#root, this.#top(context, !context.isCard), this.#notice, this.#main);
    this.#values.changed();
    this.#tell();
    void this.#source.refresh();
  }

  /** Asks the questions. */
  #ask(): void {
    const context = this.#context();
    this.#result?.destroy();
    this.#values = null;
    this.#stream = null;
    this.#result = null;
    const done = (values: string) => {
      this.#put(values, "cluster", { origin: "questions" });
      this.#store.update({ tab: INITIAL.tab });
      this.#leave();
    };
    const start = new Start(context, this.#answers, { done, cancel: () => this.#leave() });
    fill(this.#root, this.#top(context, false), this.#notice, h("main", { class: "start" }, start.element));
    start.element.focus();
    this.#tell();
  }

  /** Leaves the questions. The browser's Back button returns to them. */
  #leave(): void {
    history.pushState(CLUSTER, "");
    this.#lay();
    // What had the focus is gone.
    this.#result?.element.focus();
  }

  /** Loads a pasted text or a file, in the mode that fits its content. */
  async #load(text: string, file: string | undefined): Promise<void> {
    this.#result?.pending();
    const mode = await modeFor(this.#engine, text);
    const before = this.#store.state;
    this.#put(text, mode, file === undefined ? { origin: "paste" } : { origin: "file", file });
    // The first tab shows the findings of manifests. On a narrow screen it would stay behind the editor.
    if (mode === "post-render" && before.mode !== mode) this.#store.update({ tab: INITIAL.tab });
    // Loading the same text again starts no new preview.
    if (!isOther(before, this.#store.state)) this.#result?.again();
  }

  /** Replaces the text of a mode. Values also become the baseline. */
  #put(text: string, mode: Mode, source: Omit<Baseline, "text">): void {
    const editor = mode === "cluster" ? this.#editor : this.#streamEditor;
    editor.replace(text);
    this.#store.update(mode === "cluster" ? { mode, baseline: { ...source, text: editor.text } } : { mode });
  }

  /** Opens a mode; without manifests, one begins with the place for them. */
  #enter(mode: Mode): void {
    const isEmpty = mode === "post-render" && this.#store.state.stream.trim() === "";
    this.#store.update({ mode, ...(isEmpty ? { tab: VALUES_TAB } : {}) });
    if (this.#values === null) this.#leave();
  }

  #context(): Context {
    const language = languageOf(this.#preferences);
    return {
      engine: this.#engine,
      store: this.#store,
      language,
      t: translator(language),
      editor: this.#editor,
      streamEditor: this.#streamEditor,
      isCard: this.#session.isCard,
    };
  }

  #top(context: Context, hasResult: boolean): HTMLElement {
    const prefer = (preferences: Preferences) => this.#prefer(preferences);
    return top(context, { preferences: this.#preferences, prefer, enter: (mode) => this.#enter(mode) }, hasResult);
  }

  #startOver(context: Context): void {
    if (!confirm(context.t("startOverSure"))) return;
    const state = opening(context.language);
    this.#editor.reset(state.values);
    this.#streamEditor.reset("");
    this.#store.update(state);
    this.#session.dropLink();
    this.#lay();
  }

  #prefer(preferences: Preferences): void {
    const { values, baseline } = this.#store.state;
    // The comments of the untouched opening example follow the language.
    if (values === baseline.text && values === opening(languageOf(this.#preferences)).values) {
      const translated = opening(languageOf(preferences));
      this.#editor.reset(translated.values);
      this.#store.update({ values: translated.values, baseline: translated.baseline });
    }
    this.#preferences = preferences;
    savePreferences(preferences);
    this.#lookAs();
    if (this.#values === null) this.#ask();
    else this.#lay();
  }

  #lookAs(): void {
    const language = languageOf(this.#preferences);
    document.documentElement.lang = language;
    document.documentElement.dataset["theme"] = this.#preferences.theme;
    document.title = translator(language)("title");
  }

  #typed(change: Partial<State>): void {
    this.#store.update(change);
  }

  #changed(state: State, before: State): void {
    if (state.values !== before.values) this.#values?.changed();
    if (state.view !== before.view) this.#values?.layOut();
    if (state.mode !== before.mode && this.#values !== null && this.#stream !== null) {
      fill(this.#input, state.mode === "cluster" ? this.#values.element : this.#stream.element);
    }
    this.#main.dataset["tab"] = state.tab;
    if (state.mode !== before.mode || state.tab !== before.tab) void this.#result?.open();
    else if (state.options !== before.options || state.baseline !== before.baseline) this.#result?.again();
    // Whether nodes are examples is said below the values, too.
    if (state.options["nodes"] !== before.options["nodes"]) void this.#source.refresh();
  }

  /** Says that a link has taken nothing away. */
  #aside(): HTMLElement {
    const { t } = this.#context();
    const dismiss = () => {
      this.#session.dismiss();
      this.#tell();
    };
    return h("p", { class: "notice" }, t("linkAside"), " ",
      button(t("linkBack"), () => this.#session.bringBack()), " ", button(t("dismiss"), dismiss));
  }

  #tell(): void {
    const made = notice(this.#context(), this.#engine.health, () => {
      this.#engine.start();
      if (this.#values !== null) this.#lay();
    });
    const broken = this.#session.isLinkBroken ? h("p", { class: "notice", role: "alert" }, this.#context().t("linkBroken")) : null;
    fill(this.#notice, made, broken, this.#session.hasAside ? this.#aside() : null);
  }
}
