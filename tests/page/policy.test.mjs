// The Content-Security-Policy: its exact text, what it blocks, and the error shown without 'wasm-unsafe-eval'.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { waitForResult } from "./user.mjs";

const SITE_POLICY =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; worker-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'";
const SINGLE_FILE_POLICY =
  /^default-src 'none'; script-src 'sha256-[\w+/]{43}=' 'wasm-unsafe-eval'; style-src 'sha256-[\w+/]{43}='; worker-src blob:; img-src data:; base-uri 'none'; form-action 'none'$/;

const readPolicy = (page) => page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute("content");

/** Attempts several injections, and returns those that the browser allowed. */
function attemptInjections(page) {
  return page.evaluate(async () => {
    const passed = [];
    window.ran = [];
    const script = document.createElement("script");
    script.textContent = "window.ran.push('inline script')";
    document.body.append(script);
    const style = document.createElement("style");
    style.textContent = "body { outline: 9px solid red }";
    document.body.append(style);
    if (getComputedStyle(document.body).outlineWidth === "9px") passed.push("inline style");
    const element = document.createElement("div");
    element.setAttribute("style", "width: 7px");
    document.body.append(element);
    if (element.style.width === "7px") passed.push("style attribute");
    await fetch("https://example.com/").then(() => passed.push("fetch"), () => undefined);
    // Code run by the debugging protocol may use eval despite the CSP, so attempt it from a timer.
    await new Promise((done) => {
      setTimeout(() => {
        try {
          new Function("window.ran.push('eval')")();
        } catch {
          // Expected: the CSP blocks eval.
        }
        done();
      });
    });
    return [...passed, ...window.ran];
  });
}

export const tests = {
  "the site has exactly this policy, and it is enforced": async ({ serve, open }) => {
    const session = await open((await serve()).url);
    session.expected = [/Content Security Policy/, /request to https:\/\/example.com/];
    await waitForResult(session.page);
    assert.equal(await readPolicy(session.page), SITE_POLICY);
    assert.deepEqual(await attemptInjections(session.page), []);
  },

  "the single-file build has its own policy, and it is enforced": async ({ file, open }) => {
    const session = await open(pathToFileURL(file).href);
    session.expected = [/Content Security Policy/, /request to https:\/\/example.com/];
    await waitForResult(session.page);
    assert.match(await readPolicy(session.page), SINGLE_FILE_POLICY);
    assert.deepEqual(await attemptInjections(session.page), []);
  },

  "the injections succeed when the policy is removed": async ({ serve, open, site }) => {
    const server = await serve(undefined, (path) => {
      if (path !== "/") return null;
      return { status: 200, body: readFileSync(join(site, "index.html"), "utf8").replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, "") };
    });
    const session = await open(server.url);
    session.expected = [/./];
    const passed = await attemptInjections(session.page);
    for (const vector of ["inline script", "inline style", "style attribute", "eval"]) assert.ok(passed.includes(vector), `${passed}`);
  },

  "the site reports a missing 'wasm-unsafe-eval'": async ({ serve, open, screenshot }) => {
    // A worker uses the CSP of its own response, so send the header with every file, as a server would.
    const server = await serve(undefined, () => null, { "content-security-policy": SITE_POLICY.replace(" 'wasm-unsafe-eval'", "") });
    const session = await open(server.url);
    session.expected = [/Content Security Policy/i, /wasm/i];
    await session.page.getByText("must allow 'wasm-unsafe-eval'").waitFor();
    await screenshot(session.page, "policy");
  },

  "the site works under the same policy as a header": async ({ serve, open }) => {
    const server = await serve(undefined, () => null, { "content-security-policy": SITE_POLICY });
    await waitForResult((await open(server.url)).page);
  },

  "the single-file build reports a missing 'wasm-unsafe-eval'": async ({ serve, open, file }) => {
    const body = readFileSync(file, "utf8").replace(" 'wasm-unsafe-eval'", "");
    const session = await open((await serve(undefined, (path) => (path === "/" ? { status: 200, body } : null))).url);
    session.expected = [/Content Security Policy/i, /wasm/i];
    await session.page.getByText("must allow 'wasm-unsafe-eval'").waitFor();
  },
};
