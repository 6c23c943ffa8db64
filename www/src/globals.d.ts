/** True in the single-file build. */
declare const __ONE_FILE__: boolean;

/** The file stem, English name and Chinese name of each example. */
declare module "virtual:presets" {
  const names: readonly [string, string, string][];
  export default names;
}
