//! The Pod labels and annotations that add a Pod to a service mesh.
//!
//! Sources: the documentation of Istio, Linkerd, Consul and Kuma on sidecar injection.

use std::collections::BTreeMap;

const ISTIO_INJECT: &str = "sidecar.istio.io/inject";
const ISTIO_REVISION: &str = "istio.io/rev";

/// The meshes' other keys. Each accepts only some of [`ENABLING_VALUES`].
const OTHER_KEYS: [&str; 4] = [
    "consul.hashicorp.com/connect-inject",
    "istio.io/dataplane-mode",
    "kuma.io/sidecar-injection",
    "linkerd.io/inject",
];

const ENABLING_VALUES: [&str; 7] = ["ambient", "enabled", "ingress", "on", "true", "y", "yes"];

/// Returns the key by which a Pod asks to join a mesh. Its namespace can also ask for that.
pub(crate) fn injection_request(
    labels: &BTreeMap<String, String>,
    annotations: &BTreeMap<String, String>,
) -> Option<&'static str> {
    // Istio prefers the label to the annotation, and both to the revision.
    match labels.get(ISTIO_INJECT).or(annotations.get(ISTIO_INJECT)) {
        Some(value) if is_enabling(value) => return Some(ISTIO_INJECT),
        None if labels.contains_key(ISTIO_REVISION) => return Some(ISTIO_REVISION),
        _ => {}
    }
    OTHER_KEYS.into_iter().find(|key| labels.get(*key).or(annotations.get(*key)).is_some_and(|text| is_enabling(text)))
}

fn is_enabling(value: &str) -> bool {
    ENABLING_VALUES.iter().any(|word| word.eq_ignore_ascii_case(value))
}
