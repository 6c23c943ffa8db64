//! Reimplements Prometheus's Pod discovery (`discovery/kubernetes/pod.go`), which the Debian build omits.

use anyhow::Result;
use serde_json::{Map, Value, json};

use crate::control_plane::client::Client;

/// Returns a target for each port of each container in a namespace, for `http_sd_configs`.
pub fn scrape_targets(client: &Client, namespace: &str) -> Result<Value> {
    let pods = client.list("v1", "Pod", Some(namespace))?;
    Ok(pods.iter().filter(|pod| pod["status"]["podIP"].is_string()).flat_map(pod_targets).collect())
}

/// Returns a scrape target for each container port of a Pod, with the `__meta_kubernetes_*` labels of Pod discovery.
fn pod_targets(pod: &Value) -> Vec<Value> {
    let pod_labels = discovery_labels(pod);
    let address = pod["status"]["podIP"].as_str().unwrap_or_default();
    let mut targets = Vec::new();
    for container in pod["spec"]["containers"].as_array().into_iter().flatten() {
        for port in container["ports"].as_array().into_iter().flatten() {
            let mut labels = pod_labels.clone();
            labels.insert("__meta_kubernetes_pod_container_name".to_owned(), container["name"].clone());
            labels.insert("__meta_kubernetes_pod_container_port_name".to_owned(), port["name"].clone());
            targets.push(json!({"targets": [format!("{address}:{}", port["containerPort"])], "labels": labels}));
        }
    }
    targets
}

/// Returns the `__meta_kubernetes_*` labels that all targets of a Pod share.
fn discovery_labels(pod: &Value) -> Map<String, Value> {
    let (metadata, status) = (&pod["metadata"], &pod["status"]);
    let conditions = status["conditions"].as_array().into_iter().flatten();
    let ready = conditions.filter(|condition| condition["type"] == "Ready").find_map(|ready| ready["status"].as_str());
    let mut labels = Map::new();
    let mut add_label = |name: &str, value: &Value| {
        labels.insert(format!("__meta_kubernetes_{name}"), json!(value.as_str().unwrap_or_default()));
    };
    add_label("namespace", &metadata["namespace"]);
    add_label("pod_name", &metadata["name"]);
    add_label("pod_phase", &status["phase"]);
    add_label("pod_ready", &json!(ready.unwrap_or("unknown").to_lowercase()));
    for (key, value) in metadata["labels"].as_object().into_iter().flatten() {
        let name = sanitize_label_name(key);
        add_label(&format!("pod_label_{name}"), value);
        add_label(&format!("pod_labelpresent_{name}"), &json!("true"));
    }
    labels
}

/// Converts a Kubernetes label name into a valid Prometheus label name.
pub fn sanitize_label_name(label: &str) -> String {
    label.chars().map(|c| if c.is_ascii_alphanumeric() { c } else { '_' }).collect()
}
