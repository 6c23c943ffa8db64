/** Generates values from the wizard's answers. */

import type { Translate } from "../i18n/index";
import { exampleNodes } from "../nodes/examples";
import { QUESTIONS, applyConstraints, type Answers } from "./questions";

/** One line of YAML, or false to leave it out. */
type YamlLine = string | false;

/** The type of the proxy's Service, for each answer to the question of how clients connect. */
const PROXY_SERVICES = { inside: "ClusterIP", nodes: "NodePort", balancers: "LoadBalancer" };

/** Returns the text of the values, with the answers as a comment at the top. */
export function generateValues(selected: Answers, t: Translate): string {
  const answers = applyConstraints(selected);
  const header: string[] = [];
  for (const question of QUESTIONS) {
    for (const option of question.answers) {
      if (option.value === answers[question.id]) header.push(`# ${t(question.title)} ${t(option.label)}`);
    }
  }
  const sections = [
    // Pin `mode` and `version`, because a later rmq can have other defaults.
    [...header, `mode: ${answers.loss === "no" ? "controller" : "standalone"}`, "version: 5.5.0"],
    answers.zones === "three" ? [`# ${t("commentZones")}`, "zones: 3"] : [],
    nodesSection(answers, t),
    externalSection(answers, t),
    brokerSection(answers),
    proxySection(answers, t),
    aclSection(answers),
    trialSection(answers),
  ];
  const blocks = sections.map((lines) => lines.filter((line) => line !== false).map((line) => `${line}\n`).join(""));
  return blocks.filter((text) => text !== "").join("\n");
}

/** Returns the placeholder `nodes` for local disks: three if no message may be lost, and otherwise one. */
function nodesSection({ loss, clients, data }: Answers, t: Translate): YamlLine[] {
  if (data !== "local") return [];
  const nodeCount = loss === "no" ? 3 : 1;
  const entries = exampleNodes(nodeCount).flatMap(({ name, address }): YamlLine[] => [`- name: ${name}`, clients === "nodes" && `  address: ${address}`]);
  return [`# ${t("commentNodes")}`, "nodes:", ...entries];
}

/** Returns the `external` values, which expose the brokers. Empty if all clients run inside Kubernetes. */
function externalSection({ clients, domain }: Answers, t: Translate): YamlLine[] {
  if (clients === "inside") return [];
  if (clients === "nodes") return ["external:", "  type: nodePort", "  advertise: address"];
  const name = domain.trim();
  const loadBalancer = ["external:", "  type: loadBalancer"];
  if (name === "") return loadBalancer;
  // Quote anything but a plain domain name, so that the input cannot break the YAML.
  const scalar = /^[a-z][a-z\d-]*(\.[a-z\d-]+)+$/.test(name) ? name : JSON.stringify(name);
  return [...loadBalancer, `  # ${t("commentDomain")}`, `  domain: ${scalar}`];
}

/** Returns the `broker` values for a trial cluster or for local disks. Other answers use the defaults. */
function brokerSection({ loss, data }: Answers): YamlLine[] {
  const isTrial = loss === "trial";
  const usesLocalDisks = data === "local";
  if (!isTrial && !usesLocalDisks) return [];
  const trialResources = ["  jvm: {heap: 256Mi, direct: 320Mi}", "  resources:", "    requests: {cpu: 100m, memory: 512Mi}", "    limits: {memory: 1Gi}"];
  return [
    "broker:",
    ...(isTrial ? trialResources : []),
    "  persistence:",
    usesLocalDisks && "    type: local",
    isTrial && "    size: 3Gi",
  ];
}

/** Returns the `proxy` values, which only gRPC clients need. Some Remoting clients do not work through a proxy. */
function proxySection({ loss, clients, library }: Answers, t: Translate): YamlLine[] {
  if (library === "classic") return [];
  const mustSurviveNodeFailure = loss === "no";
  return [
    clients === "nodes" && mustSurviveNodeFailure && `# ${t("commentProxy")}`,
    "proxy:",
    "  enabled: true",
    `  service: ${PROXY_SERVICES[clients]}`,
    loss === "trial" && "  replicas: 1",
  ];
}

/** Returns the values that enable ACL, with an example user and a NetworkPolicy. Empty if ACL was declined. */
function aclSection({ accounts: enabled }: Answers): YamlLine[] {
  if (enabled === "no") return [];
  return [
    "acl:", "  enabled: true", "  adminSecret: rocketmq-admin", "  users:", "  - name: orders", "    secret: orders-account", "    rules:",
    "    - topic: orders", '    - group: "*"', "      allow: sub", "", "networkPolicy:", "  enabled: true",
  ];
}

/** Returns the values of a minimal trial cluster. It has two name servers to satisfy RMQ201; they can share a node. */
function trialSection({ loss }: Answers): YamlLine[] {
  return loss === "trial" ? ["namesrv:", "  replicas: 2", "  jvm: {heap: 128Mi}", "", "console:", "  enabled: false"] : [];
}
