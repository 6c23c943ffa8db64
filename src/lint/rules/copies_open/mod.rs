//! An exposed replication or controller port. ACL does not protect either.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::{Listener, Role};
use crate::diagnostic::{Code, Diagnostic};
use crate::discovery::{Service, ServicePort};
use crate::lint::settings::Completeness;
use crate::rocketmq::ports;

pub(crate) const CODE: Code = Code { number: 705, name: "copies-open" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: None,
    manifest_checks: &[Check::Port(check_exposed_port)],
    suppresses: &[],
};

/// Reports a port of an externally exposed Service that targets a replication, Raft or controller port.
fn check_exposed_port<'a>(context: &LintContext<'a>, service: &'a Service, port: &ServicePort) -> Option<Diagnostic> {
    service.external_exposure()?; // Skip a Service that is not exposed.
    let message = context.backends(service).find_map(|server| {
        let target = server.target_port(port)?;
        let is_controller_port =
            server.config.value("controllerDLegerPeers").is_some_and(|peers| peers.contains(&format!(":{target}")));
        match server.role {
            Role::Broker if is_replication_port(context, service, server, target) => Some(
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

/// Returns true if the broker behind `service` uses container port `target` for replication or for Raft.
fn is_replication_port(context: &LintContext<'_>, service: &Service, server: &Server<'_>, target: u16) -> bool {
    let ordinal = service.ordinal(server.workload).unwrap_or(0);
    let Some(listeners) = context.inventory.listen_ports(server.component, ordinal) else {
        // The config is unknown, so assume the default ports.
        return [ports::REPLICATION, ports::DLEDGER].contains(&target)
            && server.config.completeness != Completeness::PerPod;
    };
    listeners
        .iter()
        .any(|(listener, port)| *port == target && matches!(listener, Listener::Replication | Listener::Raft))
}
