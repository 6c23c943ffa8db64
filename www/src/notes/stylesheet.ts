/** The stylesheet for notes, shared by the document and the editors' shadow roots. */

import text from "./notes.css?raw";

export const NOTES_STYLESHEET = new CSSStyleSheet();
NOTES_STYLESHEET.replaceSync(text);
