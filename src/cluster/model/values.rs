//! Builds a [`Model`] from a [`Cluster`].

use super::{
    Brokers, Console, Container, Controllers, Group, Member, Model, ModelSource, PodGroup, Proxies, WriteQuorum,
};
use crate::cluster::store_size::StoreLayout;
use crate::cluster::{Advertised, BrokerGroup, Cluster, Fact, Login, Process, Replication, Role, naming};
use crate::values::{Acknowledge, AntiAffinity, Exposure, Mode, PersistenceType};

impl From<&Cluster> for Model {
    fn from(cluster: &Cluster) -> Self {
        let has_name_servers = !cluster.shares_name_servers();
        Self {
            source: ModelSource::Values,
            accepts_data_loss: *cluster.accepts_data_loss,
            name_servers: Vec::from_iter(has_name_servers.then(|| cluster.name_servers.replicas.clone())),
            name_server_groups: Vec::from_iter(has_name_servers.then(|| name_server_pods(cluster))),
            controllers: cluster.controllers.iter().map(|resolved| model_controllers(cluster, resolved)).collect(),
            brokers: vec![model_brokers(cluster)],
            proxies: cluster.proxies.iter().map(|resolved| model_proxies(cluster, resolved)).collect(),
            nodes: cluster.nodes.iter().map(|node| node.name.value.clone()).collect(),
            groups: cluster.groups.iter().map(model_group).collect(),
            containers: cluster.processes().map(model_container).collect(),
            consoles: cluster.console.iter().map(model_console).collect(),
            log_volumes: vec![cluster.log_size_limit.clone()],
        }
    }
}

