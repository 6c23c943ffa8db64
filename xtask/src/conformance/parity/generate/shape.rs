//! Generates the cluster's topology. Several values depend on it, so it is generated first to keep them consistent.

use proptest::prelude::*;
use proptest::sample::select;

/// The topology and sizing of a generated cluster.
#[derive(Clone, Debug)]
pub struct ClusterTopology {
    /// The RocketMQ version, or `None` for the default.
    pub version: Option<&'static str>,
    /// The number of broker groups (`broker.groups`).
    pub groups: u16,
    /// The number of brokers in each group (`broker.replicas`).
    pub replicas: u16,
    /// The number of name servers (`namesrv.replicas`).
    pub namesrv_replicas: u16,
    pub exposure: Exposure,
    /// The storage type of the brokers (`broker.persistence.type`).
    pub storage_type: &'static str,
    /// The number of Kubernetes nodes in addition to the required ones.
    pub spare_nodes: u16,
    /// The heap of a broker, in MiB.
    pub heap_mib: u32,
    /// The direct memory of a broker, in MiB.
    pub direct_memory_mib: u32,
}

/// How external clients reach the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exposure {
    /// The cluster is not exposed.
    None,
    /// Through node ports.
    NodePort {
        /// The kind of address that brokers advertise (`external.advertise`).
        advertise: &'static str,
        /// The port of the first broker (`broker.port`).
        base_port: u16,
        /// The distance between the ports of consecutive brokers (`broker.portStep`).
        port_step: u16,
        /// The number of unused ports between consecutive broker groups.
        unused_ports: u16,
    },
}

impl ClusterTopology {
    /// Returns the length of `nodes`: enough for every replica and name server, or 0 if the values need no nodes.
    pub fn node_count(&self) -> u16 {
        let is_needed = self.exposure != Exposure::None || self.storage_type == "local";
        if is_needed { self.replicas.max(self.namesrv_replicas) + self.spare_nodes } else { 0 }
    }
}

/// Generates a valid topology.
pub fn arbitrary_topology() -> impl Strategy<Value = ClusterTopology> {
    let version = select(vec![None, Some("4.9.7")]);
    let size = (1..=3u16, select(vec![1u16, 3, 5]), 1..=4u16);
    let storage_type = select(vec!["claim", "claim", "local", "hostPath", "emptyDir"]);
    let memory = (256..=4096u32, 128..=2048u32);
    (version, size, arbitrary_exposure(), storage_type, 0..=2u16, memory).prop_map(
        |(
            version,
            (groups, replicas, namesrv_replicas),
            exposure,
            storage_type,
            spare_nodes,
            (heap_mib, direct_memory_mib),
        )| ClusterTopology {
            version,
            groups,
            replicas,
            namesrv_replicas,
            exposure,
            storage_type,
            spare_nodes,
            heap_mib,
            direct_memory_mib,
        },
    )
}

fn arbitrary_exposure() -> impl Strategy<Value = Exposure> {
    let advertise = select(vec!["", "address", "name"]);
    let node_port = (advertise, 30100..=31000u16, 4..=8u16, 0..=12u16).prop_map(
        |(advertise, base_port, port_step, unused_ports)| Exposure::NodePort {
            advertise,
            base_port,
            port_step,
            unused_ports,
        },
    );
    prop_oneof![Just(Exposure::None), node_port]
}
