// Imports TypeScript modules of the web UI that do not need a browser.
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ROOT } from "./browser.mjs";

/** Imports a TypeScript module through Vite. `path` is relative to www/src. */
export async function importSource(path) {
  const vite = createRequire(join(ROOT, "www/package.json")).resolve("vite");
  const { runnerImport } = await import(pathToFileURL(vite).href);
  return (await runnerImport(join(ROOT, "www/src", path))).module;
}
