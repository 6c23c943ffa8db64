/** The banner that reports the status of the WebAssembly module. */

import { button, fill, h } from "../dom";
import type { Health } from "../engine/engine";
import type { Context } from "./context";

/** Returns a banner with the WebAssembly module's loading or failure status, or null if the module is ready. */
export function healthNotice(context: Context, health: Health, retry: () => void): HTMLElement | null {
  const { t } = context;
  if (!("why" in health)) return health.state === "ready" ? null : h("p", { class: "loading", role: "status" }, t("loading"));
  const text = health.state === "restarted" ? t("restarted", health.why) : t("unavailable", health.why);
  const isBlockedByCsp = health.state !== "restarted" && /unsafe-eval|Content Security Policy|\bCSP\b/i.test(health.why);
  const box = h("div", { class: "notice grave", role: "alert" });
  fill(box, h("p", {}, text), isBlockedByCsp ? h("p", {}, t("unavailableCsp")) : null,
    health.state === "restarted" ? null : button(t("retry"), retry));
  return box;
}
