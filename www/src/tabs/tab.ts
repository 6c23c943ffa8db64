/** The interfaces that each result tab implements. */

import type { MessageKey } from "../i18n/index";
import type { Context } from "../page/context";
import type { Preview } from "../page/preview";
import type { Mode } from "../state/state";

export interface Tab {
  id: string;
  title: MessageKey;
  mode: Mode | "both";
  /** Whether the tab is styled as the primary action. */
  isMain?: boolean;
  /** The number to show next to the tab's title. */
  count?(preview: Preview): number | null;
  make(context: Context): TabView;
}

export interface TabView {
  element: HTMLElement;
  /** Shows a preview that has a result. Resolves when the view is up to date. */
  show(preview: Preview): void | Promise<void>;
  destroy?(): void;
}
