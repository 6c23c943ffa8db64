/** The banner that reports the status of the WebAssembly module. */

import { button, setChildren, h } from "../dom";
import type { EngineStatus } from "../engine/engine";
import type { AppContext } from "./context";

/** Returns a banner with the WebAssembly module's loading or failure status, or null if the module is ready. */
export function engineStatusBanner(context: AppContext, status: EngineStatus, retry: () => void): HTMLElement | null {
  const { t } = context;
  if (!("detail" in status)) return status.state === "ready" ? null : h("p", { class: "loading", role: "status" }, t("loading"));
  const text = status.state === "restarted" ? t("restarted", status.detail) : t("unavailable", status.detail);
  const isBlockedByCsp = status.state !== "restarted" && /unsafe-eval|Content Security Policy|\bCSP\b/i.test(status.detail);
  const box = h("div", { class: "notice grave", role: "alert" });
  setChildren(box, h("p", {}, text), isBlockedByCsp ? h("p", {}, t("unavailableCsp")) : null,
    status.state === "restarted" ? null : button(t("retry"), retry));
  return box;
}
