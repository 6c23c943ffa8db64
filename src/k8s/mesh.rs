//! The Pod labels and annotations that add a Pod to a service mesh.
//!
//! Sources: the documentation of Istio, Linkerd, Consul and Kuma on sidecar injection.

use std::collections::BTreeMap;

use serde_json::Value;

use super::json::Lookup;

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

/// A label or annotation that keeps a Pod out of a mesh which its namespace enables.
pub(crate) struct OptOut {
    /// `labels` or `annotations`.
    pub(crate) field: &'static str,
    pub(crate) key: &'static str,
    pub(crate) value: &'static str,
}

pub(crate) const OPT_OUTS: [OptOut; 3] = [
    OptOut { field: "labels", key: ISTIO_INJECT, value: "false" },
    OptOut { field: "labels", key: "istio.io/dataplane-mode", value: "none" },
    OptOut { field: "annotations", key: "linkerd.io/inject", value: "disabled" },
];

/// Adds the opt-outs of the meshes about which the Pod's metadata says nothing.
pub(crate) fn opt_out(labels: &mut BTreeMap<String, String>, annotations: &mut BTreeMap<String, String>) {
    for OptOut { field, key, value } in OPT_OUTS {
        let has_revision = key == ISTIO_INJECT && labels.contains_key(ISTIO_REVISION);
        if !labels.contains_key(key) && !annotations.contains_key(key) && !has_revision {
            let map = if field == "labels" { &mut *labels } else { &mut *annotations };
            map.insert(key.to_owned(), value.to_owned());
        }
    }
}

/// Returns true if Istio or Linkerd has added a running Pod to its mesh.
pub(crate) fn is_member(pod: &Value) -> bool {
    let mut containers = pod.items("spec.containers").iter().chain(pod.items("spec.initContainers"));
    containers.any(|container| matches!(container.text("name"), Some("istio-proxy" | "linkerd-proxy")))
        || pod.annotation("ambient.istio.io/redirection") == Some("enabled")
}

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
