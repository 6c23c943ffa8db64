//! The simulated cluster network: node addresses, the CNI plugin, kube-proxy and CoreDNS.
//!
//! The test's own network namespace acts as a router, called the *fabric*. It holds all node addresses, routes between
//! Pods, and has no route out of the sandbox. Each Pod and the external client has its own network namespace.
//!
//! **Invariant:** this router routes packets between namespaces; it never bridges them. Otherwise a Pod's reply would
//! bypass NAT, and connections through a Service would hang.

mod backends;
mod balancers;
mod cluster;
pub mod dns;
mod fabric;
mod host;
mod kernel;
mod objects;
mod policies;
mod pool;
mod proxy;
mod ruleset;

pub use balancers::LoadBalancerController;
pub use cluster::Network;
pub use fabric::ClusterRouter;
pub use host::Host;
pub use pool::PodIpPool;
pub use proxy::{ProxyHandle, ServiceProxy};

use std::net::Ipv4Addr;

/// The Pod CIDR.
pub const POD_CIDR: &str = "10.244.0.0/16";

/// The CIDR of the nodes and the external client.
pub const NODE_CIDR: &str = "192.168.1.0/24";

/// The router's address in the Pod CIDR, which is the Pods' default gateway.
/// Probes and masqueraded traffic come from this address.
pub const GATEWAY_IP: Ipv4Addr = Ipv4Addr::new(10, 244, 0, 1);

/// The address of the external client.
pub const EXTERNAL_CLIENT_IP: Ipv4Addr = Ipv4Addr::new(192, 168, 1, 10);

/// The address of the cluster DNS.
pub const CLUSTER_DNS_IP: Ipv4Addr = Ipv4Addr::new(10, 96, 0, 10);
