/** Copies a share link to the clipboard, and briefly shows what it contains and who can open it. */

import { button, setChildren, h } from "../dom";
import { copy, download } from "../files";
import { currentInputFile, type AppContext } from "../page/context";
import type { State } from "../state/state";
import { encodeFragment, MAX_LINK_LENGTH, type LinkTarget } from "./codec";

/** How long the status message stays visible after a link is copied. */
const STATUS_DURATION_MS = 12_000;

/** Copies a link that encodes the UI state to the clipboard, and reports the outcome in `status`. */
export class ShareLink {
  readonly status = h("p", { class: "said", role: "status" });
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    readonly context: AppContext,
    readonly target: LinkTarget,
  ) {}

  async copy(state: State): Promise<void> {
    const { t } = this.context;
    const { name, text } = currentInputFile(state);
    const downloadButton = button(`${t("download")} ${name}`, () => download(name, text), { class: "link" });
    const fragment = encodeFragment(state, this.target);
    clearTimeout(this.#timer);
    if (fragment.length > MAX_LINK_LENGTH) return setChildren(this.status, t("shareTooLong", fragment.length), " ", downloadButton);
    if (this.target === "page") history.replaceState(history.state, "", fragment);
    const { href } = new URL(fragment, location.href);
    // If copying fails, keep the link on screen, so that the user can copy it manually.
    if (!(await copy(href))) return setChildren(this.status, `${t("shareFailed")} ${href}`);
    // A file: URL works only on this machine.
    if (location.protocol === "file:") setChildren(this.status, t("shareFile"), " ", downloadButton);
    else setChildren(this.status, t("shareCopied"));
    this.#timer = setTimeout(() => setChildren(this.status), STATUS_DURATION_MS);
  }
}
