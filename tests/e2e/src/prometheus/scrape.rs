//! Translates a `PodMonitor` as the Prometheus Operator does (`pkg/prometheus/promcfg.go`, `generatePodMonitorConfig`).
//!
//! An unsupported field is an error.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use anyhow::{Context, Result};
use serde::Deserialize;
use serde_json::{Value, json};

use super::discovery::sanitize_label_name;

/// The supported fields of a `PodMonitor`'s `spec`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct PodMonitor {
    selector: Selector,
    pod_metrics_endpoints: Vec<Endpoint>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Selector {
    match_labels: BTreeMap<String, String>,
}

/// An entry of `podMetricsEndpoints`. `port` is the name of a container port.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Endpoint {
    port: String,
    interval: String,
    #[serde(default)]
    relabelings: Vec<Relabeling>,
    #[serde(default)]
    metric_relabelings: Vec<Relabeling>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Relabeling {
    source_labels: Option<Vec<String>>,
    target_label: Option<String>,
    action: Option<String>,
    regex: Option<String>,
}

/// Returns the scrape configs of every `PodMonitor` in `objects`, with HTTP service discovery at `discovery_address`.
pub fn scrape_configs(objects: &[Value], discovery_address: SocketAddr) -> Result<Vec<Value>> {
    let mut jobs = Vec::new();
    for object in objects.iter().filter(|object| object["kind"] == "PodMonitor") {
        let monitor = PodMonitor::deserialize(&object["spec"]).context("a PodMonitor that nobody translates")?;
        let namespace = object["metadata"]["namespace"].as_str().context("a PodMonitor without namespace")?;
        let name = object["metadata"]["name"].as_str().context("a PodMonitor without name")?;
        for (index, endpoint) in monitor.pod_metrics_endpoints.iter().enumerate() {
            let relabelings = relabel_configs(&monitor.selector, endpoint, &format!("{namespace}/{name}"));
            jobs.push(json!({
                "job_name": format!("podMonitor/{namespace}/{name}/{index}"),
                "http_sd_configs": [{"url": format!("http://{discovery_address}/pods/{namespace}"), "refresh_interval": "1s"}],
                "scrape_interval": endpoint.interval,
                "scrape_timeout": endpoint.interval,
                "relabel_configs": relabelings,
                "metric_relabel_configs": endpoint.metric_relabelings.iter().map(to_relabel_config).collect::<Vec<_>>(),
            }));
        }
    }
    Ok(jobs)
}

/// Returns the relabeling rules that keep only the selected Pods and port, and that set the standard target labels.
/// The endpoint's own `relabelings` come last.
fn relabel_configs(selector: &Selector, endpoint: &Endpoint, job: &str) -> Vec<Value> {
    let keep = |labels: &[String], regex: &str| json!({"action": "keep", "source_labels": labels, "regex": regex});
    let copy = |from: &str, to: &str| json!({"source_labels": [from], "target_label": to});
    let phase =
        json!({"action": "drop", "source_labels": ["__meta_kubernetes_pod_phase"], "regex": "(Failed|Succeeded)"});
    let mut configs = vec![phase];
    for (key, value) in &selector.match_labels {
        let name = sanitize_label_name(key);
        let labels = ["label", "labelpresent"].map(|kind| format!("__meta_kubernetes_pod_{kind}_{name}"));
        // Prometheus joins the values of the source labels with `;`.
        configs.push(keep(&labels, &format!("({value});true")));
    }
    configs.push(keep(&["__meta_kubernetes_pod_container_port_name".to_owned()], &endpoint.port));
    configs.extend([
        copy("__meta_kubernetes_namespace", "namespace"),
        copy("__meta_kubernetes_pod_container_name", "container"),
        copy("__meta_kubernetes_pod_name", "pod"),
        json!({"target_label": "job", "replacement": job}),
        json!({"target_label": "endpoint", "replacement": endpoint.port}),
    ]);
    configs.extend(endpoint.relabelings.iter().map(to_relabel_config));
    configs
}

/// Converts a relabeling to Prometheus's snake-case field names.
fn to_relabel_config(relabeling: &Relabeling) -> Value {
    let mut config = serde_json::Map::new();
    let Relabeling { source_labels, target_label, action, regex } = relabeling;
    if let Some(labels) = source_labels {
        config.insert("source_labels".to_owned(), json!(labels));
    }
    for (key, field) in [("target_label", target_label), ("action", action), ("regex", regex)] {
        if let Some(value) = field {
            config.insert(key.to_owned(), json!(value));
        }
    }
    config.into()
}
