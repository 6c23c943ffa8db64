//! An Ingress in front of a broker or name server.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::Program;

pub(crate) const CODE: Code = Code { number: 518, name: "no-http" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(&[Role::NameServer, Role::Broker], check_ingress)],
    suppresses: &[],
};

/// Reports an Ingress to a broker or name server. An Ingress forwards HTTP, which only proxies and dashboards serve.
fn check_ingress(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let is_only_container =
        context.servers_in_pod(server).all(|other| other.role == server.role) && server.pod.containers().len() == 1;
    // A container that declares port 8080 may also run a proxy or a dashboard.
    let may_serve_http = server.program().is_some_and(Program::is_broker_with_proxy)
        || server.container.ports.iter().any(|(_, port)| port.value == 8080);
    if !is_only_container || may_serve_http {
        return None;
    }
    let service = context.inventory.ingress_to(server.workload)?;
    let message = msg!(
        "an Ingress forwards only HTTP, which {} does not serve: clients cannot connect",
        server.role.noun_phrase()
    );
    Some(
        service
            .error(CODE, message)
            .help("use a Service of type `LoadBalancer` or `NodePort`, and see `rmq addresses`"),
    )
}
