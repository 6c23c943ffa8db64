// The paste box: it loads values, manifests and config files, and the page shows their findings.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./browser.mjs";
import { bring, fresh, paste, tab, TELEPHONE, textOf, values, waitFor } from "./user.mjs";

const STREAM = "The stream of manifests";
const NAME_SERVER = `---
apiVersion: v1
kind: Service
metadata: {name: namesrv, namespace: mq}
spec: {selector: {app: namesrv}, ports: [{port: 9876}]}
---
apiVersion: v1
kind: Pod
metadata: {name: namesrv, namespace: mq, labels: {app: namesrv}}
spec: {containers: [{name: namesrv, image: "apache/rocketmq:5.3.0", command: [sh, mqnamesrv]}]}
`;
const read = (path) => readFileSync(join(ROOT, path), "utf8");
const activeLine = (page) => page.getByRole("textbox", { name: STREAM }).evaluate((editor) => editor.querySelector(".cm-activeLine")?.textContent);

/** Returns to the values, pastes a text into the box, and waits until it is loaded. */
async function again(page, text) {
  await page.getByRole("button", { name: "Cluster", exact: true }).click();
  await bring(page, text);
  await page.locator('#panel:not([data-state="pending"])').waitFor();
}

/** A broker whose config cannot be read, with an error, an ignored warning, and an exporter sidecar. */
const SIDECAR = `apiVersion: apps/v1
kind: Deployment
metadata: {name: broker}
spec:
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      volumes: [{name: conf, secret: {secretName: conf}}]
      containers:
      - name: broker
        image: apache/rocketmq:latest # rmq:ignore RMQ331 only for tests
        command: [sh, mqbroker, -c, /conf/broker.conf]
        volumeMounts: [{name: conf, mountPath: /conf}]
      - {name: exporter, image: "apache/rocketmq-exporter:0.0.2"}
---
apiVersion: v1
kind: Pod
metadata: {name: namesrv}
spec: {containers: [{name: namesrv, image: "apache/rocketmq:5.3.0", command: [sh, mqnamesrv, -c, /nowhere.conf]}]}
`;

/** Returns a promise with what fulfils it. */
function closed() {
  let resolve;
  const promise = new Promise((done) => (resolve = done));
  return { promise, resolve };
}

