//! Alerts, a Grafana dashboard or a `PodMonitor` for metrics that are not served or not scraped.
//!
//! Sources:
//! - Prometheus Operator, `pkg/prometheus/promcfg.go`: the labels of a scraped Pod.

use super::{ModelCheck, Rule};
use crate::cluster::{Cluster, Fact, Metrics};
use crate::diagnostic::{Code, Diagnostics, msg};

pub(crate) const CODE: Code = Code { number: 409, name: "monitoring-without-metrics" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model: Some(ModelCheck::Values(check_values, "what watches a cluster can stand in other manifests")),
    manifests: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let monitoring = &cluster.monitoring;
    let (pod_monitor, alerts, dashboard) = (&monitoring.pod_monitor, &monitoring.alerts, &monitoring.dashboard);
    let consumers = [(alerts.with(alerts.enabled), "alerts"), (dashboard.with(dashboard.enabled), "the dashboard")];
    for (is_enabled, subject) in consumers.into_iter().filter(|(is_enabled, _)| is_enabled.value) {
        if let Some((reason, help)) = missing_series_problem(cluster) {
            diagnostics.push(
                is_enabled
                    .error(CODE, msg!("{} would ask for metrics that are not there", subject))
                    .note(reason)
                    .help(help),
            );
        } else if !cluster.version.names_units_in_metrics() {
            diagnostics.push(
                is_enabled
                    .warning(CODE, msg!("without RocketMQ 5.1.4 or later, {} will not be rendered", subject))
                    .note("before 5.1.4 most metrics have other names, so some alerts would fire for ever, and others never")
                    .help("set `version: 5.5.0`"),
            );
        }
    }
    let is_scraped: Fact<bool> = pod_monitor.with(pod_monitor.enabled);
    if *is_scraped && matches!(cluster.metrics, Metrics::None) {
        diagnostics.push(
            is_scraped
                .error(CODE, "there is nothing for Prometheus to scrape")
                .note("no Pod of this cluster serves metrics")
                .help("set `metrics.enabled: true`; on RocketMQ 4.9 set `metrics.exporter.image`, too"),
        );
    }
}

/// Returns why Prometheus has no series for the cluster, and how to fix that.
fn missing_series_problem(cluster: &Cluster) -> Option<(&'static str, &'static str)> {
    if !cluster.version.has_builtin_metrics() {
        return Some((
            "they know the metrics that RocketMQ has from 5.1 on; the exporter of 4.9 has others",
            "take them out, or set `version: 5.5.0` for a new cluster",
        ));
    }
    match cluster.metrics {
        Metrics::None => Some(("`metrics.enabled` is false", "set `metrics.enabled: true`")),
        _ if !cluster.monitoring.pod_monitor.enabled => Some((
            "they know the series by the labels that the PodMonitor gives them",
            "set `metrics.podMonitor.enabled: true`",
        )),
        _ => None,
    }
}
