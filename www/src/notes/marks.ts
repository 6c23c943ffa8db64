/** Findings in an editor: the words that cause them are underlined, and the notes stand below. */

import { setDiagnostics, type Diagnostic } from "@codemirror/lint";
import type { EditorView } from "@codemirror/view";
import { h } from "../dom";
import type { Finding } from "../engine/protocol";
import { show, type Block } from "./blocks";
import { tell } from "./note";

/** Marks the findings that have a place in this file; the text must be the one in which they were found. */
export function mark(view: EditorView, findings: readonly Finding[], file: string, make: (finding: Finding) => HTMLElement): void {
  const length = view.state.doc.length;
  const here = findings.filter((finding) => finding.file === file || finding.file === undefined);
  const marks = here.flatMap((finding): Diagnostic[] => {
    if (finding.from === undefined || finding.to === undefined) return [];
    const from = Math.min(finding.from, length);
    const renderMessage = () => {
      const text = h("span", {});
      tell(document.documentElement.lang === "zh" ? "zh" : "en", text, finding);
      return text;
    };
    return [{ from, to: Math.min(Math.max(finding.to, from), length), severity: finding.severity, message: finding.message, renderMessage }];
  });
  view.dispatch(setDiagnostics(view.state, marks));
  show(view, here.map((finding): Block => ({
    at: Math.min(finding.from ?? 0, length),
    key: `${document.documentElement.lang} ${JSON.stringify({ ...finding, from: 0, to: 0, line: 0, column: 0 })}`,
    make: () => make(finding),
  })));
}
