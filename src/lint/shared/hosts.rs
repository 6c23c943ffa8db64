//! Host names, and how the cluster DNS resolves them.

use std::net::IpAddr;

use crate::diagnostic::{Message, Severity, msg};
use crate::k8s::dns;
use crate::k8s::dns::ServiceDnsName;
use crate::lint::context::LintContext;
use crate::lint::server::Server;

/// Why an address does not work. The rule that reports the problem adds its code and the location.
pub(crate) struct AddressProblem {
    pub(crate) severity: Severity,
    pub(crate) message: Message,
    pub(crate) help: Message,
}

impl AddressProblem {
    pub(crate) fn error(message: impl Into<Message>, help: impl Into<Message>) -> Self {
        Self { severity: Severity::Error, message: message.into(), help: help.into() }
    }

    pub(crate) fn warning(message: impl Into<Message>, help: impl Into<Message>) -> Self {
        Self { severity: Severity::Warning, message: message.into(), help: help.into() }
    }
}

pub(crate) fn is_ip_address(host: &str) -> bool {
    host.trim_matches(['[', ']']).parse::<IpAddr>().is_ok()
}

/// Returns true for a placeholder that was not replaced by a host, such as `x.x.x.x`, `<your IP>` or `NODE_IP`.
/// The placeholder can also be in braces, as in `{公网IP}`.
pub(crate) fn is_placeholder(host: &str) -> bool {
    let lower = host.to_ascii_lowercase();
    let has_host_syntax = host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_:[]".contains(&byte));
    let is_constant_name = host.contains('_') && host == host.to_ascii_uppercase();
    let segments: Vec<&str> = lower.split('.').collect();
    let is_masked = |segment: &&str| !segment.is_empty() && segment.bytes().all(|byte| byte == b'x');
    let is_address =
        segments.len() == 4 && segments.iter().all(|segment| is_masked(segment) || segment.parse::<u8>().is_ok());
    !has_host_syntax
        || is_constant_name
        || (is_address && segments.iter().any(is_masked))
        || ["your-", "your_", "changeme"].iter().any(|prefix| lower.starts_with(prefix))
}

/// Parses `host` as an in-cluster name. Returns `None` for an IP address, and for a name that may be external.
pub(crate) fn parse_dns_name<'a>(
    context: &LintContext<'_>,
    client_namespace: Option<&'a str>,
    host: &'a str,
) -> Option<ServiceDnsName<'a>> {
    const TOP_LEVEL_DOMAINS: [&str; 7] = ["com", "net", "org", "cn", "io", "local", "internal"];
    if let Some(name) = ServiceDnsName::qualified(host) {
        return Some(name);
    }
    let is_service = |name| context.service(None, name).is_some();
    // A short name is ambiguous, so the Services and Pods in the input decide its form.
    let name = ServiceDnsName::short_forms(host).into_iter().find(
        |&ServiceDnsName { pod, service, namespace, .. }| match (pod, namespace) {
            (None, None) => !is_ip_address(host),
            // A name such as `mq.com` is external, even if a Service is named `mq`.
            (None, Some(namespace)) => is_service(service) && !TOP_LEVEL_DOMAINS.contains(&namespace),
            (Some(pod), None) => {
                (is_service(service) || is_stateful_set_pod(context, pod, service, None)) && !is_service(pod)
            }
            (Some(pod), Some(_)) => {
                is_service(service)
                    || (is_stateful_set_pod(context, pod, service, namespace) && client_namespace == namespace)
            }
        },
    )?;
    Some(ServiceDnsName { namespace: name.namespace.or(client_namespace), ..name })
}

/// Returns true if `pod` belongs to a StatefulSet. Without a namespace, `service` must also be its `serviceName`.
fn is_stateful_set_pod(context: &LintContext<'_>, pod: &str, service: &str, namespace: Option<&str>) -> bool {
    let Some((name, _ordinal)) = pod.rsplit_once('-') else { return false };
    let Some(stateful_set) = context.stateful_set(namespace, name) else { return false };
    let has_service_name = stateful_set.service_name.as_ref().is_some_and(|name| name.value == service);
    stateful_set.ordinal(pod).is_some() && (namespace.is_some() || has_service_name)
}

/// Returns true if the Pod sets `hostAliases` or `dnsConfig`, so it may resolve names without the cluster DNS.
fn has_custom_dns(server: &Server<'_>) -> bool {
    server.pod.get("hostAliases").is_some() || server.pod.get("dnsConfig").is_some()
}

/// Returns why `host` does not resolve, if it is meant to name a Pod in the manifests.
pub(crate) fn pod_name_problem(context: &LintContext<'_>, server: &Server<'_>, host: &str) -> Option<AddressProblem> {
    if has_custom_dns(server) {
        return None;
    }
    let name = parse_dns_name(context, server.namespace(), host)?;
    let pod = name.pod.unwrap_or(name.service);
    if name.pod.is_none() && context.service(None, pod).is_some() {
        return None;
    }
    let (stateful_set, _) = pod.rsplit_once('-')?;
    let set_in_named_namespace = context.stateful_set(name.namespace, stateful_set);
    let workload = set_in_named_namespace.or_else(|| context.stateful_set(server.namespace(), stateful_set))?;
    let ordinal = workload.ordinal(pod)?;
    let service = &workload.service_name.as_ref()?.value;
    let correct_name = match &workload.identity.namespace {
        Some(namespace) => format!("{pod}.{service}.{namespace}.svc"),
        None => format!("{pod}.{service}"),
    };
    // A Pod name without a Service suffix may resolve through a per-Pod Service. If the input has no Services, that
    // Service may be in another file.
    let has_wrong_service =
        if name.pod.is_some() { name.service != service } else { !context.inventory.services.is_empty() };
    if ordinal >= workload.count() {
        // Report only a warning, because the other addresses in the list can still respond.
        let message = msg!("Pod `{}` does not exist, because `replicas` is {}", pod, workload.count());
        return Some(AddressProblem::warning(message, "list only Pods that exist"));
    }
    let has_wrong_namespace = set_in_named_namespace.is_none();
    (has_wrong_service || has_wrong_namespace)
        .then(|| AddressProblem::error(msg!("`{}` is not the Pod's DNS name", host), msg!("use `{}`", correct_name)))
}

/// Returns a problem if `host` names a Service that does not exist.
/// Returns `None` if no Service in the input selects `server`, because the Services may then be in another file.
pub(crate) fn service_name_problem(
    context: &LintContext<'_>,
    server: &Server<'_>,
    host: &str,
) -> Option<AddressProblem> {
    if !dns::is_cluster_name(host) || has_custom_dns(server) {
        return None;
    }
    let name = parse_dns_name(context, server.namespace(), host)?;
    let own_service = context.inventory.services_of(server.workload).next()?;
    let may_be_outside_input =
        name.namespace != server.namespace() && context.service(server.namespace(), name.service).is_none();
    // The `service-name-missing` rule reports a StatefulSet whose `serviceName` has no Service.
    let stateful_set = name.pod.and_then(|pod| context.stateful_set(name.namespace, pod.rsplit_once('-')?.0));
    if may_be_outside_input || stateful_set.is_some() || context.service(name.namespace, name.service).is_some() {
        return None;
    }
    let reason =
        msg!("Service `{}` does not exist in namespace `{}`", name.service, name.namespace.unwrap_or_default());
    let help = msg!("use an existing Service; these Pods are selected by `{}`", own_service.identity);
    Some(AddressProblem::error(reason, help))
}
