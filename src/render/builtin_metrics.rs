//! RocketMQ's built-in metrics. Brokers, proxies and controllers use the same settings for them.

use crate::cluster::{BrokerGroup, Cluster, Metrics};

/// The name of the metrics container port. The PodMonitor selects the port by this name.
const PORT_NAME: &str = "metrics";

/// The port on which a server serves built-in metrics, if they are enabled.
#[derive(Clone, Copy, Debug)]
pub(super) struct BuiltinMetrics(Option<u32>);

impl BuiltinMetrics {
    /// Returns the metrics port of a group's brokers.
    pub(super) fn for_group(cluster: &Cluster, group: &BrokerGroup) -> Self {
        Self(cluster.metrics_port(group))
    }

    /// Returns the port in `metrics.port`, if built-in metrics are enabled. Proxies serve their metrics on this port.
    pub(super) fn new(cluster: &Cluster) -> Self {
        match cluster.metrics {
            Metrics::Brokers(port) => Self(Some(port.into())),
            Metrics::None | Metrics::Exporter(_) => Self(None),
        }
    }

    /// Returns the metrics port of controllers. Only newer versions have controller metrics.
    pub(super) fn for_controllers(cluster: &Cluster) -> Self {
        if cluster.version.has_controller_metrics() { Self::new(cluster) } else { Self(None) }
    }

    /// Returns the config entries that enable the metrics.
    ///
    /// Without an explicit host, a broker binds to its advertised address, which the Pod may not have.
    pub(super) fn settings(self) -> impl Iterator<Item = (&'static str, String)> {
        let settings = |port: u32| {
            [
                ("metricsExporterType", "PROM".to_owned()),
                ("metricsPromExporterHost", "0.0.0.0".to_owned()),
                ("metricsPromExporterPort", port.to_string()),
            ]
        };
        let Self(port) = self;
        port.map(settings).into_iter().flatten()
    }

    /// Returns the name and number of the container port.
    pub(super) fn port(self) -> Option<(String, u32)> {
        self.0.map(|port| (PORT_NAME.to_owned(), port))
    }
}
