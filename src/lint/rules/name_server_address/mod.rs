//! A name server list that is missing, malformed or incomplete, or that contains an unreachable address.

use std::collections::BTreeSet;

use super::{Check, LintContext, Rule, Server, ServerConfig};
use crate::cluster::Role;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::server::has_placeholder;
use crate::discovery::{NodeConstraint, Service, Workload};
use crate::k8s::dns::ServiceDnsName;
use crate::k8s::dns::is_loopback;
use crate::k8s::view::Container;
use crate::lint::server::NAME_SERVER_CLIENTS;
use crate::lint::settings::Completeness;
use crate::lint::shared::hosts::{AddressProblem, is_placeholder, parse_dns_name, pod_name_problem};
use crate::rocketmq::lists;
use crate::rocketmq::ports;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 203, name: "name-server-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::Server(NAME_SERVER_CLIENTS, check_missing_list),
        Check::Server(NAME_SERVER_CLIENTS, check_address_list),
        Check::Global(check_unreferenced_configs),
        Check::Workload(check_operator_name_servers),
    ],
    suppresses: &[],
};

/// Reports a broker or dashboard that gets no name server address from its command, its config or its environment.
fn check_missing_list(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let names = server.environment.variables.iter().map(|variable| variable.name.as_str());
    let mut texts = server.environment.texts().map(|text| text.as_str()).chain(names);
    let mentions_name_servers = texts.any(|text| text.to_ascii_lowercase().contains("namesrv"));
    // A folded YAML scalar (`>`) joins all config lines, so `namesrvAddr` ends up inside another key's value. The
    // `config-line` rule reports that.
    let is_folded = server.config.entries.iter().any(|entry| entry.value.contains("namesrvAddr="));
    if mentions_name_servers
        || is_folded
        || server.environment.has_more
        || server.has_custom_scripts()
        || server.located_name_server_list().is_some()
    {
        return None;
    }
    // Not every missing list is a fault: a broker can fetch the list from an address server, and the RocketMQ Operator
    // configures its own dashboard.
    let message = match server.role {
        Role::Broker
            if server.program().is_some()
                && matches!(server.config.completeness, Completeness::Complete | Completeness::PerPod)
                && !server.config.is_on("fetchNamesrvAddrByAddressServer") =>
        {
            "this broker has no name server address: clients cannot discover it"
        }
        Role::Console
            if !context.pod_has_role(server, Role::NameServer)
                && server.container.mounts.is_empty()
                && !server.container.start.has_command
                && !server.is_operator_console() =>
        {
            "the dashboard has no name server address, so it queries its own Pod and fails"
        }
        _ => return None,
    };
    let help = "set the env variable `NAMESRV_ADDR` to each name server's `HOST:9876`, separated by `;`";
    Some(Diagnostic::error(CODE, message).at(server.command_location()).help(help))
}

/// Reports the first problem of a server's name server list: its syntax, an unreachable address, or a missing address.
fn check_address_list<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let (list, location) = server.located_name_server_list()?;
    let address_problems = || {
        lists::addresses(list).filter(|address| !has_placeholder(address)).find_map(|address| {
            let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
            address_problem(context, server, host, port.parse().unwrap_or(ports::NAME_SERVER))
        })
    };
    let problem = syntax_problem(server.role, list)
        .or_else(address_problems)
        .or_else(|| incomplete_list_problem(context, server, list))?;
    Some(problem_to_finding(problem, location))
}

/// Checks the syntax of `namesrvAddr` in config files that no Pod reads.
fn check_unreferenced_configs(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let check = |file: &ServerConfig| {
        let list = &file.get("namesrvAddr")?.value;
        Some(problem_to_finding(syntax_problem(file.role, list)?, list.location))
    };
    findings.extend(context.unreferenced_configs().filter_map(check));
}

/// Checks the syntax of `spec.nameServers` in a custom resource of the RocketMQ Operator.
fn check_operator_name_servers(_: &LintContext<'_>, workload: &Workload, object: &Node) -> Option<Diagnostic> {
    let managed = workload.operated.as_ref()?;
    let list = object.get_path(&["spec", "nameServers"])?;
    let problem = syntax_problem(managed.role, list.as_str()?)?;
    Some(problem_to_finding(problem, list.location))
}

fn problem_to_finding(problem: AddressProblem, location: Option<Location>) -> Diagnostic {
    Diagnostic::new(problem.severity, CODE, problem.message).at(location).help(problem.help)
}

