//! Resolves broker groups: the name, ports, peers and advertised address of every broker.

use std::collections::BTreeMap;

use super::{ResolveInput, resolve_process, resolve_resources, storage};
use crate::cluster::{
    Advertised, BrokerGroup, Brokers, ConfigEntry, External, ExternalAddress, Fact, Image, Member, Release,
    Replication, Role, naming,
};
use crate::rocketmq::{Version, ports};
use crate::values::{Exposure, GroupOverride, Mode, PersistenceType};

/// The UID and GID of `rocketmq` in the official images.
pub(super) const ROCKETMQ_UID: i64 = 3000;

/// The default port of the first broker with `external.type: nodePort`.
/// It is in the low part of the default node port range, which Kubernetes reserves for static assignment.
const FIRST_NODE_PORT: u16 = 30011;

/// Resolves the settings that all broker groups share.
pub(super) fn brokers(input: &ResolveInput<'_>, image: &Image, external: &External) -> Brokers {
    let broker = &input.values.broker;
    let jvm = input.jvm_settings(Role::Broker, &broker.jvm.heap, Some(&broker.jvm.direct), &broker.jvm.options);
    Brokers {
        process: resolve_process(input, Role::Broker, image.mirrored_and_original(), &broker.workload, Some(jvm)),
        replicas: input.field_fact("broker.replicas", broker.replicas),
        acknowledge: input.field_fact("broker.acknowledge", broker.acknowledge),
        groups: input.field_fact("broker.groups", broker.groups),
        first_port: first_broker_port(input, external),
        port_step: input.field_fact("broker.portStep", broker.port_step),
        group_port_stride: input.field_fact("broker.groupPortStride", broker.group_port_stride),
        config: config_entries(input, "broker.config", &broker.config),
        config_unchecked: config_entries(input, "broker.configUnchecked", &broker.config_unchecked),
        persistence: input.field_fact("broker.persistence.type", broker.persistence.clone()),
        config_secret: broker.config_secret.clone(),
        claim_size: (broker.persistence.r#type == PersistenceType::Claim)
            .then(|| input.field_fact("broker.persistence.size", broker.persistence.size.units())),
        deletes_unconsumed: broker.delete_unconsumed,
        anti_affinity: input.field_fact("broker.antiAffinity", broker.anti_affinity),
        on_config_change: broker.rollout.on_config_change,
        coordinator_resources: resolve_resources(input, "broker.coordinator.resources", &broker.coordinator.resources),
        forward: broker.rollout.forward.map(|is_on| input.field_fact("broker.rollout.forward", is_on)),
        traffic: input.multiline_fact("traffic", input.values.traffic.clone()),
        existing_claims: storage::existing_claims(input),
        rebuilds: BTreeMap::new(),
    }
}

pub(super) fn groups(
    input: &ResolveInput<'_>,
    release: &Release,
    external: &External,
    version: Version,
) -> Vec<BrokerGroup> {
    let builder = GroupBuilder { input, release, external, version, first_port: *first_broker_port(input, external) };
    (0..input.values.broker.groups).map(|index| builder.build_group(index)).collect()
}

/// Returns `broker.port`. The value 0 selects the default port for the `external.type`.
fn first_broker_port(input: &ResolveInput<'_>, external: &External) -> Fact<u32> {
    let port = match input.values.broker.port {
        0 => match *external.exposure {
            // On the host network, a broker must not use a port in the node port range: kube-proxy intercepts it.
            Exposure::Inside | Exposure::LoadBalancer | Exposure::HostNetwork => ports::BROKER,
            Exposure::NodePort => FIRST_NODE_PORT,
        },
        port => port,
    };
    input.field_fact("broker.port", u32::from(port))
}

/// Converts the settings under `field` to entries that have the source location of each key and value.
pub(super) fn config_entries<'a>(
    input: &ResolveInput<'_>,
    field: &str,
    config: impl IntoIterator<Item = (&'a String, &'a String)>,
) -> Vec<ConfigEntry> {
    config
        .into_iter()
        .map(|(key, value)| {
            let value = input.field_fact(&format!("{field}.{key}"), value.clone());
            let location = input.loaded.key_location(&value.field).or(value.location);
            ConfigEntry { key: Fact { location, ..value.with(key.clone()) }, value }
        })
        .collect()
}

/// Derives the names, ports and nodes of the brokers.
struct GroupBuilder<'a> {
    version: Version,
    input: &'a ResolveInput<'a>,
    release: &'a Release,
    external: &'a External,
    first_port: u32,
}

