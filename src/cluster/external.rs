//! How the cluster is exposed to clients outside Kubernetes.

use super::{Advertised, Fact, naming};
use crate::k8s::PortRange;
use crate::values::{Exposure, LoadBalancer};

/// The settings for external clients.
#[derive(Clone, Debug)]
pub struct External {
    /// How brokers are exposed: node ports, load balancers, the host network, or not at all.
    pub exposure: Fact<Exposure>,
    /// The kind of address that brokers advertise as `brokerIP1`.
    pub(crate) advertise: Fact<Advertised>,
    /// The domain appended to advertised Pod names. May be empty.
    pub(crate) domain: Fact<String>,
    /// The API server's node port range.
    pub(crate) node_port_range: Fact<PortRange>,
    /// The settings shared by all Services of type `LoadBalancer`.
    pub(crate) load_balancer: LoadBalancer,
}

impl External {
    /// Returns true if brokers use the host network.
    pub(crate) fn is_on_host_network(&self) -> bool {
        *self.exposure == Exposure::HostNetwork
    }

    /// Returns true if brokers connect to each other through their external addresses.
    ///
    /// With `advertise: name` and no domain, the name resolves to a Service in the namespace, so the result is false.
    /// An advertised address, or a name with a domain, refers to a node or a load balancer.
    pub(crate) fn brokers_use_external_addresses(&self) -> bool {
        match *self.advertise {
            Advertised::Service => false,
            Advertised::Address => true,
            Advertised::Name => !self.domain.is_empty(),
        }
    }

    /// Returns the external address of a `LoadBalancer` Service. If the values give no address for the Service, returns
    /// `<service>.<external.domain>`. Returns `None` if the domain is not set either.
    pub(crate) fn load_balancer_at(&self, service: &str) -> Option<ExternalAddress> {
        let dns_name = || (!self.domain.is_empty()).then(|| naming::external_name(service, &self.domain));
        let address = self.load_balancer.addresses.get(service).cloned().or_else(dns_name)?;
        Some(ExternalAddress { at: service.to_owned(), address, is_node: false })
    }
}

/// An address that external clients connect to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ExternalAddress {
    /// The name of the object that owns the address: a node, a `LoadBalancer` Service or an Ingress.
    pub(crate) at: String,
    /// An IPv4 address or a DNS name.
    pub(crate) address: String,
    /// True for a node; false for a load balancer or an Ingress.
    pub(crate) is_node: bool,
}
