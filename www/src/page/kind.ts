/** What a text is: values make a cluster, and everything else tells of one that there is. */

import { EngineError, type Engine } from "../engine/engine";
import type { Mode } from "../state/state";
import { VALUES } from "./context";

/** Every object of Kubernetes has a version; values have none, but for those that are an object of `rmq`. */
export const MANIFESTS = /^(\{\s*)?"?apiVersion"?\s*:(?!\s*["']?rmq\.dev)/m;

/** Returns false for a config file, and for values. */
export function hasObjects(text: string): boolean {
  return text.includes("apiVersion");
}

/** Returns the mode that takes a text. */
export async function modeFor(engine: Engine, text: string): Promise<Mode> {
  if (MANIFESTS.test(text)) return "post-render";
  const files = [{ name: VALUES, text }];
  try {
    const error = (await engine.ask("render", { cluster: { values: files } })).diagnostics.find(({ severity }) => severity === "error");
    if (error === undefined) return "cluster";
    // `lint` knows config files and values of other charts, and finds the same error only in values of ours.
    const { diagnostics } = await engine.ask("lint", { files });
    const isShared = diagnostics.some(({ code, message }) => code === error.code && message === error.message);
    return isShared && error.name !== "other-format" ? "cluster" : "post-render";
  } catch (error) {
    // The page says why there is no module.
    if (!(error instanceof EngineError)) throw error;
    return "cluster";
  }
}
