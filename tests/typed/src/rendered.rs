//! All that the examples render, read by `serde_yaml` into the types of k8s-openapi.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;

use super::KINDS;

/// Kinds of others than Kubernetes itself.
const OTHERS: [&str; 3] = ["Certificate", "PodMonitor", "PrometheusRule"];

#[test]
fn every_field_that_we_render_has_a_type_that_takes_it() {
    let golden = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../data/golden"));
    let files = std::fs::read_dir(golden).unwrap().map(|entry| entry.unwrap().path());
    let (mut read, mut passed_by) = (0, BTreeSet::new());
    for file in files.filter(|file| file.extension().is_some_and(|ending| ending == "yaml")) {
        let text = std::fs::read_to_string(&file).unwrap();
        for document in text.split("\n---\n").filter(|document| document.lines().any(|line| !line.starts_with('#'))) {
            let object: Value = serde_yaml::from_str(document).unwrap_or_else(|why| panic!("{why}\n{document}"));
            let is = |field: &str, value: &str| object[field] == *value;
            let Some(kind) = KINDS.iter().find(|known| is("apiVersion", known.api_version) && is("kind", known.kind))
            else {
                passed_by.insert(object["kind"].as_str().unwrap_or_default().to_owned());
                continue;
            };
            let taken = (kind.take)(document).unwrap_or_else(|why| panic!("{why}\n{document}"));
            assert_eq!(taken, object, "{}", file.display());
            read += 1;
        }
    }
    assert!(read > 300, "{read} objects");
    assert!(passed_by.iter().eq(OTHERS), "{passed_by:?}");
}
