/** True in the build that packs the whole web UI into a single HTML file. */
declare const __ONE_FILE__: boolean;

/** The file stem, English name and Chinese name of each example. */
declare module "virtual:presets" {
  const names: readonly [string, string, string][];
  export default names;
}
