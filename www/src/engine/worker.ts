/** The web worker. It runs the WebAssembly module off the main thread, so that calls never block typing. */

import * as startupModule from "rmq-engine/start/rmq_web.js";
import type { FromWorker, ModuleVariant, ToWorker } from "./protocol";

/** The exported functions of the loaded WebAssembly module. They are replaced when the full module has loaded. */
let wasmExports: Record<string, (request: string) => string> = {};

self.onmessage = (event: MessageEvent<ToWorker>) => {
  const message = event.data;
  if ("wasm" in message) void load(message.module, message.wasm);
  else handleCall(message.id, message.call, message.request);
};

/** Instantiates a WebAssembly module, and tells the main thread which calls it exports or why it failed to load. */
async function load(module: ModuleVariant, wasm: string | ArrayBuffer): Promise<void> {
  try {
    const bindings = module === "start" ? startupModule : await import("rmq-engine/whole/rmq_web.js");
    await bindings.default({ module_or_path: wasm });
    wasmExports = bindings as unknown as typeof wasmExports;
    post({ ready: Object.keys(bindings) });
  } catch (error) {
    post({ unavailable: errorMessage(error) });
  }
}

function handleCall(id: number, call: string, request: string): void {
  try {
    const handler = wasmExports[call];
    if (handler === undefined) throw new Error(`the module does not export ${call}`);
    post({ id, response: handler(request) });
  } catch (error) {
    // A trap or a stack overflow (`RangeError`) leaves the module's memory in an unknown state. Other errors do not.
    const fatal = error instanceof WebAssembly.RuntimeError || error instanceof RangeError;
    post({ id, failed: errorMessage(error), fatal });
  }
}

function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function post(message: FromWorker): void {
  self.postMessage(message);
}
