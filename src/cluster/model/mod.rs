//! The model of a RocketMQ deployment that lint rules read, built from either values or third-party manifests.
//!
//! With values, every setting is known. With manifests, a setting may be unknown: the model then holds the reason, and
//! lint rules skip that setting.
//!
//! Client endpoints are modelled separately, in [`Access`](super::reach::Access).

mod values;

use super::{Advertised, ConfigEntry, Fact, KnownKeys, Memory, Role};
use crate::diagnostic::{Diagnostic, Message};
use crate::rocketmq::Version;
use crate::values::{AntiAffinity, Exposure, Mode, PersistenceType};

/// A value, or a message that explains why the value is unknown.
pub type Known<T> = Result<T, Message>;

/// All RocketMQ components in one input.
#[derive(Clone, Debug)]
pub struct Model {
    /// The kind of input that the model was built from: values or manifests.
    pub(crate) source: ModelSource,
    /// True when the user accepts configurations that are known to lose acknowledged messages.
    pub(crate) accepts_data_loss: bool,
    /// The number of name servers in each cluster.
    pub(crate) name_servers: Vec<Fact<u32>>,
    /// The name server Pods, with one `PodGroup` for each set of name servers.
    pub(crate) name_server_groups: Vec<PodGroup>,
    /// The controllers that elect masters.
    pub(crate) controllers: Vec<Controllers>,
    /// The brokers, in sets that share their settings.
    pub brokers: Vec<Brokers>,
    /// The proxies.
    pub proxies: Vec<Proxies>,
    /// The names of the known Kubernetes nodes.
    pub nodes: Vec<String>,
    /// The broker groups whose names are known.
    pub(crate) groups: Vec<Group>,
    /// Every container.
    pub(crate) containers: Vec<Container>,
    /// The RocketMQ Dashboard instances.
    pub(crate) consoles: Vec<Console>,
    /// The sizes of the log volumes, in bytes.
    pub(crate) log_volumes: Vec<Fact<u64>>,
}

/// The kind of input that describes a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ModelSource {
    /// `rmq` values.
    Values,
    /// Kubernetes manifests, including third-party ones.
    Manifests,
}

impl ModelSource {
    /// Returns `for_values` if the model was built from values, and `for_manifests` otherwise.
    pub(crate) fn select_message(self, for_values: impl Into<Message>, for_manifests: impl Into<Message>) -> Message {
        if self == Self::Values { for_values.into() } else { for_manifests.into() }
    }
}

/// A set of controllers.
#[derive(Clone, Debug)]
pub(crate) struct Controllers {
    /// The number of replicas.
    pub(crate) replicas: Fact<u32>,
    /// The kind of volume that stores the Raft log.
    pub(crate) store: Known<Fact<PersistenceType>>,
    /// The controller Pods.
    pub(crate) pod_group: PodGroup,
}

/// A group of Pods that are replicas of each other.
#[derive(Clone, Debug, Default)]
pub struct PodGroup {
    /// The name of the workload that owns the Pods. If several workloads do, this is the name of the first.
    pub(crate) name: String,
    /// The Pod names.
    pub pods: Vec<String>,
    /// The node of each Pod, if the Pods are pinned to nodes.
    pub(crate) nodes: Vec<String>,
    /// True if the Pods have Pod anti-affinity, which spreads them across nodes.
    /// For name servers and proxies, it is only preferred, not required, unless the next field is set.
    pub(crate) is_apart: bool,
    /// The name of the anti-affinity group: Pods of all `PodGroup`s with the same name here run on distinct nodes.
    /// `None` if these Pods may share a node with those of other groups.
    pub(crate) circle: Option<String>,
}

impl PodGroup {
    /// Pins the Pods to the eligible `nodes`, round-robin, if the scheduler has no choice of nodes.
    ///
    /// That is the case if only one node is eligible, or if anti-affinity spreads the Pods over fewer nodes than there
    /// are Pods. Pods that are already pinned stay unchanged.
    pub(crate) fn restrict_to_nodes(&mut self, nodes: &[String]) {
        let has_anti_affinity = self.is_apart;
        let is_placement_forced = nodes.len() == 1 || (has_anti_affinity && nodes.len() < self.pods.len());
        if self.nodes.is_empty() && is_placement_forced {
            self.nodes = nodes.iter().cycle().take(self.pods.len()).cloned().collect();
        }
    }
}

/// A set of interchangeable proxies: every replica can serve every client.
#[derive(Clone, Debug)]
pub struct Proxies {
    /// The proxy Pods. Their names are placeholders, because a Deployment generates the real ones.
    pub(crate) pod_group: PodGroup,
    /// The node that external clients connect to, if their address belongs to exactly one node.
    pub entrance: Option<String>,
}

