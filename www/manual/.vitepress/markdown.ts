/** Makes VitePress read the pages as GitHub does, so that they need no markup for the site. */

import { posix } from "node:path";
import type { MarkdownEnv, MarkdownRenderer } from "vitepress";

type Token = ReturnType<MarkdownRenderer["parse"]>[number];

/** The pages for contributors are only in English, and stay on GitHub. */
export const EXCLUDED = ["ARCHITECTURE.md", "contributing/"];

/** Returns true if a path from the repository's root is a page of the site. */
export function isOnSite(path: string): boolean {
  const isExcluded = EXCLUDED.some((start) => path.startsWith(`docs/${start}`));
  return path.startsWith("docs/") && /\.md(#|$)/.test(path) && !isExcluded;
}

export function githubAnchor(heading: string): string {
  return heading
    .trim()
    .toLowerCase()
    .replaceAll(" ", "-")
    .replaceAll(/[^\p{L}\p{N}_-]/gu, "");
}

export function readAsGitHubDoes(parser: MarkdownRenderer, sourceUrl: string | undefined): void {
  // The comments tell the tests how to run each command.
  parser.core.ruler.before("block", "drop-comments", (state): void => {
    state.src = state.src.replaceAll(/^ *<!--.*-->$/gm, "");
  });

  parser.core.ruler.push("resolve-links", (state): void => {
    const page = (state.env as Partial<MarkdownEnv>).relativePath ?? "";
    for (const token of state.tokens.flatMap((block) => block.children ?? [])) {
      if (token.type === "link_open") resolveLink(token, page, sourceUrl);
    }
  });

  // Vue would evaluate the braces of a Go template.
  for (const rule of ["text", "code_inline"]) {
    const render = parser.renderer.rules[rule];
    parser.renderer.rules[rule] = (...parameters): string => {
      const html = render?.(...parameters) ?? "";
      return html.includes("{{") ? `<span v-pre>${html}</span>` : html;
    };
  }
}

function resolveLink(link: Token, page: string, sourceUrl: string | undefined): void {
  const target = link.attrGet("href") ?? "";
  if (target.startsWith("#") || target.includes("://")) return;

  const path = posix.join("docs", posix.dirname(page), target);
  if (isOnSite(path)) {
    link.attrSet("href", target.replace("README.md", "index.md"));
  } else if (sourceUrl === undefined) {
    link.attrs = [["title", path]];
  } else {
    link.attrSet("href", `${sourceUrl}/${path}`);
  }
}
