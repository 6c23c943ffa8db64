/** True in the build that packs the whole web UI into a single HTML file. */
declare const __ONE_FILE__: boolean;

/** The file stem, English name and Chinese name of each example. */
declare module "virtual:presets" {
  const names: readonly [string, string, string][];
  export default names;
}

/** The English templates of a gettext PO file, each with its translation. */
declare module "*.po" {
  const entries: readonly [string, string][];
  export default entries;
}
