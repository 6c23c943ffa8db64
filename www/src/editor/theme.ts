/** The editor theme. It uses the page's CSS custom properties, which shadow roots inherit. */

import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const editorTheme = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--panel)", fontSize: "13px" },
  "&.cm-focused": { outline: "2px solid var(--blue)", outlineOffset: "-2px" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "20px" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-cursor, .cm-dropCursor": { borderLeftColor: "var(--ink)" },
  "&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground, .cm-content ::selection":
    { backgroundColor: "var(--selection)" },
  ".cm-gutters": { backgroundColor: "var(--panel)", color: "var(--quiet)", border: "none" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "var(--hover)" },
  ".cm-tooltip": { backgroundColor: "var(--panel)", color: "var(--ink)", border: "1px solid var(--line)", maxWidth: "min(36rem, 90vw)" },
  ".cm-tooltip-autocomplete > ul > li[aria-selected]": { backgroundColor: "var(--ink)", color: "var(--panel)" },
  ".cm-completionDetail": { color: "inherit", marginLeft: "1em" },
  ".cm-completionInfo": { padding: "0.4rem 0.6rem", whiteSpace: "pre-wrap" },
  ".cm-panels": { backgroundColor: "var(--panel)", color: "var(--ink)" },
  ".cm-panels input, .cm-panels button": { font: "inherit", color: "inherit", background: "var(--panel)", border: "1px solid var(--line)" },
  ".cm-searchMatch": { backgroundColor: "var(--match)", outline: "1px solid var(--line)" },
  ".cm-diagnostic": { whiteSpace: "pre-wrap", padding: "0.3rem 0.6rem" },
  ".cm-hover": { padding: "0.4rem 0.6rem", maxWidth: "34rem", whiteSpace: "pre-wrap" },
  ".cm-tooltip code": { fontFamily: "var(--mono)", backgroundColor: "var(--hover)", borderRadius: "3px", padding: "0 3px" },
  ".cm-hover strong": { fontFamily: "var(--mono)" },
  ".cm-foldPlaceholder": { backgroundColor: "var(--hover)", color: "var(--ink)", border: "1px solid var(--line)", padding: "0 0.4em" },
  ".cm-changedLine, .cm-inlineChangedLine": { backgroundColor: "var(--added) !important" },
  ".cm-deletedChunk": { backgroundColor: "var(--removed) !important", color: "var(--ink)" },
  ".cm-changedText, .cm-deletedText": { background: "none !important" },
  ".cm-collapsedLines": { backgroundColor: "var(--panel)", backgroundImage: "none", color: "var(--quiet)" },
  ".cm-collapsedLines:before, .cm-collapsedLines:after": { content: "'⋯'" },
});

const highlightStyle = HighlightStyle.define([
  { tag: tags.comment, color: "var(--code-comment)" },
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: "var(--code-key)" },
  { tag: [tags.string, tags.special(tags.string)], color: "var(--code-text)" },
  { tag: [tags.number, tags.bool, tags.null, tags.keyword, tags.atom], color: "var(--code-number)" },
  { tag: [tags.meta, tags.labelName, tags.typeName], color: "var(--code-meta)" },
]);

export const theme: Extension = [editorTheme, syntaxHighlighting(highlightStyle)];
