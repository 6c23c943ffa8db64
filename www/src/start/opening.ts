/** The state of a first visit: a cluster whose brokers advertise names, so that it has a CoreDNS snippet. */

import { translator } from "../i18n/index";
import { exampleNodes } from "../nodes/examples";
import { INITIAL, type Language, type State } from "../state/state";

export function opening(language: Language): State {
  const t = translator(language);
  const values = `# ${t("openingCluster")}
mode: controller
version: 5.5.0

# ${t("openingNodes")}
nodes:
${exampleNodes(3).map(({ name, address }) => `- name: ${name}\n  address: ${address}\n`).join("")}
# ${t("openingNames")}
external:
  type: nodePort
  advertise: name

broker:
  persistence:
    type: local
`;
  return { ...INITIAL, values, baseline: { text: values, origin: "example" } };
}
