/** Entry point. The state comes from the share link, else from local storage, else from the initial example. */

import { resolveLanguage } from "./i18n/index";
import { Page } from "./page/page";
import { initialState } from "./state/initial";
import { Session } from "./state/session";
import { loadPreferences } from "./state/storage";

const root = document.getElementById("page");
const preferences = loadPreferences();
if (root !== null) new Page(root, new Session(initialState(resolveLanguage(preferences))), preferences);