export const tests = {
  "values are typed, opened or pasted": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await page.getByLabel(/^Have a cluster/).fill("mode: standalone\n");
    await page.getByRole("button", { name: "Load", exact: true }).click();
    await waitFor(async () => (await values(page)) === "mode: standalone\n", "the typed values");
    await page.locator('.box input[type="file"]').setInputFiles(join(ROOT, "examples/two-groups.yaml"));
    await page.getByRole("button", { name: /StatefulSet rocketmq-broker-g1/ }).waitFor();
    await fresh(page);
    assert.equal(await values(page), read("examples/two-groups.yaml"));
    // A wrong key makes no other kind of file of them.
    await again(page, "broker: {groups: 2}\nnamesrv: {replicas: 3}\ndashboard: {enabled: true}\n");
    await page.locator('.values [data-code="RMQ010"]').getByText("Did you mean console?").waitFor();
    assert.match(await values(page), /^broker:/);
  },

  "errors of manifests are counted, marked, and stand on the map": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url);
    await page.locator('.box input[type="file"]').setInputFiles(join(ROOT, "tests/data/lint/addresses-inside.yaml"));
    await page.locator("#panel .note.error").first().waitFor();
    const errors = await page.locator("#panel .note.error").count();
    assert.ok(errors >= 3, `${errors} errors`);
    assert.equal(await page.locator(".input-place .strip").getAttribute("data-errors"), `${errors}`);
    assert.equal(await page.locator(".good:visible").count(), 0);
    await page.locator(".input-place .cm-lintRange-error").first().waitFor();
    await shot(page, "faults");
    await page.locator('.map [data-finding="RMQ510"]').first().click();
    await waitFor(async () => (await activeLine(page))?.includes("brokerIP1=127.0.0.1"), "the line of the finding");
    await paste(page, STREAM, read("tests/data/lint/grown.yaml"));
    await tab(page, "Connect");
    await page.locator(".verdict").getByText("may work").waitFor();
    await paste(page, STREAM, read("tests/data/lint/grown.yaml") + NAME_SERVER);
    await page.locator(".verdict").getByText("errors remain").waitFor();
    await tab(page, "Map");
    await paste(page, STREAM, "apiVersion: v1\nkind: Service\nmetadata: {name: web}\n");
    await page.locator("#panel").getByText("There is no RocketMQ in these manifests").waitFor();
    assert.equal(await page.locator(".good:visible").count(), 0);
  },

  "the findings are exactly those of rmq lint, and each box has one badge": async ({ serve, open, shot, rmq }) => {
    const { page } = await open((await serve()).url);
    await page.getByRole("button", { name: "Your manifests" }).click();
    const compose = "services:\n  broker: {image: apache/rocketmq}\n";
    for (const text of [read("tests/data/lint/grown.yaml"), read("tests/data/lint/quickstart.yaml"), compose, SIDECAR]) {
      await paste(page, STREAM, text);
      await fresh(page);
      const { stdout } = spawnSync(rmq, ["lint", "--message-format", "json", "-"], { input: text, encoding: "utf8" });
      const wanted = stdout.trim().split("\n").map((line) => JSON.parse(line)).map(({ code, line }) => `${code} Go to line ${line}`);
      const shown = await page.locator("#panel .note").evaluateAll((all) => all.map((note) => `${note.dataset.code} ${note.querySelector(".link").textContent}`));
      assert.deepEqual(shown.sort(), wanted.sort());
    }
    await page.locator("#panel .note.error").first().waitFor();
    await page.locator("#panel .unchecked").first().getByText("Not checked").waitFor();
    assert.deepEqual(await page.locator(".map [data-pod]").evaluateAll((all) => all.map(({ dataset }) => dataset.pod.replace(/-0$/, ""))), ["namesrv", "broker"]);
    assert.equal(await page.locator(".map [data-findings]").count(), 2);
    const badge = page.locator(".map [data-findings]").last();
    const marks = (await badge.getAttribute("data-findings")).split(" ");
    assert.ok(marks.length > 1 && marks.every((mark) => !mark.startsWith("RMQ331")), `${marks}`);
    assert.equal(Number(await badge.locator("text").textContent()), marks.length);
    for (const mark of marks) {
      await badge.click();
      assert.equal(await activeLine(page), SIDECAR.split("\n")[mark.split(":")[1] - 1]);
    }
    await shot(page, "badges");
  },

  "a broker.conf, what kubectl prints, our chart and the values of another": async ({ serve, open, shot, rmq }) => {
    const { page } = await open((await serve()).url);
    await bring(page, "brokerName=orders-a\nnamesrvAddr=10.0.0.1:9876;10.0.0.2:9876\nbrokerIP1=127.0.0.1\n");
    for (const name of ["orders-a", "10.0.0.2:9876"]) await page.locator(".map").getByText(name).waitFor();
    assert.equal(await page.locator(".input-place .strip").getAttribute("data-errors"), "1");
    await shot(page, "broker-conf");
    await page.locator('.map [data-finding="RMQ510"]').click();
    await waitFor(async () => (await activeLine(page)) === "brokerIP1=127.0.0.1", "the line of the finding");
    await tab(page, "Connect");
    await page.getByText("This file does not tell").waitFor();
    const { items } = JSON.parse(execFileSync(rmq, ["render", "live", "-q", "-o", "json"], { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] }));
    await again(page, `apiVersion: v1\nitems:\n${items.map((item) => `- ${JSON.stringify(item)}\n`).join("")}kind: List\n`);
    await page.locator(".map [data-pod=live-broker-2]").waitFor();
    await again(page, "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: chart}\nspec: {}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n");
    await page.locator(".map [data-pod=chart-broker-2]").waitFor();
    await tab(page, "Connect");
    await page.locator(".reach").getByText(/^chart-namesrv-0\./).waitFor();
    await again(page, "broker:\n  size: {master: 1, replica: 0}\n  service: {port: 10911}\nnameserver: {replicaCount: 1}\ndashboard: {enabled: true}\ningress: {enabled: false}\n");
    await page.locator("#panel").getByText("This belongs to another Helm chart").waitFor();
    assert.equal(await page.locator(".good:visible").count(), 0);
  },

  "manifests that are pasted over the values are taken as such": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await fresh(page);
    const before = await values(page);
    await paste(page, "Values as YAML", read("tests/data/lint/one-pod.yaml"));
    assert.equal(await textOf(page, STREAM), read("tests/data/lint/one-pod.yaml"));
    await page.getByRole("button", { name: "Cluster", exact: true }).click();
    assert.equal(await values(page), before);
  },

  "a telephone opens on the editor, and has a button for the next finding": async ({ serve, open, shot }) => {
    const { page } = await open((await serve()).url, TELEPHONE);
    await page.getByRole("button", { name: "Your manifests" }).click();
    await page.getByRole("textbox", { name: STREAM }).waitFor();
    await tab(page, "Map");
    const hint = page.locator(".result > .banner.calm");
    await hint.getByText("Paste manifests to see").waitFor();
    assert.equal(await hint.locator(".icon").count(), 0);
    await tab(page, "Manifests");
    await paste(page, STREAM, read("tests/data/lint/addresses-inside.yaml"));
    await page.locator(".strip").getByRole("button", { name: /errors/ }).click();
    await waitFor(async () => (await activeLine(page))?.includes("brokerIP1=127.0.0.1"), "the first finding");
    assert.equal(await page.getByText("F8").isVisible(), false);
    await tab(page, "Map");
    await fresh(page);
    // Nobody is known to come in, and no room is kept for them.
    const [map, panel] = await Promise.all([".map svg", ".map .panel"].map((part) => page.locator(part).boundingBox()));
    assert.ok(map.height - panel.height < 70, `${panel.height} of ${map.height} px`);
    await shot(page, "telephone-faults");
  },

  "what has to load first says so": async ({ serve, open }) => {
    let gate = closed();
    const { page } = await open((await serve(undefined, (path) => (path.endsWith(".wasm") ? gate.promise : null))).url);
    await page.getByRole("status").getByText("Loading rmq").waitFor();
    gate.resolve();
    await fresh(page);
    gate = closed();
    await bring(page, read("tests/data/lint/one-pod.yaml"));
    await page.getByRole("status").getByText("Loading rmq").waitFor();
    gate.resolve();
    await page.locator(".map [data-pod]").first().waitFor();
    assert.equal(await page.getByText("Loading rmq").count(), 0);
  },
};
