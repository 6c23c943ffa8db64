/** The root component. It renders again when the language changes, and keeps its editors and state. */

import { button, setChildren, h } from "../dom";
import { completionAndHover } from "../editor/assist";
import { Editor, onPasteReplacingDocument } from "../editor/editor";
import { Engine } from "../engine/engine";
import { resolveLanguage, translator } from "../i18n/index";
import { ManifestsPane } from "./manifests";
import { NOTES_STYLESHEET } from "../notes/stylesheet";
import { initialState } from "../state/initial";
import { DEFAULT_ANSWERS } from "../wizard/questions";
import { Wizard } from "../wizard/wizard";
import { savePreferences } from "../state/storage";
import { DEFAULT_STATE, type Baseline, type Mode, type Preferences, type State } from "../state/state";
import type { Session } from "../state/session";
import type { Store } from "../state/store";
import { VALUES_TAB, type AppContext } from "./context";
import { createSplitter } from "./splitter";
import { MANIFEST_PATTERN, detectMode } from "./detect";
import { inputsDiffer, PreviewSource } from "./preview";
import { ResultPane } from "./result";
import { engineStatusBanner } from "./notice";
import { renderHeader } from "./header";
import { ValuesPane } from "./values";

/** The `history.state` value of the setup wizard. */
const WIZARD_SCREEN = "questions";
/** The `history.state` value of the main screen. */
const MAIN_SCREEN = "cluster";

/** The root component of the web UI. It switches between the setup wizard and the main screen. */
export class Page {
  readonly #root: HTMLElement;
  readonly #session: Session;
  readonly #store: Store;
  readonly #engine = new Engine();
  readonly #previewSource: PreviewSource;
  readonly #valuesEditor: Editor;
  readonly #manifestsEditor: Editor;
  readonly #noticeArea = h("div", {});
  /** The setup wizard's answers. They are kept here, so that they survive when the user leaves the wizard. */
  readonly #wizardAnswers = { ...DEFAULT_ANSWERS };
  #preferences: Preferences;
  #valuesPane: ValuesPane | null = null;
  #manifestsPane: ManifestsPane | null = null;
  #resultPane: ResultPane | null = null;
  #inputContainer = h("div", { class: "input-place" });
  #main = h("main", {});

