//! A Raft peer list that does not match the replicas of the group.
//!
//! Sources:
//! - RocketMQ 4.9.3, `store/.../dledger/DLedgerCommitLog.java`, line 97: how the id is read.
//! - apache/rocketmq#3840, a replica that its peers do not know.

use super::{ModelCheck, Rule};
use crate::cluster::model::{Group, Member, Model, ModelSource};
use crate::diagnostic::{Code, Diagnostics, Message, Severity, msg};
use crate::rocketmq::lists;

pub(crate) const CODE: Code = Code { number: 402, name: "peers-mismatch" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports each Raft group whose peer list does not match its replicas.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let input_kind = model.source;
    for Group { label, members, peers, repeated, .. } in &model.groups {
        // `repeated` is set if several Pods share one broker ID.
        let has_unique_members = !members.is_empty() && repeated.is_none();
        if !has_unique_members {
            continue;
        }
        let Some(peers) = peers.as_ref() else { continue };
        if input_kind == ModelSource::Manifests && lists_additional_peers(peers, members) {
            continue;
        }
        let Some((severity, problem)) = peer_list_problem(peers, members) else { continue };
        diagnostics.push(
            peers
                .finding(
                    severity,
                    CODE,
                    msg!("the Raft peer list of {} does not match its replicas: {}", label, problem),
                )
                .note("all replicas share one peer list, and each finds its own entry by ID")
                .help(input_kind.select_message(
                    "remove `peers`: `rmq` generates the list from the Pod names",
                    "list each replica once in `dLegerPeers`, by its `dLegerSelfId`",
                )),
        );
    }
}

/// Returns true if `peers` lists every known replica and at least one other peer, which another file may define.
fn lists_additional_peers(peers: &str, members: &[Member]) -> bool {
    let ids: Vec<&str> = lists::peers(peers).map(|(id, _)| id).collect();
    ids.len() > members.len() && members.iter().all(|member| ids.contains(&member.id.as_str()))
}

/// Returns the first mismatch between the replicas in `members` and `peers`, a list of `ID-HOST:PORT` entries.
fn peer_list_problem(peers: &str, members: &[Member]) -> Option<(Severity, Message)> {
    let peers: Vec<&str> = lists::entries(peers).collect();
    if peers.len() != members.len() {
        return Some((Severity::Error, msg!("expected {} peers, found {}", members.len(), peers.len())));
    }
    members.iter().find_map(|member| {
        let listed = peers.iter().find_map(|peer| peer.strip_prefix(&member.id)?.strip_prefix('-'));
        match listed.and_then(|address| address.rsplit_once(':')) {
            Some((host, port)) => address_problem(member, host, port),
            None => Some((Severity::Error, msg!("the entry `{}-HOST:PORT` is missing", member.id))),
        }
    })
}

/// Returns why the peers cannot reach `member` at `host:port`.
fn address_problem(member: &Member, host: &str, port: &str) -> Option<(Severity, Message)> {
    let (actual_host, actual_port) = member.address.as_ref().ok()?;
    if port.parse() != Ok(*actual_port) {
        return Some((
            Severity::Error,
            msg!("`{}` is listed with port {}, but the exposed port is {}", member.id, port, actual_port),
        ));
    }
    let pod = actual_host.split('.').next().unwrap_or_default();
    // The listed host may be the Pod's DNS name without its last labels, such as `POD.SERVICE`.
    let resolves_to_pod = host.contains('.')
        && actual_host.strip_prefix(host).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    if resolves_to_pod {
        None
    } else if host == pod {
        // The per-Pod Service has the same name as the Pod. It exposes the client ports, but not the Raft port.
        Some((Severity::Error, msg!("the Service `{}` does not expose port {}", host, port)))
    } else {
        Some((Severity::Warning, msg!("no object that `rmq` renders resolves `{}` to Pod `{}`", host, pod)))
    }
}
