/** The presets are the files in examples/, which the project's tests also use. */

import NAMES from "virtual:presets";
import type { Language } from "./state/state";

const EXAMPLE_TEXTS_BY_PATH = import.meta.glob<string>("../../examples/*.yaml", { query: "?raw", import: "default", eager: true });

/** An example values file. `id` is its file stem, and `names` holds its title in each language. */
export interface Preset {
  id: string;
  names: Record<Language, string>;
  text: string;
}

export const PRESETS: readonly Preset[] = NAMES.map(([id, en, zh]) => ({
  id,
  names: { en, zh },
  text: EXAMPLE_TEXTS_BY_PATH[`../../examples/${id}.yaml`] ?? "",
}));
