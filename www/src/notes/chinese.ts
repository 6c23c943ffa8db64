/** Findings in Chinese, from the tables of the library: a part of its own, for those who read Chinese. */

import joints from "../../../src/i18n/chinese/joints.txt?raw";
import sentences from "../../../src/i18n/chinese/sentences.txt?raw";
import type { Finding, Said } from "../engine/protocol";
import { sentence } from "./note";

const LINES = [sentences, joints].flatMap((table) => table.split("\n").filter((line) => line !== ""));
const TABLE = new Map(LINES.flatMap((line, index) => (index % 2 === 0 ? [[line, LINES[index + 1] ?? ""] as const] : [])));

/** Returns a text of a finding as a sentence for people: in Chinese, and in English when the table has it not. */
export function inChinese(english: string, { sentences = [] }: Finding): string {
  const text = chinese(sentences.find((one) => one.text === english) ?? { text: english, template: english, gaps: [] });
  return text === null ? sentence(english) : text + (/[。？！：）]$/.test(text) ? "" : "。");
}

/** Returns a sentence in Chinese, or null; src/i18n/chinese/mod.rs does the same for the command line. */
function chinese({ template, gaps }: Said): string | null {
  const known = TABLE.get(template);
  if (known === undefined) return null;
  let next = 0;
  let text = "";
  for (const piece of known.split(/(\{\d*\})/)) {
    const number = /^\{(\d*)\}$/.exec(piece)?.[1];
    const gap = number === undefined ? piece : (gaps[number === "" ? next++ : Number(number)] ?? "");
    // What the user has written stands between backticks, and may be a word of ours, too.
    const isCode = text.split("`").length % 2 === 0;
    const added = typeof gap !== "string" ? (chinese(gap) ?? gap.text) : number === undefined || isCode ? gap : (TABLE.get(gap) ?? gap);
    text += (!isCode && meet(text, added) ? " " : "") + added;
  }
  return text;
}

/** Whether Chinese meets Latin letters or code: a blank keeps them apart. */
function meet(before: string, after: string): boolean {
  return (/[\u4e00-\u9fff]$/.test(before) && /^[\w`]/.test(after)) || (/[\w`]$/.test(before) && /^[\u4e00-\u9fff]/.test(after));
}
