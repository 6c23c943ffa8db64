/** The presets are the files in examples/, which the project's tests also use. */

import NAMES from "virtual:presets";
import type { Language } from "./state/state";

const FILES = import.meta.glob<string>("../../examples/*.yaml", { query: "?raw", import: "default", eager: true });

export interface Preset {
  id: string;
  names: Record<Language, string>;
  text: string;
}

export const PRESETS: readonly Preset[] = NAMES.map(([id, en, zh]) => ({
  id,
  names: { en, zh },
  text: FILES[`../../examples/${id}.yaml`] ?? "",
}));
