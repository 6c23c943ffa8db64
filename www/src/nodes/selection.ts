/** Selects the nodes for the brokers from the output of `kubectl get nodes -o wide`. */

import type { Node } from "./examples";

/** Why a node is not used. */
export type SkipReason = "notReady" | "cordoned" | "windows" | "noAddress" | "controlPlane" | "surplus";

export interface NodeRequirements {
  count: number;
  needsAddress: boolean;
  allowsControlPlane: boolean;
}

export interface NodeSelection {
  /** The nodes selected for the brokers. There are fewer than the required `count` if too few nodes are usable. */
  selected: (Node & { isControlPlane: boolean })[];
  skipped: { name: string; reason: SkipReason }[];
}

/** Selects worker nodes in the order in which `text` lists them, then control plane nodes if they are allowed. */
export function selectNodes(text: string, { count, needsAddress, allowsControlPlane }: NodeRequirements): NodeSelection {
  const rows = parseRows(text);
  const skipReason = ({ status, address, line, isControlPlane }: NodeRow): SkipReason | null => {
    if (!status.includes("Ready")) return "notReady";
    if (status.includes("SchedulingDisabled")) return "cordoned";
    if (/\sWindows Server\s/.test(line)) return "windows";
    if (needsAddress && !/^\d+(\.\d+){3}$/.test(address)) return "noAddress";
    return isControlPlane && !allowsControlPlane ? "controlPlane" : null;
  };
  const usable = rows.filter((row) => skipReason(row) === null);
  const workers = usable.filter((row) => !row.isControlPlane);
  const controlPlaneNodes = usable.filter((row) => row.isControlPlane);
  const selected = [...workers, ...controlPlaneNodes].slice(0, count);
  return {
    selected: selected.map(({ name, address, isControlPlane }) => ({ name, address, isControlPlane })),
    skipped: rows.filter((row) => !selected.includes(row)).map((row) => ({ name: row.name, reason: skipReason(row) ?? "surplus" })),
  };
}

/** One line of `kubectl get nodes -o wide`. `status` is its STATUS column, split at the commas. */
interface NodeRow extends Node {
  status: string[];
  isControlPlane: boolean;
  line: string;
}

/** Parses `kubectl get nodes` output into one row per node. Skips the header, shell prompts and other lines. */
function parseRows(text: string): NodeRow[] {
  const rows = new Map<string, NodeRow>();
  for (const line of text.split("\n")) {
    // The columns are NAME, STATUS, ROLES, AGE, VERSION and INTERNAL-IP.
    const [name = "", status = "", roles = "", , , address = ""] = line.trim().split(/\s+/);
    if (!/^(Ready|NotReady|Unknown)(,\w+)*$/.test(status)) continue;
    const isControlPlane = roles.split(",").some((role) => /^(control-?plane|master|etcd)$/.test(role));
    rows.set(name, { name, address, status: status.split(","), isControlPlane, line });
  }
  return [...rows.values()];
}
