/** The rule documentation in Chinese. This chunk is loaded on demand. */

/** The Markdown text of each lint rule's Chinese documentation, by file path. */
export const PAGES = import.meta.glob<string>("../../../docs/zh/rules/RMQ*.md", { query: "?raw", import: "default", eager: true });
