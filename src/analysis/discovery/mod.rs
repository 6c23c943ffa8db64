//! Manifests of anyone → what there is of RocketMQ in them, each fact with the place it came from.
//!
//! A [`Cluster`](crate::cluster::Cluster) is complete, because values leave nothing open: whoever checks or renders it may rely on
//! every field. A manifest of others leaves most of that open, so this model is another one: [`Found`] holds what was
//! read and nothing that was guessed. What a config file says is in it as text, and what is not known is a value too
//! ([`Config::Unknown`], no version, no replicas). The two meet in the manifests: those of a `Cluster` are recognised
//! as its groups, members, listeners and addresses, and a test holds every example to that.
//!
//! Objects are shown to a [`Finder`] one after another, and it keeps facts, not trees. What suffices to be a part of
//! RocketMQ is written in [`evidence`].

pub(crate) mod agent;
mod by_namespace;
mod config;
mod config_keys;
mod container;
mod environment;
pub mod evidence;
mod files;
mod finder;
mod group;
mod index;
mod labels;
mod large_group;
mod layout;
mod listen;
mod live;
mod memory;
mod model;
mod network;
mod operated;
mod pinned;
mod scaler;
mod scripts;
pub mod shell;
mod start;
mod store;
#[cfg(test)]
mod tests;
mod traits;
mod variables;
pub mod volume;
mod workload;

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

pub use config::{Config, ConfigMap, ConfigText, FileId};
pub(crate) use config_keys::{ELECTING, Entries, Locator, entries, entries_of};
pub use container::{Container, texts};
pub use environment::{Environment, Variable, refers_to};
pub use evidence::{Evidence, Sign};
pub(crate) use finder::Detail;
pub use finder::Finder;
pub use group::{Membership, Spread};
pub use index::Counted;
pub(crate) use labels::is_rendered;
pub use labels::{Expression, Labels, POD_NAME, Selector, includes};
pub use large_group::LargeGroup;
pub use listen::Listens;
pub use memory::java_size;
pub use network::{Budget, Ingress, Service, ServicePort, TargetPort};
pub use operated::Operated;
pub use scripts::Scripts;
pub use start::{Call, Line, Program, Start, calls_for_stop, hook, is_shell, unquoted};
pub(crate) use store::DISKS;
pub use store::LOSS;
pub use variables::Variables;
pub use workload::{MOST_PODS, Nodes, Workload, required};

pub use crate::cluster::Listener;
use crate::cluster::{Fact, Role};
use crate::k8s::documents::Identity;
pub use crate::rocketmq::Image;
use crate::yaml::FieldPath;

/// Where an object stands.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// The number of its document, as whoever shows the objects counts them.
    pub document: usize,
    /// Where it stands in the document: the root, or an item of a list.
    pub path: FieldPath,
}

/// What there is of RocketMQ in a stream of manifests.
#[derive(Clone, Debug, Default)]
pub struct Found {
    /// The parts, in the order of the stream.
    pub parts: Vec<Part>,
    /// The containers of RocketMQ of which nothing tells what they run.
    pub unsure: Vec<Unsure>,
    /// What makes the Pods of the parts.
    pub workloads: Vec<Workload>,
    /// The Services of the stream, whatever stands behind them.
    pub services: Vec<Service>,
    /// The Ingresses of the stream.
    pub ingresses: Vec<Ingress>,
    /// The objects of a beta version that have no other place here: its location, and the object.
    pub betas: Vec<(Fact<String>, Identity)>,
    /// The storage classes of the stream whose volumes are disks: a new one belongs to root.
    pub disks: BTreeSet<String>,
    /// The disruption budgets of the stream.
    pub budgets: Vec<Budget>,
    /// The `ConfigMaps` that the parts mount.
    pub config_maps: Vec<ConfigMap>,
    /// Where the `ConfigMaps` stand that no part mounts.
    pub unmounted: Vec<Place>,
    /// The node ports of the stream, each with its Service.
    pub node_ports: BTreeMap<u16, Identity>,
    node_volumes: pinned::NodeVolumes,
    /// By the place of each workload.
    traits: BTreeMap<Place, traits::Traits>,
    live: live::Live,
    index: OnceCell<index::Index>,
}

