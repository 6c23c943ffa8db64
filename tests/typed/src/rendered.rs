//! Every object of the golden files survives a round trip through `serde_yaml` and its k8s-openapi type.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;

use super::KINDS;

/// Custom resources, for which k8s-openapi has no types.
const CUSTOM_KINDS: [&str; 3] = ["Certificate", "PodMonitor", "PrometheusRule"];

#[test]
fn every_rendered_field_exists_in_its_kubernetes_type() {
    let golden = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../data/golden"));
    let files = std::fs::read_dir(golden).unwrap().map(|entry| entry.unwrap().path());
    let (mut checked, mut skipped) = (0, BTreeSet::new());
    for file in files.filter(|file| file.extension().is_some_and(|extension| extension == "yaml")) {
        let text = std::fs::read_to_string(&file).unwrap();
        let is_only_comments = |document: &str| document.lines().all(|line| line.starts_with('#'));
        for document in text.split("\n---\n").filter(|document| !is_only_comments(document)) {
            let object: Value = serde_yaml::from_str(document).unwrap_or_else(|error| panic!("{error}\n{document}"));
            let has_field = |field: &str, value: &str| object[field] == *value;
            let Some(kind) =
                KINDS.iter().find(|kind| has_field("apiVersion", kind.api_version) && has_field("kind", kind.kind))
            else {
                skipped.insert(object["kind"].as_str().unwrap_or_default().to_owned());
                continue;
            };
            let parsed = (kind.round_trip)(document).unwrap_or_else(|error| panic!("{error}\n{document}"));
            assert_eq!(parsed, object, "{}", file.display());
            checked += 1;
        }
    }
    assert!(checked > 300, "{checked} objects");
    assert!(skipped.iter().eq(CUSTOM_KINDS), "{skipped:?}");
}
