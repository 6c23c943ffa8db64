/** The root component. It renders again when the language changes, and keeps its editors and state. */

import { button, fill, h } from "../dom";
import { assist } from "../editor/assist";
import { Editor, onPasteOverAll } from "../editor/editor";
import { Engine } from "../engine/engine";
import { resolveLanguage, translator } from "../i18n/index";
import { ManifestsPane } from "./manifests";
import { NOTES_STYLESHEET } from "../notes/stylesheet";
import { initialState } from "../state/initial";
import { DEFAULT_ANSWERS } from "../wizard/questions";
import { Wizard } from "../wizard/wizard";
import { savePreferences } from "../state/storage";
import { INITIAL, type Baseline, type Mode, type Preferences, type State } from "../state/state";
import type { Session } from "../state/session";
import type { Store } from "../state/store";
import { VALUES_TAB, type Context } from "./context";
import { createSplitter } from "./splitter";
import { MANIFEST_PATTERN, detectMode } from "./detect";
import { inputsDiffer, PreviewSource } from "./preview";
import { ResultPane } from "./result";
import { healthNotice } from "./notice";
import { renderHeader } from "./header";
import { ValuesPane } from "./values";

/** The `history.state` values of the setup wizard and of the main screen. */
const WIZARD_SCREEN = "questions";
const MAIN_SCREEN = "cluster";

export class Page {
  readonly #root: HTMLElement;
  readonly #session: Session;
  readonly #store: Store;
  readonly #engine = new Engine();
  readonly #source: PreviewSource;
  readonly #editor: Editor;
  readonly #streamEditor: Editor;
  readonly #notice = h("div", {});
  /** The setup wizard's answers. They are kept here, so that they survive when the user leaves the wizard. */
  readonly #answers = { ...DEFAULT_ANSWERS };
  #preferences: Preferences;
  #values: ValuesPane | null = null;
  #stream: ManifestsPane | null = null;
  #result: ResultPane | null = null;
  #input = h("div", { class: "input-place" });
  #main = h("main", {});

