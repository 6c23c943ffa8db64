/** What several tabs are made of. */

import { button, fill, h } from "../dom";
import { copy, download } from "../files";
import { Viewer, type Kind } from "../editor/viewer";
import type { Finding } from "../engine/protocol";
import { note } from "../notes/note";
import type { Context } from "../page/context";

/** Returns a button that copies what `text` returns at that time, and says so. */
export function copyButton(context: Context, text: () => string): HTMLButtonElement {
  const { t } = context;
  const made = button(t("copy"), () => void work());
  async function work(): Promise<void> {
    if (!(await copy(text()))) return;
    made.textContent = t("copied");
    setTimeout(() => (made.textContent = t("copy")), 1500);
  }
  return made;
}

/** Returns commands, or another short text, with a button that copies them. */
export function command(context: Context, text: string): HTMLElement {
  return h("div", { class: "command" }, h("pre", { tabindex: 0 }, h("code", {}, text)), copyButton(context, () => text));
}

/** A text with what can be done with it, and what is to be known about it. */
export class Output {
  readonly element: HTMLElement;
  readonly #viewer = new Viewer();
  readonly #findings: HTMLElement;
  readonly #advice = h("div", { class: "findings" });
  readonly #actions: HTMLElement;
  readonly #context: Context;
  #file = "output.txt";

  constructor(context: Context) {
    this.#context = context;
    const { t } = context;
    const save = button(t("download"), () => download(this.#file, this.#viewer.text, "text/plain"));
    this.#actions = h("div", { class: "actions" }, copyButton(context, () => this.#viewer.text), save);
    this.#findings = h("div", { class: "findings" });
    this.element = h("div", { class: "output-text" }, this.#actions, this.#findings, this.#viewer.host, this.#advice);
  }

  /** Shows a text with errors and warnings above it, and info findings below. Without a text, shows only the findings. */
  show(text: string | undefined, label: string, file: string, findings: readonly Finding[] = [], kind: Kind = "yaml"): void {
    this.#file = file;
    const notes = (isInfo: boolean) => findings.filter(({ severity }) => (severity === "info") === isInfo).map((finding) => note(this.#context, finding));
    fill(this.#findings, ...notes(false));
    fill(this.#advice, ...notes(true));
    this.#actions.hidden = text === undefined;
    this.#viewer.host.hidden = text === undefined;
    this.#viewer.show(text ?? "", label, kind);
  }

  destroy(): void {
    this.#viewer.destroy();
  }
}

/** Returns the findings of a call that the preview does not have already. */
export function further(findings: readonly Finding[], said: readonly Finding[]): Finding[] {
  const known = new Set(said.map((finding) => `${finding.code} ${finding.message}`));
  return findings.filter((finding) => !known.has(`${finding.code} ${finding.message}`));
}
