/** Entry point. The state comes from the link, else from the last visit, else from the opening example. */

import { languageOf } from "./i18n/index";
import { Page } from "./page/page";
import { opening } from "./start/opening";
import { Session } from "./state/session";
import { loadPreferences } from "./state/storage";

const root = document.getElementById("page");
const preferences = loadPreferences();
if (root !== null) new Page(root, new Session(opening(languageOf(preferences))), preferences);
