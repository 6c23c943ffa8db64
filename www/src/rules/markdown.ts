/** Renders Markdown directly to DOM nodes, without going through HTML. */

import type { Nodes, Parents } from "mdast";
import { fromMarkdown } from "mdast-util-from-markdown";
import { h } from "../dom";

/** Renders Markdown as DOM nodes. Headings are demoted, so the document's title becomes an `h2`. */
export function renderMarkdown(markdown: string): (Node | string)[] {
  return renderChildren(fromMarkdown(markdown));
}

function renderChildren(node: Parents): (Node | string)[] {
  return node.children.map((child) => renderNode(child));
}

function renderNode(node: Nodes): Node | string {
  switch (node.type) {
    case "heading":
      return h(node.depth === 1 ? "h2" : "h3", {}, ...renderChildren(node));
    case "paragraph":
      return h("p", {}, ...renderChildren(node));
    case "list":
      return h("ul", {}, ...renderChildren(node));
    case "listItem":
      return h("li", {}, ...renderChildren(node));
    case "code":
      return h("pre", { tabindex: 0 }, h("code", {}, node.value));
    case "inlineCode":
      return h("code", {}, node.value);
    default:
      if ("value" in node) return node.value;
      if ("children" in node) return h("span", {}, ...renderChildren(node));
      return h("span", {});
  }
}
