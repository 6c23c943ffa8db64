//! What runs of RocketMQ, as far as somebody has said it: what checks read, whoever wrote it.
//!
//! Two roads lead here. Values say everything; manifests say what they say, and the rest is a value too: why it is not
//! known. A check skips what it does not know.
//!
//! How clients come in is a part of its own: [`Access`](super::reach::Access).

mod values;

use super::{Advertised, ConfigEntry, Fact, KnownKeys, Memory, Role};
use crate::diagnostic::{Diagnostic, Sentence};
use crate::rocketmq::Version;
use crate::values::{AntiAffinity, Exposure, Mode, PersistenceType};

/// A fact, or why nobody said it, as a clause.
pub type Known<T> = Result<T, Sentence>;

/// Everything of RocketMQ that was described together.
#[derive(Clone, Debug)]
pub struct Model {
    /// Who described it.
    pub road: Road,
    /// True when the user accepts configurations that are known to lose acknowledged messages.
    pub accepts_data_loss: bool,
    /// How many name servers each cluster has.
    pub name_servers: Vec<Fact<u32>>,
    /// The same one by one.
    pub registries: Vec<Team>,
    /// The controllers that elect masters.
    pub controllers: Vec<Controllers>,
    /// The brokers, together as far as they are described together.
    pub brokers: Vec<Brokers>,
    /// The proxies.
    pub proxies: Vec<Proxies>,
    /// The nodes that are known by name.
    pub nodes: Vec<String>,
    /// The groups of brokers, as far as their names are known.
    pub groups: Vec<Group>,
    /// Every container.
    pub containers: Vec<Container>,
    /// The web consoles.
    pub consoles: Vec<Console>,
    /// The sizes of the volumes that hold logs, in bytes.
    pub log_volumes: Vec<Fact<u64>>,
}

impl Model {
    /// Returns whose config keys no check could look at, each with the reason.
    pub fn unseen(&self) -> Vec<String> {
        let why = |brokers: &Brokers| brokers.config.as_ref().err().or(brokers.keys.as_ref().err()).cloned();
        self.brokers.iter().filter_map(|one| Some(format!("{}: {}", one.label, why(one)?))).collect()
    }
}

/// Who described a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Road {
    /// Values of `rmq`.
    Values,
    /// Manifests of anyone.
    Manifests,
}

impl Road {
    /// Returns the words for whoever reads them: what values call one thing, manifests call another.
    pub fn words(self, values: impl Into<String>, manifests: impl Into<String>) -> String {
        if self == Self::Values { values.into() } else { manifests.into() }
    }

    /// As [`Self::words`], for sentences that are known in Chinese.
    pub(crate) fn sentence(self, values: impl Into<Sentence>, manifests: impl Into<Sentence>) -> Sentence {
        if self == Self::Values { values.into() } else { manifests.into() }
    }
}

/// A set of controllers.
#[derive(Clone, Debug)]
pub struct Controllers {
    /// How many.
    pub replicas: Fact<u32>,
    /// What their knowledge of brokers lies in.
    pub store: Known<Fact<PersistenceType>>,
    /// The same one by one.
    pub team: Team,
}

/// Pods that stand in for one another.
#[derive(Clone, Debug, Default)]
pub struct Team {
    /// The workload that makes them, or the first of several.
    pub name: String,
    /// Their names.
    pub pods: Vec<String>,
    /// The node of each, where Kubernetes has no choice.
    pub nodes: Vec<String>,
    /// True when no node has two of them. For name servers and proxies without a `circle`, that is only a preference.
    pub is_apart: bool,
    /// The same word for all teams of whose Pods no node has two; nothing where others may be on their nodes.
    pub circle: Option<String>,
}

impl Team {
    /// Records that the Pods can run only on these nodes, where that decides how many of them share one.
    pub(crate) fn confine(&mut self, nodes: &[String]) {
        let is_crowded = nodes.len() == 1 || (self.is_apart && nodes.len() < self.pods.len());
        if self.nodes.is_empty() && is_crowded {
            self.nodes = nodes.iter().cycle().take(self.pods.len()).cloned().collect();
        }
    }
}