/// Returns the first syntax error or duplicate in the name server list of a server with this role. Skips a list with a
/// `$` variable, because its final text is unknown.
fn syntax_problem(role: Role, address_list: &str) -> Option<AddressProblem> {
    let (address_list, help) = (address_list.trim(), "list each name server as `HOST:9876`, separated by `;`");
    if address_list.contains('$') {
        return None;
    }
    if address_list.contains(',') && role != Role::Console {
        return Some(AddressProblem::error(
            msg!("name server list `{}` is read as one invalid address: the separator must be `;`", address_list),
            help,
        ));
    }
    if address_list.contains("://") || address_list.starts_with(['"', '\'']) {
        return Some(AddressProblem::error(
            "the name server list contains a URL scheme or quotes: no name server is reachable",
            help,
        ));
    }
    let mut seen = BTreeSet::new();
    for address in address_list.split(',').flat_map(lists::addresses) {
        let host = lists::host(address);
        if is_placeholder(host) {
            return Some(AddressProblem::error(msg!("`{}` is not a valid name server address", address), help));
        }
        if role == Role::Broker && !address.contains(':') {
            let message = msg!("name server address `{}` has no port: the broker exits at startup", address);
            return Some(AddressProblem::error(message, help));
        }
        if !seen.insert(address) {
            let message = msg!("name server `{}` is listed twice", address);
            return Some(AddressProblem::warning(message, "list each name server once"));
        }
    }
    None
}

/// Detects a broker that lists some Pods of a name server StatefulSet, but not all.
fn incomplete_list_problem(context: &LintContext<'_>, server: &Server<'_>, list: &str) -> Option<AddressProblem> {
    if !server.is_broker() {
        return None;
    }
    let parse_host = |address| {
        let (host, _port) = str::rsplit_once(address, ':')?;
        parse_dns_name(context, server.namespace(), host)
    };
    let names: Vec<ServiceDnsName<'_>> = lists::addresses(list).map(parse_host).collect::<Option<_>>()?;
    let first = names.first()?;
    let (stateful_set_name, _ordinal) = first.pod?.rsplit_once('-')?;
    let stateful_set = context.stateful_set(first.namespace, stateful_set_name)?;
    // Skip a list that contains anything other than Pods of this StatefulSet.
    if names.iter().any(|name| name.namespace != first.namespace) {
        return None;
    }
    let listed_ordinals: BTreeSet<u32> =
        names.iter().map(|name| stateful_set.ordinal(name.pod?)).collect::<Option<_>>()?;
    let listed_count = u32::try_from(listed_ordinals.len()).ok()?;
    partial_registration_problem(listed_count, stateful_set.count())
}

/// Reports a broker that registers with only `listed_count` of `total_count` name servers.
fn partial_registration_problem(listed_count: u32, total_count: u32) -> Option<AddressProblem> {
    let message = msg!(
        "the broker registers with only {} of {} name servers: the others have no route to it",
        listed_count,
        total_count
    );
    (listed_count < total_count)
        .then(|| AddressProblem::error(message, "list each name server by its own DNS name, separated by `;`"))
}

/// Returns why `server` cannot use the name server address `host:port`, or `None` if no problem is known.
fn address_problem<'a>(
    context: &LintContext<'a>,
    server: &Server<'a>,
    host: &str,
    port: u16,
) -> Option<AddressProblem> {
    if is_loopback(host) {
        if may_reach_name_server_on_loopback(context, server) {
            return None;
        }
        let message = msg!("`{}` is a loopback address, but no name server runs in this Pod", host);
        return Some(AddressProblem::error(message, "use the name of the name server Service"));
    }
    let name = parse_dns_name(context, server.namespace(), host)?;
    if let Some(problem) = pod_name_problem(context, server, host) {
        let message = msg!("a name server is unreachable: {}", problem.message);
        return Some(AddressProblem { message, ..problem });
    }
    let service = context.service(name.namespace, name.service);
    let selects_name_server =
        |service: &&Service| context.backends(service).any(|other| other.role == Role::NameServer);
    match service.filter(selects_name_server) {
        Some(service) => service_problem(context, server, &name, service, port),
        None => missing_service_problem(context, server, &name, host),
    }
}

/// Returns true if a name server runs in the Pod of `server` or, with the host network, may run on its node.
fn may_reach_name_server_on_loopback<'a>(context: &LintContext<'a>, server: &Server<'a>) -> bool {
    if context.pod_has_role(server, Role::NameServer) {
        return true;
    }
    if !server.workload.is_on_host_network {
        return false;
    }
    let name_servers = context.servers_in_namespace(server.namespace(), Role::NameServer);
    let may_share_node = |other: &&Server<'_>| {
        other.workload.nodes == NodeConstraint::Chosen
            || other.workload.affinity.is_some()
            || server.workload.affinity.is_some()
    };
    name_servers.is_empty() || name_servers.iter().any(may_share_node)
}

