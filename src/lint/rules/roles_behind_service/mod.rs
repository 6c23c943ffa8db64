//! A Service that selects Pods of different roles, or no Pod.

use super::{Check, LintContext, Rule};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::Service;
use crate::lint::shared::ports::is_listening;

pub(crate) const CODE: Code = Code { number: 514, name: "roles-behind-service" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Service(check_mixed_backends), Check::Global(check_selector_without_pods)],
    suppresses: &[],
};

/// Reports a Service port if some of the selected Pods listen on its `targetPort` and others do not.
fn check_mixed_backends<'a>(context: &LintContext<'a>, service: &'a Service) -> Option<Diagnostic> {
    if service.is_headless {
        return None;
    }
    let (port, listening, not_listening) = service.ports.iter().find_map(|port| {
        let find_backend = |should_listen| {
            context.backends(service).find(|server| {
                server.target_port(port).and_then(|target| is_listening(context, server, target)) == Some(should_listen)
            })
        };
        let listening = find_backend(true)?;
        let not_listening = find_backend(false)?;
        Some((port.port, &listening.workload.identity, &not_listening.workload.identity))
    })?;
    let message = msg!(
        "some connections to port {} fail: this Service selects both {} and {}, which does not listen on it",
        port,
        listening,
        not_listening
    );
    Some(
        Diagnostic::error(CODE, message)
            .at(service.selector_at)
            .help("add a selector label that matches only one of the workloads"),
    )
}

/// Reports a Service that selects no server, although a workload has the Service's name as its name or `serviceName`.
/// Skips a workload that another Service selects. The `name-server-address` rule covers name servers.
fn check_selector_without_pods(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    for server in context.servers.iter().filter(|server| server.role != Role::NameServer) {
        let workload = server.workload;
        // Skip a workload whose selector does not match its own Pod template: `selector-mismatch` reports it.
        let is_selector_valid = workload.selector.as_ref().is_none_or(|selector| selector.matches(&workload.labels));
        let names = workload.service_name.iter().map(|name| &name.value).chain([&workload.identity.name]);
        let mut candidates = names.filter_map(|name| context.service(server.namespace(), name));
        let service =
            candidates.find(|service| !service.selector.is_empty() && context.backends(service).next().is_none());
        if let Some(service) = service
            && is_selector_valid
            && context.inventory.services_of(workload).next().is_none()
            && !server.is_operator_console()
        {
            let message =
                msg!("this Service has no endpoints: its selector does not match the Pods of {}", workload.identity);
            let help = "set the selector to the Pod template's labels";
            findings.push(Diagnostic::error(CODE, message).at(service.selector_at).help(help));
        }
    }
}
