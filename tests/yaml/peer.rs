//! Shows why rmq does not parse users' manifests with `serde_yaml`.
//!
//! That crate is archived, and reads YAML 1.2 with parts of 1.1. For some input it silently returns other values than
//! Kubernetes does.

use serde_json::Value as Json;
use support::yaml_oracle::is_same_json;

use crate::reading::kubernetes_result;

/// How `serde_yaml` parses the cases that Kubernetes accepts.
#[derive(Default)]
struct ComparisonCounts {
    /// The number of cases with the same values as in Kubernetes.
    same: usize,
    /// The names of the cases with different values.
    different: Vec<&'static str>,
    /// The number of cases that `serde_yaml` rejects.
    rejected: usize,
}

#[test]
fn serde_yaml_silently_disagrees_with_kubernetes() {
    let mut counts = ComparisonCounts::default();
    for case in crate::cases() {
        let oracle_result = kubernetes_result(case);
        // Compare only the cases in which Kubernetes reads at least one document.
        if oracle_result.error.is_some() || oracle_result.documents.is_empty() {
            continue;
        }
        let parsed: Result<Vec<Json>, _> =
            oracle_result.documents.iter().map(|text| serde_json::from_str(text)).collect();
        // The cases with deep nesting exceed the depth limit of serde_json too.
        let Ok(expected) = parsed else { continue };
        let Some(actual) = parse_with_serde_yaml(&case.text) else {
            counts.rejected += 1;
            continue;
        };
        let is_same = actual.len() == expected.len() && actual.iter().zip(&expected).all(|(a, b)| is_same_json(a, b));
        if is_same {
            counts.same += 1;
        } else {
            counts.different.push(&case.name);
        }
    }
    assert_eq!((counts.same, counts.rejected, counts.different.len()), (84, 18, 31), "same, rejected, different");
    for case in ["bool", "octal", "merge"] {
        assert!(
            counts.different.contains(&case),
            "serde_yaml now reads {case} as Kubernetes does: {:?}",
            counts.different
        );
    }
}

/// Parses every non-null document with `serde_yaml`.
fn parse_with_serde_yaml(text: &str) -> Option<Vec<Json>> {
    let documents = crate::split_documents(text).map(|document| serde_yaml::from_str::<Json>(document).ok());
    let values = documents.collect::<Option<Vec<Json>>>()?;
    Some(values.into_iter().filter(|value| !value.is_null()).collect())
}
