/** File downloads and clipboard access. */

import { zipSync, strToU8 } from "fflate";

/** Offers a file for download. */
export function download(name: string, content: string | Uint8Array<ArrayBuffer>, type = "application/yaml"): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  document.body.append(link);
  link.click();
  link.remove();
  // The browser reads the URL asynchronously, after the click returns.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

/** Downloads files as a reproducible ZIP archive. */
export function downloadZip(name: string, files: readonly { name: string; text: string }[]): void {
  const entries = Object.fromEntries(files.map((file) => [file.name, strToU8(file.text)]));
  // A fixed modification time, the earliest that ZIP supports, makes the archive reproducible.
  download(name, zipSync(entries, { mtime: new Date(1980, 0, 1), level: 9 }) as Uint8Array<ArrayBuffer>, "application/zip");
}

/** Copies text to the clipboard. Returns false if the browser denied it. */
export async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyBySelection(text);
  }
}

/** Copies through a selected textarea, for pages where the Clipboard API is unavailable, such as file: URLs. */
function copyBySelection(text: string): boolean {
  const field = document.createElement("textarea");
  field.value = text;
  field.className = "visually-hidden";
  // Everything outside a modal dialog is inert and cannot be selected.
  (document.querySelector("dialog[open]") ?? document.body).append(field);
  const active = document.activeElement;
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  if (active instanceof HTMLElement) active.focus();
  return isCopied;
}
