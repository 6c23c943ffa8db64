/** Hosts file entries that resolve the broker names on machines outside Kubernetes. */

import { checkbox, fill, h, select } from "../../dom";
import type { Choices } from "../../engine/protocol";
import { clusterOf, type Context } from "../../page/context";
import type { Preview } from "../../page/preview";
import { additionalFindings, OutputView } from "../components";
import type { TabView } from "../tab";

const ID = "hosts";

export class HostsView implements TabView {
  readonly element = h("div", { class: "column" });
  readonly #context: Context;
  readonly #controls = h("div", { class: "choosers" });
  readonly #output: OutputView;

  constructor(context: Context) {
    this.#context = context;
    this.#output = new OutputView(context);
    this.element.append(this.#controls, this.#output.element);
  }

  async show(preview: Preview): Promise<void> {
    const { engine, store, t } = this.#context;
    if (!this.#controls.hasChildNodes()) this.#renderControls((await engine.run("choices", {})) as Choices);
    const request = { cluster: clusterOf(preview.state), os: store.option(ID, "os", "linux"), block: store.option(ID, "block", "") === "yes" };
    const response = await engine.run("hosts", request, ID);
    this.#output.show(response.output, t("hostsFile"), "hosts", additionalFindings(response.diagnostics, preview.findings), "plain");
  }

  destroy(): void {
    this.#output.destroy();
  }

  #renderControls({ systems }: Choices): void {
    const { t, store } = this.#context;
    const options = systems.map((system) => ({ value: system, label: system }));
    fill(this.#controls,
      select(t("system"), options, store.option(ID, "os", "linux"), (value) => store.setOption(ID, "os", value)),
      checkbox(t("block"), store.option(ID, "block", "") === "yes", (on) => store.setOption(ID, "block", on ? "yes" : "")));
  }
}
