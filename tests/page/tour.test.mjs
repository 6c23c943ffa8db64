// The whole way of a user, on the site and on the one file from a disk.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ROOT } from "./browser.mjs";
import { answer, downloaded, fresh, menu, paste, tab, textOf, values, view, waitFor } from "./user.mjs";

const COREFILE = `.:53 {
    errors
    health
    hosts {
        10.1.1.1 registry.internal # ours
        fallthrough
    }
    forward . /etc/resolv.conf
    reload
}
`;

/** Returns what the native program prints in a folder with these files. */
function native(rmq, args, files) {
  const folder = mkdtempSync(join(tmpdir(), "rmq-page-"));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return execFileSync(rmq, args, { cwd: folder, stdio: ["ignore", "pipe", "ignore"] });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function tour({ page }, { rmq, open, out, shot }, title) {
  await answer(page, ["Also external clients, through node ports"]);
  assert.match(await values(page), /^# What may happen when a node fails\? No acknowledged message is lost: .*\n(# .*\? .*\n){4}mode: controller\n/);
  await view(page, "Form");
  await page.locator('details[data-path="external"] > summary').click();
  await page.locator('.field[data-path="external.advertise"] select').selectOption("name");
  await page.waitForFunction(() => document.querySelector("#panel")?.dataset.state === "fresh");
  await waitFor(async () => (await values(page)).includes("advertise: name"), "the change of the form");
  const before = await values(page);

  // The form changes the text where it stands.
  const group = page.locator('details[data-path="broker"]');
  await group.locator("summary").first().click();
  await page.locator('.field[data-path="broker.groups"] input').fill("2");
  await page.waitForFunction(() => document.querySelector("#panel")?.dataset.state === "fresh");
  await page.getByRole("button", { name: /StatefulSet rocketmq-broker-g1/ }).waitFor();
  const after = await values(page);
  assert.ok(after.includes("groups: 2"), after);
  for (const line of before.split("\n")) assert.ok(after.includes(line), `the line is lost: ${line}`);

  // Undo and redo reach across form and text.
  await page.getByRole("button", { name: "Undo" }).click();
  await page.getByRole("button", { name: /StatefulSet rocketmq-broker-g1/ }).waitFor({ state: "detached" });
  assert.equal(await values(page), before);
  assert.equal(await page.locator('.field[data-path="broker.groups"] input').inputValue(), "");
  await page.getByRole("button", { name: "Redo" }).click();
  await page.getByRole("button", { name: /StatefulSet rocketmq-broker-g1/ }).waitFor();
  await fresh(page);

  // An object says why it is as it is, and shows where.
  await page.getByRole("button", { name: "StatefulSet rocketmq-controller", exact: true }).click();
  const reason = page.locator("#panel .note").filter({ hasText: "more than half of the controllers" });
  await reason.waitFor();
  const above = await reason.evaluate((element) => element.closest(".block").previousElementSibling?.textContent);
  assert.match(above, /^ *replicas: /);
  await shot(page, `why-${title}`);
  await reason.hover();
  await reason.getByRole("button", { name: "RMQ401" }).click();
  await page.getByRole("dialog").getByRole("heading", { name: /^RMQ401/ }).waitFor();
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();

  // What is downloaded is what the native program prints.
  await tab(page, "Install");
  const all = await downloaded(page, () => page.getByRole("button", { name: "Download manifests.yaml" }).click());
  assert.equal(all.name, "manifests.yaml");
  writeFileSync(join(out, `download-${title}.yaml`), all.bytes);
  assert.ok(all.bytes.equals(native(rmq, ["render", "-f", "values.yaml"], { "values.yaml": after })), "the download is not what rmq render prints");
  const zip = await downloaded(page, () => page.getByRole("button", { name: "All as .zip" }).click());
  assert.equal(zip.bytes.subarray(0, 2).toString(), "PK");

  // The names go into the user's own Corefile.
  await tab(page, "CoreDNS");
  await page.getByLabel("For", { exact: true }).selectOption("merge");
  await page.getByLabel("Your Corefile, or its ConfigMap").fill(COREFILE);
  await fresh(page);
  await page.waitForFunction(() => document.body.innerText.includes("After the merge"));
  const merge = ["coredns", "merge", "-f", "values.yaml", "Corefile"];
  const merged = native(rmq, merge, { "values.yaml": after, Corefile: COREFILE }).toString();
  await waitFor(async () => (await textOf(page, "CoreDNS of the cluster")) === merged, "the merged Corefile");
  await shot(page, `tour-${title}`);

  // A link opens the same state in a fresh profile.
  await page.getByRole("button", { name: "Share" }).click();
  await page.waitForFunction(() => location.hash.startsWith("#s="));
  const other = await open(page.url());
  await fresh(other.page);
  assert.equal(await values(other.page), after);
  assert.equal(await other.page.getByRole("tab", { selected: true }).innerText(), "CoreDNS");
  assert.equal(await other.page.getByLabel("Your Corefile, or its ConfigMap").inputValue(), COREFILE);
}

export const tests = {
  "preset, form, manifests, download, CoreDNS, link": async (tools) => {
    const server = await tools.serve();
    await tour(await tools.open(server.url), tools, "site");
    assert.ok(server.requests.every((path) => path === "/" || path.startsWith("/assets/") || path === "/index.html"), `${server.requests}`);
  },

  "the same from one file on a disk": async (tools) => {
    await tour(await tools.open(pathToFileURL(tools.file).href), tools, "file");
  },

  "what a note tells to set is set by it": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await fresh(page);
    await paste(page, "Values as YAML", "# mine\nnamesrv:\n  replicas: 1 # for now\n");
    const finding = page.locator('[data-code="RMQ201"]');
    await finding.getByRole("button", { name: "Set it" }).click();
    await finding.waitFor({ state: "detached" });
    assert.equal(await values(page), "# mine\nnamesrv:\n  replicas: 3 # for now\n");
  },

  "a reload brings everything back, and Start over the opening example": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await fresh(page);
    await paste(page, "Values as YAML", "# 我的集群\nbroker:\n  groups: 2\n");
    await fresh(page);
    await tab(page, "Connect");
    await page.reload();
    await fresh(page);
    assert.equal(await values(page), "# 我的集群\nbroker:\n  groups: 2\n");
    assert.equal(await page.getByRole("tab", { selected: true }).innerText(), "Connect");
    page.once("dialog", (dialog) => dialog.accept());
    await menu(page, "text=Start over");
    await page.getByRole("tab", { name: "Manifests", selected: true }).waitFor();
    assert.match(await values(page), /^# Three replicas[^]*advertise: name/);
    await page.getByRole("button", { name: "中文" }).click();
    assert.match(await textOf(page, "YAML 形式的 values"), /^# 三副本/);
  },

  "a link takes nothing away, and what is changed after it stays": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await fresh(page);
    const notice = page.getByText("What you had here before is kept");
    const [shared, own, later] = ["# shared\nbroker:\n  groups: 2\n", "# mine\nbroker:\n  groups: 3\n", "# mine, later\n"];
    await paste(page, "Values as YAML", shared);
    await fresh(page);
    await page.getByRole("button", { name: "Share" }).click();
    await page.waitForFunction(() => location.hash.startsWith("#s="));
    const link = page.url();
    // What is typed after sharing is not in the link, so a reload must not go back to it.
    await paste(page, "Values as YAML", own);
    await fresh(page);
    await page.reload();
    await fresh(page);
    assert.equal(await values(page), own);
    assert.equal(await notice.isVisible(), false);
    // The link shows what it holds, and an untouched link leaves nothing behind.
    await page.goto("about:blank");
    await page.goto(link);
    await fresh(page);
    assert.equal(await values(page), shared);
    await notice.waitFor();
    await page.goto("about:blank");
    await page.goto(link.split("#")[0]);
    await fresh(page);
    assert.equal(await values(page), own);
    // Changed, it takes the place of what was there, which can still be had.
    await page.goto("about:blank");
    await page.goto(link);
    await fresh(page);
    await paste(page, "Values as YAML", later);
    await fresh(page);
    await page.reload();
    await fresh(page);
    assert.equal(await values(page), later);
    await page.getByRole("button", { name: "Bring it back" }).click();
    await page.waitForFunction(() => document.querySelector("#panel")?.dataset.state === "fresh");
    await waitFor(async () => (await values(page)) === own, "the text from before the link");
    assert.equal(await notice.isVisible(), false);
  },

  "files are opened and dropped; one that is too large or not UTF-8 is refused": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await fresh(page);
    const [first, second] = ["# from a file\nbroker:\n  groups: 2\n", "# dropped\nbroker:\n  groups: 3\n"];
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByRole("button", { name: "Open a file" }).click()]);
    await chooser.setFiles({ name: "values.yaml", mimeType: "text/yaml", buffer: Buffer.from(first) });
    await waitFor(async () => (await values(page)) === first, "the text of the file");
    const drop = (bytes, padding = 0) => page.getByRole("region", { name: "Values" }).evaluate((element, { bytes, padding }) => {
      const data = new DataTransfer();
      data.items.add(new File([new Uint8Array(bytes), new Uint8Array(padding)], "dropped.yaml"));
      element.dispatchEvent(new DragEvent("drop", { dataTransfer: data, bubbles: true, cancelable: true }));
    }, { bytes: [...bytes], padding });
    const refused = (words) => page.getByRole("alert").filter({ hasText: `dropped.yaml is ${words}` }).waitFor();
    await drop(Buffer.alloc(0), (64 << 20) + 1);
    await refused("larger than 64 MB");
    await drop(Buffer.from([0xff, 0xfe, ...Buffer.from(second, "utf16le")]));
    await refused("not UTF-8");
    await drop(Buffer.from("# GBK: \xd6\xd0\n", "latin1"));
    await refused("not UTF-8");
    assert.equal(await values(page), first);
    await drop(Buffer.from(second));
    await waitFor(async () => (await values(page)) === second, "the text that was dropped");
    assert.equal(await page.getByRole("alert").filter({ hasText: "dropped.yaml" }).count(), 0);
    await page.getByRole("button", { name: "Undo" }).click();
    assert.equal(await values(page), first);
  },

  "third-party manifests are post-rendered": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url);
    await page.getByRole("button", { name: "Your manifests" }).click();
    await page.getByText("Paste manifests to see").first().waitFor();
    await paste(page, "The stream of manifests", readFileSync(join(ROOT, "tests/data/lint/quickstart.yaml"), "utf8"));
    await fresh(page);
    await tab(page, "Report");
    await fresh(page);
    // The broker comes first, because a restart would lose its messages.
    assert.deepEqual(await page.locator(".report h2").allTextContents(), ["Deployment rocketmq-broker", "Deployment rocketmq-namesrv"]);
    const change = page.locator(".report li", { hasText: "containers[0].command" });
    assert.match((await change.locator("del, ins, .tag").allTextContents()).join("|"), /^\["sh", "mqnamesrv"\]\|.*exec java.*\|Rolling restart$/);
    assert.doesNotMatch(await page.locator(".report").innerText(), /`/);
    const { bytes } = await downloaded(page, () => page.getByRole("button", { name: "Download" }).click());
    assert.match(bytes.toString(), /^changed Deployment rocketmq-namesrv: /m);
    await shot(page, "post-render-report");
  },
};
