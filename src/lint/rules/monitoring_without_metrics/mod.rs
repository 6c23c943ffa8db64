//! Alerts, a Grafana dashboard or a `PodMonitor` for metrics that are not served or not scraped.
//!
//! Sources:
//! - Prometheus Operator, `pkg/prometheus/promcfg.go`: the labels of a scraped Pod.

use super::{ModelCheck, Rule};
use crate::cluster::{Cluster, Fact, Metrics};
use crate::diagnostic::{Code, Diagnostics, Edit, Message, msg};

pub(crate) const CODE: Code = Code { number: 409, name: "monitoring-without-metrics" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "monitoring may be defined in other manifests")),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports alerts, a Grafana dashboard or a `PodMonitor` that are enabled although their metrics are not available.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let monitoring = &cluster.monitoring;
    let (pod_monitor, alerts, dashboard) = (&monitoring.pod_monitor, &monitoring.alerts, &monitoring.dashboard);
    // `with` gives each flag the source location of its section in the values.
    let consumers =
        [(alerts.with(alerts.enabled), "alerts"), (dashboard.with(dashboard.enabled), "the Grafana dashboard")];
    for (is_enabled, subject) in consumers.into_iter().filter(|(is_enabled, _)| is_enabled.value) {
        if let Some((reason, help)) = missing_series_problem(cluster) {
            diagnostics.push(
                is_enabled
                    .error(CODE, msg!("{} would query metrics that are not available", subject))
                    .note(reason)
                    .help(help),
            );
        } else if !cluster.version.names_units_in_metrics() {
            diagnostics.push(
                is_enabled
                    .warning(CODE, msg!("{} will not be rendered: RocketMQ 5.1.4 or later is required", subject))
                    .note(
                        "most metrics have different names before 5.1.4, so some alerts would always fire and \
                         others never",
                    )
                    .help(msg!("set `{}`", Edit::set("version", "5.5.0"))),
            );
        }
    }
    let is_scraped: Fact<bool> = pod_monitor.with(pod_monitor.enabled);
    if *is_scraped && matches!(cluster.metrics, Metrics::None) {
        let help = if cluster.version.has_builtin_metrics() {
            msg!("set `{}`", Edit::set("metrics.enabled", true))
        } else {
            msg!("set `metrics.exporter.image` and keep metrics enabled: this RocketMQ version has no built-in metrics")
        };
        diagnostics.push(
            is_scraped
                .error(CODE, "the PodMonitor has no metrics to scrape")
                .note("no Pod in this cluster exposes metrics")
                .help(help),
        );
    }
}

/// Returns a message that explains why Prometheus has no time series for the cluster, and a help text with the fix.
fn missing_series_problem(cluster: &Cluster) -> Option<(&'static str, Message)> {
    if !cluster.version.has_builtin_metrics() {
        return Some((
            "the queries use the built-in metrics of RocketMQ 5.1+, not those of the 4.9 exporter",
            msg!("disable this option, or set `version: 5.5.0` for a new cluster"),
        ));
    }
    match cluster.metrics {
        Metrics::None => Some(("`metrics.enabled` is false", msg!("set `{}`", Edit::set("metrics.enabled", true)))),
        _ if !cluster.monitoring.pod_monitor.enabled => Some((
            "the queries select series by labels that the PodMonitor adds",
            msg!("set `{}`", Edit::set("metrics.podMonitor.enabled", true)),
        )),
        _ => None,
    }
}
