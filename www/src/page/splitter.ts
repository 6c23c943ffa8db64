/** The divider between the two panes. It can be dragged, or moved with the arrow keys. */

import { h } from "../dom";

const MIN_PANE_WIDTH_PX = 320;
const MAX_PANE_WIDTH_PX = 960;
const INITIAL_PANE_WIDTH_PX = 472;
const ARROW_KEY_STEP_PX = 24;

/** Creates the divider, which sets the width of the left pane. */
export function createSplitter(label: string): HTMLElement {
  let width = INITIAL_PANE_WIDTH_PX;
  const splitter = h("div", { class: "grip", role: "separator", tabindex: 0, "aria-orientation": "vertical", "aria-label": label, "aria-valuemin": MIN_PANE_WIDTH_PX, "aria-valuemax": MAX_PANE_WIDTH_PX });
  const setWidth = (requested: number) => {
    width = Math.min(Math.max(requested, MIN_PANE_WIDTH_PX), MAX_PANE_WIDTH_PX);
    splitter.setAttribute("aria-valuenow", String(width));
    splitter.parentElement?.style.setProperty("--left", `${width}px`);
  };
  splitter.setAttribute("aria-valuenow", String(width));
  splitter.addEventListener("pointerdown", (event) => splitter.setPointerCapture(event.pointerId));
  splitter.addEventListener("pointermove", (event) => {
    if (splitter.hasPointerCapture(event.pointerId)) setWidth(event.clientX);
  });
  splitter.addEventListener("keydown", (event) => {
    const delta = { ArrowLeft: -ARROW_KEY_STEP_PX, ArrowRight: ARROW_KEY_STEP_PX }[event.key];
    if (delta === undefined) return;
    event.preventDefault();
    setWidth(width + delta);
  });
  return splitter;
}
