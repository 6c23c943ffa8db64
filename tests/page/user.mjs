// What a user does on the page, and what a user sees.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";

export const TELEPHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };
export const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };

/** What `kubectl get nodes -o wide` prints of a control plane, a node that is down, and three that work. */
export const NODES = `NAME    STATUS     ROLES           AGE   VERSION   INTERNAL-IP   EXTERNAL-IP   OS-IMAGE
head    Ready      control-plane   9d    v1.34.1   10.0.0.10     <none>        Debian
old     NotReady   <none>          9d    v1.34.1   10.0.0.9      <none>        Debian
${[1, 2, 3].map((number) => `work${number}   Ready      <none>          9d    v1.34.1   10.0.0.${number}      <none>        Debian\n`).join("")}`;

/** Waits until what the panel shows belongs to the text as it is. */
export async function fresh(page) {
  await page.locator('#panel[data-state="fresh"]').waitFor({ timeout: 20_000 });
}

/** Opens the questions, selects these answers, and submits them. */
export async function answer(page, answers = []) {
  await page.getByRole("button", { name: /^(Start from questions|从问答开始)$/ }).click();
  for (const label of answers) await page.getByLabel(label, { exact: true }).check();
  await page.getByRole("button", { name: /Show me the cluster|生成集群配置/ }).click();
  await fresh(page);
}

/** Returns the whole text of an editor: it draws only the lines that can be seen. */
export function textOf(page, label) {
  return page.getByRole("textbox", { name: label, exact: true }).evaluate((element) => element.cmTile?.view?.state.doc.toString() ?? element.cmView?.view?.state.doc.toString() ?? null);
}

/** Shows the values as a form or as YAML. */
export async function view(page, name) {
  await page.getByRole("group", { name: "View" }).getByRole("button", { name, exact: true }).click();
}

/** Returns the values, whichever way they are shown. */
export async function values(page) {
  const isForm = (await page.locator(".form").count()) > 0;
  if (isForm) await view(page, "YAML");
  const text = await textOf(page, "Values as YAML");
  if (isForm) await view(page, "Form");
  assert.notEqual(text, null, "the text of the editor cannot be read");
  return text;
}

/** Chooses something from the menu of the file. */
export async function menu(page, item) {
  await page.locator(".menu summary").click();
  await page.locator(".menu").locator(item).click();
}

/** Puts a text in place of the one in an editor, as a paste does. */
export async function paste(page, label, text) {
  const editor = page.getByRole("textbox", { name: label, exact: true });
  await editor.focus();
  await page.keyboard.press("Control+a");
  await pasteInto(editor, text);
}

/** Pastes a text into the box below the values. */
export function bring(page, text) {
  return pasteInto(page.locator(".box textarea"), text);
}

async function pasteInto(place, text) {
  await place.evaluate((element, text) => {
    const data = new DataTransfer();
    data.setData("text/plain", text);
    // Firefox leaves `clipboardData` empty in an event that a program makes.
    const event = new ClipboardEvent("paste", { bubbles: true, cancelable: true });
    element.dispatchEvent(Object.defineProperty(event, "clipboardData", { value: data }));
  }, text);
}

/** Returns the link that the page has copied, as soon as it says so. */
export async function copiedLink(page) {
  await page.locator(".said:not(:empty)").waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

export async function tab(page, name) {
  await page.getByRole("tab", { name, exact: true }).click();
}

/** Returns what a download holds. */
export async function downloaded(page, act) {
  const { downloads } = page.context().browser();
  if (downloads !== undefined) return saved(downloads, act);
  const [download] = await Promise.all([page.waitForEvent("download"), act()]);
  const chunks = [];
  for await (const chunk of await download.createReadStream()) chunks.push(chunk);
  return { name: download.suggestedFilename(), bytes: Buffer.concat(chunks) };
}

/** The same in Firefox, which tells Playwright nothing of a download, and only leaves the file. */
async function saved(folder, act) {
  const names = () => (existsSync(folder) ? readdirSync(folder).filter((name) => !name.endsWith(".part")) : []);
  await act();
  await waitFor(() => names().some((name) => statSync(join(folder, name)).size > 0), "the download");
  const [name] = names();
  const bytes = readFileSync(join(folder, name));
  rmSync(join(folder, name));
  return { name, bytes };
}

/** Looks again until something is so. */
export async function waitFor(check, what) {
  for (let attempt = 0; attempt < 100; attempt += 1) {
    if (await check()) return;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  assert.fail(`${what} did not come`);
}