/// A part of RocketMQ: one program in one container.
#[derive(Clone, Debug)]
pub struct Part {
    /// What it does.
    pub role: Role,
    /// What makes its Pods: the index in [`Found::workloads`].
    pub workload: usize,
    /// The container; nothing for a resource of the RocketMQ operator, which makes the Pods of it.
    pub container: Option<Container>,
    /// Why it is this part.
    pub evidence: Vec<Evidence>,
    /// The config file that it reads.
    pub config: Config,
    /// The mounted files that are config files of this part by their keys, whether it reads them or not.
    pub mounted: Vec<FileId>,
    /// True when one of them can have become the file that it reads, although that is not known.
    pub can_read_mounted: bool,
    /// The index of its program in [`Start::programs`], where the command tells it.
    pub program: Option<usize>,
}

/// A container of RocketMQ of which nothing tells what it runs.
#[derive(Clone, Debug)]
pub struct Unsure {
    /// What makes its Pods.
    pub identity: Identity,
    /// The template that it came from, where Helm says.
    pub template: Option<String>,
    /// The name of the container.
    pub container: String,
    /// Why it is of RocketMQ.
    pub evidence: Vec<Evidence>,
}

impl Found {
    /// Removes every workload whose index is not in a sorted list.
    pub(crate) fn retain_workloads(&mut self, indexes: &[usize]) {
        self.parts.retain_mut(|part| indexes.binary_search(&part.workload).map(|new| part.workload = new).is_ok());
        let mut index = 0..;
        self.workloads.retain(|_| index.next().is_some_and(|index| indexes.binary_search(&index).is_ok()));
        self.index = OnceCell::new();
    }

    /// Returns the first workload with brokers among those with these indexes: it names their cluster.
    pub(crate) fn first_broker(&self, indexes: &[usize]) -> Option<&Workload> {
        let mut workloads = indexes.iter().filter_map(|index| self.workloads.get(*index));
        workloads.find(|workload| self.parts_of(workload).any(|part| part.role == Role::Broker))
    }

    /// Returns the workload of a part.
    pub fn workload(&self, part: &Part) -> Option<&Workload> {
        self.workloads.get(part.workload)
    }

    /// Returns the files of `ConfigMaps` in the container of a part; nothing where one of these is not in the stream.
    pub fn files_in(&self, part: &Part) -> Option<Vec<&ConfigText>> {
        let (workload, container) = (self.workload(part)?, part.container.as_ref()?);
        let mut files = Vec::new();
        for mount in &container.mounts {
            let volume = workload.volume(mount)?;
            if volume.source == volume::VolumeSource::Other {
                return None;
            }
            for source in volume.config_maps() {
                files.extend(&self.config_map(workload, &source.name)?.entries);
            }
        }
        Some(files)
    }

    /// Returns true for a dashboard whose file asks for a login, and for one whose file is not known.
    pub fn can_ask_for_login(&self, part: &Part) -> bool {
        let asks = |line: &str| {
            let line = line.trim().to_ascii_lowercase();
            line.starts_with(['l', 'r'])
                && line.contains("login")
                && line.contains("required")
                && line.ends_with("true")
        };
        self.files_in(part).is_none_or(|files| files.iter().any(|file| file.text.value.lines().any(asks)))
    }
}

impl Part {
    /// Returns the program that its command starts.
    pub fn program(&self) -> Option<&Program> {
        self.container.as_ref()?.start.programs.get(self.program?)
    }

    /// Returns the files that it is known to read: one, or one for each Pod.
    pub fn files(&self) -> &[FileId] {
        if let Config::Files(files) = &self.config { files } else { &[] }
    }

    /// Returns what a variable tells an image or a script about a config key, where the file that is read is not known.
    pub fn told(&self, key: &str) -> Option<&str> {
        if !matches!(self.config, Config::Unknown(_)) {
            return None;
        }
        let container = self.container.as_ref()?;
        container.told.iter().find(|(known, _)| *known == key).map(|(_, value)| value.as_str())
    }

    /// Returns the files that count for one that is not known: a script completes them at the start of each Pod.
    pub fn templates(&self) -> &[FileId] {
        let is_unknown = matches!(self.config, Config::Unknown(_));
        if is_unknown && self.can_read_mounted { &self.mounted } else { &[] }
    }

    /// Returns the files that it reads, or else those that a script completes for it.
    pub(crate) fn likely_files(&self) -> &[FileId] {
        if let Config::Files(files) = &self.config { files } else { self.templates() }
    }

    /// Returns the image.
    pub fn image(&self) -> Option<&Image> {
        self.container.as_ref()?.image.as_deref()
    }
}

/// Returns true unless both objects name a namespace and it is another one.
fn is_same_namespace(one: &Identity, other: &Identity) -> bool {
    match (&one.namespace, &other.namespace) {
        (Some(one), Some(other)) => one == other,
        _ => true,
    }
}
