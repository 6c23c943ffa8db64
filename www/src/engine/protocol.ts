/** What the web module takes and returns: the mirror of edges/web/src/calls. Offsets are UTF-16 units. */

export interface Text {
  name: string;
  text: string;
}

export interface Cluster {
  values?: Text[];
  set?: string[];
  name?: string;
  namespace?: string;
}

export interface Finding {
  code: string;
  name: string;
  severity: "error" | "warning" | "info";
  message: string;
  file?: string;
  line?: number;
  column?: number;
  from?: number;
  to?: number;
  path?: string;
  labels: { file: string; line: number; column: number; text: string }[];
  notes: string[];
  help?: string;
  /** What the help tells to set. */
  edit?: { field: string; value: unknown };
  /** The texts above that have gaps. */
  sentences?: Said[];
}

/** A sentence with what stands in its gaps. */
export interface Said {
  text: string;
  template: string;
  gaps: (string | Said)[];
}

interface Answer {
  diagnostics: Finding[];
  exitCode: 0 | 2;
}

/** Absent when a finding is an error. */
type Result<T> = Answer & Partial<T>;

export interface Rendered {
  kind: string;
  name: string;
  namespace?: string;
  component: string;
  group?: number;
  template: string;
  from: number;
  to: number;
}

export interface Address {
  component: string;
  name: string;
  inside: string;
  outside?: string | null;
  node?: { name: string; address: string; port: number } | null;
  source: string;
  purpose: string;
  test: string;
}

export interface Reach {
  position: string;
  verdict: "works" | "works-with-names" | "fails";
  /** It works only if the brokers tell a fitting address, which the manifests do not show. */
  isUnsure?: boolean;
  reason: string;
  remedy?: string;
  nameServers: string[];
  names: { name: string; leadsTo: string; by: string }[];
  connections: Connection[];
  /** Where clients that speak gRPC come in. */
  grpc?: Connection | null;
}

interface Connection {
  role: string;
  pod: string;
  host: string;
  port: number;
}

/** A decision, with its place in the text of its object. */
export interface Reason {
  from: number;
  to: number;
  at: string;
  text: string;
  textZh: string;
  rule?: string;
}

/** One way to bring the manifests into a Kubernetes cluster. */
export interface Way {
  word: string;
  title: string;
  steps: Step[];
}

export interface Step {
  phase: "before" | "apply" | "try";
  about: string;
  aboutZh: string;
  text: string;
  /** The same for each machine, or for all where it has no name. */
  machines?: { node: string | null; text: string }[];
}

export interface Change {
  from: number;
  to: number;
  insert: string;
}

export interface Field {
  name: string;
  type:
    | "section" | "switch" | "number" | "text" | "amount" | "choice" | "texts" | "textMap" | "amounts" | "settings"
    | "rows" | "table" | "tree" | "any" | "object" | "objects";
  doc: string;
  docZh: string;
  default?: unknown;
  min?: number;
  max?: number;
  words?: string[];
  pattern?: string;
  emptyAllowed?: boolean;
  required?: boolean;
  secret?: boolean;
  fields?: Field[];
}

export interface Completion {
  label: string;
  insert: string;
  kind: "key" | "value";
  detail?: string;
  doc?: string;
  docZh?: string;
}

export interface Hover {
  from: number;
  to: number;
  path: string;
  title: string;
  doc: string;
  docZh: string;
  type?: string;
  default?: string;
}

export interface Choices {
  strategies: string[];
  distributions: { word: string; title: string }[];
  languages: string[];
  positions: string[];
  systems: string[];
}

/** What was looked at: how much of RocketMQ, whose config not, and which tool has to make manifests of the text first. */
export interface Linted {
  seen: number;
  unseen: string[];
  tool: "helm" | "kustomize" | null;
}

/** What a change does to a running cluster. */
export type Effect = "none" | "rolling-restart" | "full-restart" | "immutable";

