/** The placeholder nodes and domain in the examples, which users must replace. */

import type { State } from "../state/state";

/** A Kubernetes node, as the `nodes` list in the values describes it. */
export interface Node {
  name: string;
  address: string;
}

export const EXAMPLE_DOMAIN = "mq.example.com";

/** A key in `state.options`. It records that the user's real nodes match the placeholder names or addresses. */
export const NODES_OPTION = "nodes";

/** Returns the placeholder nodes that the examples use: `node1` at 192.168.1.176, and so on. */
export function exampleNodes(count: number): Node[] {
  return Array.from({ length: count }, (_, index) => ({ name: `node${index + 1}`, address: `192.168.1.${176 + index}` }));
}

export function isExampleAddress(address: unknown): boolean {
  return exampleNodes(3).some((node) => node.address === address);
}

/** Returns the text of the placeholder addresses, or of the name `node1` if there are no addresses. Empty if none. */
export function exampleNodesSignature(text: string): string {
  const values = withoutComments(text);
  const hasAddresses = /\baddress: /.test(values);
  return values.match(hasAddresses ? /\baddress: *["']?192\.168\.1\.17[678]\b/g : /\bname: *node1 *$/m)?.join() ?? "";
}

/** Returns true if the values still contain the placeholder nodes of the examples. */
export function hasExampleNodes({ mode, values, options }: State): boolean {
  if (mode !== "cluster") return false;
  const signature = exampleNodesSignature(values);
  const isConfirmedByUser = signature === options[NODES_OPTION]?.["own"];
  return signature !== "" && !isConfirmedByUser;
}

export function hasExampleDomain({ mode, values }: State): boolean {
  return mode === "cluster" && /\bdomain: *["']?([\w.-]+)/.exec(withoutComments(values))?.[1] === EXAMPLE_DOMAIN;
}

function withoutComments(values: string): string {
  return values.replaceAll(/(^| )#.*/gm, "");
}