/// Checks an address whose Service selects name servers, for problems such as a wrong port.
fn service_problem(
    context: &LintContext<'_>,
    server: &Server<'_>,
    name: &ServiceDnsName<'_>,
    service: &Service,
    port: u16,
) -> Option<AddressProblem> {
    let uses_cluster_ip = !service.is_headless && name.pod.is_none();
    let has_port = service.ports.iter().any(|service_port| service_port.port == port);
    if uses_cluster_ip && !has_port {
        return Some(AddressProblem::error(
            msg!("the Service `{}` has no port {}", service.identity.name, port),
            "append the Service's port to its name",
        ));
    }
    let (name_servers, others): (Vec<_>, Vec<_>) =
        context.backends(service).partition(|other| context.pod_has_role(other, Role::NameServer));
    if let Some(other) = others.first()
        && service.is_headless
        && name.pod.is_none()
    {
        let message = msg!(
            "the Service `{}` also selects Pods of {}: some name server requests fail",
            service.identity.name,
            other.workload.identity
        );
        return Some(AddressProblem::error(message, "add a selector label that matches only one of the workloads"));
    }
    let selected =
        name_servers.iter().filter(|other| other.role == Role::NameServer && service.ordinal(other.workload).is_none());
    let count = selected.fold(0, |sum: u32, other| sum.saturating_add(other.workload.count()));
    let needs_all_name_servers =
        server.is_broker() && name.pod.is_none() && !server.config.is_on("fetchNameSrvAddrByDnsLookup");
    if !needs_all_name_servers {
        return None;
    }
    // One Service name reaches only one of the `count` name servers.
    partial_registration_problem(1, count)
}

/// Returns true for a name server of another cluster that `namesrv.join` lists. In the manifests that `rmq` renders, an
/// init container has these addresses in its variable `JOINED`.
fn is_joined_name_server(server: &Server<'_>, host: &str) -> bool {
    let variables = server.pod.init_containers().flat_map(Container::env);
    let lists = variables.filter(|variable| variable.name() == Some("JOINED"));
    let mut addresses = lists.filter_map(|variable| variable.value()?.as_str()).flat_map(str::split_whitespace);
    addresses.any(|address| address.rsplit_once(':').is_some_and(|(joined, _)| joined == host))
}

/// Returns the problem with an address that reaches none of the name servers in the input. Returns `None` if the input
/// has no name servers, because they may be defined elsewhere.
fn missing_service_problem<'a>(
    context: &LintContext<'a>,
    server: &Server<'a>,
    name: &ServiceDnsName<'_>,
    host: &str,
) -> Option<AddressProblem> {
    if is_joined_name_server(server, host) {
        return None;
    }
    let name_servers = context.servers_in_namespace(server.namespace(), Role::NameServer);
    let addressed_service = context.service(name.namespace, name.service);
    // Consider name servers in another namespace only if their Service has the name that the address uses.
    let same_name_service = context
        .service(None, name.service)
        .filter(|candidate| context.backends(candidate).any(|name_server| name_server.role == Role::NameServer));
    let local_name_server = name_servers.iter().find(|name_server| {
        name_server.namespace().is_none_or(|namespace| name.namespace.is_none_or(|requested| requested == namespace))
    });
    if let Some(service) = addressed_service
        && local_name_server.is_some()
    {
        // A Service without a selector has manually managed endpoints.
        if service.selector.is_empty() {
            return None;
        }
        if context.backends(service).next().is_none() {
            let message = msg!("name server `{}` is unreachable: its Service selects no Pod", host);
            let help = "set the Service's selector to the labels of the name server Pods";
            return Some(AddressProblem::error(message, help));
        }
    }
    let local_service = || local_name_server.and_then(|local| context.inventory.services_of(local.workload).next());
    if let Some(suggested_service) = same_name_service.or_else(local_service) {
        return Some(AddressProblem::error(
            msg!("`{}` does not resolve to any name server in these manifests", host),
            msg!("use the name server Service `{}`", suggested_service.identity),
        ));
    }
    let workload = local_name_server?.workload;
    // Even if the input has no Services, the `serviceName` of a StatefulSet identifies its headless Service.
    let is_headless_service =
        name.pod.is_none() && workload.service_name.as_ref().is_some_and(|service| service.value == name.service);
    if is_headless_service && workload.count() > 1 && server.is_broker() {
        return partial_registration_problem(1, workload.count());
    }
    let input_has_services = !context.inventory.services.is_empty();
    (input_has_services && addressed_service.is_none()).then(|| {
        AddressProblem::error(
            msg!("name server `{}` does not resolve: no such Service", host),
            "add a Service with this name that selects the name servers",
        )
    })
}
