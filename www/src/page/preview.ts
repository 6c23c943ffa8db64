/** The result of the state as it is: asked for at every change, and never that of an older one. */

import { EngineError, type Engine } from "../engine/engine";
import type { Finding, Linted, PostRendered, Rendered } from "../engine/protocol";
import type { Language, State } from "../state/state";
import type { Store } from "../state/store";
import type { MessageKey } from "../i18n/index";
import { further } from "../tabs/parts";
import { clusterOf, STREAM } from "./context";
import { hasObjects } from "./kind";

export type Result =
  | { kind: "manifests"; output: string; objects: Rendered[] }
  | {
    kind: "stream";
    before: string;
    linted: Partial<Linted>;
    changed: PostRendered | null;
    /** What post-rendering reports in addition to `rmq lint`. Only its own tabs show this. */
    messages: Finding[];
  };

export interface Preview {
  /** The state that it is of. */
  state: State;
  /** Null when a finding is an error, and when the module stopped. */
  result: Result | null;
  findings: Finding[];
  /** What to say instead of a result when there is no answer. */
  crash: MessageKey | null;
}

export class PreviewSource {
  #listeners: ((preview: Preview) => void)[] = [];
  #pendingListeners: (() => void)[] = [];
  current: Preview | null = null;

  constructor(
    readonly engine: Engine,
    readonly store: Store,
    readonly language: () => Language,
  ) {
    store.subscribe((state, before) => {
      if (isOther(state, before)) void this.refresh();
    });
  }

  onPending(listener: () => void): void {
    this.#pendingListeners.push(listener);
  }

  onPreview(listener: (preview: Preview) => void): void {
    this.#listeners.push(listener);
  }

  /** Returns whether a preview is of the state as it is. */
  isCurrent(preview: Preview): boolean {
    return this.current === preview && !isOther(preview.state, this.store.state);
  }

  async refresh(): Promise<void> {
    const state = this.store.state;
    for (const listener of this.#pendingListeners) listener();
    try {
      const preview = state.mode === "cluster" ? await this.#manifests(state) : await this.#stream(state);
      this.#show(preview);
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      const crash = failure(error);
      if (crash !== null) this.#show({ state, result: null, findings: [], crash });
    }
  }

  #show(preview: Preview): void {
    if (isOther(preview.state, this.store.state)) return;
    this.current = preview;
    for (const listener of this.#listeners) listener(preview);
  }

  async #manifests(state: State): Promise<Preview> {
    const response = await this.engine.ask("render", { cluster: clusterOf(state) }, "preview");
    const { output, objects, diagnostics: findings } = response;
    const isResult = output !== undefined && objects !== undefined;
    return { state, findings, crash: null, result: isResult ? { kind: "manifests", output, objects } : null };
  }

  async #stream(state: State): Promise<Preview> {
    if (state.stream.trim() === "") return { state, findings: [], crash: null, result: null };
    const namespace = state.namespace === "" ? {} : { namespace: state.namespace };
    const request = { stream: { name: STREAM, text: state.stream }, harden: state.harden, language: this.language(), ...namespace };
    const [lint, done] = await Promise.all([
      this.engine.ask("lint", { files: [{ name: STREAM, text: state.stream }], language: this.language() }, "lint"),
      hasObjects(state.stream) ? this.engine.ask("postRender", request, "preview") : null,
    ]);
    const { output, report = "", sections = [], diagnostics = [] } = done ?? {};
    const changed = output === undefined ? null : { output, report, sections };
    const messages = further(diagnostics, lint.diagnostics);
    return { state, findings: lint.diagnostics, crash: null, result: { kind: "stream", before: state.stream, linted: lint, changed, messages } };
  }
}

/** Returns what to say of a request that has no answer; of one that a later one has overtaken, nothing. */
export function failure({ reason }: EngineError): MessageKey | null {
  if (reason === "overtaken") return null;
  return reason === "unavailable" ? "lackingResult" : "crashedResult";
}

/** Returns whether two states have different results. */
export function isOther(a: State, b: State): boolean {
  const names = ["mode", "values", "name", "namespace", "stream", "harden"] as const;
  return names.some((name) => a[name] !== b[name]);
}
