import { defineConfig } from "vite";
import { catalogues } from "./build/catalogues.mjs";
import { presets } from "./build/presets.mjs";

/**
 * The site's Content-Security-Policy. The single-file build has a separate policy.
 * The tests of both policies include a negative control.
 */
export const POLICY = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "img-src 'self' data:",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

const path = (relative: string) => decodeURIComponent(new URL(relative, import.meta.url).pathname);

export default defineConfig(({ command }) => ({
  base: "./",
  clearScreen: false,
  resolve: { alias: { "rmq-engine": path("../target/page/engine") } },
  define: { __ONE_FILE__: "false" },
  build: {
    outDir: path("../target/page/site"),
    emptyOutDir: true,
    target: "es2022",
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
  },
  worker: { format: "es" },
  server: { fs: { allow: [path("..")] } },
  plugins: [
    catalogues(),
    presets(),
    {
      name: "policy",
      transformIndexHtml: (html: string) =>
        command === "build"
          ? html.replace("<head>", `<head>\n<meta http-equiv="Content-Security-Policy" content="${POLICY}">`)
          : html,
    },
  ],
}));