/** What the post-render report says about one object. */
export interface Section {
  object: string;
  template: string | null;
  recognised: { role: string | null; container: string | null; because: string }[];
  expanded: string[];
  changes: { path: string; before: string | null; after: string | null; why: string | null; pass: string; effect: Effect }[];
  added: { object: string; pass: string; effect: Effect }[];
  skipped: { why: string; passes: string; risksLoss: boolean }[];
  isRewritten: boolean;
}

export interface PostRendered {
  output: string;
  /** The text that `--report` writes. */
  report: string;
  sections: Section[];
}

/** How a map is drawn, and what is taken away on it. */
interface Look {
  width: "wide" | "narrow";
  language: "en" | "zh";
  without?: string[];
}

export type Drawn = Result<{ svg: string; outcome: string; isSurvived: boolean | null; without: string[] }>;

/** Every call by its name: the request and the response. */
export interface Calls {
  render: [{ cluster: Cluster; only?: string[] }, Result<{ output: string; objects: Rendered[] }>];
  coredns: [{ cluster: Cluster; strategy?: string; language: "en" | "zh" }, Result<{ output: string }>];
  corednsCustom: [
    { cluster: Cluster; distribution: string; strategy?: string; nodeLocal: boolean; language: "en" | "zh" },
    Result<{ output: string; beside: string }>,
  ];
  corednsMerge: [
    { cluster: Cluster; file: Text; job: "put" | "remove" | "nodelocaldns"; strategy?: string },
    Result<{ output: string; before: string; after: string }>,
  ];
  hosts: [{ cluster: Cluster; os: string; block: boolean }, Result<{ output: string }>];
  client: [{ cluster: Cluster; language: string; from: string }, Result<{ files: Text[] }>];
  addresses: [{ cluster: Cluster; format: string; language: "en" | "zh" }, Result<{ output: string; addresses: Address[]; purposes: string[] }>];
  reach: [{ cluster: Cluster; from: string }, Result<{ output: string; reach: Reach; reasonZh: string; remedyZh: string | null }>];
  plan: [{ old: Text; new: Text; name?: string; namespace?: string; language: "en" | "zh" }, Result<{ output: string }>];
  lint: [{ files: Text[]; language?: "en" | "zh" }, Result<Linted>];
  postRender: [
    { stream: Text; harden: boolean; namespace?: string; language: "en" | "zh" },
    Result<PostRendered>,
  ];
  reasons: [{ cluster: Cluster; object: string }, Result<{ reasons: Reason[] }>];
  commands: [{ cluster: Cluster }, Result<{ ways: Way[] }>];
  map: [{ cluster: Cluster; examples: boolean } & Look, Drawn];
  survey: [{ files: Text[] } & Look, Drawn];
  choices: [Record<string, never>, Result<Choices>];
  fields: [Record<string, never>, Result<{ fields: Field[] }>];
  given: [{ text: string }, Result<{ readable: boolean; tree: unknown; defaults: [string, unknown][] }>];
  edit: [{ text: string; path: (string | number)[]; value?: unknown }, Result<{ changes: Change[] }>];
  locate: [{ text: string; path: (string | number)[] }, Result<{ place: { from: number; to: number } | null }>];
  complete: [{ text: string; offset: number }, Result<{ from: number; to: number; items: Completion[] }>];
  hover: [{ text: string; offset: number }, Result<{ hover: Hover | null }>];
}

export type Call = keyof Calls;
export type Request<C extends Call> = Calls[C][0];
export type Response<C extends Call> = Calls[C][1];

/** What the page starts with, and the module with every call. */
export type Module = "start" | "whole";

/** From the page to the worker. */
export type ToWorker = { module: Module; wasm: string | ArrayBuffer } | { id: number; call: Call; request: string };

/** From the worker to the page; `ready` lists the calls that it can answer. After a fatal failure the worker must not be asked again. */
export type FromWorker =
  | { ready: string[] }
  | { unavailable: string }
  | { id: number; response: string }
  | { id: number; failed: string; fatal: boolean };
