/** Locates the worker and the WebAssembly module: separate files on the site, embedded in the single-file build. */

import startUrl from "rmq-engine/start/rmq_web_bg.wasm?url";
import wholeUrl from "rmq-engine/whole/rmq_web_bg.wasm?url";
import type { ModuleVariant } from "./protocol";

/** Creates a worker that has no module loaded yet. */
export function createWorker(): Worker {
  if (__ONE_FILE__) {
    const code = new Blob([embeddedText("rmq-worker")], { type: "text/javascript" });
    const url = URL.createObjectURL(code);
    const worker = new Worker(url);
    URL.revokeObjectURL(url);
    return worker;
  }
  return new Worker(new URL("./worker.ts", import.meta.url), { type: "module" });
}

/** Returns the URL of a WebAssembly module or, in the build that is a single HTML file, its embedded bytes. */
export async function moduleSource(module: ModuleVariant): Promise<string | ArrayBuffer> {
  if (!__ONE_FILE__) return new URL(module === "start" ? startUrl : wholeUrl, document.baseURI).href;
  const compressed = Uint8Array.from(atob(embeddedText("rmq-wasm")), (character) => character.charCodeAt(0));
  const decompressed = new Blob([compressed]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(decompressed).arrayBuffer();
}

/** Returns the content that the single-file build embeds in the element with this id. */
function embeddedText(id: string): string {
  return document.getElementById(id)?.textContent ?? "";
}
