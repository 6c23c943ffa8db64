//! A Raft peer whose ID is missing, duplicated or not in the peer list.

use std::collections::BTreeSet;

use super::{Check, LintContext, Rule, Server, ServerConfig, Suppression, broker_address, member_address};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::discovery::Config;
use crate::discovery::server::has_placeholder;
use crate::lint::settings::Completeness;
use crate::lint::shared::SERVER_ROLES;
use crate::lint::shared::raft::peer_list;
use crate::rocketmq::lists;

pub(crate) const CODE: Code = Code { number: 414, name: "raft-id" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[
        Check::File(check_unlisted_id),
        Check::File(check_duplicate_address),
        Check::File(check_missing_id),
        Check::Server(SERVER_ROLES, check_peer_count),
        Check::Server(SERVER_ROLES, check_shared_id),
        Check::Server(&[Role::Controller], check_controller_config),
    ],
    suppresses: &[Suppression::InFile(broker_address::CODE), Suppression::AtLocation(member_address::CODE)],
};

/// Reports a Raft ID that is not in the peer list. Skips the broker configs that the `peers-mismatch` rule checks.
fn check_unlisted_id(config: &ServerConfig) -> Option<Diagnostic> {
    if !config.is_complete() || config.is_checked_by_model {
        return None;
    }
    let (id_key, peers) = peer_list(config)?;
    let id = config.get(id_key)?;
    let is_listed = lists::peers(&peers.value).any(|(peer_id, _)| peer_id == id.value.trim());
    if is_listed || has_placeholder(&id.value) {
        return None;
    }
    let message = msg!("this Raft peer exits at startup: its ID `{}` is not in `{}`", id.value.trim(), peers.key.value);
    Some(id.value.error(CODE, message).help("use this peer's ID from the peer list"))
}

fn check_duplicate_address(config: &ServerConfig) -> Option<Diagnostic> {
    let (_id_key, peers) = peer_list(config)?;
    let mut seen_addresses = BTreeSet::new();
    let (_id, address) = lists::peers(&peers.value).find(|(_, address)| !seen_addresses.insert(*address))?;
    let message = msg!("two Raft peers have the same address `{}`, so one is unreachable", address);
    Some(peers.value.error(CODE, message).help("use a unique address for each peer"))
}

/// Reports a DLedger broker whose config lacks `dLegerSelfId`, its own Raft ID.
fn check_missing_id(config: &ServerConfig) -> Option<Diagnostic> {
    let dledger_entry = config.enabled_entry("enableDLegerCommitLog")?;
    let message = "the broker exits at startup: `dLegerSelfId` is missing";
    config
        .lacks_key("dLegerSelfId")
        .then(|| dledger_entry.value.error(CODE, message).help("add this peer's ID, such as `dLegerSelfId=n0`"))
}

/// Reports a peer list that has fewer entries than the workload has replicas. Checks only configs that a script edits.
fn check_peer_count(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    if !matches!(server.config.completeness, Completeness::Scripted(_)) {
        return None;
    }
    let (_, peers) = peer_list(&server.config)?;
    let (listed, count) = (lists::peers(&peers.value).count(), server.workload.count());
    let message = msg!("the peer list has only {} of {} replicas: the others exit at startup", listed, count);
    (listed < count as usize)
        .then(|| peers.value.error(CODE, message).help("list every replica in the form `n0-HOST:PORT`"))
}

/// Reports a Raft ID in a config file that several Pods share. Each peer needs its own ID.
fn check_shared_id(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let (file, count) = (&server.config, server.workload.count());
    let id_key = peer_list(file).map_or("jRaftServerId", |(id_key, _)| id_key);
    let id = file.get(id_key)?;
    // An ID with `_`, such as `SELF_ID`, is probably a placeholder that a script replaces.
    let may_be_placeholder = has_placeholder(&id.value) || id.value.contains('_');
    if count <= 1 || may_be_placeholder {
        return None;
    }
    let message = msg!("all {} replicas have the Raft ID `{}`, so they never form a quorum", count, id.value.trim());
    let help = "use a separate config file for each Pod, such as `-c /etc/rocketmq/$(POD_NAME).conf`";
    // Report only if the whole config is known: the file is unmodified, or all inputs of its start script are known.
    matches!(file.completeness, Completeness::Complete | Completeness::Scripted(Some(_)))
        .then(|| id.value.error(CODE, message).help(help))
}

/// Reports a controller that has no config file, and therefore no Raft ID and no peer list.
fn check_controller_config(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let message = "the controller exits at startup: it has no config file to set `controllerDLegerPeers`";
    let help = "add a config file with `controllerDLegerGroup`, `controllerDLegerPeers` and `controllerDLegerSelfId`, \
         and pass it with `-c`";
    // Skip a controller that mounts a config file without reading it, or whose start command is unknown.
    (server.component.config == Config::None && server.component.mounted.is_empty() && server.program().is_some())
        .then(|| Diagnostic::error(CODE, message).at(server.command_location()).help(help))
}
