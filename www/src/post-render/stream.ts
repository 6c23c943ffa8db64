/** The left side in post-render mode: the manifests of anyone, pasted, dropped or opened. */

import { checkbox, h, prose } from "../dom";
import { note } from "../notes/note";
import { STREAM, type Context } from "../page/context";
import { Opener } from "../page/open";
import type { Preview } from "../page/preview";
import { Strip } from "../page/strip";

export class StreamPane {
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #strip: Strip;

  constructor(context: Context, load: (text: string, file: string) => void) {
    this.#context = context;
    const { t, store, streamEditor } = context;
    this.#strip = new Strip(context, streamEditor);
    streamEditor.label(t("streamLabel"), t("yamlKeys"));
    const opener = new Opener(context, load);
    const harden = checkbox(t("harden"), store.state.harden, (on) => store.update({ harden: on }));
    this.element = h("section", { class: "pane values", "aria-label": t("stream") },
      h("div", { class: "bar" }, opener.element, harden), opener.refusal, h("p", { class: "quiet hint" }, ...prose(t("streamHint"))),
      h("div", { class: "body" }, streamEditor.host), this.#strip.element);
    opener.dropOn(this.element);
  }

  show(preview: Preview): void {
    if (preview.state.mode !== "post-render") return;
    const { seen = 0, unseen = [] } = preview.result?.kind === "stream" ? preview.result.linted : {};
    this.#strip.show(preview.findings, seen === 0 ? "nothingChecked" : unseen.length > 0 ? "partlyChecked" : null);
    this.#context.streamEditor.mark(preview.findings, STREAM, (finding) => note(this.#context, finding));
  }
}
