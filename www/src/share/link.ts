/** Copies a share link to the clipboard, and briefly shows what it contains and who can open it. */

import { button, fill, h } from "../dom";
import { copy, download } from "../files";
import { inputFileOf, type Context } from "../page/context";
import type { State } from "../state/state";
import { encodeFragment, MAX_LINK_LENGTH, type LinkTarget } from "./codec";

const STATUS_DURATION_MS = 12_000;

export class ShareLink {
  readonly status = h("p", { class: "said", role: "status" });
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    readonly context: Context,
    readonly target: LinkTarget,
  ) {}

  async copy(state: State): Promise<void> {
    const { t } = this.context;
    const { name, text } = inputFileOf(state);
    const downloadButton = button(`${t("download")} ${name}`, () => download(name, text), { class: "link" });
    const fragment = encodeFragment(state, this.target);
    clearTimeout(this.#timer);
    if (fragment.length > MAX_LINK_LENGTH) return fill(this.status, t("shareTooLong", fragment.length), " ", downloadButton);
    if (this.target === "page") history.replaceState(history.state, "", fragment);
    const { href } = new URL(fragment, location.href);
    // If copying fails, show the link without a timeout, so that the user can copy it manually.
    if (!(await copy(href))) return fill(this.status, `${t("shareFailed")} ${href}`);
    // A file: URL works only on this machine.
    if (location.protocol === "file:") fill(this.status, t("shareFile"), " ", downloadButton);
    else fill(this.status, t("shareCopied"));
    this.#timer = setTimeout(() => fill(this.status), STATUS_DURATION_MS);
  }
}
