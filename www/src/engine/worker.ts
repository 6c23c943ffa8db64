/** The web worker. It runs the WebAssembly module off the main thread, so that calls never block typing. */

import * as start from "rmq-engine/start/rmq_web.js";
import type { FromWorker, Module, ToWorker } from "./protocol";

/** The exported functions of the loaded WebAssembly module. They are replaced when the full module has loaded. */
let calls: Record<string, (request: string) => string> = {};

self.onmessage = (event: MessageEvent<ToWorker>) => {
  const message = event.data;
  if ("wasm" in message) void load(message.module, message.wasm);
  else handleCall(message.id, message.call, message.request);
};

async function load(module: Module, wasm: string | ArrayBuffer): Promise<void> {
  try {
    const glue = module === "start" ? start : await import("rmq-engine/whole/rmq_web.js");
    await glue.default({ module_or_path: wasm });
    calls = glue as unknown as typeof calls;
    post({ ready: Object.keys(glue) });
  } catch (error) {
    post({ unavailable: errorMessage(error) });
  }
}

function handleCall(id: number, call: string, request: string): void {
  try {
    const handler = calls[call];
    if (handler === undefined) throw new Error(`the module has no call ${call}`);
    post({ id, response: handler(request) });
  } catch (error) {
    // A WebAssembly trap is fatal, because it leaves the module's memory in an unknown state. Other errors are not.
    post({ id, failed: errorMessage(error), fatal: error instanceof WebAssembly.RuntimeError || error instanceof RangeError });
  }
}

function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function post(message: FromWorker): void {
  self.postMessage(message);
}
