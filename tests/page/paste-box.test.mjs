// The paste box: it loads values, manifests and config files, and the page shows their findings.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./browser.mjs";
import { pasteIntoBox, waitForResult, replaceEditorText, openTab, PHONE_VIEWPORT, editorText, readValues, waitFor } from "./user.mjs";

const MANIFESTS_LABEL = "Manifests as YAML";
const NAME_SERVER_MANIFESTS = `---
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
const readRepoFile = (path) => readFileSync(join(ROOT, path), "utf8");
const activeLine = (page) => page.getByRole("textbox", { name: MANIFESTS_LABEL }).evaluate((editor) => editor.querySelector(".cm-activeLine")?.textContent);

/** Returns to the values, pastes a text into the box, and waits until it is loaded. */
async function loadThroughBox(page, text) {
  await page.getByRole("button", { name: "Cluster", exact: true }).click();
  await pasteIntoBox(page, text);
  await page.locator('#panel:not([data-state="pending"])').waitFor();
}

/** A broker whose config cannot be read, with an error, an ignored warning, and an exporter sidecar. */
const BROKER_WITH_SIDECAR = `apiVersion: apps/v1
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

/** Returns a promise and its resolve function. */
function deferred() {
  let resolve;
  const promise = new Promise((done) => (resolve = done));
  return { promise, resolve };
}

