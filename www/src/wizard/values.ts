/** Generates values from the wizard's answers. */

import type { Translate } from "../i18n/index";
import { exampleNodes } from "../nodes/examples";
import { QUESTIONS, applyConstraints, type Answers } from "./questions";

/** One line of YAML, or false to leave it out. */
type YamlLine = string | false;

/** The type of the proxy's Service, for each answer to the question of how clients connect. */
const PROXY_SERVICES = { inside: "ClusterIP", nodes: "NodePort", balancers: "LoadBalancer" };

/** The placeholders for the networks of external clients, nodes and Pods (RFC 1918). */
const PRIVATE_NETWORKS: readonly string[] = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"];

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
    networkPolicySection(answers, t),
    productionSection(answers, t),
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
function externalSection({ clients, domain, accounts }: Answers, t: Translate): YamlLine[] {
  if (clients === "inside") return [];
  if (clients === "nodes") return ["external:", "  type: nodePort", "  advertise: address"];
  const name = domain.trim();
  const loadBalancer: YamlLine[] = [
    "external:", "  type: loadBalancer", "  loadBalancer:", `    # ${t("commentNetworks")}`, `    sourceRanges: [${PRIVATE_NETWORKS.join(", ")}]`,
    accounts === "production" && "    trafficPolicy: Local",
  ];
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

/** Returns the `acl` values, with an example user. Empty for the default user. */
function aclSection({ accounts }: Answers): YamlLine[] {
  if (accounts === "app") return [];
  if (accounts === "no") return ["acl:", "  enabled: false"];
  return ["acl:", "  users:", "  - name: orders", "    rules:", "    - topic: orders", '    - group: "*"', "      allow: sub"];
}

/** Returns the client list of the production profile. */
function networkPolicySection({ accounts, clients }: Answers, t: Translate): YamlLine[] {
  if (accounts !== "production") return [];
  const lines: YamlLine[] = ["networkPolicy:", "  clients:", `  # ${t("commentClients")}`, "  - namespace: shop"];
  if (clients !== "inside") lines.push(`  # ${t("commentNetworks")}`, ...PRIVATE_NETWORKS.map((cidr) => `  - cidr: ${cidr}`));
  return lines;
}

/** Returns the rest of the production profile: TLS, the expected traffic and alerts. */
function productionSection({ accounts, loss }: Answers, t: Translate): YamlLine[] {
  if (accounts !== "production") return [];
  return [
    "tls:", "  enabled: true", "  secret: rocketmq-tls", "  verify: true", "",
    "topics:", "- name: orders", "groups:", "- name: orders-readers", loss !== "trial" && "traffic: {perSecond: 40, size: 1Ki}", "",
    `# ${t("commentAlerts")}`, "metrics:", "  podMonitor: {enabled: true}", "  alerts: {enabled: true}",
  ];
}

/** Returns the values of a minimal trial cluster. It has two name servers to satisfy RMQ201; they can share a node. */
function trialSection({ loss }: Answers): YamlLine[] {
  return loss === "trial" ? ["namesrv:", "  replicas: 2", "  jvm: {heap: 128Mi}", "", "console:", "  enabled: false"] : [];
}
