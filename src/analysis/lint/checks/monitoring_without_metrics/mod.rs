//! Alerts, a dashboard or a `PodMonitor` for metrics that nobody serves or scrapes.
//!
//! Sources:
//! - Prometheus Operator, `pkg/prometheus/promcfg.go`: the labels of a scraped Pod.

use super::Check;
use crate::cluster::{Cluster, Fact, Metrics};
use crate::diagnostic::{Diagnostics, say};

pub(super) const CHECK: Check =
    Check::of_values(409, "monitoring-without-metrics", run, "what watches a cluster can stand in other manifests");

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let monitoring = &cluster.monitoring;
    let (pod_monitor, alerts, dashboard) = (&monitoring.pod_monitor, &monitoring.alerts, &monitoring.dashboard);
    let readers = [(alerts.with(alerts.enabled), "alerts"), (dashboard.with(dashboard.enabled), "the dashboard")];
    for (is_enabled, what) in readers.into_iter().filter(|(is_enabled, _)| is_enabled.value) {
        if let Some((reason, remedy)) = without_series(cluster) {
            diagnostics.push(
                is_enabled
                    .error(CHECK.code, say!("{} would ask for metrics that are not there", what))
                    .note(reason)
                    .help(remedy),
            );
        } else if !cluster.version.names_units_in_metrics() {
            diagnostics.push(
                is_enabled
                    .warning(CHECK.code, say!("without RocketMQ 5.1.4 or later, {} will not be rendered", what))
                    .note("before 5.1.4 most metrics have other names, so some alerts would fire for ever, and others never")
                    .help("set `version: 5.5.0`"),
            );
        }
    }
    let is_scraped: Fact<bool> = pod_monitor.with(pod_monitor.enabled);
    if *is_scraped && matches!(cluster.metrics, Metrics::None) {
        diagnostics.push(
            is_scraped
                .error(CHECK.code, "there is nothing for Prometheus to scrape")
                .note("no Pod of this cluster serves metrics")
                .help("set `metrics.enabled: true`; on RocketMQ 4.9 set `metrics.exporter.image`, too"),
        );
    }
}

/// Returns why there are no series, and the way out.
fn without_series(cluster: &Cluster) -> Option<(&'static str, &'static str)> {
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
