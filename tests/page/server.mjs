// A static file server on loopback. Tests can replace or delay individual responses.
import { createServer } from "node:http";
import { readFile } from "node:fs/promises";
import { extname, join, normalize } from "node:path";

const TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};

/** Serves a directory. `override(path)` may be async, and returns a replacement response, or null to serve the file. */
export async function serve(directory, override = () => null, headers = {}) {
  const requests = [];
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    requests.push(pathname);
    const replacement = await override(pathname);
    try {
      const name = normalize(decodeURIComponent(pathname).replace(/\/$/, "/index.html"));
      const body = replacement?.body ?? (await readFile(join(directory, name)));
      response.writeHead(replacement?.status ?? 200, { "content-type": TYPES[extname(name)] ?? "text/plain", "cache-control": "no-store", ...headers });
      response.end(body);
    } catch {
      response.writeHead(404, { "content-type": "text/plain" });
      response.end("not found");
    }
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address();
  return { url: `http://127.0.0.1:${port}/`, origin: `http://127.0.0.1:${port}`, requests, close: () => server.close() };
}
