// Reads the library's gettext PO files.
import { readFileSync } from "node:fs";
import { po } from "gettext-parser";

/** A Vite plugin that imports a `.po` file as a list of `[English, translation]`, without fuzzy or empty entries. */
export function catalogues() {
  return {
    name: "catalogues",
    load(id) {
      if (!id.endsWith(".po")) return null;
      const entries = Object.values(po.parse(readFileSync(id)).translations[""]);
      const usable = entries.filter(({ msgid, msgstr, comments }) => msgid && msgstr[0] && !comments?.flag?.includes("fuzzy"));
      return `export default ${JSON.stringify(usable.map(({ msgid, msgstr }) => [msgid, msgstr[0]]))}`;
    },
  };
}
