/** The dependencies that every UI component receives. */

import type { Editor } from "../editor/editor";
import type { Engine } from "../engine/engine";
import type { ClusterInput, SourceFile } from "../engine/protocol";
import type { Translate } from "../i18n/index";
import type { Language, State } from "../state/state";
import type { Store } from "../state/store";

/** The dependencies of every UI component. `engine` runs `rmq` as WebAssembly, and `t` translates UI strings. */
export interface AppContext {
  engine: Engine;
  store: Store;
  language: Language;
  t: Translate;
  /** The editor for values.yaml, in cluster mode. */
  editor: Editor;
  /** The editor for third-party manifests, in post-render mode. */
  manifestsEditor: Editor;
  /** Whether the UI shows only the connection card: the addresses and ports that a client needs. */
  isConnectionCardOnly: boolean;
}

/** The tab id of the input editor, which becomes a tab on a narrow screen. */
export const VALUES_TAB = "values";

/** The file name under which findings refer to the text of the values editor. */
export const VALUES_FILE = "values.yaml";
export const MANIFESTS_FILE = "manifests.yaml";

/** Returns the input of the current mode: the values or the manifests. */
export function currentInputFile({ mode, values, stream: manifests }: State): SourceFile {
  return mode === "cluster" ? { name: VALUES_FILE, text: values } : { name: MANIFESTS_FILE, text: manifests };
}

/** Builds the `cluster` argument of WebAssembly calls from the UI state. */
export function toClusterInput(state: State): ClusterInput {
  return {
    values: [currentInputFile(state)],
    ...(state.name === "" ? {} : { name: state.name }),
    ...(state.namespace === "" ? {} : { namespace: state.namespace }),
  };
}

/** Selects a range in the current mode's editor, and makes that editor visible. */
export function revealInEditor({ store, editor, manifestsEditor }: AppContext, { from = 0, to = from }: { from?: number; to?: number }): void {
  const active = store.state.mode === "cluster" ? editor : manifestsEditor;
  if (active === editor) store.update({ view: "yaml" });
  // On a narrow screen, the editor is in a separate tab.
  if (!active.host.checkVisibility()) store.update({ tab: VALUES_TAB });
  active.reveal(from, to);
}
