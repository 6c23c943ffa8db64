/** Packages the Helm chart as a .tgz archive. This chunk is loaded on demand. */

import { gzipSync, strToU8 } from "fflate";

const CHART_TEXTS_BY_PATH = import.meta.glob<string>("../../../charts/rocketmq/**", { query: "?raw", import: "default", eager: true });
const TAR_BLOCK_SIZE = 512;

export function buildChartArchive(): Uint8Array<ArrayBuffer> {
  const files = Object.entries(CHART_TEXTS_BY_PATH).map(([path, text]) => ({ name: path.replace(/^.*?charts\//, ""), bytes: strToU8(text) }));
  const entrySize = (bytes: Uint8Array) => TAR_BLOCK_SIZE + Math.ceil(bytes.length / TAR_BLOCK_SIZE) * TAR_BLOCK_SIZE;
  // Two empty blocks end a tar file.
  const tar = new Uint8Array(files.reduce((sum, { bytes }) => sum + entrySize(bytes), 2 * TAR_BLOCK_SIZE));
  let offset = 0;
  for (const { name, bytes } of files) {
    tar.set(tarHeader(name, bytes.length), offset);
    tar.set(bytes, offset + TAR_BLOCK_SIZE);
    offset += entrySize(bytes);
  }
  return gzipSync(tar, { level: 9, mtime: 0 }) as Uint8Array<ArrayBuffer>;
}

/** Returns the ustar header of a regular file. */
function tarHeader(name: string, size: number): Uint8Array {
  const block = new Uint8Array(TAR_BLOCK_SIZE);
  const octal = (number: number, digits: number) => `${number.toString(8).padStart(digits, "0")}\0`;
  const mode = octal(0o644, 7);
  const rootId = octal(0, 7);
  const mtime = octal(0, 11);
  const checksumPlaceholder = " ".repeat(8);
  const [modeOffset, checksumOffset, magicOffset] = [100, 148, 257];
  block.set(strToU8(name));
  // The fields from the mode to the type flag are adjacent. Type `0` is a regular file.
  block.set(strToU8(`${mode}${rootId}${rootId}${octal(size, 11)}${mtime}${checksumPlaceholder}0`), modeOffset);
  block.set(strToU8("ustar\u000000"), magicOffset);
  const checksum = block.reduce((sum, byte) => sum + byte, 0);
  block.set(strToU8(octal(checksum, 6)), checksumOffset);
  return block;
}
