/** Loads the documentation pages of the lint rules. */

import type { Language } from "../state/state";

const PAGE_LOADERS_BY_LANGUAGE = { en: () => import("./english"), zh: () => import("./chinese") } as const;

/** Returns true for a rule code. Other diagnostic codes start with 0 or 1 and have no page. */
export function hasRulePage(code: string): boolean {
  return /^RMQ[2-9]\d\d$/.test(code);
}

/** Returns a rule's documentation as Markdown. */
export async function loadRulePage(code: string, language: Language): Promise<string> {
  const { PAGES } = await PAGE_LOADERS_BY_LANGUAGE[language]();
  const page = Object.entries(PAGES).find(([path]) => path.endsWith(`/${code}.md`));
  if (page === undefined) throw new Error(`no documentation for ${code}`);
  return page[1];
}
