//! Resolves and validates `broker.rebuild`.

use std::collections::BTreeMap;

use super::ResolveInput;
use super::conflicts::conflict;
use crate::cluster::{BrokerGroup, Cluster};
use crate::diagnostic::{Diagnostic, Diagnostics, Edit, msg};
use crate::rocketmq::Version;
use crate::values::{Mode, PersistenceType, Rebuild};

const FIELD: &str = "broker.rebuild";

fn groups_by_pod(cluster: &Cluster) -> BTreeMap<&str, &BrokerGroup> {
    let mut groups = BTreeMap::new();
    for group in &cluster.groups {
        groups.extend(group.members.iter().map(|member| (member.pod.as_str(), group)));
    }
    groups
}

/// Returns the rebuild of each broker group that has one, and reports the entries that cannot work.
pub(super) fn rebuilds(
    input: &ResolveInput<'_>,
    cluster: &Cluster,
    diagnostics: &mut Diagnostics,
) -> BTreeMap<u32, Rebuild> {
    let entries = &input.values.broker.rebuild;
    let mut rebuilds = BTreeMap::new();
    if entries.is_empty() {
        return rebuilds;
    }
    if let Some(error) = find_obstacle(input, cluster) {
        diagnostics.push(error);
        return rebuilds;
    }

    let groups = groups_by_pod(cluster);
    for (index, entry) in entries.iter().enumerate() {
        let field = format!("{FIELD}[{index}].from");
        let Some(group) = groups.get(entry.from.as_str()) else {
            let error = input.invalid_value(&field, msg!("this cluster has no broker Pod `{}`", entry.from));
            let example = groups.keys().next().copied().unwrap_or_default();
            diagnostics.push(error.help(msg!("name the Pod that has the surviving store, such as `{}`", example)));
            continue;
        };
        if rebuilds.insert(group.index, entry.clone()).is_some() {
            let message = msg!("`{}` has two entries for broker group `{}`", FIELD, group.stateful_set);
            let help = "a group is rebuilt from one store: replace its earlier entry";
            diagnostics.push(input.invalid_value(&field, message).help(help));
        }
    }
    rebuilds
}

fn find_obstacle(input: &ResolveInput<'_>, cluster: &Cluster) -> Option<Diagnostic> {
    let rebuild = input.multiline_fact(FIELD, ());
    let error = if *cluster.mode != Mode::Controller {
        conflict(&rebuild, "mode", msg!("only `mode: controller` can rebuild a group"))
            .help("remove `broker.rebuild`; for the other modes, see docs/guides/recover.md")
    } else if !input.values.agent.enabled {
        conflict(&rebuild, "agent.enabled", msg!("the agent performs the rebuild"))
            .help(msg!("set `{}`", Edit::set("agent.enabled", true)))
    } else if !cluster.version.is_tested_with_rebuild() {
        let reason = msg!("a rebuild is tested only with RocketMQ 5.5.0 and 5.5.1");
        let help = if *cluster.version > Version::new(5, 5, 1) {
            msg!("remove a finished rebuild; otherwise upgrade `rmq`, or copy the stores and then set `version: 5.5.1`")
        } else {
            msg!("copy the stores first, and then set `version: 5.5.0`")
        };
        conflict(&rebuild, "version", reason)
            .note("a rebuild changes files whose format RocketMQ does not document")
            .help(help)
    } else if cluster.brokers.persistence.r#type == PersistenceType::EmptyDir {
        let reason = msg!("a rebuild restarts the Pods, which deletes an `emptyDir` store");
        conflict(&rebuild, "broker.persistence.type", reason)
            .help("remove `broker.rebuild`, and copy the stores before a Pod restarts; see docs/guides/recover.md")
    } else {
        return None;
    };
    Some(error)
}
