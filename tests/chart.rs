//! Checks of charts/rocketmq that need no Helm. `cargo xtask test helm-chart` tests the chart with Helm 3 and 4.

#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

use std::path::Path;

use rmq::diagnostic::source::Sources;
use rmq::values;

fn chart_dir() -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("charts/rocketmq")
}

fn read_top_level_value(file: &str, key: &str) -> String {
    let text = std::fs::read_to_string(chart_dir().join(file)).unwrap();
    let line = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(": ")).map(str::to_owned);
    line.unwrap_or_default().trim_matches('"').to_owned()
}

#[test]
fn chart_versions_match_rmq_and_the_default_rocketmq_version() {
    let default = values::load(&Sources::new(), &[]).value.unwrap().values.version.clone();
    assert_eq!(read_top_level_value("Chart.yaml", "version"), env!("CARGO_PKG_VERSION"));
    assert_eq!(read_top_level_value("Chart.yaml", "appVersion"), default);
    assert_eq!(read_top_level_value("values.yaml", "version"), default);
}

#[test]
fn the_chart_contains_no_plugin_manifest() {
    let mut dirs = vec![chart_dir()];
    while let Some(dir) = dirs.pop() {
        for entry in std::fs::read_dir(dir).unwrap() {
            let path = entry.unwrap().path();
            // Helm treats the first `plugin.yaml` in an archive as the plugin's manifest.
            assert!(path.file_name().unwrap() != "plugin.yaml", "{}", path.display());
            if path.is_dir() {
                dirs.push(path);
            }
        }
    }
}