/// A set of brokers that share their settings.
#[derive(Clone, Debug)]
pub struct Brokers {
    /// The name of the set in diagnostics.
    pub(crate) label: String,
    /// The RocketMQ version.
    pub(crate) version: Known<Fact<Version>>,
    /// The config keys that this version reads.
    pub(crate) keys: Known<KnownKeys>,
    /// The entries of the config files, without duplicate key-value pairs.
    pub(crate) config: Known<Vec<ConfigEntry>>,
    /// The replication mode.
    pub(crate) mode: Known<Mode>,
    /// The number of brokers in each group.
    pub(crate) replicas: Known<Fact<u32>>,
    /// The Pod anti-affinity between the brokers of a group.
    pub(crate) anti_affinity: Known<Fact<AntiAffinity>>,
    /// The kind of volume that stores the messages.
    pub(crate) store: Known<Fact<PersistenceType>>,
    /// Set if the store volume is mounted at the wrong path: (the mount path, the directory that the brokers write to).
    pub(crate) misplaced: Option<(Fact<String>, String)>,
    /// The requested PVC size in bytes.
    pub(crate) claim_size: Option<Fact<u64>>,
    /// The layout of the store, if values describe it. In manifests, `config` has all the keys that determine it.
    pub(crate) layout: Option<super::store_size::StoreLayout>,
    /// The kind of address that the brokers advertise.
    pub(crate) advertised: Known<Fact<Advertised>>,
    /// How the brokers are exposed to external clients.
    pub(crate) exposure: Exposure,
    /// The Pods of each broker group. If a group spans several `Brokers` values, only one of them lists the group.
    pub pod_groups: Vec<PodGroup>,
    /// The reason why the broker groups could not be determined. If set, `pod_groups` is empty.
    pub(crate) unknown_reason: Option<Message>,
    /// The write quorum: how many replicas must store a message before it is acknowledged.
    pub(crate) acknowledged: Known<WriteQuorum>,
}

/// The replicas required to acknowledge a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct WriteQuorum {
    /// The number of brokers that must be available for the group to accept messages.
    pub(crate) needs: u32,
    /// The number of brokers that store each acknowledged message when all brokers are available.
    pub(crate) holders: u32,
}

impl Brokers {
    /// Returns the Pods of each broker group, or the reason why they are unknown.
    pub(crate) fn known_pod_groups(&self) -> Known<&[PodGroup]> {
        let Self { pod_groups, unknown_reason, .. } = self;
        match unknown_reason {
            Some(reason) => Err(reason.clone()),
            None => Ok(pod_groups.as_slice()),
        }
    }

    /// Returns true if the brokers are known to use this replication mode.
    pub(crate) fn has_mode(&self, mode: Mode) -> bool {
        self.mode.as_ref() == Ok(&mode)
    }
}

/// A broker group: the brokers that share one `brokerName`.
#[derive(Clone, Debug)]
pub(crate) struct Group {
    /// The name of the group in diagnostics: its index, or the name of its workload.
    pub(crate) label: String,
    /// Identifies the name servers that the group registers with. Groups that share name servers need distinct names.
    pub(crate) registry: String,
    /// `brokerName`.
    pub(crate) name: Fact<String>,
    /// The brokers whose IDs are known.
    pub(crate) members: Vec<Member>,
    /// The Raft peer list (`dLegerPeers`), in DLedger mode.
    pub(crate) peers: Option<Fact<String>>,
    /// The number of Pods that share one broker ID because they belong to one workload; `None` if the IDs are unique.
    pub(crate) repeated: Option<Fact<u32>>,
}

/// One broker of a group.
#[derive(Clone, Debug)]
pub(crate) struct Member {
    /// `dLegerSelfId`, or `brokerId`.
    pub(crate) id: String,
    /// The broker's FQDN, and the port that its peers connect to.
    pub(crate) address: Known<(String, u32)>,
}

/// A container and its JVM.
#[derive(Clone, Debug)]
pub(crate) struct Container {
    /// The name in diagnostics: the section of the values, or the workload.
    pub(crate) name: String,
    /// The component that the container runs.
    pub(crate) role: Role,
    /// The container resources and JVM settings.
    pub(crate) memory: Memory,
}

/// A RocketMQ Dashboard instance.
#[derive(Clone, Debug)]
pub(crate) struct Console {
    /// True if the dashboard is exposed outside the Kubernetes cluster.
    pub(crate) is_outside: Fact<bool>,
    /// True if the dashboard requires a login, or if the user explicitly allows access without one.
    pub(crate) is_guarded: bool,
}

/// A finding and the workloads that it affects.
#[derive(Clone, Debug)]
pub struct WorkloadFinding {
    /// The finding.
    pub finding: Diagnostic,
    /// The line number of the finding.
    pub(crate) line: usize,
    /// The names of the affected workloads; empty if all are affected.
    pub(crate) workloads: Vec<String>,
}
