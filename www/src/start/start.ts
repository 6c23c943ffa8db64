/** The screen with the questions, beside the map of the cluster that the answers lead to. */

import { button, h, uniqueId } from "../dom";
import { EngineError } from "../engine/engine";
import { Picture } from "../map/picture";
import { examplesIn } from "../nodes/examples";
import { VALUES, type Context } from "../page/context";
import { valuesFor } from "./answered";
import { needsLocalDisks, QUESTIONS, settled, type Answers } from "./questions";

export interface Exits {
  done(values: string): void;
  cancel(): void;
}

export class Start {
  readonly element: HTMLElement;
  readonly #answers: Answers;
  readonly #context: Context;
  readonly #picture: Picture;
  readonly #form: HTMLFormElement;
  readonly #domain: HTMLElement;
  readonly #whyLocal: HTMLElement;

  constructor(context: Context, answers: Answers, exits: Exits) {
    this.#answers = answers;
    this.#context = context;
    const { t, engine, language } = context;
    const title = uniqueId("start");
    const done = () => exits.done(valuesFor(answers, t));
    const submit = (event: Event) => {
      event.preventDefault();
      done();
    };
    this.#picture = new Picture(engine, language, done);
    this.#domain = this.#domainField();
    this.#whyLocal = h("p", { class: "quiet follow-up" }, t("startDataForced"));
    this.#form = h("form", { "aria-labelledby": title, on: { submit, change: () => void this.#show() } },
      ...QUESTIONS.map((question) => this.#question(question)),
      h("div", { class: "choosers" }, h("button", { type: "submit", class: "main" }, t("startGo")), button(t("cancel"), exits.cancel)));
    this.element = h("div", { class: "start-split", tabindex: -1 },
      h("div", { class: "questions" }, h("header", {}, h("h2", { id: title }, t("startTitle")), h("p", { class: "quiet" }, t("tagline"))), this.#form),
      h("section", { class: "map-view", "aria-label": t("tabMap") }, this.#picture.host));
    void this.#show();
  }

  /** Updates the controls and the map for the current answers. */
  async #show(): Promise<void> {
    const answers = settled(this.#answers);
    for (const radio of this.#form.querySelectorAll<HTMLInputElement>("[type=radio]")) {
      radio.checked = QUESTIONS.some(({ id }) => id === radio.name && answers[id] === radio.value);
      radio.disabled = radio.name === "data" && !radio.checked && needsLocalDisks(answers);
    }
    this.#whyLocal.hidden = !needsLocalDisks(answers);
    this.#domain.hidden = answers.clients !== "balancers";
    const text = valuesFor(answers, this.#context.t);
    try {
      await this.#picture.show({ cluster: { values: [{ name: VALUES, text }] }, examples: examplesIn(text) !== "" });
    } catch (error) {
      // The page reports a missing module, and a later request supersedes this one.
      if (!(error instanceof EngineError)) throw error;
    }
  }

  #question({ id, title, answers }: (typeof QUESTIONS)[number]): HTMLElement {
    const { t } = this.#context;
    const radios = answers.map(({ value, label }) => {
      const radio = h("input", { type: "radio", name: id, value, on: { change: () => Object.assign(this.#answers, { [id]: value }) } });
      return h("label", { class: "answer" }, radio, h("span", {}, t(label)));
    });
    return h("fieldset", {}, h("legend", {}, t(title)), ...radios, id === "clients" && this.#domain, id === "data" && this.#whyLocal);
  }

  #domainField(): HTMLElement {
    const { t } = this.#context;
    const id = uniqueId("domain");
    const input: HTMLInputElement = h("input", {
      id, type: "text", spellcheck: "false", autocapitalize: "off", "aria-describedby": `${id}-hint`,
      on: { input: () => (this.#answers.domain = input.value) },
    });
    input.value = this.#answers.domain;
    return h("div", { class: "follow-up" },
      h("span", { class: "choice" }, h("label", { for: id }, t("startDomain")), input), h("p", { class: "quiet", id: `${id}-hint` }, t("startDomainHint")));
  }
}
