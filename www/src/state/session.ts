/** Loads the state at startup and saves it when it changes.
 *
 * Opening a share link never loses work: the previous state is backed up until the user restores or dismisses it.
 */

import { isCard, isLink, decodeFragment } from "../share/codec";
import type { State } from "./state";
import { loadBackup, loadState, saveBackup, saveState } from "./storage";
import { Store } from "./store";

const SAVE_DELAY_MS = 300;

export class Session {
  readonly store: Store;
  /** Whether the URL has a share link that cannot be decoded. Mail clients truncate long links. */
  readonly isLinkBroken: boolean;
  /** Whether the link shows only a client's connection details. The saved state is then neither read nor written. */
  readonly isCard: boolean;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isDirty = false;

  /** Loads the state from the share link or from local storage. `initial` is the fallback for a first visit. */
  constructor(initial: State) {
    const linked = decodeFragment(location.hash);
    this.isCard = linked !== null && isCard(location.hash);
    const saved = this.isCard ? null : loadState();
    const isOwnLink = linked !== null && saved !== null && hasSameInput(saved, linked);
    if (linked !== null && saved !== null && !isOwnLink && !hasSameInput(saved, initial)) saveBackup(saved);
    this.isLinkBroken = linked === null && isLink(location.hash);
    // The Share button puts its link into the address bar. Links omit `baseline`, so reload it from storage.
    this.store = new Store(isOwnLink ? { ...linked, baseline: saved.baseline } : (linked ?? saved ?? initial));
    if (!this.isCard) this.store.subscribe(() => this.#onChange());
    addEventListener("pagehide", () => this.#save());
    // Opening a share link in an already loaded page changes only the fragment, so force a reload.
    addEventListener("hashchange", () => {
      if (isLink(location.hash)) location.reload();
    });
  }

  /** Whether a backup exists that differs from the current state. */
  get hasBackup(): boolean {
    const backup = loadBackup();
    return !this.isCard && backup !== null && !hasSameInput(backup, this.store.state);
  }

  /** Restores the state that was backed up when a share link was opened. */
  restore(): void {
    const backup = loadBackup();
    if (backup === null) return;
    clearTimeout(this.#timer);
    this.#isDirty = false;
    saveState(backup);
    saveBackup(null);
    this.dropLink();
    location.reload();
  }

  /** Removes the share link from the address bar. */
  dropLink(): void {
    history.replaceState(history.state, "", location.pathname + location.search);
  }

  /** Deletes the backup of the state that a share link replaced. */
  dismiss(): void {
    saveBackup(null);
  }

  #onChange(): void {
    this.#isDirty = true;
    // The link in the address bar is stale after an edit. Remove it, so that a reload restores the edited state.
    if (isLink(location.hash)) this.dropLink();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#save(), SAVE_DELAY_MS);
  }

  #save(): void {
    if (this.#isDirty) saveState(this.store.state);
  }
}

/** Compares only what the user has typed, ignoring the selected tab and other view state. */
function hasSameInput(a: State, b: State): boolean {
  return (["values", "stream", "name", "namespace"] as const).every((name) => a[name] === b[name]);
}
