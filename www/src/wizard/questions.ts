/** The questions of the setup wizard ("Start from questions"). */

import type { MessageKey } from "../i18n/index";
import { EXAMPLE_DOMAIN } from "../nodes/examples";

/** The answers to the setup wizard's multiple-choice questions. */
export interface RadioAnswers {
  /** Whether a node failure may lose messages. `trial` is a minimal cluster for one machine. */
  loss: "no" | "yes" | "trial";
  /** Whether the Pods are spread across three availability zones. */
  zones: "none" | "three";
  /** How clients connect: from inside Kubernetes, through node ports, or through load balancers. */
  clients: "inside" | "nodes" | "balancers";
  /** Where brokers store messages: in PVCs of the default StorageClass, or on local disks. */
  data: "claim" | "local";
  /** The client protocol: `classic` is Remoting only, and `any` adds a proxy for gRPC clients. */
  library: "classic" | "any";
  /** The ACL users: the default one, your own, or no ACL. `production` also adds TLS, a client list, expected traffic and alerts. */
  accounts: "app" | "yes" | "production" | "no";
}

export interface Answers extends RadioAnswers {
  /** The ExternalDNS domain of the load balancers; empty without ExternalDNS. */
  domain: string;
}

export const DEFAULT_ANSWERS: Readonly<Answers> = {
  loss: "no", zones: "none", clients: "inside", data: "claim", library: "classic", accounts: "app", domain: EXAMPLE_DOMAIN,
};

interface Question<K extends keyof RadioAnswers> {
  id: K;
  title: MessageKey;
  answers: readonly { value: RadioAnswers[K]; label: MessageKey }[];
}

export const QUESTIONS: readonly [
  Question<"loss">, Question<"zones">, Question<"clients">, Question<"data">, Question<"library">, Question<"accounts">,
] = [
  {
    id: "loss",
    title: "startLoss",
    answers: [
      { value: "no", label: "startLossNo" },
      { value: "yes", label: "startLossYes" },
      { value: "trial", label: "startLossTrial" },
    ],
  },
  {
    id: "zones",
    title: "startZones",
    answers: [
      { value: "none", label: "startZonesNo" },
      { value: "three", label: "startZonesThree" },
    ],
  },
  {
    id: "clients",
    title: "startClients",
    answers: [
      { value: "inside", label: "startClientsInside" },
      { value: "nodes", label: "startClientsNodes" },
      { value: "balancers", label: "startClientsBalancers" },
    ],
  },
  {
    id: "data",
    title: "startData",
    answers: [
      { value: "claim", label: "startDataClaim" },
      { value: "local", label: "startDataLocal" },
    ],
  },
  {
    id: "library",
    title: "startLibrary",
    answers: [
      { value: "classic", label: "startLibraryClassic" },
      { value: "any", label: "startLibraryAny" },
    ],
  },
  {
    id: "accounts",
    title: "startAccounts",
    answers: [
      { value: "app", label: "startAccountsApp" },
      { value: "yes", label: "startAccountsYes" },
      { value: "production", label: "startAccountsProduction" },
      { value: "no", label: "startAccountsNo" },
    ],
  },
];

/**
 * Returns true if the answers need local disks.
 *
 * A broker that advertises the address of a node must stay on that node, and only a local volume pins it (RMQ501).
 */
export function needsLocalDisks({ clients }: Answers): boolean {
  return clients === "nodes";
}

/** Returns true if the user accepts message loss, and so gets a single broker that cannot be spread across zones. */
export function isStandalone({ loss }: Answers): boolean {
  return loss !== "no";
}

/** Returns the wizard's answers, with local disks if brokers advertise node addresses, and no zones for one broker. */
export function applyConstraints(answers: Answers): Answers {
  return { ...answers, data: needsLocalDisks(answers) ? "local" : answers.data, zones: isStandalone(answers) ? "none" : answers.zones };
}
