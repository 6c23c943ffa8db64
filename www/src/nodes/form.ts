/** The form that replaces the example nodes in the values with the user's nodes. */

import { button, checkbox, fill, h, prose, uniqueId } from "../dom";
import { applyEdits, type ValueEdit } from "../editor/edits";
import { EngineError } from "../engine/engine";
import type { MessageKey } from "../i18n/index";
import type { Context } from "../page/context";
import type { State } from "../state/state";
import { exampleNodesSignature, hasExampleNodes, isExampleAddress, NODES_OPTION, type Node } from "./examples";
import { select, type SkipReason, type Selection, type Requirements } from "./selection";

const REASONS: Record<SkipReason, MessageKey> = {
  notReady: "nodesNotReady",
  cordoned: "nodesCordoned",
  windows: "nodesWindows",
  noAddress: "nodesNoAddress",
  controlPlane: "nodesControlPlane",
  surplus: "nodesSurplus",
};

/** The parts of the values that name nodes. */
interface Values {
  nodes?: Partial<Node>[] | null;
  proxy?: { address?: unknown } | null;
}

export class NodesForm {
  readonly element = h("section", { class: "todo", hidden: true });
  readonly #context: Context;
  readonly #field: HTMLTextAreaElement;
  readonly #controls: HTMLElement;
  readonly #controlPlane: HTMLElement;
  readonly #outcome = h("div", { class: "selection", role: "status" });
  #allowsControlPlane = false;
  /** The values text that this form last wrote. The selected nodes stay visible until the values change again. */
  #applied: string | null = null;

  constructor(context: Context) {
    this.#context = context;
    const { t } = context;
    const id = uniqueId("nodes");
    this.#field = h("textarea", {
      id, rows: 2, wrap: "off", spellcheck: "false", placeholder: "NAME  STATUS  ROLES  AGE  VERSION  INTERNAL-IP", on: { input: () => void this.#preview() },
    });
    this.#controlPlane = checkbox(t("nodesAllowControlPlane"), false, (isAllowed) => {
      this.#allowsControlPlane = isAllowed;
      void this.#preview();
    });
    this.#controlPlane.hidden = true;
    this.#controls = h("div", {}, h("label", { for: id }, ...prose(t("nodesPaste"))), this.#field,
      h("div", { class: "actions" }, button(t("nodesOwn"), () => void this.#apply()), this.#controlPlane));
    this.element.append(this.#controls, this.#outcome);
  }

  show(state: State): void {
    const isDone = !hasExampleNodes(state);
    if (this.#applied !== null && this.#applied !== state.values) {
      this.#applied = null;
      fill(this.#outcome);
    }
    this.#controls.hidden = isDone;
    this.element.hidden = isDone && this.#applied === null;
    this.element.classList.toggle("done", isDone);
  }

  /** Shows which of the pasted nodes the brokers would use. Returns those nodes, or null if there are too few. */
  async #preview(): Promise<Node[] | null> {
    const { engine, editor, t } = this.#context;
    let requirements: Requirements;
    try {
      const { tree } = await engine.run("given", { text: editor.text });
      requirements = { ...requirementsOf((tree ?? {}) as Values), allowsControlPlane: this.#allowsControlPlane };
    } catch (error) {
      // The page already shows a notice if the module is unavailable.
      if (error instanceof EngineError) return null;
      throw error;
    }
    const selection = select(this.#field.value, requirements);
    const { used, leftOut } = selection;
    const isEnough = used.length === requirements.count;
    this.#controlPlane.hidden = !this.#allowsControlPlane && (isEnough || leftOut.every(({ reason }) => reason !== "controlPlane"));
    const problem = used.length + leftOut.length === 0 ? t("nodesNone") : isEnough ? null : t("nodesTooFew", requirements.count, used.length);
    fill(this.#outcome, problem !== null && h("p", { class: "bad" }, ...prose(problem)), ...this.#describe(selection));
    return isEnough ? used : null;
  }

  #describe({ used, leftOut }: Selection): HTMLElement[] {
    const { t } = this.#context;
    const names = (nodes: readonly { name: string }[]) => nodes.map(({ name }) => name).join(t("comma"));
    const controlPlane = used.filter(({ isControlPlane }) => isControlPlane);
    const lines = used.length === 0 ? [] : [t("nodesUsed", names(used))];
    for (const [reason, key] of Object.entries(REASONS)) {
      const nodes = leftOut.filter((node) => node.reason === reason);
      if (nodes.length > 0) lines.push(t("nodesLeftOut", names(nodes), t(key)));
    }
    if (controlPlane.length > 0) lines.push(t("nodesTainted", names(controlPlane)));
    return lines.map((line) => h("p", {}, ...prose(line)));
  }

  async #apply(): Promise<void> {
    const { editor, store } = this.#context;
    const nodes = await this.#preview();
    if (nodes === null) return this.#field.focus();
    const failure = await applyEdits(this.#context, (tree) => replacements(tree as Values, nodes));
    if (failure !== null) return fill(this.#outcome, h("p", { class: "bad" }, ...prose(failure)));
    this.#applied = editor.text;
    // Record that these nodes are real, even if they have the same names or addresses as the placeholders.
    store.setOption(NODES_OPTION, "own", exampleNodesSignature(editor.text));
  }
}

function requirementsOf({ nodes, proxy }: Values): Omit<Requirements, "allowsControlPlane"> {
  const listed = Array.isArray(nodes) ? nodes : [];
  return { count: Math.max(listed.length, 1), needsAddress: isExampleAddress(proxy?.address) || listed.some((node) => node?.address !== undefined) };
}

/** Returns edits that replace the `nodes` entries and a placeholder proxy address. No `address` key is added. */
function replacements({ nodes: old, proxy }: Values, nodes: readonly Node[]): ValueEdit[] {
  return nodes.flatMap(({ name, address }, index) => {
    const listed = old?.[index];
    return [
      ...(listed == null ? [] : [{ path: ["nodes", index], value: listed.address === undefined ? { name } : { name, address } }]),
      ...(index === 0 && isExampleAddress(proxy?.address) ? [{ path: ["proxy", "address"], value: address }] : []),
    ];
  });
}
