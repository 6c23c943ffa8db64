/** Where the state comes from, and what is kept of it.
 *
 * A link shows what it holds and takes nothing away: what was there before is kept aside until its reader decides.
 */

import { isCard, isLink, stateOf } from "../share/codec";
import type { State } from "./state";
import { loadAside, loadState, saveAside, saveState } from "./storage";
import { Store } from "./store";

const PAUSE = 300;

export class Session {
  readonly store: Store;
  /** Whether the address ends with a link that cannot be read: mail programs cut long ones. */
  readonly isLinkBroken: boolean;
  /** Whether the link leads to the card for those who connect: whoever reads it keeps what they had. */
  readonly isCard: boolean;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isChanged = false;

  /** `opening` is the state of a first visit. */
  constructor(opening: State) {
    const linked = stateOf(location.hash);
    this.isCard = linked !== null && isCard(location.hash);
    const own = this.isCard ? null : loadState();
    const isOwnLink = linked !== null && own !== null && isSame(own, linked);
    if (linked !== null && own !== null && !isOwnLink && !isSame(own, opening)) saveAside(own);
    this.isLinkBroken = linked === null && isLink(location.hash);
    // Share puts the link into the address bar, and a reload after that must keep the baseline.
    this.store = new Store(isOwnLink ? { ...linked, baseline: own.baseline } : (linked ?? own ?? opening));
    if (!this.isCard) this.store.subscribe(() => this.#changed());
    addEventListener("pagehide", () => this.#save());
    // A link that is opened in a page that is open already.
    addEventListener("hashchange", () => {
      if (isLink(location.hash)) location.reload();
    });
  }

  /** Returns true when a link has put something aside that is not shown now. */
  get hasAside(): boolean {
    const aside = loadAside();
    return !this.isCard && aside !== null && !isSame(aside, this.store.state);
  }

  /** Brings back what a link has put aside. */
  bringBack(): void {
    const aside = loadAside();
    if (aside === null) return;
    clearTimeout(this.#timer);
    this.#isChanged = false;
    saveState(aside);
    saveAside(null);
    this.dropLink();
    location.reload();
  }

  /** Takes the link out of the address. */
  dropLink(): void {
    history.replaceState(history.state, "", location.pathname + location.search);
  }

  /** Forgets what a link has put aside. */
  dismiss(): void {
    saveAside(null);
  }

  #changed(): void {
    this.#isChanged = true;
    // From now on the link in the address is another state than this one, and a reload must bring this one back.
    if (isLink(location.hash)) this.dropLink();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#save(), PAUSE);
  }

  #save(): void {
    if (this.#isChanged) saveState(this.store.state);
  }
}

/** Two states are the same to their reader when their texts are. */
function isSame(one: State, other: State): boolean {
  return (["values", "stream", "name", "namespace"] as const).every((name) => one[name] === other[name]);
}
