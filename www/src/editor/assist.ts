/** Autocompletion and hover help for the values editor. */

import { autocompletion, type Completion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import type { Extension } from "@codemirror/state";
import { hoverTooltip, type EditorView, type Tooltip } from "@codemirror/view";
import { h, renderInlineCode } from "../dom";
import type { Engine } from "../engine/engine";
import type { HoverHelp } from "../engine/protocol";
import type { Language } from "../state/state";

export function completionAndHover(engine: Engine, language: () => Language): Extension {
  return [
    autocompletion({ override: [(context) => fetchCompletions(engine, language(), context)], closeOnBlur: true, icons: false }),
    hoverTooltip((view, position) => fetchHoverTooltip(engine, language(), view, position), { hideOnChange: true }),
  ];
}

/** Returns the completions at the cursor, or null if there are none or the request fails. */
async function fetchCompletions(engine: Engine, language: Language, context: CompletionContext): Promise<CompletionResult | null> {
  // Unless the user asked for completions explicitly, offer them only directly after a word.
  if (!context.explicit && context.matchBefore(/[\w.-]+$/) === null) return null;
  const request = { text: context.state.doc.toString(), offset: context.pos };
  const response = await engine.run("complete", request, "complete").catch(() => null);
  if (response?.items === undefined || response.items.length === 0 || context.aborted) return null;
  const options = response.items.map((item, index): Completion => {
    const info = language === "zh" ? item.docZh : item.doc;
    return {
      label: item.label,
      apply: item.insert,
      // Keep the order in which the module returned the items.
      boost: -index / 1000,
      ...(item.detail === undefined ? {} : { detail: item.detail }),
      ...(info === undefined || info === "" ? {} : { info: () => h("span", {}, ...renderInlineCode(info)) }),
    };
  });
  return { from: response.from ?? context.pos, to: response.to ?? context.pos, options, validFor: /^[\w.-]*$/ };
}

async function fetchHoverTooltip(engine: Engine, language: Language, view: EditorView, position: number): Promise<Tooltip | null> {
  const request = { text: view.state.doc.toString(), offset: position };
  const response = await engine.run("hover", request, "hover").catch(() => null);
  const help = response?.hover ?? null;
  if (help === null) return null;
  return { pos: help.from, end: help.to, above: true, create: () => ({ dom: renderTooltip(help, language) }) };
}

function renderTooltip(help: HoverHelp, language: Language): HTMLElement {
  const defaultValue = help.default === undefined ? undefined : `= ${help.default}`;
  const signature = [help.type, defaultValue].filter(Boolean).join("  ");
  const description = language === "zh" && help.docZh !== "" ? help.docZh : help.doc;
  return h("div", { class: "cm-hover" },
    h("strong", {}, help.title),
    signature === "" ? null : `  ${signature}`,
    "\n",
    ...renderInlineCode(description));
}
