//! RocketMQ Dashboard, which the values call `console`.

use super::{Fact, Process};
use crate::values::{Gateway, Ingress, ServiceType};
use crate::yaml::Node;

/// The variable that selects the address on which the console listens, and the value that admits no other Pod.
pub(crate) const LISTEN_ADDRESS_VARIABLE: &str = "SERVER_ADDRESS";
pub(crate) const LOOPBACK: &str = "127.0.0.1";

/// The settings of RocketMQ Dashboard.
#[derive(Clone, Debug)]
pub struct Console {
    /// The image, resources and Pod settings.
    pub(crate) process: Process,
    /// The number of replicas.
    pub(crate) replicas: Fact<u32>,
    /// The container port.
    pub(crate) port: u16,
    /// The type of the Service.
    pub(crate) service: Fact<ServiceType>,
    /// The node port, if the values set one.
    pub(crate) node_port: Option<Fact<u16>>,
    /// The Ingress, if the values set a host for it.
    pub(crate) ingress: Option<Fact<Ingress>>,
    /// The Gateway, if the values set a host for it.
    pub(crate) gateway: Option<Fact<Gateway>>,
    /// How users authenticate.
    pub(crate) login: Login,
    /// True if the user allows exposing the console without authentication.
    pub(crate) open: bool,
    /// True if the user allows exposing its login without TLS.
    pub(crate) accepts_plaintext: bool,
}

impl Console {
    /// Returns true if the console is exposed outside the Kubernetes cluster.
    pub(crate) fn is_outside(&self) -> bool {
        !self.publications().is_empty() || *self.service != ServiceType::ClusterIp
    }

    /// Returns true if the console listens only on its Pod's loopback address, which `kubectl port-forward` reaches.
    pub(crate) fn is_on_loopback(&self) -> bool {
        let mut variables = self.process.workload.extra_env.iter();
        let own =
            variables.find(|variable| variable.get("name").and_then(Node::as_str) == Some(LISTEN_ADDRESS_VARIABLE));
        match own {
            Some(variable) => variable.get("value").and_then(Node::as_str) == Some(LOOPBACK),
            None => self.login == Login::None && !self.open && !self.is_outside(),
        }
    }

    /// Returns the field that exposes the console without TLS, if there is one.
    pub(crate) fn plaintext_exposure(&self) -> Option<Fact<()>> {
        let route = self.publications().into_iter().find(|publication| !publication.uses_tls());
        let service = (*self.service != ServiceType::ClusterIp).then(|| self.service.with(()));
        route.map(|publication| publication.host.with(())).or(service)
    }

    /// Returns true if RocketMQ Dashboard needs session affinity, because its replicas do not share login sessions.
    pub(crate) fn has_sessions(&self) -> bool {
        self.login != Login::None && *self.replicas > 1
    }

    /// Returns true if the image has the tag 2.1.0. That release's page sends its API requests to `localhost:8082`.
    pub(crate) fn calls_localhost(&self) -> bool {
        let image = &self.process.origin;
        image.ends_with(":2.1.0") || image.contains(":2.1.0@")
    }
}

/// How RocketMQ Dashboard authenticates users.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Login {
    /// No authentication: anyone who can reach the console has full access.
    None,
    /// The users listed in the Secret with this name.
    Users(String),
    /// RocketMQ's ACL users.
    Accounts,
}
