/** The left pane in post-render mode: an editor for third-party manifests, which are pasted, dropped or opened. */

import { checkbox, h, prose } from "../dom";
import { renderNote } from "../notes/note";
import { MANIFESTS_FILE, type Context } from "./context";
import { FilePicker } from "./file-picker";
import type { Preview } from "./preview";
import { StatusBar } from "./status-bar";

export class ManifestsPane {
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #statusBar: StatusBar;

  constructor(context: Context, load: (text: string, file: string) => void) {
    this.#context = context;
    const { t, store, streamEditor } = context;
    this.#statusBar = new StatusBar(context, streamEditor);
    streamEditor.label(t("streamLabel"), t("yamlKeys"));
    const picker = new FilePicker(context, load);
    const harden = checkbox(t("harden"), store.state.harden, (on) => store.update({ harden: on }));
    this.element = h("section", { class: "pane values", "aria-label": t("stream") },
      h("div", { class: "bar" }, picker.element, harden), picker.error, h("p", { class: "quiet hint" }, ...prose(t("streamHint"))),
      h("div", { class: "body" }, streamEditor.host), this.#statusBar.element);
    picker.dropOn(this.element);
  }

  show(preview: Preview): void {
    if (preview.state.mode !== "post-render") return;
    const { seen = 0, unseen = [] } = preview.result?.kind === "stream" ? preview.result.linted : {};
    this.#statusBar.show(preview.findings, seen === 0 ? "nothingChecked" : unseen.length > 0 ? "partlyChecked" : null);
    this.#context.streamEditor.mark(preview.findings, MANIFESTS_FILE, (finding) => renderNote(this.#context, finding));
  }
}
