//! Where clients outside the Kubernetes cluster come in.

use super::{Advertised, Fact, naming};
use crate::k8s::PortRange;
use crate::values::{Exposure, LoadBalancer};

/// How clients outside the Kubernetes cluster come in.
#[derive(Clone, Debug)]
pub struct External {
    /// Where they come in.
    pub exposure: Fact<Exposure>,
    /// What `brokerIP1` is.
    pub advertise: Fact<Advertised>,
    /// The domain behind Pod names, if names are advertised with one.
    pub domain: Fact<String>,
    /// The node ports that the API server gives out, first and last.
    pub node_port_range: Fact<PortRange>,
    /// What every load balancer has.
    pub load_balancer: LoadBalancer,
}

impl External {
    /// Returns true when brokers are in the network of their nodes.
    pub fn is_on_host_network(&self) -> bool {
        *self.exposure == Exposure::HostNetwork
    }

    /// Returns true when brokers dial each other where clients outside come in: a bare name leads to the Service of the
    /// namespace, any other advertised host to a node or a load balancer.
    pub fn brokers_meet_outside(&self) -> bool {
        match *self.advertise {
            Advertised::Service => false,
            Advertised::Address => true,
            Advertised::Name => !self.domain.is_empty(),
        }
    }

    /// Returns where the load balancer of a Service is, as far as the values say it.
    pub fn load_balancer_at(&self, service: &str) -> Option<Entrance> {
        let named = || (!self.domain.is_empty()).then(|| naming::outside(service, &self.domain));
        let address = self.load_balancer.addresses.get(service).cloned().or_else(named)?;
        Some(Entrance { at: service.to_owned(), address, is_node: false })
    }
}

/// Where clients outside come in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entrance {
    /// The node, the Service whose load balancer it is, or the Ingress.
    pub at: String,
    /// IPv4, or a DNS name that leads there.
    pub address: String,
    /// False for a load balancer and for an Ingress.
    pub is_node: bool,
}
