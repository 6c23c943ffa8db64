/** The rule documentation in English. This chunk is loaded on demand. */

export const PAGES = import.meta.glob<string>("../../../docs/rules/RMQ*.md", { query: "?raw", import: "default", eager: true });
