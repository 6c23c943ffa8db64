//! Lists of name servers that lead nowhere, or to some of them only.

use std::collections::BTreeSet;

use super::hosts::{self, Fault, Name};
use super::{Extent, Rule, Said, Scene, Server, Settings};
use crate::analysis::discovery::{Nodes, Service, Variable};
use crate::analysis::lint::code::NAME_SERVER_ADDRESS;
use crate::analysis::lint::settings::is_open;
use crate::cluster::Role;
use crate::diagnostic::source::Location;
use crate::diagnostic::{Diagnostic, Sentence, Severity, say};
use crate::rocketmq::ports;

pub(super) const ASKING: &[Role] = &[Role::Broker, Role::Proxy, Role::Console, Role::Exporter];

pub(super) const RULES: &[Rule] =
    &[Rule::Server(ASKING, untold), Rule::Server(ASKING, wrong_list), Rule::Scene(in_files_alone)];

/// The name servers that a server is told, and where.
pub(super) struct Told {
    pub(super) list: String,
    pub(super) place: Option<Location>,
}

/// Returns the name servers that count for a server: an option beats its file, and that beats a variable.
pub(super) fn told(server: &Server<'_>) -> Option<Told> {
    let told = |list: &str, place| Some(Told { list: list.to_owned(), place });
    let by_option =
        || server.program()?.option(&["-n", "--namesrvAddr"]).and_then(|list| told(list, server.place_of(list)));
    let by_file = || server.settings.get("namesrvAddr").and_then(|entry| told(&entry.value, entry.value.location));
    let by_variable = || {
        let is_it = |variable: &&Variable| {
            let letters = variable.name.replace(['_', '.'], "").to_ascii_lowercase();
            variable.name == "NAMESRV_ADDR"
                || (server.role == Role::Console && letters.starts_with("rocketmqconfignamesrvaddr"))
        };
        server.environment.variables.iter().rfind(is_it).and_then(|variable| told(variable.text(), variable.location))
    };
    let by_java = || {
        const OPTIONS: [&str; 3] = ["namesrv.addr=", "config.namesrvAddr=", "config.namesrvAddrs="];
        let variables = server.environment.variables.iter().map(|variable| (variable.text(), variable.location));
        let words = server.environment.words.iter().map(|word| (word.as_str(), server.command()));
        variables.chain(words).find_map(|(text, place)| {
            let (_, list) = OPTIONS.iter().find_map(|option| text.rsplit_once(option))?;
            told(list.trim_start_matches(['"', '\'']).split([' ', '"', '\'', '\n']).next()?, place)
        })
    };
    let mut told = by_option().or_else(by_file).or_else(by_variable).or_else(by_java)?;
    // The kubelet, or a shell, puts in what a variable says.
    let name = told.list.strip_prefix('$').map(|name| name.trim_matches(['{', '}', '(', ')']));
    if let Some(variable) = name.and_then(|name| server.environment.get(name))
        && server.line().is_some()
        && by_file().is_none()
    {
        told = Told { list: variable.text().to_owned(), place: variable.location };
    }
    Some(told)
}

fn untold(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let names = server.environment.variables.iter().map(|variable| variable.name.as_str());
    let mut texts = server.environment.texts().map(|text| text.as_str()).chain(names);
    let is_named = texts.any(|text| text.to_ascii_lowercase().contains("namesrv"));
    // A file that YAML has folded into one line names it in vain, and that is said already.
    let is_folded = server.settings.entries.iter().any(|entry| entry.value.contains("namesrvAddr="));
    if is_named || is_folded || server.environment.has_more || server.has_own_scripts() || told(server).is_some() {
        return None;
    }
    // Their address can come from a web server too, and the operator tells its own dashboard.
    let message = match server.role {
        Role::Broker
            if server.program().is_some()
                && matches!(server.settings.extent, Extent::Whole | Extent::PerPod)
                && !server.settings.is_on("fetchNamesrvAddrByAddressServer") =>
        {
            "no client finds this broker: it is told no name server"
        }
        Role::Console
            if !scene.has_in_pod(server, Role::NameServer)
                && server.container.mounts.is_empty()
                && !server.container.start.has_command
                && !server.is_in("Console") =>
        {
            "the dashboard finds no name server: without an address it asks its own Pod"
        }
        _ => return None,
    };
    let help = "add the variable `NAMESRV_ADDR` with `HOST:9876` of each name server, and `;` between them";
    Some(Diagnostic::error(NAME_SERVER_ADDRESS, message).at(server.command()).help(help))
}

