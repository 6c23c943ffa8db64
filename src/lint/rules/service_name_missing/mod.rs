//! A StatefulSet whose `serviceName` names no Service.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, Severity, msg};

pub(crate) const CODE: Code = Code { number: 122, name: "service-name-missing" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(Role::ALL, check_service_name)],
    suppresses: &[],
};

/// Reports a `serviceName` that names no Service. The check applies only if the input has other Services for RocketMQ,
/// because otherwise all Services may be in another file.
fn check_service_name<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let missing_service = server.workload.service_name.as_ref().filter(|name| context.service(None, name).is_none())?;
    let servers = [Role::NameServer, Role::Broker, Role::Controller]
        .map(|role| context.servers_in_namespace(server.namespace(), role))
        .concat();
    let input_has_services = servers.iter().any(|other| context.inventory.services_of(other.workload).next().is_some());
    if !input_has_services {
        return None;
    }
    let pod_dns_name = format!("{}.{}", server.workload.pod_name(0), missing_service.value);
    // The missing Service matters more if a config or a script refers to the Pods' DNS names.
    let are_pod_names_used = servers.iter().any(|other| {
        other.config.entries.iter().any(|entry| entry.value.contains(&pod_dns_name))
            || other.scripts.mention(&[&format!(".{}", missing_service.value)])
    });
    let is_name_server_address = servers
        .iter()
        .any(|other| other.located_name_server_list().is_some_and(|(list, _)| list.contains(&pod_dns_name)));
    let headless = context.inventory.services_of(server.workload).find(|service| service.is_headless);
    // The `name-server-address` rule reports a name server address that uses the missing Service.
    if is_name_server_address && headless.is_none() {
        return None;
    }
    let severity = if are_pod_names_used || headless.is_some() { Severity::Warning } else { Severity::Info };
    let help = match headless {
        Some(headless) => {
            msg!("set `serviceName` to `{}`, or add a headless Service with this name", headless.identity.name)
        }
        None => "add a headless Service with this name".into(),
    };
    let message = msg!("the StatefulSet's Pods have no DNS names: Service `{}` does not exist", missing_service.value);
    Some(missing_service.finding(severity, CODE, message).help(help))
}
