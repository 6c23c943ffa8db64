//! A Raft group whose size tolerates no failure, or no more failures than a smaller group.
//!
//! Sources:
//! - openmessaging/dledger, `MemberState.java`, lines 209-211: the quorum.
//! - apache/rocketmq#3840, existing peers do not learn about a new one.

use std::collections::BTreeSet;

use super::{Check, LintContext, ModelCheck, Rule};
use crate::cluster::Fact;
use crate::cluster::model::{Brokers, Model, ModelSource};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, msg};
use crate::lint::shared::raft::peer_list;
use crate::rocketmq::lists;
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 401, name: "raft-group-size" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[Check::Global(check_unreferenced_configs)],
    suppresses: &[],
};

/// The help text for manifests, where the config of each replica must list all Raft peers.
const THREE_PEERS_HELP: &str = "run three replicas, and list all three in each one's `dLegerPeers`";

/// Checks the size of each Raft group of controllers or DLedger brokers.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let input_kind = model.source;
    for controllers in &model.controllers {
        // Several one-replica workloads may form one Raft group, so do not report each as a single controller.
        let is_one_of_several = controllers.replicas.value == 1 && model.controllers.len() > 1;
        if !is_one_of_several && let Some(finding) = check_controller_count(input_kind, &controllers.replicas) {
            diagnostics.push(finding);
        }
    }
    for brokers in &model.brokers {
        if brokers.has_mode(Mode::Dledger)
            && !may_have_more_peers(brokers)
            && let Ok(replicas) = &brokers.replicas
            && let Some(finding) = check_broker_count(input_kind, replicas)
        {
            diagnostics.push(finding);
        }
    }
}

/// Returns true if the Raft group may have peers outside the input. That is the case if `dLegerPeers` lists more peers
/// than there are replicas, or if the config file is unknown.
fn may_have_more_peers(brokers: &Brokers) -> bool {
    let Ok(config) = &brokers.config else { return true };
    let peers =
        config.iter().find(|entry| entry.key.value == "dLegerPeers").map(|entry| lists::entries(&entry.value).count());
    let replicas = brokers.replicas.as_ref().map_or(1, |replicas| **replicas);
    peers.is_some_and(|peers| peers > usize::try_from(replicas).unwrap_or(usize::MAX))
}

/// Reports a Raft group that has one broker, or an even number of brokers.
fn check_broker_count(source: ModelSource, replicas: &Fact<u32>) -> Option<Diagnostic> {
    let finding = match **replicas {
        1 => replicas
            .warning(CODE, "a Raft group with one replica tolerates no failure")
            .note("while that broker is down, the group cannot accept or deliver messages")
            .help(source.select_message(msg!("set `{}`", Edit::set("broker.replicas", 3)), THREE_PEERS_HELP)),
        2 => replicas
            .error(CODE, "a Raft group with two replicas loses its quorum if either fails")
            .note("the quorum needs both replicas, so the group is less available than a single broker")
            .help(source.select_message(
                msg!(
                    "set `{}`, or 1 for testing; to add capacity, increase `broker.groups`",
                    Edit::set("broker.replicas", 3)
                ),
                THREE_PEERS_HELP,
            )),
        even if even % 2 == 0 => replicas
            .warning(
                CODE,
                msg!("a Raft group with {} replicas tolerates no more failures than one with {}", even, even - 1),
            )
            .note("the extra replica also increases the quorum by one")
            .help(source.select_message(
                msg!("set `{}`; to add capacity, increase `broker.groups`", Edit::set("broker.replicas", even - 1)),
                msg!("run {} replicas; to add capacity, add broker groups", even - 1),
            )),
        _ => return None,
    };
    Some(finding)
}

/// Reports a controller count of one, or an even count. Controllers form a Raft group, and need a quorum for failover.
fn check_controller_count(source: ModelSource, count: &Fact<u32>) -> Option<Diagnostic> {
    let help = source.select_message(
        msg!("set `{}`", Edit::set(&count.field, 3)),
        "run three controllers, and list all three in each one's peer list",
    );
    let finding = match **count {
        1 => count
            .warning(CODE, "there is only one controller")
            .note("while it is down, there is no failover, and restarted brokers cannot rejoin"),
        2 => count
            .error(CODE, "two controllers lose their quorum if either fails")
            .note("the quorum needs both, so two controllers are less available than one"),
        even if even % 2 == 0 => count
            .warning(CODE, msg!("{} controllers tolerate no more failures than {}", even, even - 1))
            .note("the extra controller also increases the quorum by one"),
        _ => return None,
    };
    Some(finding.help(help))
}

/// Reports two-peer Raft groups in config files that no Pod reads. `check_model` covers the files that Pods read.
fn check_unreferenced_configs(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    let mut reported_lists = BTreeSet::new();
    let peer_lists = context.unreferenced_configs().filter_map(peer_list);
    let with_two_peers = peer_lists.filter(|(_, peers)| lists::peers(&peers.value).count() == 2);
    for (_, peers) in with_two_peers {
        if !reported_lists.insert(peers.value.as_str()) {
            continue;
        }
        let message = "a Raft group with two replicas loses its quorum if either fails";
        findings.push(peers.value.error(CODE, message).help("list three peers"));
    }
}
