//! Fills in the alerts and the Grafana dashboard of `templates/monitoring/`.
//!
//! **Invariant:** every series exists in a live scrape of RocketMQ 5.5.0, which the `alerts` scenario verifies. Every
//! query selects one cluster, because one Prometheus monitors many.
//!
//! Observed properties and limits of the built-in metrics:
//! - `node_id` is the name of the broker group. Only `pod` distinguishes its replicas.
//! - No series identifies the master. As a workaround, the variable `masters` uses the POP buffer scan
//!   counter, which increases only on a master (ten times a second, even without clients).
//! - No series shows whether a replica is in sync. Pod readiness does, and the PodMonitor adds it to `up` as the label
//!   `ready`.
//! - A consumer group without connected consumers has no series at all, regardless of its lag.
//! - Slaves also report consumer lag, from offsets that are up to ten seconds old, so only the master's series count.
//! - `rocketmq_storage_size_bytes` is the usage of the whole file system, and no series gives its capacity.
//! - A proxy has one series, `rocketmq_proxy_up`, which is always 1.
//! - Controller series have no prefix (`role`, `request_total`), and `role` does not identify the leader.

mod variables;

use minijinja::{Value, context};
use serde_json::Value as Json;

use super::patch::parse_without_locations;
use crate::cluster::Cluster;
use crate::embedded::{EmbeddedText, embed};
use crate::yaml::Node;
use variables::Variables;

const ALERTS: EmbeddedText = embed!("templates/monitoring/alerts.yaml");
const DASHBOARD: EmbeddedText = embed!("templates/monitoring/dashboard.json");

/// Returns the template context of each alerting rule.
pub(super) fn alerts(cluster: &Cluster) -> Vec<Value> {
    let (mut variables, mut alerts) = (Variables::new(cluster), Vec::new());
    for entry in parse_without_locations(ALERTS.text()).as_ref().and_then(Node::as_sequence).unwrap_or_default() {
        let per_group = entry.items("forEachGroup");
        if per_group.is_empty() {
            alerts.extend(alert(entry, &variables, ""));
            continue;
        }
        for group in &cluster.groups {
            let name = group.broker_name.as_str();
            variables.set("group", &name);
            variables.set("statefulSet", &group.stateful_set);
            alerts.extend(per_group.iter().filter_map(|entry| alert(entry, &variables, name)));
        }
    }
    alerts
}

fn alert(entry: &Node, variables: &Variables, group: &str) -> Option<Value> {
    let field = |key| variables.expand(entry.get(key)?.as_str()?);
    Some(context! {
        name => field("name")?,
        severity => field("severity")?,
        lasts => field("for")?,
        query => field("query")?,
        summary => field("summary")?,
        summary_zh => field("summaryZh")?,
        command => field("command")?,
        group,
    })
}

/// Returns the dashboard as JSON, without the panels that use an undefined variable.
pub(super) fn dashboard(cluster: &Cluster) -> String {
    let variables = Variables::new(cluster);
    let mut dashboard: Json = serde_json::from_str(DASHBOARD.text()).unwrap_or_default();
    for field in dashboard.as_object_mut().into_iter().flat_map(|fields| fields.values_mut()) {
        match field {
            Json::Array(items) => items.retain_mut(|item| expand_strings(item, &variables).is_some()),
            _ => _ = expand_strings(field, &variables),
        }
    }
    format!("{dashboard:#}\n")
}

fn expand_strings(value: &mut Json, variables: &Variables) -> Option<()> {
    match value {
        Json::String(text) => *text = variables.expand(text)?,
        Json::Array(items) => items.iter_mut().try_for_each(|item| expand_strings(item, variables))?,
        Json::Object(fields) => fields.values_mut().try_for_each(|field| expand_strings(field, variables))?,
        _ => {}
    }
    Some(())
}
