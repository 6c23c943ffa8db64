/** Selects the nodes for the brokers from the output of `kubectl get nodes -o wide`. */

import type { Node } from "./examples";

/** Why a node is not used. */
export type SkipReason = "notReady" | "cordoned" | "windows" | "noAddress" | "controlPlane" | "surplus";

export interface Requirements {
  count: number;
  needsAddress: boolean;
  allowsControlPlane: boolean;
}

export interface Selection {
  /** The nodes selected for the brokers. There are fewer than the required `count` if too few nodes are usable. */
  used: (Node & { isControlPlane: boolean })[];
  leftOut: { name: string; reason: SkipReason }[];
}

/** Selects worker nodes in the order in which `text` lists them, then control plane nodes if they are allowed. */
export function select(text: string, { count, needsAddress, allowsControlPlane }: Requirements): Selection {
  const rows = parseRows(text);
  const skipReason = ({ status, address, line, isControlPlane }: Row): SkipReason | null => {
    if (!status.includes("Ready")) return "notReady";
    if (status.includes("SchedulingDisabled")) return "cordoned";
    if (/\sWindows Server\s/.test(line)) return "windows";
    if (needsAddress && !/^\d+(\.\d+){3}$/.test(address)) return "noAddress";
    return isControlPlane && !allowsControlPlane ? "controlPlane" : null;
  };
  const usable = rows.filter((row) => skipReason(row) === null);
  const used = usable.sort((a, b) => Number(a.isControlPlane) - Number(b.isControlPlane)).slice(0, count);
  return {
    used: used.map(({ name, address, isControlPlane }) => ({ name, address, isControlPlane })),
    leftOut: rows.filter((row) => !used.includes(row)).map((row) => ({ name: row.name, reason: skipReason(row) ?? "surplus" })),
  };
}

interface Row extends Node {
  status: string[];
  isControlPlane: boolean;
  line: string;
}

/** Parses `kubectl get nodes` output into one row per node. Skips the header, shell prompts and other lines. */
function parseRows(text: string): Row[] {
  const rows = new Map<string, Row>();
  for (const line of text.split("\n")) {
    const [name = "", status = "", roles = "", , , address = ""] = line.trim().split(/\s+/);
    if (!/^(Ready|NotReady|Unknown)(,\w+)*$/.test(status)) continue;
    const isControlPlane = roles.split(",").some((role) => /^(control-?plane|master|etcd)$/.test(role));
    rows.set(name, { name, address, status: status.split(","), isControlPlane, line });
  }
  return [...rows.values()];
}