/// Proxies: any of them serves any client.
#[derive(Clone, Debug)]
pub struct Proxies {
    /// The same one by one, though nobody knows their names.
    pub team: Team,
    /// The node whose address clients outside dial, where that address belongs to one node.
    pub entrance: Option<String>,
}

/// Brokers with one description.
#[derive(Clone, Debug)]
pub struct Brokers {
    /// How messages call them.
    pub label: String,
    /// Their version.
    pub version: Known<Fact<Version>>,
    /// The config keys that they read.
    pub keys: Known<KnownKeys>,
    /// What their config files set, each key with each value once.
    pub config: Known<Vec<ConfigEntry>>,
    /// How the members of a group stay equal.
    pub mode: Known<Mode>,
    /// Members of each group.
    pub replicas: Known<Fact<u32>>,
    /// Whether members of a group may share a node.
    pub anti_affinity: Known<Fact<AntiAffinity>>,
    /// What their messages lie in.
    pub store: Known<Fact<PersistenceType>>,
    /// The volume that was meant for them and lies elsewhere, with the folder in which they write.
    pub misplaced: Option<(Fact<String>, String)>,
    /// How large a claim they ask for, in bytes.
    pub claim_size: Option<Fact<u64>>,
    /// What clients are told as their address.
    pub advertised: Known<Fact<Advertised>>,
    /// How clients outside come in.
    pub exposure: Exposure,
    /// The groups; none where others of the same group are described elsewhere, and tell of it.
    pub teams: Vec<Team>,
    /// Why the groups are not known; then there are none.
    pub unknown_teams: Option<Sentence>,
    /// What it takes until a message counts as stored.
    pub acknowledged: Known<Acknowledged>,
}

/// What it takes until a message counts as stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Acknowledged {
    /// How many brokers of a group must be there, or nothing is taken.
    pub needs: u32,
    /// How many have the message while all of them are there.
    pub holders: u32,
}

impl Brokers {
    /// Returns the groups, or why they are not known.
    pub(crate) fn known_teams(&self) -> Known<&[Team]> {
        self.unknown_teams.clone().map_or(Ok(&self.teams), Err)
    }

    /// Returns true when the members of a group are known to stay equal in this way.
    pub fn is_in(&self, mode: Mode) -> bool {
        self.mode.as_ref() == Ok(&mode)
    }
}

/// Brokers with one `brokerName`.
#[derive(Clone, Debug)]
pub struct Group {
    /// How messages call it: by its number, or by the workload that makes it.
    pub label: String,
    /// The name servers that know it: no other group of theirs may have its name.
    pub registry: String,
    /// `brokerName`.
    pub name: Fact<String>,
    /// Its members, as far as their ids are known.
    pub members: Vec<Member>,
    /// `dLegerPeers`.
    pub peers: Option<Fact<String>>,
    /// How many Pods are one and the same member, where it is more than one.
    pub repeated: Option<Fact<u32>>,
}

/// One broker of a group.
#[derive(Clone, Debug)]
pub struct Member {
    /// `dLegerSelfId`, or `brokerId`.
    pub id: String,
    /// Its full DNS name, and the port on which the others find it there.
    pub address: Known<(String, u32)>,
}

/// A container, and the Java machine in it.
#[derive(Clone, Debug)]
pub struct Container {
    /// How messages call it: its section of the values, or the workload that makes it.
    pub name: String,
    /// What runs in it.
    pub role: Role,
    /// What it asks for and may have.
    pub memory: Memory,
}

/// A web console.
#[derive(Clone, Debug)]
pub struct Console {
    /// True when somebody outside can open it.
    pub is_outside: Fact<bool>,
    /// True when it asks for a login, or need not.
    pub is_guarded: bool,
}

/// A finding, and what it hurts.
#[derive(Clone, Debug)]
pub struct Fault {
    /// The finding.
    pub finding: Diagnostic,
    /// The line on which it stands.
    pub line: usize,
    /// The names of the workloads whose Pods it hurts; none where it is about all of them.
    pub workloads: Vec<String>,
}
