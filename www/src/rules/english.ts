/** The rule documentation in English. This chunk is loaded on demand. */

/** The Markdown text of each lint rule's English documentation, by file path. */
export const PAGES = import.meta.glob<string>("../../../docs/rules/RMQ*.md", { query: "?raw", import: "default", eager: true });
