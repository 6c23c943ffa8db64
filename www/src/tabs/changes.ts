/** The Diff tab: the changes that post-rendering makes to the manifests. */

import { button, h } from "../dom";
import { DiffView } from "../editor/diff";
import { download } from "../files";
import type { Context } from "../page/context";
import type { Preview } from "../page/preview";
import { copyButton } from "./components";
import type { Tab, TabView } from "./tab";

export const changes: Tab = { id: "changes", title: "tabDiff", mode: "post-render", make: (context) => new ChangesView(context) };

class ChangesView implements TabView {
  readonly element: HTMLElement;
  readonly #context: Context;
  readonly #diff = new DiffView();
  readonly #actions: HTMLElement;
  readonly #hint = h("p", { class: "hint" });
  #output = "";

  constructor(context: Context) {
    this.#context = context;
    this.#actions = h("div", { class: "actions" },
      copyButton(context, () => this.#output),
      button(context.t("download"), () => download("post-rendered.yaml", this.#output)));
    this.element = h("div", { class: "output-text" }, this.#hint, this.#actions, this.#diff.host);
  }

  show(preview: Preview): void {
    if (preview.result?.kind !== "stream") return;
    const { t } = this.#context;
    const { before, changed } = preview.result;
    this.#output = changed?.output ?? before;
    this.#actions.hidden = changed === null;
    this.#hint.textContent = t(changed === null ? "changesImpossible" : this.#output === before ? "changesNone" : "changesHelp");
    this.#diff.show(before, this.#output, t("tabDiff"));
  }

  destroy(): void {
    this.#diff.destroy();
  }
}
