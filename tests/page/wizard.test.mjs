// The setup wizard: the native rmq checks the values generated for every combination of answers.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { importSource } from "./source.mjs";
import { completeWizard, waitForResult, openTab, readValues } from "./user.mjs";

/** Returns every combination of the answers that the form offers. */
function answerCombinations({ QUESTIONS, DEFAULT_ANSWERS, applyConstraints }) {
  const all = QUESTIONS.reduce((partials, { id, answers }) => partials.flatMap((partial) => answers.map(({ value }) => ({ ...partial, [id]: value }))), [DEFAULT_ANSWERS]);
  return all.filter((answers) => QUESTIONS.every(({ id }) => applyConstraints(answers)[id] === answers[id]));
}

/** Returns the program's stdout. It must not block: the concurrent test's server and timeouts share the event loop. */
function readOutput(program, args, input) {
  return new Promise((resolve, reject) => {
    const onExit = (error, stdout) => (error === null || typeof error.code === "number" ? resolve(stdout) : reject(error));
    execFile(program, args, { maxBuffer: Infinity }, onExit).stdin.end(input);
  });
}

/** Asserts that the generated values in `text` pass `rmq lint` and describe the cluster that the answers ask for. */
async function assertMatchesAnswers(rmq, { loss, zones, clients, data, library, accounts }, text) {
  const run = (...args) => readOutput(rmq, args, text);
  const json = async (command, ...args) => JSON.parse(await run(command, "-f", "-", "-o", "json", ...args));
  // Node ports expose the name servers, and hide the clients' addresses from a client list.
  const nodePortCodes = accounts === "production" ? ["RMQ711", "RMQ713"] : ["RMQ711"];
  const codes = new Set((await run("lint", "--message-format", "concise", "-")).match(/RMQ\d+/g));
  assert.deepEqual([...codes].sort(), clients === "nodes" ? nodePortCodes : []);
  const { items } = await json("render");
  const find = (kind, component) => items.filter((item) => item.kind === kind && item.metadata.labels["app.kubernetes.io/component"] === component);

  const [brokers, ...otherGroups] = find("StatefulSet", "broker");
  assert.deepEqual([brokers.spec.replicas, otherGroups.length], [loss === "no" ? 3 : 1, 0]);
  assert.deepEqual(brokers.spec.template.spec.topologySpreadConstraints?.map(({ minDomains }) => minDomains), zones === "three" ? [3] : undefined);
  if (loss === "no") {
    const { sending, messages, cutOff } = await json("survives");
    // Proxies on node ports advertise a single node's address. A comment in the values mentions this.
    const isPinned = clients === "nodes" && library === "any";
    assert.deepEqual([sending, messages, cutOff], ["goes-on", "kept", isPinned ? ["at-proxies"] : []]);
    assert.equal(text.includes("proxy.address"), isPinned);
  }
  if (loss === "trial") {
    const needsOwnNode = ({ spec }) => spec?.replicas > 1 && spec.template.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    assert.deepEqual(items.filter(needsOwnNode), []);
    assert.equal((await run("addresses", "-f", "-", "-o", "svg")).match(/data-node=/g).length, 1);
  }

  assert.equal(find("PersistentVolume", "broker").length, data === "local" ? brokers.spec.replicas : 0);
  assert.equal(brokers.spec.volumeClaimTemplates[0].spec.storageClassName === undefined, data === "claim");

  const type = { inside: "ClusterIP", nodes: "NodePort", balancers: "LoadBalancer" }[clients];
  const exposed = items.filter(({ kind, spec }) => kind === "Service" && (spec.type ?? "ClusterIP") !== "ClusterIP");
  assert.deepEqual([...new Set(exposed.map(({ spec }) => spec.type))], clients === "inside" ? [] : [type]);
  const { verdict, grpc } = await json("addresses", "--from", clients === "inside" ? "other-namespace" : "outside");
  assert.equal(verdict, "works");
  assert.equal(grpc != null, library === "any");

  assert.equal(JSON.stringify(find("ConfigMap", "broker")).includes("authorizationEnabled=true"), accounts !== "no");
  const isProduction = accounts === "production";
  assert.equal(JSON.stringify(brokers).includes("-Dtls.client.authServer=true"), isProduction);
  assert.equal(JSON.stringify(find("NetworkPolicy", "namesrv")).includes("shop"), isProduction);
  assert.equal(items.some(({ kind }) => kind === "PrometheusRule"), isProduction);
}

export const tests = {
  "every combination of answers gives matching manifests, and findings only for node ports": async ({ rmq }) => {
    const [questions, { generateValues }, { translator }] = await Promise.all(["wizard/questions.ts", "wizard/values.ts", "i18n/index.ts"].map(importSource));
    const all = answerCombinations(questions);
    assert.equal(all.length, 160);
    for (const answers of all) {
      const [english, chinese] = ["en", "zh"].map((language) => generateValues(answers, translator(language)));
      assert.equal(chinese.replaceAll(/#.*/g, ""), english.replaceAll(/#.*/g, ""));
      try {
        await assertMatchesAnswers(rmq, answers, english);
      } catch (error) {
        throw new Error(`${english}\n${error.stack}`);
      }
    }
  },

  "the wizard offers zones only for a replicated cluster": async ({ serve, open, screenshot }) => {
    const { page } = await open((await serve()).url);
    const answer = "Yes: spread the Pods across three zones";
    await completeWizard(page, [answer]);
    assert.match(await readValues(page), /^zones: 3$/m);
    await page.goBack();
    await page.locator('.map [data-zone="zone 3"]').waitFor();
    await screenshot(page, "questions-zones");
    await page.getByLabel("Try it on one machine").check();
    await page.getByText("A single broker cannot survive the outage of its zone.").waitFor();
    assert.deepEqual([await page.getByLabel(answer).isDisabled(), await page.getByLabel(answer).isChecked()], [true, false]);
    await page.getByRole("button", { name: "Generate values" }).click();
    await waitForResult(page);
    assert.doesNotMatch(await readValues(page), /^zones:/m);
  },

  "the wizard disables StorageClass volumes for node ports, accepts a domain, and keeps its answers": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    const storageClassRadio = page.getByLabel("In volumes from the default StorageClass");
    await completeWizard(page, ["Also external clients, through node ports"]);
    assert.match(await readValues(page), /^# Where are messages stored\? On the nodes' local disks[^]*type: local/m);
    await page.goBack();
    assert.deepEqual([await storageClassRadio.isDisabled(), await page.getByLabel("through node ports").isChecked()], [true, true]);
    await page.getByLabel("through load balancers").check();
    assert.ok(await storageClassRadio.isChecked());
    await page.getByRole("button", { name: "Generate values" }).click();
    await page.locator(".counts").getByText("The domain is still an example").waitFor();
    await page.goBack();
    await page.getByLabel("ExternalDNS domain").fill("");
    await page.keyboard.press("Enter");
    await waitForResult(page);
    const text = await readValues(page);
    assert.match(text, /type: loadBalancer\n {2}loadBalancer:\n.*\n {4}sourceRanges: .*\n$/);
    await openTab(page, "Connect");
    await page.getByRole("button", { name: "outside Kubernetes", pressed: true }).waitFor();
    await page.goBack();
    await page.getByLabel("Try it on one machine").check();
    await page.getByRole("button", { name: "Cancel" }).click();
    assert.equal(await readValues(page), text);
  },
};
