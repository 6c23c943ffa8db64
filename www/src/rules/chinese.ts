/** The rule documentation in Chinese. This chunk is loaded on demand. */

export const PAGES = import.meta.glob<string>("../../../docs/zh/rules/RMQ*.md", { query: "?raw", import: "default", eager: true });
