/** The connection card: the name server addresses, hosts entries and ports that a client needs, and a port test. */

import { h } from "../dom";
import type { Reachability } from "../engine/protocol";
import type { MessageKey } from "../i18n/index";
import type { AppContext } from "../page/context";
import { commandBlock } from "./components";

/** Renders what a client needs to connect: name servers, gRPC endpoint, hosts entries, ports and a port test. */
export function connectionCard(context: AppContext, { nameServers, names, connections, grpc }: Reachability): HTMLElement[] {
  const all = grpc == null ? connections : [...connections, grpc];
  const endpoints = [...new Set(all.map(({ host, port }) => shellQuote(`${host}:${port}`)))];
  const ports = [...new Set(all.map(({ port }) => port))].sort((a, b) => a - b);
  const hostsEntries = names
    .filter(({ by: resolver }) => resolver === "hosts-file")
    .map(({ name, leadsTo: address }) => `${address} ${name}`);
  // The shell splits each `HOST:PORT` at its last colon.
  const portTest = `for end in ${endpoints.join(" ")}; do nc -zvw3 "\${end%:*}" "\${end##*:}"; done`;
  const sections: [MessageKey, string][] = [
    ["cardServers", nameServers.join(";")],
    ["cardGrpc", grpc == null ? "" : `${grpc.host}:${grpc.port}`],
    ["cardHosts", hostsEntries.join("\n")],
    ["cardPorts", ports.join(", ")],
    ["cardTest", endpoints.length === 0 ? "" : portTest],
  ];
  return sections.filter(([, text]) => text !== "").flatMap(([title, text]) => [h("h3", {}, context.t(title)), commandBlock(context, text)]);
}

/** Quotes a shell argument. Addresses come from untrusted manifests and can contain any character. */
function shellQuote(text: string): string {
  return /^[\w.:-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
