//! What Prometheus and Grafana ask about a cluster: queries as text, for the alerts and for the dashboard.
//!
//! **Invariant:** every series is one that a live scrape of RocketMQ 5.5.0 has (the scenario `alerts` proves it), and every
//! query names the cluster, because one Prometheus watches many.
//!
//! What a scrape showed of the built-in metrics, and what they do not say:
//! - `node_id` is the name of the broker group, the same for all its members. Only `pod` tells them apart.
//! - No series says who is the master. But only a master looks through its buffer of POP messages, ten times a second whether
//!   there are clients or not, and counts that: [`Series::masters`].
//! - No series says whether a copy is complete. The readiness of the Pod does, and the `PodMonitor` puts it on `up` as `ready`.
//! - A consumer group without a connected consumer has no series at all, however much waits for it.
//! - Replicas tell of consumers too, from positions that are up to ten seconds old: only the master's count.
//! - `rocketmq_storage_size_bytes` is what everybody uses of the file system, and no series says how large that is.
//! - A proxy has one series, `rocketmq_proxy_up`, which is always 1.
//! - The series of controllers have no prefix (`role`, `request_total`), and `role` does not tell who leads.

pub(super) mod alerts;
pub(super) mod dashboard;

use super::Component;
use crate::cluster::{Cluster, Role, naming};
use crate::values::schema::format;

/// The series of one cluster.
pub(super) struct Series {
    /// `NAMESPACE/NAME` of the `PodMonitor`: the Prometheus Operator makes it the label `job`.
    job: String,
    /// How far a rate looks back: over four scrapes, so that one may fail.
    window: String,
}

impl Series {
    pub(super) fn of(cluster: &Cluster) -> Self {
        let interval = format::seconds(&cluster.monitoring.pod_monitor.interval).unwrap_or(30);
        Self {
            job: format!("{}/{}", cluster.release.namespace, naming::monitoring(&cluster.release.name)),
            window: format!("{}s", interval.saturating_mul(4)),
        }
    }

    /// Returns the series of this name, narrowed down by further matchers.
    fn one(&self, name: &str, matchers: &str) -> String {
        let separator = if matchers.is_empty() { "" } else { ", " };
        format!("{name}{{job=\"{}\"{separator}{matchers}}}", self.job)
    }

    /// Returns how fast a counter grows, in a second.
    fn rate(&self, name: &str, matchers: &str) -> String {
        format!("rate({}[{}])", self.one(name, matchers), self.window)
    }

    /// Returns a series for each broker that is a master, or was one within the window: a scrape that fails ends none.
    fn masters(&self, matchers: &str) -> String {
        format!("{} > 0", self.rate("rocketmq_pop_buffer_scan_time_consume_milliseconds_count", matchers))
    }

    /// Returns how many Pods answer, 0 if none does.
    fn answering(&self, matchers: &str) -> String {
        format!("(count({} == 1) or vector(0))", self.one("up", matchers))
    }
}

/// Returns the container in which the controllers run.
fn container_of_controllers(cluster: &Cluster) -> &'static str {
    let role = if cluster.has_embedded_controllers() { Role::NameServer } else { Role::Controller };
    Component::Part(role).label()
}
