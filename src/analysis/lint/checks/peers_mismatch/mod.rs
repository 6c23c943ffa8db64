//! Raft peers that do not fit the members.
//!
//! Sources:
//! - RocketMQ 4.9.3, `store/.../dledger/DLedgerCommitLog.java`, line 97: how the id is read.
//! - apache/rocketmq#3840, a member that the others do not know.

use super::Check;
use crate::cluster::model::{Group, Member, Model, Road};
use crate::diagnostic::{Diagnostics, Sentence, Severity, say};

pub(super) const CHECK: Check = Check::of_model(402, "peers-mismatch", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for Group { label, members, peers, repeated, .. } in &model.groups {
        let Some(peers) = peers.as_ref().filter(|_| !members.is_empty() && repeated.is_none()) else { continue };
        if model.road == Road::Manifests && has_more(peers, members) {
            continue;
        }
        let Some((severity, problem)) = problem(peers, members) else { continue };
        diagnostics.push(
            peers
                .finding(severity, CHECK.code, say!("the peers of {} do not fit its members: {}", label, problem))
                .note("every member starts with the same list and finds itself in it by its id")
                .help(model.road.sentence(
                    "take `peers` out: the names of the Pods are worked out",
                    "list each member once in `dLegerPeers`, by its `dLegerSelfId`",
                )),
        );
    }
}

/// Returns true when the list names all members and more: the manifests of the others may be in another file.
fn has_more(peers: &str, members: &[Member]) -> bool {
    let ids: Vec<&str> = peers.split(';').filter_map(|peer| Some(peer.trim().split_once('-')?.0)).collect();
    ids.len() > members.len() && members.iter().all(|member| ids.contains(&member.id.as_str()))
}

fn problem(peers: &str, members: &[Member]) -> Option<(Severity, Sentence)> {
    let peers: Vec<&str> = peers.split(';').map(str::trim).collect();
    if peers.len() != members.len() {
        return Some((Severity::Error, say!("expected {} peers, found {}", members.len(), peers.len())));
    }
    members.iter().find_map(|member| {
        let own = peers.iter().find_map(|peer| peer.strip_prefix(&member.id)?.strip_prefix('-'));
        match own.and_then(|address| address.rsplit_once(':')) {
            Some((host, port)) => unreachable(member, host, port),
            None => Some((Severity::Error, say!("none of them is `{}-HOST:PORT`", member.id))),
        }
    })
}

/// Returns why the others do not reach a member at an address.
fn unreachable(member: &Member, host: &str, port: &str) -> Option<(Severity, Sentence)> {
    let (own, own_port) = member.address.as_ref().ok()?;
    if port.parse() != Ok(*own_port) {
        return Some((Severity::Error, say!("`{}` is to listen on {}, but {} is opened", member.id, port, own_port)));
    }
    let pod = own.split('.').next().unwrap_or_default();
    let is_own =
        host.contains('.') && own.strip_prefix(host).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    match host {
        _ if is_own => None,
        // Where a Service has the name of the Pod, it is for clients.
        _ if host == pod => Some((Severity::Error, say!("no Service `{}` opens port {}", host, port))),
        _ => Some((Severity::Warning, say!("nothing that `rmq` renders leads `{}` to `{}`", host, pod))),
    }
}
