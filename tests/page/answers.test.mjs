// The questions: the values of every combination of answers, checked by the native rmq.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { source } from "./source.mjs";
import { answer, fresh, tab, values } from "./user.mjs";

/** Returns every combination of the answers that the form offers. */
function combinations({ QUESTIONS, FIRST_ANSWERS, settled }) {
  const all = QUESTIONS.reduce((known, { id, answers }) => known.flatMap((one) => answers.map(({ value }) => ({ ...one, [id]: value }))), [FIRST_ANSWERS]);
  return all.filter((answers) => settled(answers).data === answers.data);
}

function checkPromises(rmq, { loss, clients, data, library, accounts }, text) {
  const run = (...args) => spawnSync(rmq, args, { input: text, encoding: "utf8" }).stdout;
  const json = (command, ...args) => JSON.parse(run(command, "-f", "-", "-o", "json", ...args));
  assert.equal(run("lint", "--message-format", "concise", "-"), "");
  const { items } = json("render");
  const of = (kind, component) => items.filter((item) => item.kind === kind && item.metadata.labels["app.kubernetes.io/component"] === component);

  const [brokers, ...more] = of("StatefulSet", "broker");
  assert.deepEqual([brokers.spec.replicas, more.length], [loss === "no" ? 3 : 1, 0]);
  if (loss === "no") {
    const { sending, messages, cutOff } = json("survives");
    // Proxies on node ports have one address. A comment in the values says so.
    const isPinned = clients === "nodes" && library === "any";
    assert.deepEqual([sending, messages, cutOff], ["goes-on", "kept", isPinned ? ["at-proxies"] : []]);
    assert.equal(text.includes("proxy.address"), isPinned);
  }
  if (loss === "trial") {
    const needsOwnNode = ({ spec }) => spec?.replicas > 1 && spec.template.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    assert.deepEqual(items.filter(needsOwnNode), []);
    assert.equal(run("addresses", "-f", "-", "-o", "svg").match(/data-node=/g).length, 1);
  }

  assert.equal(of("PersistentVolume", "broker").length, data === "local" ? brokers.spec.replicas : 0);
  assert.equal(brokers.spec.volumeClaimTemplates[0].spec.storageClassName === undefined, data === "claim");

  const type = { inside: "ClusterIP", nodes: "NodePort", balancers: "LoadBalancer" }[clients];
  const exposed = items.filter(({ kind, spec }) => kind === "Service" && (spec.type ?? "ClusterIP") !== "ClusterIP");
  assert.deepEqual([...new Set(exposed.map(({ spec }) => spec.type))], clients === "inside" ? [] : [type]);
  const { verdict, grpc } = json("addresses", "--from", clients === "inside" ? "other-namespace" : "outside");
  assert.equal(verdict, "works");
  assert.equal(grpc != null, library === "any");

  assert.equal(JSON.stringify(of("ConfigMap", "broker")).includes("authorizationEnabled=true"), accounts === "yes");
}

export const tests = {
  "every combination keeps its promises, without a finding": async ({ rmq }) => {
    const [questions, { valuesFor }, { translator }] = await Promise.all(["start/questions.ts", "start/answered.ts", "i18n/index.ts"].map(source));
    const all = combinations(questions);
    assert.equal(all.length, 60);
    for (const answers of all) {
      const [english, chinese] = ["en", "zh"].map((language) => valuesFor(answers, translator(language)));
      assert.equal(chinese.replaceAll(/#.*/g, ""), english.replaceAll(/#.*/g, ""));
      try {
        checkPromises(rmq, answers, english);
      } catch (error) {
        throw new Error(`${english}\n${error.stack}`);
      }
    }
  },

  "the form rules out StorageClass volumes with node ports, takes a domain, and keeps its answers": async ({ serve, open }) => {
    const { page } = await open((await serve()).url);
    const claim = page.getByLabel("In volumes from the default StorageClass");
    await answer(page, ["Also external clients, through node ports"]);
    assert.match(await values(page), /^# Where are messages stored\? On the local disks[^]*type: local/m);
    await page.goBack();
    assert.deepEqual([await claim.isDisabled(), await page.getByLabel("through node ports").isChecked()], [true, true]);
    await page.getByLabel("through load balancers").check();
    assert.ok(await claim.isChecked());
    await page.getByRole("button", { name: "Show me the cluster" }).click();
    await page.locator(".counts").getByText("The domain is still an example").waitFor();
    await page.goBack();
    await page.getByLabel("ExternalDNS domain").fill("");
    await page.keyboard.press("Enter");
    await fresh(page);
    const text = await values(page);
    assert.match(text, /type: loadBalancer\n$/);
    await tab(page, "Connect");
    await page.getByRole("button", { name: "outside of Kubernetes", pressed: true }).waitFor();
    await page.goBack();
    await page.getByLabel("Try it on one machine").check();
    await page.getByRole("button", { name: "Cancel" }).click();
    assert.equal(await values(page), text);
  },
};
