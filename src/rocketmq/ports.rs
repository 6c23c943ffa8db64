//! The ports that RocketMQ listens on, and how they are derived from each other.
//!
//! Clients connect to the address in the topic route, `brokerIP1:listenPort`. There is no separate advertised port
//! (4.9.3 `namesrv/.../RouteInfoManager.java`).

/// The default `listenPort` of a name server (4.9.3 `NamesrvStartup.java`).
pub(crate) const NAME_SERVER: u16 = 9876;

/// The default `listenPort` of a broker (4.9.3 `BrokerStartup.java:107`).
pub(crate) const BROKER: u16 = 10911;

/// The Raft port in `dLegerPeers`. RocketMQ has no default, but all its examples use this port.
pub(crate) const DLEDGER: u16 = 40911;

/// The default replication port, `haListenPort`: the default broker port plus one.
pub(crate) const REPLICATION: u16 = 10912;

/// The controller port in `controllerDLegerPeers`, as used by all of RocketMQ's examples.
pub(crate) const CONTROLLER: u16 = 9878;

/// `grpcServerPort` of the proxy (5.0.0 `proxy/.../ProxyConfig.java`).
pub(crate) const PROXY_GRPC: u16 = 8081;

/// The port on which an Ingress serves gRPC clients.
pub(crate) const HTTPS: u16 = 443;

/// `remotingListenPort` of the proxy (5.1.0 `proxy/.../ProxyConfig.java`).
pub(crate) const PROXY_REMOTING: u16 = 8080;

/// `metricsPromExporterPort` of brokers, controllers and proxies from 5.1.0 on, and the port of rocketmq-exporter.
pub(crate) const METRICS: u16 = 5557;

/// Returns a broker's VIP channel port, which is always `listen_port - 2`, or `None` if that is not a valid port.
///
/// Clients use the VIP channel only if they enable it. In every version, a replica syncs topic configs through this
/// port at the master's `brokerIP1` (4.9.7 and 5.1.4 `BrokerOuterAPI.getAllTopicConfig`, via
/// `MixAll.brokerVIPChannel`).
///
/// Source: 4.9.3 `BrokerController.java:274`, 5.3.3 `BrokerController.java:497`.
pub(crate) fn vip(listen_port: u16) -> Option<u16> {
    listen_port.checked_sub(2).filter(|port| *port > 0)
}

/// Returns a broker's replication port, `listen_port + 1`. Brokers in `DLedger` mode do not open it.
///
/// Source: 4.9.3 `BrokerStartup.java:176`. From 5.1.1 on, `haListenPort` can override it.
pub(crate) fn replication(listen_port: u16) -> Option<u16> {
    listen_port.checked_add(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn derived_ports_stay_in_range() {
        // The VIP port is two below the default broker port, 10911. The replication port is one above it.
        assert_eq!((vip(BROKER), replication(BROKER)), (Some(10909), Some(10912)));
        assert_eq!((vip(2), vip(0), replication(u16::MAX)), (None, None, None));
    }
}
