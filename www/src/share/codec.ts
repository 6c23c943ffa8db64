/** Encodes the state as a compressed URL fragment. Browsers do not send fragments to the server. */

import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import { parseState, type State } from "../state/state";

/** The URL fragment prefixes of share links. `page` opens the full UI; `card` opens only the connection card. */
const PREFIXES = { page: "#s=", card: "#connect=" };

export type LinkTarget = keyof typeof PREFIXES;

/** The maximum length of a share link. Other programs do not reliably preserve longer URLs. */
export const MAX_LINK_LENGTH = 30_000;
/** Limits the decompressed size, to guard against decompression bombs. */
const MAX_STATE_BYTES = 32 * 1024 * 1024;

/** Encodes the state for a share link. Omits the Plan tab's baseline, which can hold passwords that were removed. */
export function encodeFragment(state: State, target: LinkTarget): string {
  const compressed = deflateSync(strToU8(JSON.stringify({ ...state, baseline: undefined })), { level: 9 });
  const text = Array.from(compressed, (byte) => String.fromCharCode(byte)).join("");
  return PREFIXES[target] + btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Returns true if the fragment has the prefix of a share link. */
export function isShareLink(fragment: string): boolean {
  return fragment.startsWith(PREFIXES.page) || isConnectionCardLink(fragment);
}

export function isConnectionCardLink(fragment: string): boolean {
  return fragment.startsWith(PREFIXES.card);
}

/** Decodes the state from a share link. Returns null for any other fragment, or a truncated or corrupt one. */
export function decodeFragment(fragment: string): State | null {
  if (!isShareLink(fragment)) return null;
  try {
    const text = atob(fragment.slice(fragment.indexOf("=") + 1).replaceAll("-", "+").replaceAll("_", "/"));
    const compressed = Uint8Array.from(text, (character) => character.charCodeAt(0));
    // DEFLATE expands data by a factor of at most 1032, so a buffer of 1100 times the input is large enough.
    const state = inflateSync(compressed, { out: new Uint8Array(Math.min(MAX_STATE_BYTES, compressed.length * 1100)) });
    return parseState(JSON.parse(strFromU8(state)), "link");
  } catch {
    return null;
  }
}
