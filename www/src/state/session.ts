/** Loads the state at startup and saves it when it changes.
 *
 * Opening a share link never loses work: the previous state is backed up until the user restores or dismisses it.
 */

import { isConnectionCardLink, isShareLink, decodeFragment } from "../share/codec";
import type { State } from "./state";
import { loadBackup, loadState, saveBackup, saveState } from "./storage";
import { Store } from "./store";

/** The state is saved to local storage once it has not changed for this long. */
const SAVE_DELAY_MS = 300;

/** Loads the UI state from a share link or from local storage, and saves it when it changes. */
export class Session {
  readonly store: Store;
  /** Whether the URL has a share link that cannot be decoded. Mail clients truncate long links. */
  readonly isLinkBroken: boolean;
  /** Whether the link shows only a client's connection details. The saved state is then neither read nor written. */
  readonly isConnectionCardOnly: boolean;
  #saveTimer: ReturnType<typeof setTimeout> | undefined;
  #isDirty = false;

  /** Loads the state from the share link or from local storage. `initial` is the fallback for a first visit. */
  constructor(initial: State) {
    const linkState = decodeFragment(location.hash);
    this.isConnectionCardOnly = linkState !== null && isConnectionCardLink(location.hash);
    const savedState = this.isConnectionCardOnly ? null : loadState();
    const linkMatchesSaved = linkState !== null && savedState !== null && hasSameInput(savedState, linkState);
    const hasSavedEdits = savedState !== null && !hasSameInput(savedState, initial);
    const linkReplacesSaved = linkState !== null && !linkMatchesSaved;
    if (linkReplacesSaved && hasSavedEdits) saveBackup(savedState);
    this.isLinkBroken = linkState === null && isShareLink(location.hash);
    // The Share button puts its link into the address bar. Links omit `baseline`, so reload it from storage.
    if (linkMatchesSaved) this.store = new Store({ ...linkState, baseline: savedState.baseline });
    else this.store = new Store(linkState ?? savedState ?? initial);
    if (!this.isConnectionCardOnly) this.store.subscribe(() => this.#onChange());
    addEventListener("pagehide", () => this.#save());
    // Opening a share link in an already loaded page changes only the fragment, so force a reload.
    addEventListener("hashchange", () => {
      if (isShareLink(location.hash)) location.reload();
    });
  }

  /** Whether a backup exists that differs from the current state. */
  get hasBackup(): boolean {
    const backup = loadBackup();
    return !this.isConnectionCardOnly && backup !== null && !hasSameInput(backup, this.store.state);
  }

  /** Restores the state that was backed up when a share link was opened. */
  restoreBackup(): void {
    const backup = loadBackup();
    if (backup === null) return;
    clearTimeout(this.#saveTimer);
    this.#isDirty = false;
    saveState(backup);
    saveBackup(null);
    this.removeLinkFromUrl();
    location.reload();
  }

  /** Removes the share link from the address bar. */
  removeLinkFromUrl(): void {
    history.replaceState(history.state, "", location.pathname + location.search);
  }

  /** Deletes the backup of the state that a share link replaced. */
  discardBackup(): void {
    saveBackup(null);
  }

  #onChange(): void {
    this.#isDirty = true;
    // The link in the address bar is stale after an edit. Remove it, so that a reload restores the edited state.
    if (isShareLink(location.hash)) this.removeLinkFromUrl();
    clearTimeout(this.#saveTimer);
    this.#saveTimer = setTimeout(() => this.#save(), SAVE_DELAY_MS);
  }

  #save(): void {
    if (this.#isDirty) saveState(this.store.state);
  }
}

/** Compares only what the user has typed, ignoring the selected tab and other view state. */
function hasSameInput(a: State, b: State): boolean {
  return (["values", "stream", "name", "namespace"] as const).every((name) => a[name] === b[name]);
}
