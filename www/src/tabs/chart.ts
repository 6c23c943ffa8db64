/** Packages a Helm chart as a .tgz archive. This chunk is loaded on demand. */

import { gzipSync, strToU8 } from "fflate";

const CHART_TEXTS_BY_PATH = import.meta.glob<string>("../../../charts/rocketmq/**", { query: "?raw", import: "default", eager: true });
const TAR_BLOCK_SIZE = 512;
/** The size of the name field in a ustar header. */
const MAX_NAME_BYTES = 100;

export interface ChartFile {
  /** The path in the archive, which starts with the name of the chart. */
  name: string;
  text: string;
}

/** A tar entry. Type `0` is a regular file, and `x` holds the long name of the next entry. */
interface TarEntry {
  name: string;
  type: "0" | "x";
  bytes: Uint8Array;
}

/** The files of charts/rocketmq, which needs the post-renderer. */
export const POST_RENDERER_CHART: readonly ChartFile[] = Object.entries(CHART_TEXTS_BY_PATH).map(([path, text]) => ({ name: path.replace(/^.*?charts\//, ""), text }));

export function buildChartArchive(chart: readonly ChartFile[]): Uint8Array<ArrayBuffer> {
  const files = chart.flatMap(toTarEntries);
  const entrySize = (bytes: Uint8Array) => TAR_BLOCK_SIZE + Math.ceil(bytes.length / TAR_BLOCK_SIZE) * TAR_BLOCK_SIZE;
  // Two empty blocks end a tar file.
  const tar = new Uint8Array(files.reduce((sum, { bytes }) => sum + entrySize(bytes), 2 * TAR_BLOCK_SIZE));
  let offset = 0;
  for (const { name, type, bytes } of files) {
    tar.set(tarHeader(name, type, bytes.length), offset);
    tar.set(bytes, offset + TAR_BLOCK_SIZE);
    offset += entrySize(bytes);
  }
  return gzipSync(tar, { level: 9, mtime: 0 }) as Uint8Array<ArrayBuffer>;
}

/** File names in a chart are ASCII, so their length is their size in bytes. */
function toTarEntries({ name, text }: ChartFile): TarEntry[] {
  const file: TarEntry = { name: name.slice(0, MAX_NAME_BYTES), type: "0", bytes: strToU8(text) };
  if (name.length <= MAX_NAME_BYTES) return [file];
  // A pax record starts with its own length, which has three digits for such names.
  const record = ` path=${name}\n`;
  return [{ ...file, type: "x", bytes: strToU8(`${record.length + 3}${record}`) }, file];
}

/** Returns the ustar header of an entry. */
function tarHeader(name: string, type: TarEntry["type"], size: number): Uint8Array {
  const block = new Uint8Array(TAR_BLOCK_SIZE);
  const octal = (number: number, digits: number) => `${number.toString(8).padStart(digits, "0")}\0`;
  const mode = octal(0o644, 7);
  const rootId = octal(0, 7);
  const mtime = octal(0, 11);
  const checksumPlaceholder = " ".repeat(8);
  const [modeOffset, checksumOffset, magicOffset] = [100, 148, 257];
  block.set(strToU8(name));
  // The fields from the mode to the type flag are adjacent.
  block.set(strToU8(`${mode}${rootId}${rootId}${octal(size, 11)}${mtime}${checksumPlaceholder}${type}`), modeOffset);
  block.set(strToU8("ustar\u000000"), magicOffset);
  const checksum = block.reduce((sum, byte) => sum + byte, 0);
  block.set(strToU8(octal(checksum, 6)), checksumOffset);
  return block;
}
