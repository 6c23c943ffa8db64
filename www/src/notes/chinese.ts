/** Translates findings with the library's Chinese message catalogue. This chunk is loaded on demand. */

import connectorCatalogue from "../../../src/i18n/chinese/connectors.po";
import messageCatalogue from "../../../src/i18n/chinese/diagnostics.po";
import statusCatalogue from "../../../src/i18n/chinese/status.po";
import type { Finding, Message } from "../engine/protocol";
import { toSentence } from "./note";

const TRANSLATIONS = new Map([...messageCatalogue, ...connectorCatalogue, ...statusCatalogue]);

/** Translates a text of a finding into a full sentence. Falls back to English if the catalogue lacks it. */
export function toChinese(english: string, { sentences = [] }: Finding): string {
  // `sentences` holds the template and the arguments (`gaps`) of each formatted text of the finding.
  const formatted = sentences.find((message) => message.text === english);
  const text = translate(formatted ?? { text: english, template: english, gaps: [] });
  if (text === null) return toSentence(english);
  const endsWithPunctuation = /[。？！：）]$/.test(text);
  return endsWithPunctuation ? text : `${text}。`;
}

/** Translates a message, or returns null if its template has no translation. Mirrors src/i18n/chinese/mod.rs. */
function translate({ template, gaps: args }: Message): string | null {
  const translation = TRANSLATIONS.get(template);
  if (translation === undefined) return null;
  let nextArgIndex = 0;
  let text = "";
  for (const piece of translation.split(/(\{\d*\})/)) {
    // A piece is literal text, `{}` for the next argument, or `{N}` for argument N.
    const placeholderIndex = /^\{(\d*)\}$/.exec(piece)?.[1];
    // Text between backticks is user input. Do not translate it, even if it matches a catalogue entry.
    const backtickCount = text.split("`").length - 1;
    const isCode = backtickCount % 2 === 1;
    let added = piece;
    if (placeholderIndex !== undefined) {
      const argIndex = placeholderIndex === "" ? nextArgIndex++ : Number(placeholderIndex);
      added = translateArgument(args[argIndex] ?? "", isCode);
    }
    text += (!isCode && needsSpace(text, added) ? " " : "") + added;
  }
  return text;
}

/** Translates a placeholder's argument, if it has a translation. A string between backticks (`isCode`) is kept. */
function translateArgument(arg: string | Message, isCode: boolean): string {
  if (typeof arg !== "string") return translate(arg) ?? arg.text;
  if (isCode) return arg;
  return TRANSLATIONS.get(arg) ?? arg;
}

/** Returns true at a boundary between Chinese and Latin text or code, which needs a space. */
function needsSpace(before: string, after: string): boolean {
  const isChineseThenLatin = /[\u4e00-\u9fff]$/.test(before) && /^[\w`]/.test(after);
  const isLatinThenChinese = /[\w`]$/.test(before) && /^[\u4e00-\u9fff]/.test(after);
  return isChineseThenLatin || isLatinThenChinese;
}
