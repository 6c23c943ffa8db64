/** The state of the web UI. A reload restores all of it; a share link carries everything except `baseline`. */

/** What the user edits: the values of an `rmq` cluster, or third-party manifests to lint and post-render. */
export type Mode = "cluster" | "post-render";
/** How the values are edited: in the form or in the YAML editor. */
export type View = "form" | "yaml";

/** Where a baseline can come from. `questions` is the setup wizard, and `visit` is the user's previous visit. */
const ORIGINS = ["example", "questions", "file", "paste", "link", "visit", "editor"] as const;

/** The earlier version of the cluster, with which the Plan tab compares the current values. */
export interface Baseline {
  /** The earlier values, or the manifests of a running cluster. */
  text: string;
  origin: (typeof ORIGINS)[number];
  /** The file name, if the origin is a file. */
  file?: string;
}

/** The state of the web UI: the user's input and selections. */
export interface State {
  mode: Mode;
  /** The values as YAML. The form and the editor both edit this text. */
  values: string;
  baseline: Baseline;
  name: string;
  namespace: string;
  /** The third-party manifests that post-render mode takes as input, as multi-document YAML. */
  stream: string;
  /** Whether post-rendering runs the hardening passes. */
  harden: boolean;
  tab: string;
  view: View;
  /** The options selected in each tab, by tab id. */
  options: Record<string, Record<string, string>>;
}

export type Language = "en" | "zh";

/** User preferences. They are not part of a share link. */
export interface Preferences {
  language: Language | "system";
  theme: "light" | "dark" | "system";
}

export const DEFAULT_STATE: State = {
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

/** Parses a state from untrusted JSON. `baseline` defaults to the parsed values, with the given `origin`. */
export function parseState(json: unknown, origin: "link" | "visit"): State {
  const fields = (typeof json === "object" && json !== null ? json : {}) as Record<string, unknown>;
  const text = (name: keyof State, fallback: string) => (typeof fields[name] === "string" ? (fields[name] as string) : fallback);
  const oneOf = <T extends string>(name: keyof State, allowed: readonly T[], fallback: T) =>
    allowed.find((candidate) => candidate === fields[name]) ?? fallback;
  return {
    mode: oneOf("mode", ["cluster", "post-render"], DEFAULT_STATE.mode),
    values: text("values", DEFAULT_STATE.values),
    baseline: parseBaseline(fields["baseline"]) ?? { text: text("values", DEFAULT_STATE.values), origin },
    name: text("name", DEFAULT_STATE.name),
    namespace: text("namespace", DEFAULT_STATE.namespace),
    stream: text("stream", DEFAULT_STATE.stream),
    harden: fields["harden"] !== false,
    tab: text("tab", DEFAULT_STATE.tab),
    view: oneOf("view", ["form", "yaml"], DEFAULT_STATE.view),
    options: parseOptions(fields["options"]),
  };
}

function parseBaseline(json: unknown): Baseline | null {
  const { text, origin: rawOrigin, file } = (json ?? {}) as Record<string, unknown>;
  const origin = ORIGINS.find((candidate) => candidate === rawOrigin);
  if (typeof text !== "string" || origin === undefined) return null;
  return typeof file === "string" ? { text, origin, file } : { text, origin };
}

function parseOptions(json: unknown): State["options"] {
  const options: State["options"] = {};
  for (const [tab, tabOptions] of Object.entries((json as object | null) ?? {})) {
    const strings = Object.entries((tabOptions as object | null) ?? {}).filter(([, value]) => typeof value === "string");
    options[tab] = Object.fromEntries(strings) as Record<string, string>;
  }
  return options;
}
