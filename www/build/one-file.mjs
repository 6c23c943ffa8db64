// Builds target/page/rmq-page.html: the web UI, its worker and the WebAssembly module in one file, for offline use.
//
// The script and the stylesheet are inline, and the Content-Security-Policy allows them by hash. The worker is created
// from a blob. The page decompresses the embedded module and passes it to the worker.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { build } from "vite";
import { catalogues } from "./catalogues.mjs";
import { presets } from "./presets.mjs";

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const target = path("../../target/page");

/** Bundles an entry point into a single classic (non-module) script. */
async function bundle(entry, plugins = []) {
  const result = await build({
    configFile: false,
    root: path(".."),
    logLevel: "warn",
    // The single-file build cannot fetch anything later, so it starts with the full module.
    resolve: { alias: { "rmq-engine/start": `${target}/engine/whole`, "rmq-engine": `${target}/engine` } },
    define: { __ONE_FILE__: "true", "import.meta.url": "''" },
    plugins: [...plugins, catalogues(), presets()],
    build: {
      write: false,
      target: "es2022",
      modulePreload: false,
      lib: { entry: path(entry), formats: ["iife"], name: "rmq" },
    },
  });
  const chunks = (Array.isArray(result) ? result : [result]).flatMap(({ output }) => output);
  const code = chunks.filter(({ type }) => type === "chunk");
  if (code.length !== 1) throw new Error(`${entry} came out as ${code.length} scripts`);
  return code[0].code;
}

/** Replaces the URLs of the .wasm files with empty strings: the single-file build never fetches them. */
const stubWasmUrls = {
  name: "without-files",
  enforce: "pre",
  resolveId: (id) => (id.endsWith("rmq_web_bg.wasm?url") ? "\0no-file" : null),
  load: (id) => (id === "\0no-file" ? "export default ''" : null),
};

const script = escapeInlineScript(await bundle("../src/main.ts", [stubWasmUrls]));
const worker = escapeInlineScript(await bundle("../src/engine/worker.ts", [stubWasmUrls]));
const style = readFileSync(path("../src/style/page.css"), "utf8");
if (/<\/style/i.test(style)) throw new Error("the style would end its own element");
const wasm = gzipSync(readFileSync(`${target}/engine/whole/rmq_web_bg.wasm`), { level: 9 }).toString("base64");

const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
const policy = [
  "default-src 'none'",
  `script-src ${hash(script)} 'wasm-unsafe-eval'`,
  `style-src ${hash(style)}`,
  "worker-src blob:",
  "img-src data:",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

const html = readFileSync(path("../index.html"), "utf8")
  .replace("<head>", () => `<head>\n<meta http-equiv="Content-Security-Policy" content="${policy}">`)
  .replace('<link rel="stylesheet" href="/src/style/page.css">', () => `<style>${style}</style>`)
  .replace('<script type="module" src="/src/main.ts"></script>', () =>
    [
      `<script type="text/plain" id="rmq-worker">${worker}</script>`,
      `<script type="application/octet-stream" id="rmq-wasm">${wasm}</script>`,
      `<script>${script}</script>`,
    ].join("\n"));
if (!html.includes('id="rmq-wasm"') || !html.includes("<style>")) throw new Error("index.html has another form than this script expects");
writeFileSync(`${target}/rmq-page.html`, html);

/** Escapes sequences that would end an inline script. They occur only in strings and comments, where this is safe. */
function escapeInlineScript(code) {
  return code.replaceAll("</script", "<\\/script").replaceAll("<!--", "<\\!--");
}
