/** The banner that reports the status of the WebAssembly module. */

import { button, h } from "../dom";
import type { EngineStatus } from "../engine/engine";
import type { AppContext } from "./context";

/** Returns a banner with the WebAssembly module's loading or failure status, or null if the module is ready. */
export function engineStatusBanner(context: AppContext, status: EngineStatus, retry: () => void): HTMLElement | null {
  const { t } = context;
  if (!("detail" in status)) {
    return status.state === "ready" ? null : h("p", { class: "loading", role: "status" }, t("loading"));
  }
  const alertAttributes = { class: "notice grave", role: "alert" };
  if (status.state === "restarted") return h("div", alertAttributes, h("p", {}, t("restarted", status.detail)));
  const isBlockedByCsp = /unsafe-eval|Content Security Policy|\bCSP\b/i.test(status.detail);
  return h("div", alertAttributes,
    h("p", {}, t("unavailable", status.detail)),
    isBlockedByCsp && h("p", {}, t("unavailableCsp")),
    button(t("retry"), retry));
}