/// Builds the lint model of the brokers. Values determine every setting, so each `Known` field is `Ok`.
fn model_brokers(cluster: &Cluster) -> Brokers {
    let brokers = &cluster.brokers;
    Brokers {
        label: Role::Broker.as_str().to_owned(),
        version: Ok(cluster.version.clone()),
        keys: Ok(cluster.keys),
        config: Ok(brokers.config.clone()),
        mode: Ok(*cluster.mode),
        replicas: Ok(brokers.replicas.clone()),
        anti_affinity: Ok(brokers.anti_affinity.clone()),
        store: Ok(brokers.persistence.with(brokers.persistence.r#type)),
        // `rmq` always mounts the store volume at the right path.
        misplaced: None,
        claim_size: brokers.claim_size.clone(),
        layout: Some(StoreLayout::new(cluster)),
        advertised: Ok(advertised_address_kind(cluster)),
        exposure: *cluster.external.exposure,
        // The Pods of each broker group, and the write quorum.
        pod_groups: cluster.groups.iter().map(|group| broker_pods(cluster, group)).collect(),
        unknown_reason: None,
        acknowledged: Ok(WriteQuorum::from(cluster)),
    }
}

fn pod_names(stateful_set: &str, count: u32) -> Vec<String> {
    (0..count).map(|ordinal| naming::pod(stateful_set, ordinal)).collect()
}

/// Pins Pods to the node that their `nodeSelector` names.
fn apply_node_selector(mut pod_group: PodGroup, process: &Process) -> PodGroup {
    if let Some(node) = process.workload.node_selector.get("kubernetes.io/hostname") {
        pod_group.restrict_to_nodes(std::slice::from_ref(node));
    }
    pod_group
}

/// Returns the name server Pods. They use the brokers' anti-affinity if they embed the controllers, and preferred
/// anti-affinity otherwise.
fn name_server_pods(cluster: &Cluster) -> PodGroup {
    let name = naming::name_servers(&cluster.release.name);
    let pods = pod_names(&name, *cluster.name_servers.replicas);
    let anti_affinity =
        if cluster.has_embedded_controllers() { *cluster.brokers.anti_affinity } else { AntiAffinity::Preferred };
    let has_anti_affinity = anti_affinity != AntiAffinity::None;
    let anti_affinity_group = (anti_affinity == AntiAffinity::Required).then(|| name.clone());
    let pod_group =
        PodGroup { name, pods, nodes: Vec::new(), is_apart: has_anti_affinity, circle: anti_affinity_group };
    apply_node_selector(pod_group, &cluster.name_servers.process)
}

/// Builds the model of the proxies. If exactly one node has their external address, external access depends on that
/// node. An address that several nodes share is assumed to fail over.
fn model_proxies(cluster: &Cluster, proxies: &crate::cluster::Proxies) -> Proxies {
    let address = proxies.entrance.as_ref().filter(|external| external.is_node).map(|external| &external.address);
    let mut nodes = cluster.nodes.iter().filter(|node| Some(&node.address.value) == address);
    let only_node = match (nodes.next(), nodes.next()) {
        (Some(node), None) => Some(node),
        _ => None,
    };
    let name = naming::proxies(&cluster.release.name);
    let pods = pod_names(&name, *proxies.replicas);
    // Proxies always have preferred anti-affinity (`is_apart`), but no required anti-affinity group (`circle`).
    let pod_group = PodGroup { name, pods, nodes: Vec::new(), is_apart: true, circle: None };
    let pod_group = apply_node_selector(pod_group, &proxies.process);
    let entry_node = only_node.map(|node| node.name.value.clone());
    Proxies { pod_group, entrance: entry_node }
}

/// Returns true if `broker.antiAffinity` is `required`. The setting also applies to the controllers.
fn requires_anti_affinity(cluster: &Cluster) -> bool {
    *cluster.brokers.anti_affinity == AntiAffinity::Required
}

/// Returns the Pods of a broker group. A local volume pins a broker to its node.
fn broker_pods(cluster: &Cluster, group: &BrokerGroup) -> PodGroup {
    let is_pinned = cluster.brokers.persistence.r#type == PersistenceType::Local;
    let nodes = group.members.iter().filter_map(|member| member.node).filter_map(|index| cluster.nodes.get(index));
    let pod_group = PodGroup {
        name: group.stateful_set.clone(),
        pods: group.members.iter().map(|member| member.pod.clone()).collect(),
        nodes: if is_pinned { nodes.map(|node| node.name.value.clone()).collect() } else { Vec::new() },
        is_apart: requires_anti_affinity(cluster),
        // No anti-affinity group: these Pods may share a node with other broker groups.
        circle: None,
    };
    apply_node_selector(pod_group, &cluster.brokers.process)
}

impl From<&Cluster> for WriteQuorum {
    fn from(cluster: &Cluster) -> Self {
        let replicas = *cluster.brokers.replicas;
        let min_replicas = match *cluster.brokers.acknowledge {
            Acknowledge::TwoCopies => 2,
            Acknowledge::OneCopy => 1,
        };
        // `needs`: the brokers that must be up to accept a message. `holders`: the brokers that normally store it.
        match *cluster.mode {
            Mode::Dledger => Self { needs: replicas / 2 + 1, holders: replicas / 2 + 1 },
            // Every in-sync replica stores the message.
            Mode::Controller => Self { needs: min_replicas, holders: replicas },
            Mode::Replicated => Self { needs: min_replicas, holders: min_replicas },
            Mode::Standalone => Self { needs: 1, holders: 1 },
        }
    }
}

/// Returns the kind of address that brokers advertise. Until the load balancer addresses are known, they advertise
/// their in-cluster DNS names.
fn advertised_address_kind(cluster: &Cluster) -> Fact<Advertised> {
    let external = &cluster.external;
    let mut brokers = cluster.groups.iter().flat_map(|group| &group.members);
    let lacks_external_address = brokers.any(|broker| broker.entrance.is_none());
    let advertises_load_balancers =
        *external.exposure == Exposure::LoadBalancer && *external.advertise == Advertised::Address;
    if advertises_load_balancers && lacks_external_address {
        return external.exposure.with(Advertised::Service);
    }
    external.advertise.clone()
}

/// Builds the lint model of the controllers. They use the same persistence type as the brokers.
fn model_controllers(cluster: &Cluster, controllers: &crate::cluster::Controllers) -> Controllers {
    let persistence = &cluster.brokers.persistence;
    let pod_group = PodGroup {
        name: controllers.stateful_set.clone(),
        pods: pod_names(&controllers.stateful_set, *controllers.replicas),
        nodes: Vec::new(),
        is_apart: requires_anti_affinity(cluster),
        // No anti-affinity group: controllers may share a node with other components.
        circle: None,
    };
    // Embedded controllers have no process of their own: they run in the name server Pods.
    let process = controllers.process.as_ref().unwrap_or(&cluster.name_servers.process);
    let pod_group = apply_node_selector(pod_group, process);
    Controllers { replicas: controllers.replicas.clone(), store: Ok(persistence.with(persistence.r#type)), pod_group }
}

/// Builds the lint model of a broker group. Broker IDs are the ordinals, with the prefix `n` in DLedger mode.
fn model_group(group: &BrokerGroup) -> Group {
    let label = format!("broker group {}", group.index);
    let (peers, id_prefix) = match &group.replication {
        Replication::Dledger(peers) => (Some(peers.clone()), "n"),
        Replication::Controller | Replication::Replicated | Replication::Standalone => (None, ""),
    };
    let replication_port = group.copy_port;
    let model_member = |member: &crate::cluster::Member| Member {
        id: format!("{id_prefix}{}", member.ordinal),
        address: Ok((member.fqdn.clone(), replication_port)),
    };
    let members = group.members.iter().map(model_member).collect();
    // All groups use the same name servers, so `registry` needs no name. Broker IDs are never `repeated`.
    Group { label, registry: String::new(), name: group.broker_name.clone(), members, peers, repeated: None }
}

fn model_container(process: &Process) -> Container {
    Container { name: process.role.section().to_owned(), role: process.role, memory: process.memory.clone() }
}

/// Builds the model of RocketMQ Dashboard. `is_outside` says whether it is exposed outside the Kubernetes cluster, and
/// has the source location of its host name or the Service type.
fn model_console(console: &crate::cluster::Console) -> Console {
    let requires_login = console.login != Login::None;
    let allows_anonymous_access = console.open;
    Console {
        is_outside: match console.publications().first() {
            Some(publication) => publication.host.with(true),
            None => console.service.with(console.is_outside()),
        },
        is_guarded: requires_login || allows_anonymous_access,
    }
}
