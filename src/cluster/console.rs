//! The web console.

use super::{Fact, Process};
use crate::values::{Ingress, ServiceType};

/// The web console.
#[derive(Clone, Debug)]
pub struct Console {
    /// Its program.
    pub process: Process,
    /// How many.
    pub replicas: Fact<u32>,
    /// The port that it listens on.
    pub port: u16,
    /// The kind of its Service.
    pub service: Fact<ServiceType>,
    /// Its node port, when one was chosen.
    pub node_port: Option<Fact<u16>>,
    /// The name under which people open it, when there is one.
    pub ingress: Option<Fact<Ingress>>,
    /// Who may sign in.
    pub login: Login,
    /// True when it may be reached from outside without a login.
    pub open: bool,
}

impl Console {
    /// Returns true when people outside can open it.
    pub fn is_outside(&self) -> bool {
        self.ingress.is_some() || *self.service != ServiceType::ClusterIp
    }

    /// Returns true when a client must stay at its Pod, because only that one knows of its login.
    pub fn has_sessions(&self) -> bool {
        self.login != Login::Nobody && *self.replicas > 1
    }
}

/// Whom the console asks to sign in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Login {
    /// Nobody: whoever reaches it may do everything.
    Nobody,
    /// The users that stand in this Secret.
    Users(String),
    /// Whoever has an account of RocketMQ.
    Accounts,
}
