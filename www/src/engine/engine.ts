/**
 * The client of the web worker that runs the WebAssembly module.
 *
 * Requests with the same key are coalesced: at most one runs and one is queued, and a newer request replaces the queued
 * one. A worker that traps, runs out of memory or times out is restarted, and its current request is rejected.
 *
 * The UI starts with a small WebAssembly module that exports only the calls needed at startup. Any other call triggers
 * the download of the full module. The small module keeps serving its calls in the meantime.
 */

import type { Call, FromWorker, Module, Request, Response, ToWorker } from "./protocol";
import { createWorker, moduleSource } from "./source";

/** The reason why a request got no response. */
export class EngineError extends Error {
  constructor(
    readonly reason: "unavailable" | "crashed" | "slow" | "rejected" | "superseded",
    message: string,
  ) {
    super(message);
  }
}

export type Health = { state: "loading" | "ready" } | { state: "unavailable" | "incomplete" | "restarted"; why: string };

interface Job {
  call: Call;
  request: string;
  key: string | null;
  done: (response: string) => void;
  fail: (error: EngineError) => void;
}

/** The worker is restarted if a call takes longer than this. */
const TIMEOUT_MS = 20_000;

/** The WebAssembly calls that typing or hovering triggers. They do not show the loading indicator. */
const BACKGROUND_CALLS: readonly Call[] = ["complete", "hover"];

export class Engine {
  #worker: Worker | null = null;
  /** The calls that the loaded module exports. */
  #calls = new Set<string>();
  #isFullModuleRequested = false;
  #queue: Job[] = [];
  #current: Job | null = null;
  #id = 0;
  #timeout: ReturnType<typeof setTimeout> | undefined;
  #listeners: ((health: Health) => void)[] = [];
  health: Health = { state: "loading" };

  constructor() {
    this.start();
  }

  /** Calls a function of the WebAssembly module. While queued, the request is superseded by any with the same `key`. */
  run<C extends Call>(call: C, request: Request<C>, key: string | null = null): Promise<Response<C>> {
    return new Promise((resolve, reject) => {
      const { health } = this;
      if (health.state === "unavailable" || (health.state === "incomplete" && !this.#calls.has(call))) {
        reject(new EngineError("unavailable", health.why));
        return;
      }
      this.#supersede(key);
      const done = (response: string) => resolve(JSON.parse(response) as Response<C>);
      this.#queue.push({ call, request: JSON.stringify(request), key, done, fail: reject });
      this.#dispatch();
    });
  }

  onHealth(listener: (health: Health) => void): void {
    this.#listeners.push(listener);
  }

  /** Starts a worker, replacing the current one. A request in flight is queued again. */
  start(health: Health = { state: "loading" }): void {
    this.#worker?.terminate();
    const job = this.#takeCurrent();
    if (job !== null) this.#queue.unshift(job);
    this.#calls.clear();
    this.#isFullModuleRequested = false;
    this.#setHealth(health);
    const worker = createWorker();
    this.#worker = worker;
    worker.onmessage = (event: MessageEvent<FromWorker>) => this.#onMessage(event.data);
    worker.onerror = (event) => {
      event.preventDefault();
      if (this.#calls.size > 0) this.#restart("crashed", event.message || "the worker stopped");
      else this.#onLoadFailure(event.message || "the worker did not start");
    };
    this.#load("start");
  }

  #load(module: Module): void {
    moduleSource(module).then(
      (wasm) => this.#send({ module, wasm }, wasm instanceof ArrayBuffer ? [wasm] : []),
      (error: unknown) => this.#onLoadFailure(String(error)),
    );
  }

  #supersede(key: string | null): void {
    if (key === null) return;
    const superseded = this.#queue.filter((job) => job.key === key);
    this.#queue = this.#queue.filter((job) => job.key !== key);
    for (const job of superseded) job.fail(new EngineError("superseded", "a later request took its place"));
  }

  #dispatch(): void {
    if (this.#calls.size === 0 || this.#current !== null) return;
    const job = this.#queue.find(({ call }) => this.#calls.has(call));
    const waiting = this.#queue.filter(({ call }) => !this.#calls.has(call));
    if (waiting.length > 0) this.#loadFullModule();
    if (this.health.state === "ready" && waiting.some(({ call }) => !BACKGROUND_CALLS.includes(call))) this.#setHealth({ state: "loading" });
    if (job === undefined) return;
    this.#queue.splice(this.#queue.indexOf(job), 1);
    this.#current = job;
    this.#id += 1;
    this.#timeout = setTimeout(() => this.#restart("slow", `no answer within ${TIMEOUT_MS / 1000} s`), TIMEOUT_MS);
    this.#send({ id: this.#id, call: job.call, request: job.request });
  }

  #loadFullModule(): void {
    if (this.#isFullModuleRequested) return;
    this.#isFullModuleRequested = true;
    this.#load("whole");
  }

  #send(message: ToWorker, transfer: Transferable[] = []): void {
    this.#worker?.postMessage(message, transfer);
  }

  #onMessage(message: FromWorker): void {
    if ("ready" in message) {
      this.#calls = new Set(message.ready);
      if (this.health.state === "loading") this.#setHealth({ state: "ready" });
      this.#dispatch();
    } else if ("unavailable" in message) {
      this.#onLoadFailure(message.unavailable);
    } else if (message.id === this.#id) {
      this.#onResponse(message);
    }
  }

  #onResponse(message: { response: string } | { failed: string; fatal: boolean }): void {
    if ("failed" in message && message.fatal) {
      this.#restart("crashed", message.failed);
      return;
    }
    const job = this.#takeCurrent();
    if ("response" in message) job?.done(message.response);
    else job?.fail(new EngineError("rejected", message.failed));
    this.#dispatch();
  }

  #takeCurrent(): Job | null {
    clearTimeout(this.#timeout);
    const job = this.#current;
    this.#current = null;
    return job;
  }

  #restart(reason: "crashed" | "slow", why: string): void {
    const job = this.#takeCurrent();
    this.start({ state: "restarted", why });
    job?.fail(new EngineError(reason, why));
  }

  /** Handles a WebAssembly load failure: rejects the requests that the startup module, if loaded, cannot serve. */
  #onLoadFailure(why: string): void {
    const hasNoModule = this.#calls.size === 0;
    if (hasNoModule) this.#worker?.terminate();
    const failed = hasNoModule ? [this.#takeCurrent(), ...this.#queue] : this.#queue.filter(({ call }) => !this.#calls.has(call));
    this.#queue = this.#queue.filter((job) => !failed.includes(job));
    this.#setHealth({ state: hasNoModule ? "unavailable" : "incomplete", why });
    for (const job of failed) job?.fail(new EngineError("unavailable", why));
  }

  #setHealth(health: Health): void {
    this.health = health;
    for (const listener of this.#listeners) listener(health);
  }
}