impl GroupBuilder<'_> {
    /// Builds the broker group with this index, and applies its entry in `broker.groupOverrides`.
    fn build_group(&self, index: u32) -> BrokerGroup {
        let stateful_set = naming::broker_group(&self.release.name, index);
        let overrides = self.input.values.broker.group_overrides.get(&index);
        let field = |name: &str| format!("broker.groupOverrides.{index}.{name}");
        let members: Vec<Member> = (0..self.input.values.broker.replicas)
            .map(|ordinal| self.build_member(&stateful_set, index, ordinal))
            .collect();
        let replication_port = self.replication_port(index);
        BrokerGroup {
            index,
            broker_name: self
                .input
                .field_fact(&field("brokerName"), override_or_default(overrides, |o| &o.broker_name, &stateful_set)),
            replication: match self.input.values.mode {
                Mode::Controller => Replication::Controller,
                Mode::Replicated => Replication::Replicated,
                Mode::Dledger => Replication::Dledger(
                    self.input.multiline_fact(&field("peers"), dledger_peers(overrides, &members, replication_port)),
                ),
                Mode::Standalone => Replication::Standalone,
            },
            store_path: override_or_default(overrides, |o| &o.store_path, naming::STORE_DIR),
            uid: overrides.and_then(|overrides| overrides.uid).unwrap_or(ROCKETMQ_UID),
            stateful_set,
            copy_port: replication_port,
            members,
        }
    }

    /// Returns the replication or Raft port of a group. On the host network, groups can share a node, so each group
    /// uses its main port plus one. Otherwise all groups use the same port.
    fn replication_port(&self, group: u32) -> u32 {
        match (*self.external.exposure, self.input.values.mode) {
            (Exposure::HostNetwork, _) => self.main_port(group, 0).saturating_add(1),
            // RocketMQ 4 always replicates on the port after the master's.
            (_, Mode::Replicated) if !self.version.is_v5() => self.main_port(group, 0).saturating_add(1),
            (_, Mode::Dledger) => u32::from(ports::DLEDGER),
            (_, Mode::Controller | Mode::Replicated | Mode::Standalone) => u32::from(ports::REPLICATION),
        }
    }

    /// Builds one broker of a group: its Pod name, node, port and advertised address.
    fn build_member(&self, stateful_set: &str, group: u32, ordinal: u32) -> Member {
        let pod = naming::pod(stateful_set, ordinal);
        let headless = naming::headless(stateful_set);
        let fqdn = naming::pod_fqdn(&pod, &headless, &self.release.namespace, &self.input.values.dns.cluster_domain);
        let node_count = self.input.values.nodes.len();
        let node = match self.input.values.mode {
            // Replica N of every group is assigned to node N.
            Mode::Controller | Mode::Replicated | Mode::Dledger => {
                usize::try_from(ordinal).ok().filter(|index| *index < node_count)
            }
            // Standalone brokers are assigned round-robin, so that a node failure affects as few as possible.
            Mode::Standalone => usize::try_from(group).ok().and_then(|group| group.checked_rem(node_count)),
        };
        let external_address = self.external_address(&pod, node);
        Member {
            ordinal,
            advertised: match (*self.external.advertise, &external_address) {
                (Advertised::Name, _) => naming::external_name(&pod, &self.external.domain),
                (Advertised::Address, Some(external)) => external.address.clone(),
                (Advertised::Service | Advertised::Address, _) => fqdn.clone(),
            },
            port: self.main_port(group, ordinal),
            pod,
            fqdn,
            node,
            entrance: external_address,
        }
    }

    /// Returns the address of a broker's node or load balancer; `None` if it is not exposed or the address is unknown.
    /// `node` is an index into `nodes` in the values.
    fn external_address(&self, pod: &str, node: Option<usize>) -> Option<ExternalAddress> {
        match *self.external.exposure {
            Exposure::Inside => None,
            Exposure::NodePort | Exposure::HostNetwork => {
                let node = node.and_then(|index| self.input.values.nodes.get(index))?;
                Some(ExternalAddress { at: node.name.clone(), address: node.address.clone(), is_node: true })
            }
            Exposure::LoadBalancer => self.external.load_balancer_at(pod),
        }
    }

    /// Returns a broker's `listenPort`: the first port plus offsets for its group and its ordinal. Each offset applies
    /// only if the `external.type` needs a distinct port per group or per replica.
    fn main_port(&self, group: u32, ordinal: u32) -> u32 {
        let (broker, exposure) = (&self.input.values.broker, &self.external.exposure);
        let offset = |count: u32, step: u16| count.saturating_mul(u32::from(step));
        let group_offset = if exposure.is_exposed() { offset(group, broker.group_port_stride) } else { 0 };
        let replica_offset = if exposure.has_port_per_replica() { offset(ordinal, broker.port_step) } else { 0 };
        self.first_port.saturating_add(group_offset).saturating_add(replica_offset)
    }
}

/// Returns the override that `field` selects, or `default` if the override is missing or empty.
fn override_or_default(
    overrides: Option<&GroupOverride>,
    field: fn(&GroupOverride) -> &String,
    default: &str,
) -> String {
    overrides.map(field).filter(|value| !value.is_empty()).map_or_else(|| default.to_owned(), Clone::clone)
}

/// Returns the value of `dLegerPeers`. Generated peer IDs are `n` plus the ordinal, because RocketMQ can parse only one
/// character followed by a number.
fn dledger_peers(overrides: Option<&GroupOverride>, members: &[Member], port: u32) -> String {
    match overrides {
        Some(overrides) if !overrides.peers.is_empty() => overrides.peers.join(";"),
        _ => {
            let peer = |member: &Member| format!("n{}-{}:{port}", member.ordinal, member.fqdn);
            members.iter().map(peer).collect::<Vec<_>>().join(";")
        }
    }
}