fn error(message: impl Into<Sentence>, help: impl Into<Sentence>) -> Fault {
    (Severity::Error, message.into(), help.into())
}

fn finding((severity, message, help): Fault, place: Option<Location>) -> Diagnostic {
    Diagnostic::new(severity, NAME_SERVER_ADDRESS, message).at(place).help(help)
}

fn addresses(list: &str) -> impl Iterator<Item = &str> {
    list.split(';').map(str::trim).filter(|address| !address.is_empty())
}

fn wrong_list<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Said {
    let Told { list, place } = told(server)?;
    let each = || {
        addresses(&list).filter(|address| !is_open(address)).find_map(|address| {
            let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
            wrong_address(scene, server, host, port.parse().unwrap_or(ports::NAME_SERVER))
        })
    };
    Some(finding(malformed(server.role, &list).or_else(each).or_else(|| some_only(scene, server, &list))?, place))
}

fn in_files_alone(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let wrong = |file: &Settings| {
        let list = &file.get("namesrvAddr")?.value;
        Some(finding(malformed(file.role, list)?, list.location))
    };
    found.extend(scene.unmounted.iter().flat_map(|map| &map.files).chain(&scene.loose).filter_map(wrong));
}

/// Returns what is wrong with the form of a list.
pub(super) fn malformed(role: Role, list: &str) -> Option<Fault> {
    let (list, wanted) = (list.trim(), "write `HOST:9876` for each, with `;` between them");
    if list.contains('$') {
        return None;
    }
    if list.contains(',') && role != Role::Console {
        return Some(error(
            say!("no name server is found: `{}` is one address for RocketMQ, which parts them at `;`", list),
            wanted,
        ));
    }
    if list.contains("://") || list.starts_with(['"', '\'']) {
        return Some(error(
            "the list of name servers contains a URL scheme or quotes, so no name server is reached",
            wanted,
        ));
    }
    let mut seen = BTreeSet::new();
    list.split([';', ',']).map(str::trim).filter(|address| !address.is_empty()).find_map(|address| {
        match address.rsplit_once(':') {
            _ if hosts::is_placeholder(address.split(':').next()?) => {
                Some(error(say!("no name server is found: `{}` is no address", address), wanted))
            }
            None if role == Role::Broker => {
                Some(error(say!("the broker ends when it starts: `{}` has no port", address), wanted))
            }
            _ if !seen.insert(address) => Some((
                Severity::Warning,
                say!("`{}` stands twice in the list of name servers", address),
                "name each name server once".into(),
            )),
            _ => None,
        }
    })
}

/// Returns what is wrong with a list that names some Pods of one StatefulSet, each by itself.
fn some_only(scene: &Scene<'_>, server: &Server<'_>, list: &str) -> Option<Fault> {
    let name = |address| Name::of(scene, server.namespace(), str::rsplit_once(address, ':')?.0);
    let names: Vec<Name<'_>> = addresses(list).map(name).collect::<Option<_>>()?;
    if !server.is_broker() {
        return None;
    }
    let first = names.first()?;
    let registry = scene.stateful(first.namespace, first.pod?.rsplit_once('-')?.0)?;
    let ordinal = |name: &Name<'_>| registry.ordinal(name.pod?).filter(|_| name.namespace == first.namespace);
    let listed: BTreeSet<u32> = names.iter().map(ordinal).collect::<Option<_>>()?;
    known_to_some(u32::try_from(listed.len()).ok()?, registry.count())
}

fn known_to_some(listed: u32, count: u32) -> Option<Fault> {
    let message = say!(
        "the broker is known to {} of {} name servers only, and clients that ask another find nothing",
        listed,
        count
    );
    (listed < count).then(|| error(message, "list each name server by its own name, with `;` between them"))
}

fn wrong_address<'a>(scene: &Scene<'a>, server: &Server<'a>, host: &str, port: u16) -> Option<Fault> {
    if hosts::is_loopback(host) {
        // In the network of its node, it finds one that surely runs on that node too.
        let near = scene.near(server.namespace(), Role::NameServer);
        let is_beside = |other: &&Server<'_>| {
            other.workload.nodes == Nodes::Chosen
                || other.workload.affinity.is_some()
                || server.workload.affinity.is_some()
        };
        let is_on_node = server.workload.is_on_host_network && (near.is_empty() || near.iter().any(is_beside));
        let is_there = scene.has_in_pod(server, Role::NameServer) || is_on_node;
        let message = say!("no name server answers at `{}`: none runs in this Pod", host);
        return (!is_there).then(|| error(message, "write the name of the Service of the name servers"));
    }
    let name = Name::of(scene, server.namespace(), host)?;
    if let Some((severity, why, help)) = hosts::of_pod(scene, server, host) {
        return Some((severity, say!("a name server is never reached: {}", why), help));
    }
    let service = scene.service(name.namespace, name.service);
    let has_one = |service: &&Service| scene.behind(service).any(|other| other.role == Role::NameServer);
    match service.filter(has_one) {
        Some(service) => wrong_service(scene, server, &name, service, port),
        None => without_service(scene, server, &name, host),
    }
}

