/** The state of the page. A reload restores all of it; a link carries all but the baseline. */

export type Mode = "cluster" | "post-render";
export type View = "form" | "yaml";

const ORIGINS = ["example", "questions", "file", "paste", "link", "visit", "editor"] as const;

/** What the Plan tab compares the values with. */
export interface Baseline {
  /** Values, or the manifests of a running cluster. */
  text: string;
  origin: (typeof ORIGINS)[number];
  /** The file name, if the origin is a file. */
  file?: string;
}

export interface State {
  mode: Mode;
  /** The text of the values: form and editor are two views of it. */
  values: string;
  baseline: Baseline;
  name: string;
  namespace: string;
  /** The manifests of post-render, and what is done with them. */
  stream: string;
  harden: boolean;
  tab: string;
  view: View;
  /** What each tab was asked for, by the id of the tab. */
  options: Record<string, Record<string, string>>;
}

export type Language = "en" | "zh";

/** What a reader prefers; a link does not carry it. */
export interface Preferences {
  language: Language | "system";
  theme: "light" | "dark" | "system";
}

export const INITIAL: State = {
  mode: "cluster",
  values: "",
  baseline: { text: "", origin: "example" },
  name: "",
  namespace: "",
  stream: "",
  harden: true,
  tab: "manifests",
  view: "yaml",
  options: {},
};

/** Reads a state from untrusted JSON. Without a baseline, the values become the baseline, with this origin. */
export function stateFrom(found: unknown, origin: "link" | "visit"): State {
  const given = (typeof found === "object" && found !== null ? found : {}) as Record<string, unknown>;
  const text = (name: keyof State, fallback: string) => (typeof given[name] === "string" ? (given[name] as string) : fallback);
  const word = <T extends string>(name: keyof State, words: readonly T[], fallback: T) =>
    words.find((one) => one === given[name]) ?? fallback;
  return {
    mode: word("mode", ["cluster", "post-render"], INITIAL.mode),
    values: text("values", INITIAL.values),
    baseline: baselineFrom(given["baseline"]) ?? { text: text("values", INITIAL.values), origin },
    name: text("name", INITIAL.name),
    namespace: text("namespace", INITIAL.namespace),
    stream: text("stream", INITIAL.stream),
    harden: given["harden"] !== false,
    tab: text("tab", INITIAL.tab),
    view: word("view", ["form", "yaml"], INITIAL.view),
    options: optionsFrom(given["options"]),
  };
}

function baselineFrom(found: unknown): Baseline | null {
  const { text, origin: word, file } = (found ?? {}) as Record<string, unknown>;
  const origin = ORIGINS.find((one) => one === word);
  if (typeof text !== "string" || origin === undefined) return null;
  return typeof file === "string" ? { text, origin, file } : { text, origin };
}

function optionsFrom(found: unknown): State["options"] {
  const options: State["options"] = {};
  for (const [tab, given] of Object.entries((found as object | null) ?? {})) {
    const texts = Object.entries((given as object | null) ?? {}).filter(([, value]) => typeof value === "string");
    options[tab] = Object.fromEntries(texts) as Record<string, string>;
  }
  return options;
}
