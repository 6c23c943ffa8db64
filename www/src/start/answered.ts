/** The values that the answers to the questions lead to. */

import type { Translate } from "../i18n/index";
import { exampleNodes } from "../nodes/examples";
import { QUESTIONS, settled, type Answers } from "./questions";

/** One line of YAML, or false to leave it out. */
type Line = string | false;

const PROXY_SERVICES = { inside: "ClusterIP", nodes: "NodePort", balancers: "LoadBalancer" };

/** Returns the text of the values, with the answers as a comment at the top. */
export function valuesFor(given: Answers, t: Translate): string {
  const answers = settled(given);
  const head = QUESTIONS.flatMap(({ id, title, answers: offered }) =>
    offered.flatMap(({ value, label }) => (value === answers[id] ? [`# ${t(title)} ${t(label)}`] : [])));
  const sections = [
    // Both are pinned, because a later rmq can have other defaults.
    [...head, `mode: ${answers.loss === "no" ? "controller" : "standalone"}`, "version: 5.5.0"],
    nodes(answers, t), external(answers, t), broker(answers), proxy(answers, t), accounts(answers), trial(answers),
  ];
  const texts = sections.map((lines) => lines.filter((line) => line !== false).map((line) => `${line}\n`).join(""));
  return texts.filter((text) => text !== "").join("\n");
}

function nodes({ loss, clients, data }: Answers, t: Translate): Line[] {
  if (data !== "local") return [];
  const entries = exampleNodes(loss === "no" ? 3 : 1).flatMap(({ name, address }): Line[] => [`- name: ${name}`, clients === "nodes" && `  address: ${address}`]);
  return [`# ${t("openingNodes")}`, "nodes:", ...entries];
}

function external({ clients, domain }: Answers, t: Translate): Line[] {
  if (clients === "inside") return [];
  if (clients === "nodes") return ["external:", "  type: nodePort", "  advertise: address"];
  const name = domain.trim();
  const scalar = /^[a-z][a-z\d-]*(\.[a-z\d-]+)+$/.test(name) ? name : JSON.stringify(name);
  return ["external:", "  type: loadBalancer", name !== "" && `  # ${t("answeredDomain")}`, name !== "" && `  domain: ${scalar}`];
}

function broker({ loss, data }: Answers): Line[] {
  const isTrial = loss === "trial";
  if (!isTrial && data !== "local") return [];
  const small = ["  jvm: {heap: 256Mi, direct: 320Mi}", "  resources:", "    requests: {cpu: 100m, memory: 512Mi}", "    limits: {memory: 1Gi}"];
  return ["broker:", ...(isTrial ? small : []), "  persistence:", data === "local" && "    type: local", isTrial && "    size: 3Gi"];
}

/** gRPC clients need proxies. Remoting clients still connect to the brokers, because not all of them work through a proxy. */
function proxy({ loss, clients, library }: Answers, t: Translate): Line[] {
  if (library === "classic") return [];
  return [
    clients === "nodes" && loss === "no" && `# ${t("answeredProxy")}`,
    "proxy:", "  enabled: true", `  service: ${PROXY_SERVICES[clients]}`, loss === "trial" && "  replicas: 1",
  ];
}

function accounts({ accounts: wanted }: Answers): Line[] {
  if (wanted === "no") return [];
  return [
    "acl:", "  enabled: true", "  adminSecret: rocketmq-admin", "  users:", "  - name: orders", "    secret: orders-account", "    rules:",
    "    - topic: orders", '    - group: "*"', "      allow: sub", "", "networkPolicy:", "  enabled: true",
  ];
}

/** Two name servers are the fewest without a warning (RMQ201), and they can share the machine. */
function trial({ loss }: Answers): Line[] {
  return loss === "trial" ? ["namesrv:", "  replicas: 2", "  jvm: {heap: 128Mi}", "", "console:", "  enabled: false"] : [];
}
