//! An exposed replication or controller port. ACL does not protect either.

use super::{Check, LintContext, Rule};
use crate::analysis::discovery::{Service, ServicePort};
use crate::analysis::lint::settings::Completeness;
use crate::cluster::{Listener, Role};
use crate::diagnostic::{Code, Diagnostic};
use crate::rocketmq::ports;

pub(crate) const CODE: Code = Code { number: 705, name: "copies-open" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model_check: None, manifest_checks: &[Check::Port(check_exposed_port)], suppresses: &[] };

/// Reports a port of an externally exposed Service that targets a replication, Raft or controller port.
fn check_exposed_port<'a>(context: &LintContext<'a>, service: &'a Service, port: &ServicePort) -> Option<Diagnostic> {
    service.external_exposure()?; // Skip a Service that is not exposed.
    let message = context.backends(service).find_map(|server| {
        let target = server.target_port(port)?;
        let is_replication_port =
            match context.inventory.listen_ports(server.component, service.ordinal(server.workload).unwrap_or(0)) {
                Some(listeners) => listeners.iter().any(|(listener, port)| {
                    *port == target && matches!(listener, Listener::Replication | Listener::Raft)
                }),
                // The config is unknown, so assume the default ports.
                None => {
                    [ports::REPLICATION, ports::DLEDGER].contains(&target)
                        && server.config.completeness != Completeness::PerPod
                }
            };
        let is_controller_port =
            server.config.value("controllerDLegerPeers").is_some_and(|peers| peers.contains(&format!(":{target}")));
        match server.role {
            Role::Broker if is_replication_port => Some(
                "the replication port is exposed without authentication: anyone who reaches it can read all messages",
            ),
            Role::Controller | Role::NameServer if is_controller_port => Some(
                "the controller port is exposed without authentication: anyone who reaches it can change the master",
            ),
            _ => None,
        }
    })?;
    Some(
        Diagnostic::warning(CODE, message)
            // An empty field name selects the whole port entry.
            .at(context.port_location(service, port, ""))
            .help("remove this port from the Service"),
    )
}
