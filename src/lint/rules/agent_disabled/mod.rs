//! What a cluster gives up with `agent.enabled: false`.

use std::net::IpAddr;

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::cluster::memory::memory_limit;
use crate::diagnostic::{Code, Diagnostics, Message, Severity, msg};
use crate::k8s::size::MIB;
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 417, name: "agent-disabled" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "other charts have no agent")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let agent = &cluster.agent;
    if agent.enabled {
        return;
    }
    let mut consequences = risks(cluster);
    let severity = if consequences.is_empty() { Severity::Info } else { Severity::Warning };
    if cluster.proxies.is_some() {
        consequences.push(msg!("proxies are ready before they have routes"));
    }
    if cluster.topics.is_some() {
        consequences.push(msg!("the topics Job takes seconds per topic"));
    }
    if cluster.needs_broker_groups_command() {
        consequences.push(msg!("the toolbox has no `broker-groups` command"));
    }
    let list = consequences.into_iter().reduce(|all, next| msg!("{}; {}", all, next));
    let list = list.unwrap_or_else(|| msg!("nothing changes, because this cluster does not use it"));
    let mut finding = agent.warning(CODE, msg!("without the agent, {}", list));
    finding.severity = severity;
    diagnostics.push(finding.help("remove `agent.enabled`, or accept this with an `rmq:ignore` comment"));
}

/// Returns the consequences that can cost messages or availability.
fn risks(cluster: &Cluster) -> Vec<Message> {
    let mut risks = Vec::new();
    if !cluster.brokers.deletes_unconsumed {
        risks.push(msg!("brokers delete unconsumed messages, as with `broker.deleteUnconsumed: true`"));
    }
    if *cluster.mode == Mode::Controller {
        risks.push(msg!("a failover can lose acknowledged messages and retries"));
        risks.push(msg!("a power loss can erase the controllers' latest elections"));
        risks.push(msg!("gRPC consumers lose retries while too few replicas are in sync"));
        risks.push(msg!("restarts and node failures pause producers for longer"));
    }
    if cluster.has_master_and_replicas() && cluster.version.is_v5() {
        if cluster.version.replicas_miss_consumer_offsets() {
            risks.push(msg!("replicas get no consumer offsets, so consumers can receive all messages again"));
        }
        risks.push(msg!("a replica is ready before it replicates"));
        risks.push(msg!("the sends of rocketmq-spring 2.2.1 and earlier do not wait for replication"));
    }
    let advertises_names = cluster
        .groups
        .iter()
        .flat_map(|group| &group.members)
        .any(|member| member.advertised.parse::<IpAddr>().is_err());
    if cluster.proxies.is_some() && advertises_names {
        risks.push(msg!("proxies drop transaction checks, so open transactions stay open"));
    }
    if cluster.proxies.is_some() {
        risks.push(msg!("Go, Python and C# consumers stall after a proxy restart"));
    }
    if !cluster.name_servers.joined.is_empty() {
        risks.push(msg!("brokers start even if the joined cluster uses their name"));
    }
    let job_limit = cluster.topics.as_ref().and_then(|topics| memory_limit(&topics.process.memory.resources));
    if job_limit.is_some_and(|limit| limit.value < 256 * MIB) {
        risks.push(msg!("the topics Job needs a memory limit of at least 256Mi"));
    }
    risks
}
