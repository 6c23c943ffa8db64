//! The rules, a file for each topic. A rule is a function that is asked about one thing and answers with one finding or
//! none; its file lists it in `RULES`, by what it is asked about.

pub(super) mod accounts;
mod advertised;
mod brokers;
mod dashboards;
mod files;
mod harmful_settings;
mod hosts;
mod keys;
mod lines;
mod members;
mod memory;
mod name_servers;
mod names;
pub(super) mod objects;
mod operator;
mod ownership;
mod pods;
mod ports;
mod probes;
mod programs;
mod start;
mod stop;
mod store;
mod variables;
mod versions;

use super::scene::Scene;
use super::server::Server;
use super::settings::{Extent, Settings};
use crate::analysis::discovery::volume::Mount;
use crate::analysis::discovery::{Service, ServicePort, Variable, Workload};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::Diagnostic;
use crate::yaml::Node;

const ALL: &[&[Rule]] = &[
    accounts::RULES,
    advertised::RULES,
    brokers::RULES,
    dashboards::RULES,
    files::RULES,
    keys::RULES,
    lines::RULES,
    members::RULES,
    memory::RULES,
    name_servers::RULES,
    names::RULES,
    objects::RULES,
    operator::RULES,
    ownership::RULES,
    pods::RULES,
    ports::RULES,
    probes::RULES,
    programs::RULES,
    start::RULES,
    stop::RULES,
    store::RULES,
    harmful_settings::RULES,
    variables::RULES,
    versions::RULES,
];

const BROKERS: &[Role] = &[Role::Broker];
/// The parts that the scripts of RocketMQ start.
const SERVERS: &[Role] = &[Role::NameServer, Role::Broker, Role::Controller, Role::Proxy];

/// What a rule says.
type Said = Option<Diagnostic>;

/// A rule, by what it is asked about.
enum Rule {
    /// Each server of these roles.
    Server(&'static [Role], for<'a> fn(&Scene<'a>, &Server<'a>) -> Said),
    /// Each variable of those.
    Variable(&'static [Role], fn(&Server<'_>, &Variable) -> Said),
    /// Each mount of those.
    Mount(&'static [Role], for<'a> fn(&Scene<'a>, &Server<'a>, &Mount) -> Said),
    /// Each probe of each server, with its name.
    Probe(for<'a> fn(&Scene<'a>, &Server<'a>, &str, &Node) -> Said),
    /// Each config file, whether a server reads it or it stands alone.
    File(fn(&Settings) -> Said),
    /// Each line of those; a line that the files of several Pods share is asked about once.
    Line(fn(&Settings, &ConfigEntry) -> Said),
    /// Each workload, with its object.
    Workload(for<'a> fn(&Scene<'a>, &'a Workload, &Node) -> Said),
    /// Each Service with a server behind it.
    Service(for<'a> fn(&Scene<'a>, &'a Service) -> Said),
    /// Each port of those.
    Port(for<'a> fn(&Scene<'a>, &'a Service, &ServicePort) -> Said),
    /// Everything at once.
    Scene(fn(&Scene<'_>, &mut Vec<Diagnostic>)),
}

const PROBES: [&str; 3] = ["startupProbe", "readinessProbe", "livenessProbe"];

/// Runs every rule, and passes on the findings of each before the next one runs.
pub(super) fn run(scene: &Scene<'_>, report: &mut dyn FnMut(Diagnostic)) {
    let mut found = Vec::new();
    let servers = |roles: &'static [Role]| scene.servers.iter().filter(|server| roles.contains(&server.role));
    let alone = || scene.unmounted.iter().flat_map(|map| &map.files).chain(&scene.loose);
    let settings = || servers(SERVERS).map(|server| &server.settings).chain(alone());
    let of_pods: Vec<Settings> = servers(SERVERS).flat_map(|server| files_of_pods(scene, server)).collect();
    for rule in ALL.iter().copied().flatten() {
        match rule {
            Rule::Server(roles, rule) => found.extend(servers(roles).filter_map(|server| rule(scene, server))),
            Rule::Variable(roles, rule) => {
                for server in servers(roles) {
                    found.extend(server.environment.variables.iter().filter_map(|variable| rule(server, variable)));
                }
            }
            Rule::Mount(roles, rule) => {
                for server in servers(roles) {
                    found.extend(server.container.mounts.iter().filter_map(|mount| rule(scene, server, mount)));
                }
            }
            Rule::Probe(rule) => {
                for server in &scene.servers {
                    found.extend(PROBES.iter().filter_map(|name| rule(scene, server, name, server.node.get(name)?)));
                }
            }
            Rule::File(rule) => {
                found.extend(settings().filter(|file| file.extent != Extent::PerPod).chain(&of_pods).filter_map(rule));
            }
            Rule::Line(rule) => {
                for file in settings() {
                    found.extend(file.entries.iter().filter_map(|entry| rule(file, entry)));
                }
            }
            Rule::Workload(rule) => {
                found
                    .extend(scene.found.workloads.iter().filter_map(|one| rule(scene, one, scene.object(&one.place)?)));
            }
            Rule::Service(rule) => found.extend(scene.services().filter_map(|service| rule(scene, service))),
            Rule::Port(rule) => {
                for service in scene.services() {
                    found.extend(service.ports.iter().filter_map(|port| rule(scene, service, port)));
                }
            }
            Rule::Scene(rule) => rule(scene, &mut found),
        }
        found.drain(..).for_each(&mut *report);
    }
}

/// Returns the file of each Pod, where each has its own.
fn files_of_pods<'s>(scene: &'s Scene<'_>, server: &'s Server<'_>) -> impl Iterator<Item = Settings> {
    let files = if server.settings.extent == Extent::PerPod { server.part.files() } else { &[] };
    files.iter().filter_map(|id| scene.found.file(*id)).map(|text| Settings {
        version: server.settings.version,
        is_checked: server.settings.is_checked,
        ..Settings::of_file(scene.sources, server.role, text)
    })
}
