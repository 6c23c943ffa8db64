/** Hosts an editor in a shadow root, where CodeMirror uses adopted stylesheets. The CSP forbids inline styles. */

import { h } from "../dom";
import { NOTES_STYLESHEET } from "../notes/stylesheet";

/** The element to attach to the page (`host`), and its shadow root, which holds the editor. */
export interface ShadowHost {
  host: HTMLElement;
  root: ShadowRoot;
}

export function createShadowHost(className: string): ShadowHost {
  const host = h("div", { class: className });
  const root = host.attachShadow({ mode: "open" });
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(":host { display: block; overflow: hidden; min-height: 0 } .cm-editor { height: 100% }");
  root.adoptedStyleSheets = [sheet, NOTES_STYLESHEET];
  return { host, root };
}
