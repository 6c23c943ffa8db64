/** The nodes of the reader in place of those of an example. */

import { button, h, prose, uniqueId } from "../dom";
import type { Engine } from "../engine/engine";
import type { Context } from "../page/context";
import { adjusted, type Adjustment } from "../start/adjust";
import type { State } from "../state/state";

/** The option in which the reader says that nodes which look like our examples are real. */
const ID = "nodes";

interface Node {
  name: string;
  address: string;
}

/** Returns what values have of the nodes of our examples: their addresses, or where there are none, the first name. */
export function examplesIn(values: string): string {
  const addresses = /\baddress: /.test(values);
  return values.match(addresses ? /\baddress: *["']?192\.168\.1\.17[678]\b/g : /\bname: *node1$/m)?.join() ?? "";
}

/** Returns true while the cluster stands on nodes that are not there. */
export function hasExamples({ mode, values, options }: State): boolean {
  return mode === "cluster" && !["", options[ID]?.["own"]].includes(examplesIn(values));
}

/** Asks for the output of kubectl, and writes what it tells into the values. */
export class NodesForm {
  readonly element: HTMLElement;
  readonly #field: HTMLTextAreaElement;

  constructor(context: Context) {
    const { t, store, engine, editor } = context;
    const id = uniqueId("nodes");
    const refusal = h("p", { class: "bad", role: "alert", hidden: true }, t("nodesNone"));
    const own = () => store.setOption(ID, "own", examplesIn(editor.text));
    const take = async () => {
      const [nodes, before] = [nodesFrom(this.#field.value), editor.text];
      refusal.hidden = nodes.length > 0 || this.#field.value.trim() === "";
      if (nodes.length === 0) return;
      const text = await withNodes(engine, before, nodes);
      if (editor.text !== before) return;
      editor.replace(text);
      own();
    };
    this.#field = h("textarea", { id, rows: 2, wrap: "off", spellcheck: "false", placeholder: "NAME  STATUS  ROLES  AGE  VERSION  INTERNAL-IP", on: { input: () => void take() } });
    this.element = h("section", { class: "todo", hidden: true },
      h("label", { for: id }, ...prose(t("nodesPaste"))), this.#field, refusal, button(t("nodesOwn"), own, { class: "link" }));
  }

  show(state: State): void {
    this.element.hidden = !hasExamples(state);
    if (this.element.hidden) this.#field.value = "";
  }
}

/** Reads what `kubectl get nodes -o wide` prints; nodes that take no Pods, or only run the control plane, come last. */
function nodesFrom(text: string): Node[] {
  const rows = text.split("\n").map((line) => line.trim().split(/\s+/));
  const found = rows.flatMap(([name = "", status = "", roles = "", , , address = ""]) =>
    /^\d+(\.\d+){3}$/.test(address) && status.includes("Ready") ? [{ name, address, rank: status !== "Ready" ? 2 : Number(/control-plane|master/.test(roles)) }] : []);
  return found.sort((a, b) => a.rank - b.rank).map(({ name, address }) => ({ name, address }));
}

/** Returns values with these nodes in place of theirs: as many as they had, and with addresses if they had any. */
async function withNodes(engine: Engine, text: string, nodes: readonly Node[]): Promise<string> {
  const { tree } = await engine.ask("given", { text });
  const old = (tree as { nodes?: Partial<Node>[] } | null)?.nodes ?? [];
  const changes = old.map(({ address }, index): Adjustment => {
    const node = nodes[index];
    return { path: ["nodes", index], value: address === undefined && node !== undefined ? { name: node.name } : node };
  });
  // From the last one on: those that go must not move the others.
  return adjusted(engine, text, changes.reverse());
}
