/** The "Where to get rmq" dialog. No binaries are published, so it shows how to install from a Git checkout. */

import { h, renderInlineCode } from "../dom";
import type { MessageKey } from "../i18n/index";
import type { AppContext } from "../page/context";
import { showModal } from "../rules/dialog";
import { commandBlock } from "./components";

/** The steps of the dialog. Each has a message and the shell commands to run. */
const STEPS: readonly (readonly [MessageKey, string])[] = [
  ["getPlugins", "cargo xtask install\nkubectl rmq version"],
  ["getUninstall", "cargo xtask uninstall"],
  ["getNative", "cargo install --path . --locked\nrmq version"],
  ["getNativeHelm", "mkdir -p ~/.local/share/rmq/helm4\ncp -R packaging/helm-4 ~/.local/share/rmq/helm4"],
];

export function showInstallDialog(context: AppContext): void {
  const { t } = context;
  const steps = STEPS.flatMap(([description, text]) => [h("p", {}, ...renderInlineCode(t(description))), commandBlock(context, text)]);
  showModal(context, t("whereToGet"), h("div", {}, h("h2", {}, t("whereToGet")), h("p", {}, ...renderInlineCode(t("getCheckout"))), ...steps));
}