  constructor(root: HTMLElement, session: Session, preferences: Preferences) {
    const { store } = session;
    this.#root = root;
    this.#session = session;
    this.#store = store;
    this.#preferences = preferences;
    this.#previewSource = new PreviewSource(this.#engine, store, () => resolveLanguage(this.#preferences));
    const pasteHandler = onPasteReplacingDocument((text) => {
      const areManifests = MANIFEST_PATTERN.test(text);
      if (areManifests) this.#setInput(text, "post-render", { origin: "paste" });
      return areManifests;
    });
    const assistance = completionAndHover(this.#engine, () => resolveLanguage(this.#preferences));
    this.#valuesEditor = new Editor(store.state.values, (values) => this.#onInput({ values }), [assistance, pasteHandler]);
    this.#manifestsEditor = new Editor(store.state.stream, (stream) => this.#onInput({ stream }));
    this.#previewSource.onPending(() => {
      this.#inputContainer.dataset["state"] = "pending";
      this.#resultPane?.markPending();
    });
    this.#previewSource.onPreview((preview) => {
      this.#inputContainer.dataset["state"] = "fresh";
      this.#valuesPane?.show(preview);
      this.#manifestsPane?.show(preview);
      void this.#resultPane?.show(preview);
    });
    store.subscribe((state, before) => this.#onStateChange(state, before));
    this.#engine.onStatusChange(() => this.#updateNotices());
    document.adoptedStyleSheets = [NOTES_STYLESHEET];
    addEventListener("popstate", ({ state }) => {
      if (state === WIZARD_SCREEN) this.#showWizard();
      else if (state === MAIN_SCREEN) this.#render();
    });
    this.#applyPreferences();
    history.replaceState(MAIN_SCREEN, "");
    this.#render();
  }

  /** The setup wizard replaces the panes while it is open. */
  get #isWizardOpen(): boolean {
    return this.#valuesPane === null;
  }

  /** Renders the main screen in the user's language. */
  #render(): void {
    const { state } = this.#store;
    const context = this.#createContext();
    this.#resultPane?.destroy();
    const load = (text: string, file?: string) => void this.#loadText(text, file);
    const loadExample = (text: string) => this.#setInput(text, "cluster", { origin: "example" });
    const openWizard = () => {
      history.pushState(WIZARD_SCREEN, "");
      this.#showWizard();
    };
    this.#valuesPane = new ValuesPane(context, { openWizard, loadText: load, loadExample, resetToExample: () => this.#resetToExample(context) });
    this.#manifestsPane = new ManifestsPane(context, load);
    this.#resultPane = new ResultPane(context, this.#previewSource);
    setChildren(this.#inputContainer, state.mode === "cluster" ? this.#valuesPane.element : this.#manifestsPane.element);
    this.#main = context.isConnectionCardOnly
      ? h("main", { class: "alone" }, this.#resultPane.element)
      : h("main", { class: "split", "data-tab": state.tab }, this.#inputContainer, createSplitter(context.t("splitter")), this.#resultPane.element);
    setChildren(this.#root, this.#renderHeader(context, !context.isConnectionCardOnly), this.#noticeArea, this.#main);
    this.#valuesPane.onTextChange();
    this.#updateNotices();
    void this.#previewSource.refresh();
  }

  #showWizard(): void {
    const context = this.#createContext();
    this.#resultPane?.destroy();
    this.#valuesPane = null;
    this.#manifestsPane = null;
    this.#resultPane = null;
    const onSubmit = (values: string) => {
      this.#setInput(values, "cluster", { origin: "questions" });
      this.#store.update({ tab: DEFAULT_STATE.tab });
      this.#leaveWizard();
    };
    const wizard = new Wizard(context, this.#wizardAnswers, { onSubmit, onCancel: () => this.#leaveWizard() });
    setChildren(this.#root, this.#renderHeader(context, false), this.#noticeArea, h("main", { class: "start" }, wizard.element));
    wizard.element.focus();
    this.#updateNotices();
  }

  /** Returns to the main screen. The browser's Back button opens the wizard again. */
  #leaveWizard(): void {
    history.pushState(MAIN_SCREEN, "");
    this.#render();
    // The focused element was removed with the wizard.
    this.#resultPane?.element.focus();
  }

  /** Loads a pasted text or a file, in the mode that fits its content. */
  async #loadText(text: string, file: string | undefined): Promise<void> {
    this.#resultPane?.markPending();
    const mode = await detectMode(this.#engine, text);
    const before = this.#store.state;
    this.#setInput(text, mode, file === undefined ? { origin: "paste" } : { origin: "file", file });
    // Open the first tab, which shows the findings. On a narrow screen, an open editor tab would hide them.
    if (mode === "post-render" && before.mode !== mode) this.#store.update({ tab: DEFAULT_STATE.tab });
    // Loading identical text triggers no new preview, so redraw the current one to end the pending state.
    if (!inputsDiffer(before, this.#store.state)) this.#resultPane?.redraw();
  }

  /** Replaces the editor text of a mode. Loaded values also become the baseline that the Plan tab compares with. */
  #setInput(text: string, mode: Mode, source: Omit<Baseline, "text">): void {
    const editor = mode === "cluster" ? this.#valuesEditor : this.#manifestsEditor;
    editor.replace(text);
    this.#store.update(mode === "cluster" ? { mode, baseline: { ...source, text: editor.text } } : { mode });
  }

  /** Switches the mode. Switching to post-render mode opens the editor tab if there are no manifests yet. */
  #switchMode(mode: Mode): void {
    const needsManifests = mode === "post-render" && this.#store.state.stream.trim() === "";
    this.#store.update({ mode, ...(needsManifests ? { tab: VALUES_TAB } : {}) });
    if (this.#isWizardOpen) this.#leaveWizard();
  }

  #createContext(): AppContext {
    const language = resolveLanguage(this.#preferences);
    return {
      engine: this.#engine,
      store: this.#store,
      language,
      t: translator(language),
      editor: this.#valuesEditor,
      manifestsEditor: this.#manifestsEditor,
      isConnectionCardOnly: this.#session.isConnectionCardOnly,
    };
  }

  #renderHeader(context: AppContext, hasResult: boolean): HTMLElement {
    const onPreferencesChange = (preferences: Preferences) => this.#setPreferences(preferences);
    return renderHeader(context, { preferences: this.#preferences, onPreferencesChange, onModeChange: (mode) => this.#switchMode(mode) }, hasResult);
  }

  #resetToExample(context: AppContext): void {
    if (!confirm(context.t("confirmReset"))) return;
    const state = initialState(context.language);
    this.#valuesEditor.reset(state.values);
    this.#manifestsEditor.reset("");
    this.#store.update(state);
    this.#session.removeLinkFromUrl();
    this.#render();
  }

  #setPreferences(preferences: Preferences): void {
    const { values, baseline } = this.#store.state;
    // Translate the comments of the initial example, unless the user has edited it.
    if (values === baseline.text && values === initialState(resolveLanguage(this.#preferences)).values) {
      const translated = initialState(resolveLanguage(preferences));
      this.#valuesEditor.reset(translated.values);
      this.#store.update({ values: translated.values, baseline: translated.baseline });
    }
    this.#preferences = preferences;
    savePreferences(preferences);
    this.#applyPreferences();
    if (this.#isWizardOpen) this.#showWizard();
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
    if (state.values !== before.values) this.#valuesPane?.onTextChange();
    if (state.view !== before.view) this.#valuesPane?.showSelectedView();
    if (state.mode !== before.mode && this.#valuesPane !== null && this.#manifestsPane !== null) {
      setChildren(this.#inputContainer, state.mode === "cluster" ? this.#valuesPane.element : this.#manifestsPane.element);
    }
    this.#main.dataset["tab"] = state.tab;
    if (state.mode !== before.mode || state.tab !== before.tab) void this.#resultPane?.openCurrentTab();
    else if (state.options !== before.options || state.baseline !== before.baseline) this.#resultPane?.redraw();
    // Refresh when the user confirms the nodes, because the status bar warns about placeholder nodes.
    if (state.options["nodes"] !== before.options["nodes"]) void this.#previewSource.refresh();
  }

  /** Renders a notice that offers to restore the state from before the user opened a share link. */
  #renderBackupNotice(): HTMLElement {
    const { t } = this.#createContext();
    const dismiss = () => {
      this.#session.discardBackup();
      this.#updateNotices();
    };
    return h("p", { class: "notice" }, t("linkBackup"), " ",
      button(t("linkBack"), () => this.#session.restoreBackup()), " ", button(t("dismiss"), dismiss));
  }

  /** Shows the notices about the WebAssembly module, a broken share link, and a restorable backup. */
  #updateNotices(): void {
    const status = engineStatusBanner(this.#createContext(), this.#engine.status, () => {
      this.#engine.start();
      if (!this.#isWizardOpen) this.#render();
    });
    const broken = this.#session.isLinkBroken ? h("p", { class: "notice", role: "alert" }, this.#createContext().t("linkBroken")) : null;
    setChildren(this.#noticeArea, status, broken, this.#session.hasBackup ? this.#renderBackupNotice() : null);
  }
}
