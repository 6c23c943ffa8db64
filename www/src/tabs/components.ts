/** Components shared by several tabs. */

import { button, setChildren, h } from "../dom";
import { copy, download } from "../files";
import { Viewer, type Syntax } from "../editor/viewer";
import type { Finding } from "../engine/protocol";
import { renderNote } from "../notes/note";
import type { AppContext } from "../page/context";

const COPIED_LABEL_DURATION_MS = 1500;

/** Creates a button that copies the current result of `getText`, and briefly confirms it. */
export function copyButton(context: AppContext, getText: () => string): HTMLButtonElement {
  const { t } = context;
  const element = button(t("copy"), () => void onClick());
  async function onClick(): Promise<void> {
    if (!(await copy(getText()))) return;
    element.textContent = t("copied");
    setTimeout(() => (element.textContent = t("copy")), COPIED_LABEL_DURATION_MS);
  }
  return element;
}

/** Creates a code block with a copy button. */
export function commandBlock(context: AppContext, text: string): HTMLElement {
  return h("div", { class: "command" }, h("pre", { tabindex: 0 }, h("code", {}, text)), copyButton(context, () => text));
}

/** Shows read-only output with its findings, and buttons to copy and download the output. */
export class OutputView {
  readonly element: HTMLElement;
  readonly #viewer = new Viewer();
  readonly #findings: HTMLElement;
  readonly #infoFindings = h("div", { class: "findings" });
  readonly #actions: HTMLElement;
  readonly #context: AppContext;
  #fileName = "output.txt";

  constructor(context: AppContext) {
    this.#context = context;
    const { t } = context;
    const save = button(t("download"), () => download(this.#fileName, this.#viewer.text, "text/plain"));
    this.#actions = h("div", { class: "actions" }, copyButton(context, () => this.#viewer.text), save);
    this.#findings = h("div", { class: "findings" });
    this.element = h("div", { class: "output-text" }, this.#actions, this.#findings, this.#viewer.host, this.#infoFindings);
  }

  /**
   * Shows `text` with errors and warnings above it and info findings below. `file` names the download.
   * If `text` is undefined, only the findings are shown.
   */
  show(text: string | undefined, label: string, file: string, findings: readonly Finding[] = [], syntax: Syntax = "yaml"): void {
    this.#fileName = file;
    const toNote = (finding: Finding) => renderNote(this.#context, finding);
    setChildren(this.#findings, ...findings.filter(({ severity }) => severity !== "info").map(toNote));
    setChildren(this.#infoFindings, ...findings.filter(({ severity }) => severity === "info").map(toNote));
    this.#actions.hidden = text === undefined;
    this.#viewer.host.hidden = text === undefined;
    this.#viewer.show(text ?? "", label, syntax);
  }

  destroy(): void {
    this.#viewer.destroy();
  }
}

/** Returns the findings that are not already in `reported`. */
export function additionalFindings(findings: readonly Finding[], reported: readonly Finding[]): Finding[] {
  const reportedKeys = new Set(reported.map((finding) => `${finding.code} ${finding.message}`));
  return findings.filter((finding) => !reportedKeys.has(`${finding.code} ${finding.message}`));
}
