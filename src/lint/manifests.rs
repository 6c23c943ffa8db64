//! Runs the checks of manifests and config files.

use super::context::LintContext;
use super::rules::MANIFEST_CHECKS;
use super::server::Server;
use super::settings::{Completeness, ServerConfig};
use super::shared::harmful_setting::HarmfulSetting;
use super::shared::{SERVER_ROLES, per_pod_configs};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::Diagnostic;
use crate::discovery::volume::Mount;
use crate::discovery::{Service, ServicePort, Variable, Workload};
use crate::yaml::Node;

/// A check of manifests or config files. The variant determines which items the check runs on.
#[derive(Clone, Copy)]
pub(super) enum Check {
    /// Runs on each server that has one of the listed roles.
    Server(&'static [Role], for<'a> fn(&LintContext<'a>, &Server<'a>) -> Option<Diagnostic>),
    /// Runs on each environment variable of the servers with the listed roles.
    Variable(&'static [Role], fn(&Server<'_>, &Variable) -> Option<Diagnostic>),
    /// Runs on each volume mount of the servers with the listed roles.
    Mount(&'static [Role], for<'a> fn(&LintContext<'a>, &Server<'a>, &Mount) -> Option<Diagnostic>),
    /// Runs on each probe of each server, and receives the probe's field name.
    Probe(for<'a> fn(&LintContext<'a>, &Server<'a>, &str, &Node) -> Option<Diagnostic>),
    /// Runs on each config file, whether or not a server reads it.
    File(fn(&ServerConfig) -> Option<Diagnostic>),
    /// Runs on each line of each config file. A line that several per-Pod files share is checked once.
    Line(fn(&ServerConfig, &ConfigEntry) -> Option<Diagnostic>),
    /// Like `Line`, but matches each config line against a declarative [`HarmfulSetting`] instead of calling a
    /// function.
    Setting(&'static HarmfulSetting),
    /// Runs on each workload, and receives the workload's manifest.
    Workload(for<'a> fn(&LintContext<'a>, &'a Workload, &Node) -> Option<Diagnostic>),
    /// Runs on each Service that selects a RocketMQ server.
    Service(for<'a> fn(&LintContext<'a>, &'a Service) -> Option<Diagnostic>),
    /// Runs on each port of each Service that selects a RocketMQ server.
    Port(for<'a> fn(&LintContext<'a>, &'a Service, &ServicePort) -> Option<Diagnostic>),
    /// Runs once on the whole input.
    Global(fn(&LintContext<'_>, &mut Vec<Diagnostic>)),
}

const PROBE_FIELDS: [&str; 3] = ["startupProbe", "readinessProbe", "livenessProbe"];

/// Runs every check. To limit memory use, passes the findings of each check to `report` before the next check runs.
pub(super) fn run(context: &LintContext<'_>, report: &mut dyn FnMut(Diagnostic)) {
    let mut findings = Vec::new();
    let servers = |roles: &'static [Role]| context.servers.iter().filter(|server| roles.contains(&server.role));
    let config_files = || servers(SERVER_ROLES).map(|server| &server.config).chain(context.unreferenced_configs());
    let per_pod: Vec<ServerConfig> =
        servers(SERVER_ROLES).flat_map(|server| per_pod_configs(context, server)).collect();
    for check in MANIFEST_CHECKS.iter().copied().flatten() {
        match *check {
            Check::Server(roles, check) => findings.extend(servers(roles).filter_map(|server| check(context, server))),
            Check::Variable(roles, check) => {
                for server in servers(roles) {
                    findings.extend(server.environment.variables.iter().filter_map(|variable| check(server, variable)));
                }
            }
            Check::Mount(roles, check) => {
                for server in servers(roles) {
                    findings.extend(server.container.mounts.iter().filter_map(|mount| check(context, server, mount)));
                }
            }
            Check::Probe(check) => {
                for server in &context.servers {
                    let probe = |name: &&'static str| check(context, server, name, server.container_spec.get(name)?);
                    findings.extend(PROBE_FIELDS.iter().filter_map(probe));
                }
            }
            Check::File(check) => {
                let single_files = config_files().filter(|file| file.completeness != Completeness::PerPod);
                findings.extend(single_files.chain(&per_pod).filter_map(check));
            }
            Check::Line(check) => {
                for file in config_files() {
                    findings.extend(file.entries.iter().filter_map(|entry| check(file, entry)));
                }
            }
            Check::Setting(setting) => {
                for file in config_files() {
                    findings.extend(file.entries.iter().filter_map(|entry| setting.check(file, entry)));
                }
            }
            Check::Workload(check) => {
                for workload in &context.inventory.workloads {
                    findings
                        .extend(context.object(&workload.place).and_then(|object| check(context, workload, object)));
                }
            }
            Check::Service(check) => findings.extend(context.services().filter_map(|service| check(context, service))),
            Check::Port(check) => {
                for service in context.services() {
                    findings.extend(service.ports.iter().filter_map(|port| check(context, service, port)));
                }
            }
            Check::Global(check) => check(context, &mut findings),
        }
        findings.drain(..).for_each(&mut *report);
    }
}