/// Returns what is wrong with a name that leads to name servers.
fn wrong_service(
    scene: &Scene<'_>,
    server: &Server<'_>,
    name: &Name<'_>,
    service: &Service,
    port: u16,
) -> Option<Fault> {
    if !service.is_headless && name.pod.is_none() && !service.ports.iter().any(|own| own.port == port) {
        return Some(error(
            say!("the Service `{}` has no port {}", service.identity.name, port),
            "write the port of the Service behind its name",
        ));
    }
    let (registries, others): (Vec<_>, Vec<_>) =
        scene.behind(service).partition(|other| scene.has_in_pod(other, Role::NameServer));
    if let Some(other) = others.first()
        && service.is_headless
        && name.pod.is_none()
    {
        let message = say!(
            "some questions find no name server: `{}` also leads to Pods of {}",
            service.identity.name,
            other.workload.identity
        );
        return Some(error(message, "select by a label that only one of them has"));
    }
    let all =
        registries.iter().filter(|other| other.role == Role::NameServer && service.ordinal(other.workload).is_none());
    let count = all.fold(0, |sum: u32, other| sum.saturating_add(other.workload.count()));
    let is_for_all = server.is_broker() && name.pod.is_none() && !server.settings.is_on("fetchNameSrvAddrByDnsLookup");
    if !is_for_all {
        return None;
    }
    known_to_some(1, count)
}

/// Returns true for a name server of another cluster that `namesrv.join` lists.
fn is_joined(server: &Server<'_>, host: &str) -> bool {
    let variables = server.pod.items("initContainers").iter().flat_map(|container| container.items("env"));
    let lists = variables.filter(|variable| variable.get("name").is_some_and(|name| name.as_str() == Some("JOINED")));
    let mut addresses = lists.filter_map(|variable| variable.get("value")?.as_str()).flat_map(str::split_whitespace);
    addresses.any(|address| address.rsplit_once(':').is_some_and(|(joined, _)| joined == host))
}

/// Returns what is wrong with a name that leads to none of these name servers. Without any, nobody can say where they are.
fn without_service<'a>(scene: &Scene<'a>, server: &Server<'a>, name: &Name<'_>, host: &str) -> Option<Fault> {
    if is_joined(server, host) {
        return None;
    }
    let (own, named) = (scene.near(server.namespace(), Role::NameServer), scene.service(name.namespace, name.service));
    // Name servers of another namespace are meant only by whoever calls them by their name.
    let namesake =
        scene.service(None, name.service).filter(|it| scene.behind(it).any(|one| one.role == Role::NameServer));
    let registry = own.iter().find(|one| one.namespace().is_none_or(|own| name.namespace.is_none_or(|it| it == own)));
    if let (Some(service), Some(_)) = (named, registry) {
        // Pods of others, or addresses that somebody keeps by hand, can stand behind it.
        if service.selector.is_empty() {
            return None;
        }
        if scene.behind(service).next().is_none() {
            let message = say!("no name server answers at `{}`: the selector of this Service fits no Pod", host);
            return Some(error(message, "repeat the labels of the Pods of the name servers there"));
        }
    }
    let right = namesake.or_else(|| scene.found.services_of(registry?.workload).next());
    match (right, registry) {
        (Some(right), _) => Some(error(
            say!("`{}` leads to no name server of these manifests", host),
            say!("the Service of the name servers is `{}`", right.identity),
        )),
        // Some show no Services, and a StatefulSet names its own.
        (None, Some(one))
            if one.workload.service_name.as_ref().is_some_and(|own| own.value == name.service)
                && one.workload.count() > 1
                && name.pod.is_none()
                && server.is_broker() =>
        {
            known_to_some(1, one.workload.count())
        }
        (None, Some(_)) if !scene.found.services.is_empty() && named.is_none() => Some(error(
            say!("no name server answers at `{}`: there is no Service of this name", host),
            "add a Service in front of the name servers, and call it so",
        )),
        _ => None,
    }
}
