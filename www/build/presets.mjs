// Reads the names and the order of the presets from the tables in the READMEs of examples/.
import { readFileSync } from "node:fs";

/** Matches a row of a README's table of examples. Captures the file stem and the description. */
const ROW = /^\| \[(.+?)\.yaml\]\([^)]*\) \| (.+?) \|$/gmu;

/** Returns `[file stem, display name]` for each example in a README. */
function readExampleTable(file) {
  const text = readFileSync(new URL(`../../examples/${file}`, import.meta.url), "utf8");
  return [...text.matchAll(ROW)].map(([, id, name]) => [id, name.charAt(0).toUpperCase() + name.slice(1).replaceAll("`", "")]);
}

/** A Vite plugin that provides `virtual:presets`: the file stem, English name and Chinese name of each example. */
export function presets() {
  const chinese = new Map(readExampleTable("README.zh-CN.md"));
  const names = readExampleTable("README.md").map(([id, name]) => [id, name, chinese.get(id) ?? name]);
  return {
    name: "presets",
    resolveId: (id) => (id === "virtual:presets" ? "\0presets" : null),
    load: (id) => (id === "\0presets" ? `export default ${JSON.stringify(names)}` : null),
  };
}