  constructor(root: HTMLElement, session: Session, preferences: Preferences) {
    const { store } = session;
    this.#root = root;
    this.#session = session;
    this.#store = store;
    this.#preferences = preferences;
    this.#source = new PreviewSource(this.#engine, store, () => resolveLanguage(this.#preferences));
    const pasteHandler = onPasteOverAll((text) => {
      const areManifests = MANIFEST_PATTERN.test(text);
      if (areManifests) this.#setInput(text, "post-render", { origin: "paste" });
      return areManifests;
    });
    this.#editor = new Editor(store.state.values, (values) => this.#onInput({ values }), [assist(this.#engine, () => resolveLanguage(this.#preferences)), pasteHandler]);
    this.#streamEditor = new Editor(store.state.stream, (stream) => this.#onInput({ stream }));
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
    store.subscribe((state, before) => this.#onStateChange(state, before));
    this.#engine.onHealth(() => this.#updateNotices());
    document.adoptedStyleSheets = [NOTES_STYLESHEET];
    addEventListener("popstate", ({ state }) => {
      if (state === WIZARD_SCREEN) this.#showWizard();
      else if (state === MAIN_SCREEN) this.#render();
    });
    this.#applyPreferences();
    history.replaceState(MAIN_SCREEN, "");
    this.#render();
  }

  /** Renders the main screen in the user's language. */
  #render(): void {
    const { state } = this.#store;
    const context = this.#context();
    this.#result?.destroy();
    const load = (text: string, file?: string) => void this.#load(text, file);
    const loadExample = (text: string) => this.#setInput(text, "cluster", { origin: "example" });
    const askQuestions = () => {
      history.pushState(WIZARD_SCREEN, "");
      this.#showWizard();
    };
    this.#values = new ValuesPane(context, { askQuestions, load, loadExample, startOver: () => this.#startOver(context) });
    this.#stream = new ManifestsPane(context, load);
    this.#result = new ResultPane(context, this.#source);
    fill(this.#input, state.mode === "cluster" ? this.#values.element : this.#stream.element);
    this.#main = context.isCard
      ? h("main", { class: "alone" }, this.#result.element)
      : h("main", { class: "split", "data-tab": state.tab }, this.#input, createSplitter(context.t("splitter")), this.#result.element);
    fill(this.#root, this.#header(context, !context.isCard), this.#notice, this.#main);
    this.#values.changed();
    this.#updateNotices();
    void this.#source.refresh();
  }

  #showWizard(): void {
    const context = this.#context();
    this.#result?.destroy();
    this.#values = null;
    this.#stream = null;
    this.#result = null;
    const done = (values: string) => {
      this.#setInput(values, "cluster", { origin: "questions" });
      this.#store.update({ tab: INITIAL.tab });
      this.#leaveWizard();
    };
    const wizard = new Wizard(context, this.#answers, { done, cancel: () => this.#leaveWizard() });
    fill(this.#root, this.#header(context, false), this.#notice, h("main", { class: "start" }, wizard.element));
    wizard.element.focus();
    this.#updateNotices();
  }

  /** Returns to the main screen. The browser's Back button opens the wizard again. */
  #leaveWizard(): void {
    history.pushState(MAIN_SCREEN, "");
    this.#render();
    // The focused element was removed with the wizard.
    this.#result?.element.focus();
  }

  /** Loads a pasted text or a file, in the mode that fits its content. */
  async #load(text: string, file: string | undefined): Promise<void> {
    this.#result?.pending();
    const mode = await detectMode(this.#engine, text);
    const before = this.#store.state;
    this.#setInput(text, mode, file === undefined ? { origin: "paste" } : { origin: "file", file });
    // Open the first tab, which shows the manifests' findings. On a narrow screen, the editor tab would hide them.
    if (mode === "post-render" && before.mode !== mode) this.#store.update({ tab: INITIAL.tab });
    // Loading identical text triggers no new preview, so redraw the current one to end the pending state.
    if (!inputsDiffer(before, this.#store.state)) this.#result?.redraw();
  }

  /** Replaces the editor text of a mode. Loaded values also become the baseline that the Plan tab compares with. */
  #setInput(text: string, mode: Mode, source: Omit<Baseline, "text">): void {
    const editor = mode === "cluster" ? this.#editor : this.#streamEditor;
    editor.replace(text);
    this.#store.update(mode === "cluster" ? { mode, baseline: { ...source, text: editor.text } } : { mode });
  }

  /** Switches the mode. Post-render mode opens on the editor if there are no manifests yet. */
  #switchMode(mode: Mode): void {
    const isEmpty = mode === "post-render" && this.#store.state.stream.trim() === "";
    this.#store.update({ mode, ...(isEmpty ? { tab: VALUES_TAB } : {}) });
    if (this.#values === null) this.#leaveWizard();
  }

  #context(): Context {
    const language = resolveLanguage(this.#preferences);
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

  #header(context: Context, hasResult: boolean): HTMLElement {
    const prefer = (preferences: Preferences) => this.#setPreferences(preferences);
    return renderHeader(context, { preferences: this.#preferences, prefer, enter: (mode) => this.#switchMode(mode) }, hasResult);
  }

  #startOver(context: Context): void {
    if (!confirm(context.t("confirmReset"))) return;
    const state = initialState(context.language);
    this.#editor.reset(state.values);
    this.#streamEditor.reset("");
    this.#store.update(state);
    this.#session.dropLink();
    this.#render();
  }

  #setPreferences(preferences: Preferences): void {
    const { values, baseline } = this.#store.state;
    // Translate the comments of the initial example, unless the user has edited it.
    if (values === baseline.text && values === initialState(resolveLanguage(this.#preferences)).values) {
      const translated = initialState(resolveLanguage(preferences));
      this.#editor.reset(translated.values);
      this.#store.update({ values: translated.values, baseline: translated.baseline });
    }
    this.#preferences = preferences;
    savePreferences(preferences);
    this.#applyPreferences();
    if (this.#values === null) this.#showWizard();
    else this.#render();
  }

  #applyPreferences(): void {
    const language = resolveLanguage(this.#preferences);
    document.documentElement.lang = language;
    document.documentElement.dataset["theme"] = this.#preferences.theme;
    document.title = translator(language)("title");
  }

  #onInput(change: Partial<State>): void {
    this.#store.update(change);
  }

  #onStateChange(state: State, before: State): void {
    if (state.values !== before.values) this.#values?.changed();
    if (state.view !== before.view) this.#values?.layOut();
    if (state.mode !== before.mode && this.#values !== null && this.#stream !== null) {
      fill(this.#input, state.mode === "cluster" ? this.#values.element : this.#stream.element);
    }
    this.#main.dataset["tab"] = state.tab;
    if (state.mode !== before.mode || state.tab !== before.tab) void this.#result?.open();
    else if (state.options !== before.options || state.baseline !== before.baseline) this.#result?.redraw();
    // Refresh when the user confirms the nodes, because the status bar warns about placeholder nodes.
    if (state.options["nodes"] !== before.options["nodes"]) void this.#source.refresh();
  }

  /** Offers to restore the state that a share link has replaced. */
  #backupNotice(): HTMLElement {
    const { t } = this.#context();
    const dismiss = () => {
      this.#session.dismiss();
      this.#updateNotices();
    };
    return h("p", { class: "notice" }, t("linkBackup"), " ",
      button(t("linkBack"), () => this.#session.restore()), " ", button(t("dismiss"), dismiss));
  }

  #updateNotices(): void {
    const health = healthNotice(this.#context(), this.#engine.health, () => {
      this.#engine.start();
      if (this.#values !== null) this.#render();
    });
    const broken = this.#session.isLinkBroken ? h("p", { class: "notice", role: "alert" }, this.#context().t("linkBroken")) : null;
    fill(this.#notice, health, broken, this.#session.hasBackup ? this.#backupNotice() : null);
  }
}
