/** The interfaces that each result tab implements. */

import type { MessageKey } from "../i18n/index";
import type { AppContext } from "../page/context";
import type { Preview } from "../page/preview";
import type { Mode } from "../state/state";

/** Describes a result tab: the mode in which it appears, and how to create its view. */
export interface Tab {
  id: string;
  title: MessageKey;
  mode: Mode | "both";
  /** Whether the tab is styled as the primary action. */
  isPrimary?: boolean;
  /** The number to show next to the tab's title. */
  count?(preview: Preview): number | null;
  create(context: AppContext): TabView;
}

export interface TabView {
  element: HTMLElement;
  /** Shows a preview that has a result. Resolves when the view is up to date. */
  show(preview: Preview): void | Promise<void>;
  destroy?(): void;
}
