/** Lists the findings of manifests by severity, with links to their lines and to the Diff tab. */

import { button, h, prose } from "../dom";
import type { Finding } from "../engine/protocol";
import { renderNote } from "../notes/note";
import { reveal, type Context } from "../page/context";
import type { PreviewResult } from "../page/preview";
import { commandBlock } from "./components";

type PostRenderPreview = Extract<PreviewResult, { kind: "stream" }>;

const SEVERITY_ORDER: readonly Finding["severity"][] = ["error", "warning", "info"];

/** For input that Helm or Kustomize must render first: the key of a hint message, and the command to run. */
const TOOLS = {
  helm: ["needsHelm", "helm template RELEASE CHART -f values.yaml"],
  kustomize: ["needsKustomize", "kubectl kustomize ."],
} as const;

/** Returns a note for each finding. Without findings, says whether anything was checked. */
export function renderFindings(context: Context, findings: readonly Finding[], { before, linted, changed }: PostRenderPreview): HTMLElement[] {
  const { t, store } = context;
  const notes = SEVERITY_ORDER.flatMap((severity) => findings.filter((finding) => finding.severity === severity)).map((finding) => {
    const note = renderNote(context, finding);
    const { line } = finding;
    if (line !== undefined) note.querySelector(".do")?.prepend(button(t("goTo", line), () => reveal(context, finding), { class: "link" }));
    return note;
  });
  if (linted.tool != null) return [...notes, h("p", {}, t(TOOLS[linted.tool][0])), commandBlock(context, TOOLS[linted.tool][1])];
  const isChanged = changed !== null && changed.output !== before;
  return [
    ...(isChanged ? [button(t("seeChanges"), () => store.update({ tab: "changes" }), { class: "link" })] : []),
    ...(linted.unseen ?? []).map((reason) => h("p", { class: "unchecked" }, h("strong", {}, t("notChecked")), ...prose(reason))),
    ...(notes.length > 0 ? notes : [h("p", {}, t(linted.seen === 0 ? "noRocketmq" : "lintClean"))]),
  ];
}
