//! Where clients find the processes of a cluster: which host and port, inside the Kubernetes cluster and outside.

mod access;
mod position;
mod proxies;
mod sentences;

use super::Listener;
use super::{Entrance, Role};
use crate::rocketmq::ports;

pub use access::{Access, Tls};
pub use position::{Connection, Name, Position, Reach, Resolver, Verdict};

/// A process that clients connect to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endpoint {
    /// What it is.
    pub role: Role,
    /// Its Pod.
    pub pod: String,
    /// The Service that leads to it from outside, where there is one.
    pub service: String,
    /// The full DNS name of its Pod.
    pub fqdn: String,
    /// The port that its process listens on.
    pub port: u32,
    /// The ports that only the other members of its group dial. For a proxy with a non-default port: its protocol.
    pub inner: Vec<(Listener, u32)>,
    /// How clients outside come in, if they can.
    pub outside: Option<Outside>,
}

impl Endpoint {
    /// Returns true for the port of a proxy at which clients speak gRPC.
    pub fn is_grpc(&self) -> bool {
        let by_number = self.port == u32::from(ports::PROXY_GRPC);
        self.role == Role::Proxy && self.inner.first().map_or(by_number, |(listener, _)| *listener == Listener::Grpc)
    }
}

/// How clients outside reach a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outside {
    /// The name of the process outside; absent where processes go by addresses.
    pub name: Option<String>,
    /// The node that leads there, or the Service whose load balancer does.
    pub at: String,
    /// The address that the name must lead to: IPv4, or a DNS name that leads there.
    pub address: String,
    /// The port there.
    pub port: u32,
    /// False for a load balancer.
    pub is_node: bool,
}

impl Outside {
    /// Stands for the address of a node, which manifests do not tell.
    pub const NODE: &str = "NODE";
    /// The same for a load balancer.
    pub const LOAD_BALANCER: &str = "LOAD-BALANCER";

    fn at(Entrance { at, address, is_node }: Entrance, port: u32) -> Self {
        Self { name: None, at, address, port, is_node }
    }

    /// Returns true if the address is [`Self::NODE`] or [`Self::LOAD_BALANCER`].
    pub(crate) fn is_placeholder(&self) -> bool {
        [Self::NODE, Self::LOAD_BALANCER].contains(&self.address.as_str())
    }

    /// Returns what clients dial: the name, else the address.
    pub fn host(&self) -> &str {
        self.name.as_deref().unwrap_or(&self.address)
    }
}
