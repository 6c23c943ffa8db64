//! Prometheus queries for the alerts and the Grafana dashboard.
//!
//! **Invariant:** every series exists in a live scrape of RocketMQ 5.5.0, which the `alerts` scenario verifies. Every
//! query selects one cluster, because one Prometheus monitors many.
//!
//! Observed properties and limits of the built-in metrics:
//! - `node_id` is the name of the broker group. Only `pod` distinguishes its replicas.
//! - No series identifies the master. As a workaround, [`QueryBuilder::masters_query`] uses the POP buffer scan
//!   counter, which increases only on a master (ten times a second, even without clients).
//! - No series shows whether a replica is in sync. Pod readiness does, and the PodMonitor adds it to `up` as the label
//!   `ready`.
//! - A consumer group without connected consumers has no series at all, regardless of its lag.
//! - Slaves also report consumer lag, from offsets that are up to ten seconds old, so only the master's series count.
//! - `rocketmq_storage_size_bytes` is the usage of the whole file system, and no series gives its capacity.
//! - A proxy has one series, `rocketmq_proxy_up`, which is always 1.
//! - Controller series have no prefix (`role`, `request_total`), and `role` does not identify the leader.

pub(super) mod alerts;
pub(super) mod dashboard;
mod retention;

use super::Component;
use crate::cluster::{Cluster, Role, naming};
use crate::values::schema::format;

/// Builds queries for the series of one cluster.
pub(super) struct QueryBuilder {
    /// `NAMESPACE/NAME` of the PodMonitor, which the Prometheus Operator uses as the `job` label.
    job: String,
    /// The range for `rate`: four scrape intervals, which tolerates a failed scrape.
    rate_window: String,
}

impl QueryBuilder {
    pub(super) fn new(cluster: &Cluster) -> Self {
        let interval = format::seconds(&cluster.monitoring.pod_monitor.interval).unwrap_or(30);
        Self {
            job: format!("{}/{}", cluster.release.namespace, naming::monitoring(&cluster.release.name)),
            rate_window: format!("{}s", interval.saturating_mul(4)),
        }
    }

    /// Returns a selector for the cluster's series of `metric`. `matchers` holds additional label matchers, and may be
    /// empty.
    fn select(&self, metric: &str, matchers: &str) -> String {
        let separator = if matchers.is_empty() { "" } else { ", " };
        format!("{metric}{{job=\"{}\"{separator}{matchers}}}", self.job)
    }

    /// Returns a query for the per-second rate of a counter.
    fn rate(&self, metric: &str, matchers: &str) -> String {
        format!("rate({}[{}])", self.select(metric, matchers), self.rate_window)
    }

    /// Returns a query that has one series for each broker that was master within the rate window.
    /// One failed scrape does not change the result.
    ///
    /// No metric identifies the master, so the query uses the POP buffer scan counter, which increases only there.
    fn masters_query(&self, matchers: &str) -> String {
        format!("{} > 0", self.rate("rocketmq_pop_buffer_scan_time_consume_milliseconds_count", matchers))
    }

    /// Returns a query for the number of Pods that are up, which is 0 if there are none.
    fn count_up(&self, matchers: &str) -> String {
        format!("(count({} == 1) or vector(0))", self.select("up", matchers))
    }
}

/// Returns the name of the container that runs a controller.
fn controller_container(cluster: &Cluster) -> &'static str {
    let role = if cluster.has_embedded_controllers() { Role::NameServer } else { Role::Controller };
    Component::Part(role).label()
}
