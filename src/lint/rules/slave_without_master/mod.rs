//! A slave whose `brokerName` matches no master.

use std::collections::BTreeSet;

use super::{Check, LintContext, Rule, Server, ServerConfig};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::lint::shared::BROKER_ROLES;
use crate::lint::shared::brokers::{broker_configs_in_namespace, is_slave};

pub(crate) const CODE: Code = Code { number: 315, name: "slave-without-master" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(BROKER_ROLES, check_server), Check::Global(check_unreferenced_configs)],
    suppresses: &[],
};

/// The maximum number of slave config files to check, because each one is compared with all other files.
const MAX_SLAVE_FILES: usize = 64;

/// Reports `server` if it is a slave, and no broker in its namespace is its master.
fn check_server<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    check_slave_has_master(&server.config, &broker_configs_in_namespace(context, server, "SLAVE")?)
}

/// Reports slaves without a master among the config files that no Pod reads.
fn check_unreferenced_configs(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    // If the input has RocketMQ workloads, the master may read a config file elsewhere.
    if !context.servers.is_empty() {
        return;
    }
    for files in context.unmounted.iter().map(|map| &map.files).chain([&context.standalone_files]) {
        let configs: Vec<&ServerConfig> =
            files.iter().filter(|file| file.role == Role::Broker && !file.has_master_election()).collect();
        let slaves = configs.iter().filter(|file| is_slave(file) && file.get("brokerName").is_some());
        findings.extend(slaves.take(MAX_SLAVE_FILES).filter_map(|slave| check_slave_has_master(slave, &configs)));
    }
}

/// Reports a slave whose `brokerName` is unset, or matches no master in `configs`. If `configs` has no master at all, a
/// name is not reported, because the master may be defined elsewhere.
fn check_slave_has_master(slave: &ServerConfig, configs: &[&ServerConfig]) -> Option<Diagnostic> {
    let Some(name) = slave.get("brokerName") else {
        let message = "this slave has no master: `brokerName` is unset and defaults to the Pod name";
        let role = slave.get("brokerRole")?;
        return Some(role.value.error(CODE, message).help("set `brokerName` to that of its master"));
    };
    let master_names: BTreeSet<&str> =
        configs.iter().filter(|file| !is_slave(file)).filter_map(|file| file.value("brokerName")).collect();
    if master_names.contains(name.value.trim()) {
        return None;
    }
    let master = master_names.first()?;
    let message = msg!("this slave replicates nothing: no master has the `brokerName` `{}`", name.value.trim());
    Some(name.value.error(CODE, message).help(msg!("use its master's `brokerName`, such as `{}`", master)))
}
