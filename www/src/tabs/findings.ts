/** What is wrong with manifests, the worst first, each with a way to its line; and a way to what `rmq` mends. */

import { button, h, prose } from "../dom";
import type { Finding } from "../engine/protocol";
import { note } from "../notes/note";
import { reveal, type Context } from "../page/context";
import type { Result } from "../page/preview";
import { command } from "./parts";

type Stream = Extract<Result, { kind: "stream" }>;

const ORDER: readonly Finding["severity"][] = ["error", "warning", "info"];

/** What makes manifests of the files of a tool. */
const TOOLS = {
  helm: ["needsHelm", "helm template RELEASE CHART -f values.yaml"],
  kustomize: ["needsKustomize", "kubectl kustomize ."],
} as const;

/** Returns a note for each finding, or what silence means. */
export function findings(context: Context, found: readonly Finding[], { before, linted, changed }: Stream): HTMLElement[] {
  const { t, store } = context;
  const notes = ORDER.flatMap((severity) => found.filter((finding) => finding.severity === severity)).map((finding) => {
    const made = note(context, finding);
    const { line } = finding;
    if (line !== undefined) made.querySelector(".do")?.prepend(button(t("goTo", line), () => reveal(context, finding), { class: "link" }));
    return made;
  });
  if (linted.tool != null) return [...notes, h("p", {}, t(TOOLS[linted.tool][0])), command(context, TOOLS[linted.tool][1])];
  const isMended = changed !== null && changed.output !== before;
  return [
    ...(isMended ? [button(t("seeChanges"), () => store.update({ tab: "changes" }), { class: "link" })] : []),
    ...(linted.unseen ?? []).map((what) => h("p", { class: "unchecked" }, h("strong", {}, t("notChecked")), ...prose(what))),
    ...(notes.length > 0 ? notes : [h("p", {}, t(linted.seen === 0 ? "noRocketmq" : "noFaults"))]),
  ];
}