export const tests = {
  "values are typed, opened or pasted": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await page.getByLabel(/^Have a cluster/).fill("mode: standalone\n");
    await page.getByRole("button", { name: "Load", exact: true }).click();
    await waitFor(async () => (await readValues(page)) === "mode: standalone\n", "the typed values");
    await page.locator('.box input[type="file"]').setInputFiles(join(ROOT, "examples/two-groups.yaml"));
    await page.getByRole("button", { name: /StatefulSet rocketmq-broker-g1/ }).waitFor();
    await waitForResult(page);
    assert.equal(await readValues(page), readRepoFile("examples/two-groups.yaml"));
    // Values with an unknown key are still detected as values.
    await loadThroughBox(page, "broker: {groups: 2}\nnamesrv: {replicas: 3}\ndashboard: {enabled: true}\n");
    await page.locator('.values [data-code="RMQ010"]').getByText("Did you mean console?").waitFor();
    assert.match(await readValues(page), /^broker:/);
  },

  "a pasted snapshot shows the cluster's health": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await pasteIntoBox(page, `Defaulted container "toolbox" out of: toolbox\n${readRepoFile("tests/data/status/faulty-consumers-5.5.0.json")}`);
    await page.locator('#panel .health [data-code="RMQ809"]').waitFor();
    await page.locator("#panel .health").getByText("4 consumer groups have problems.").waitFor();
    const [answers, brokerGroups, consumerGroups] = await page.locator("#panel .health pre").allInnerTexts();
    assert.match(answers, /^Are consumers keeping up\? +no$/m);
    assert.match(brokerGroups, /^rocketmq-broker .* 2 of 2 /m);
    assert.match(consumerGroups, /^blocked +354 /m);
    assert.equal(await page.locator(".input-place .strip").getAttribute("data-errors"), "4");
    // Other input brings the map back.
    await loadThroughBox(page, NAME_SERVER_MANIFESTS);
    await page.locator("#panel .below").waitFor();
    assert.equal(await page.locator("#panel .health").count(), 0);
  },

  "errors in manifests are counted, underlined and shown on the map": async ({ serve, open, screenshot }) => {
    const { page } = await open((await serve()).url);
    await page.locator('.box input[type="file"]').setInputFiles(join(ROOT, "tests/data/lint/addresses-inside.yaml"));
    await page.locator("#panel .note.error").first().waitFor();
    const errors = await page.locator("#panel .note.error").count();
    assert.ok(errors >= 3, `${errors} errors`);
    assert.equal(await page.locator(".input-place .strip").getAttribute("data-errors"), `${errors}`);
    assert.equal(await page.locator(".good:visible").count(), 0);
    await page.locator(".input-place .cm-lintRange-error").first().waitFor();
    await screenshot(page, "faults");
    await page.locator('.map [data-finding="RMQ510"]').first().click();
    await waitFor(async () => (await activeLine(page))?.includes("brokerIP1=127.0.0.1"), "the line of the finding");
    await replaceEditorText(page, MANIFESTS_LABEL, readRepoFile("tests/data/lint/grown.yaml"));
    await openTab(page, "Connect");
    await page.locator(".verdict").getByText("may work").waitFor();
    await replaceEditorText(page, MANIFESTS_LABEL, readRepoFile("tests/data/lint/grown.yaml") + NAME_SERVER_MANIFESTS);
    await page.locator(".verdict").getByText("errors remain").waitFor();
    await openTab(page, "Map");
    await replaceEditorText(page, MANIFESTS_LABEL, "apiVersion: v1\nkind: Service\nmetadata: {name: web}\n");
    await page.locator("#panel").getByText("These manifests contain no RocketMQ components").waitFor();
    assert.equal(await page.locator(".good:visible").count(), 0);
  },

  "the findings are exactly those of rmq lint, and each Pod on the map has one badge": async ({ serve, open, screenshot, rmq }) => {
    const { page } = await open((await serve()).url);
    await page.getByRole("button", { name: "Your manifests" }).click();
    const compose = "services:\n  broker: {image: apache/rocketmq}\n";
    for (const text of [readRepoFile("tests/data/lint/grown.yaml"), readRepoFile("tests/data/lint/quickstart.yaml"), compose, BROKER_WITH_SIDECAR]) {
      await replaceEditorText(page, MANIFESTS_LABEL, text);
      await waitForResult(page);
      const { stdout } = spawnSync(rmq, ["lint", "--message-format", "json", "-"], { input: text, encoding: "utf8" });
      const expected = stdout.trim().split("\n").map((line) => JSON.parse(line)).map(({ code, line }) => `${code} Go to line ${line}`);
      const shown = await page.locator("#panel .note").evaluateAll((all) => all.map((note) => `${note.dataset.code} ${note.querySelector(".link").textContent}`));
      assert.deepEqual(shown.sort(), expected.sort());
    }
    await page.locator("#panel .note.error").first().waitFor();
    await page.locator("#panel .unchecked").first().getByText("Not checked").waitFor();
    assert.deepEqual(await page.locator(".map [data-pod]").evaluateAll((all) => all.map(({ dataset }) => dataset.pod.replace(/-0$/, ""))), ["namesrv", "broker"]);
    assert.equal(await page.locator(".map [data-findings]").count(), 2);
    const badge = page.locator(".map [data-findings]").last();
    const refs = (await badge.getAttribute("data-findings")).split(" ");
    assert.ok(refs.length > 1 && refs.every((ref) => !ref.startsWith("RMQ331")), `${refs}`);
    assert.equal(Number(await badge.locator("text").textContent()), refs.length);
    for (const ref of refs) {
      await badge.click();
      assert.equal(await activeLine(page), BROKER_WITH_SIDECAR.split("\n")[ref.split(":")[1] - 1]);
    }
    await screenshot(page, "badges");
  },

  "broker.conf, kubectl output, rmq chart output and third-party values are detected": async ({ serve, open, screenshot, rmq }) => {
    const { page } = await open((await serve()).url);
    await pasteIntoBox(page, "brokerName=orders-a\nnamesrvAddr=10.0.0.1:9876;10.0.0.2:9876\nbrokerIP1=127.0.0.1\n");
    for (const name of ["orders-a", "10.0.0.2:9876"]) await page.locator(".map").getByText(name).waitFor();
    assert.equal(await page.locator(".input-place .strip").getAttribute("data-errors"), "1");
    await screenshot(page, "broker-conf");
    await page.locator('.map [data-finding="RMQ510"]').click();
    await waitFor(async () => (await activeLine(page)) === "brokerIP1=127.0.0.1", "the line of the finding");
    await openTab(page, "Connect");
    await page.getByText("Connectivity cannot be determined from this file").waitFor();
    const { items } = JSON.parse(execFileSync(rmq, ["render", "live", "-q", "-o", "json"], { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] }));
    await loadThroughBox(page, `apiVersion: v1\nitems:\n${items.map((item) => `- ${JSON.stringify(item)}\n`).join("")}kind: List\n`);
    await page.locator(".map [data-pod=live-broker-2]").waitFor();
    await loadThroughBox(page, "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: chart}\nspec: {}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n");
    await page.locator(".map [data-pod=chart-broker-2]").waitFor();
    await openTab(page, "Connect");
    await page.locator(".reach").getByText(/^chart-namesrv-0\./).waitFor();
    await loadThroughBox(page, "broker:\n  size: {master: 1, replica: 0}\n  service: {port: 10911}\nnameserver: {replicaCount: 1}\ndashboard: {enabled: true}\ningress: {enabled: false}\n");
    await page.locator("#panel").getByText("This is a file from another Helm chart").waitFor();
    assert.equal(await page.locator(".good:visible").count(), 0);
  },

  "manifests pasted over the values are detected as manifests": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    await waitForResult(page);
    const before = await readValues(page);
    await replaceEditorText(page, "Values as YAML", readRepoFile("tests/data/lint/one-pod.yaml"));
    assert.equal(await editorText(page, MANIFESTS_LABEL), readRepoFile("tests/data/lint/one-pod.yaml"));
    await page.getByRole("button", { name: "Cluster", exact: true }).click();
    assert.equal(await readValues(page), before);
  },

  "a phone opens on the editor, and has a button for the next finding": async ({ serve, open, screenshot }) => {
    const { page } = await open((await serve()).url, PHONE_VIEWPORT);
    await page.getByRole("button", { name: "Your manifests" }).click();
    await page.getByRole("textbox", { name: MANIFESTS_LABEL }).waitFor();
    await openTab(page, "Map");
    const hint = page.locator(".result > .banner.calm");
    await hint.getByText("Paste manifests to see").waitFor();
    assert.equal(await hint.locator(".icon").count(), 0);
    await openTab(page, "Manifests");
    await replaceEditorText(page, MANIFESTS_LABEL, readRepoFile("tests/data/lint/addresses-inside.yaml"));
    await page.locator(".strip").getByRole("button", { name: /errors/ }).click();
    await waitFor(async () => (await activeLine(page))?.includes("brokerIP1=127.0.0.1"), "the first finding");
    assert.equal(await page.getByText("F8").isVisible(), false);
    await openTab(page, "Map");
    await waitForResult(page);
    // The manifests reveal no clients, so the map reserves no space for them.
    const [map, panel] = await Promise.all([".map svg", ".map .panel"].map((selector) => page.locator(selector).boundingBox()));
    assert.ok(map.height - panel.height < 70, `${panel.height} of ${map.height} px`);
    await screenshot(page, "telephone-faults");
  },

  "a loading indicator is shown while a module downloads": async ({ serve, open }) => {
    let gate = deferred();
    const { page } = await open((await serve(undefined, (path) => (path.endsWith(".wasm") ? gate.promise : null))).url);
    await page.getByRole("status").getByText("Loading rmq").waitFor();
    gate.resolve();
    await waitForResult(page);
    gate = deferred();
    await pasteIntoBox(page, readRepoFile("tests/data/lint/one-pod.yaml"));
    await page.getByRole("status").getByText("Loading rmq").waitFor();
    gate.resolve();
    await page.locator(".map [data-pod]").first().waitFor();
    assert.equal(await page.getByText("Loading rmq").count(), 0);
  },
};
