/** Persistence in local storage. If storage is disabled or full, nothing is saved and no error is raised. */

import { parseState, type Preferences, type State } from "./state";

const STATE_KEY = "rmq-page";
const BACKUP_KEY = "rmq-page-before-the-link";
const PREFERENCES_KEY = "rmq-page-preferences";
/** The maximum length of the saved JSON. Browsers allow about 5 MB of local storage per origin. */
const MAX_STATE_LENGTH = 2_000_000;

export function loadState(): State | null {
  return loadStateAt(STATE_KEY);
}

/** Returns the state that was backed up when a share link was opened. */
export function loadBackup(): State | null {
  return loadStateAt(BACKUP_KEY);
}

/** Saves the backup, or deletes it if `state` is null. */
export function saveBackup(state: State | null): void {
  if (state === null) removeItem(BACKUP_KEY);
  else writeItem(BACKUP_KEY, JSON.stringify(state));
}

/** Saves the state. If it is too large, omits `baseline`; if it is still too large, deletes the stored state. */
export function saveState(state: State): void {
  const json = JSON.stringify(state);
  const text = json.length > MAX_STATE_LENGTH ? JSON.stringify({ ...state, baseline: undefined }) : json;
  if (text.length > MAX_STATE_LENGTH) removeItem(STATE_KEY);
  else writeItem(STATE_KEY, text);
}

export function loadPreferences(): Preferences {
  let stored: Partial<Preferences> = {};
  try {
    stored = JSON.parse(readItem(PREFERENCES_KEY) ?? "{}") as Partial<Preferences>;
  } catch {
    // Invalid JSON: use the defaults.
  }
  return {
    language: stored.language === "en" || stored.language === "zh" ? stored.language : "system",
    theme: stored.theme === "light" || stored.theme === "dark" ? stored.theme : "system",
  };
}

export function savePreferences(preferences: Preferences): void {
  writeItem(PREFERENCES_KEY, JSON.stringify(preferences));
}

/** Returns the state stored under `key`, or null if it is missing or is not valid JSON. */
function loadStateAt(key: string): State | null {
  const text = readItem(key);
  try {
    return text === null ? null : parseState(JSON.parse(text), "visit");
  } catch {
    return null;
  }
}

function removeItem(key: string): void {
  try {
    localStorage.removeItem(key);
  } catch {
    // Storage is disabled, so there is nothing to remove.
  }
}

function readItem(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

function writeItem(key: string, text: string): void {
  try {
    localStorage.setItem(key, text);
  } catch {
    // Storage is disabled or full.
  }
}
