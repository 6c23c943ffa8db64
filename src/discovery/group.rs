//! Determines which Pods are replicas of one another.

use crate::diagnostic::{Message, msg};
use crate::rocketmq::lists;
use std::collections::{BTreeMap, BTreeSet};

use super::config::is_true;
use super::volume::POD_NAME_PLACEHOLDER;
use super::{Config, DiscoveredComponent, ELECTION_KEYS, FileId, Inventory, Role, Workload};

/// The namespace and name of a broker group. The name is `None` if it is unknown.
type GroupKey = (Option<String>, Option<String>);

/// Why the Pods of a workload do not form one broker group, as a clause for use in a diagnostic.
const SHARED_BROKER_ID_REASON: &str =
    "its Pods share one config file and `brokerId`, so they are not replicas of each other";

/// A broker group whose replicas are split across several workloads.
#[derive(Clone, Debug)]
pub(crate) struct SplitGroup<'a> {
    /// The workloads, in input order.
    pub(crate) workloads: Vec<&'a Workload>,
    /// True if all workloads have the same known `brokerName`. If false, their names are unknown and the grouping is a
    /// guess.
    pub(crate) is_sure: bool,
}

/// How the Pods of a broker workload map to broker groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Membership {
    /// All Pods belong to one broker group, which the string identifies.
    Together(String),
    /// Each Pod has its own `brokerName`, listed by ordinal. `None` means that the name defaults to the Pod name.
    Each(Vec<Option<String>>),
    /// The groups are unknown. The message gives the reason as a clause for use in a diagnostic.
    Unknown(Message),
}

impl Inventory {
    /// Returns the groups that the Pods of a broker belong to.
    pub(crate) fn membership(&self, broker: &DiscoveredComponent, workload: &Workload) -> Membership {
        if self.is_complete_raft_group(broker, workload) {
            return Membership::Together(workload.identity.key());
        }
        let each_pod_alone = || Membership::Each((0..workload.pods()).map(|_| None).collect());
        let group_key = |file: &FileId| {
            let name = self.setting(*file, "brokerName").filter(|name| !name.trim().is_empty())?;
            Some(format!("{:?} {name}", self.setting(*file, "brokerClusterName")))
        };
        match &broker.config {
            // Without a `brokerName`, each Pod uses its own name.
            Config::None => each_pod_alone(),
            Config::Files(files) => match files.as_slice() {
                [shared_file] => group_key(shared_file).map_or_else(each_pod_alone, Membership::Together),
                per_pod_files => Membership::Each(per_pod_files.iter().map(group_key).collect()),
            },
            Config::Unknown(reason) => match self.infer_broker_name(broker) {
                Some(name) => Membership::Together(name),
                None => Membership::Unknown(msg!("the config file that sets `brokerName` is unknown: {}", reason)),
            },
        }
    }

    /// Infers `brokerName` from an environment variable or a config template. Used if the config file is unknown.
    fn infer_broker_name(&self, broker: &DiscoveredComponent) -> Option<String> {
        let container = broker.container.as_ref()?;
        let is_literal =
            |name: &String| !name.is_empty() && !name.contains(['{', '$', '<', '%', '@', POD_NAME_PLACEHOLDER]);
        if container.broker_name.is_some() {
            return container.broker_name.clone().filter(is_literal);
        }
        let is_set_by_script = container.start.line.as_ref().is_some_and(|line| line.text.contains("brokerName"));
        let mut names = broker.templates().iter().filter_map(|file| self.setting(*file, "brokerName"));
        let name = names.next()?;
        let has_several_names = names.next().is_some();
        if is_set_by_script || has_several_names {
            return None;
        }
        Some(name).filter(is_literal)
    }

    /// Returns true if the config file or environment variables make this Pod a slave.
    pub(crate) fn is_replica(&self, broker: &DiscoveredComponent, ordinal: u32) -> bool {
        let setting = |key| {
            let from_env = broker.env_setting(key).map(str::to_owned);
            from_env
                .or_else(|| self.pod_setting(broker, ordinal, key))
                .or_else(|| broker.templates().iter().find_map(|file| self.setting(*file, key)))
        };
        if let Some(role) = setting("brokerRole") {
            return role.trim() == "SLAVE";
        }
        // Without a `brokerRole`, any `brokerId` other than 0, the master's ID, means a slave.
        let broker_id = setting("brokerId").and_then(|id| id.trim().parse::<u64>().ok());
        broker_id.is_some_and(|id| id > 0)
    }

    /// Returns the workloads that replicate data with `workload`, including `workload` itself. A workload of name
    /// servers or controllers, or a complete DLedger group, is alone in its group. Fails with the reason if the
    /// manifests do not determine the group.
    pub(crate) fn replica_workloads<'a>(&'a self, workload: &'a Workload) -> Result<Vec<&'a Workload>, Message> {
        if self.components_of(workload).any(|component| matches!(component.role, Role::NameServer | Role::Controller)) {
            return Ok(vec![workload]);
        }
        let broker = self
            .components_of(workload)
            .find(|component| component.role == Role::Broker)
            .ok_or("it runs no brokers")?;
        if self.is_complete_raft_group(broker, workload) {
            return Ok(vec![workload]);
        }
        Ok(self.group_workloads(workload, self.broker_group_key(broker)?))
    }

    /// Returns a key that identifies a broker's group by `brokerClusterName` and `brokerName`. Fails with the reason if
    /// its Pods are not known to form one group.
    pub(super) fn broker_group_key(&self, broker: &DiscoveredComponent) -> Result<String, Message> {
        match &broker.config {
            Config::None => Err("no config file sets `brokerName`, so each Pod is its own broker group".into()),
            Config::Unknown(reason) => Err(msg!("the config file that sets `brokerName` is unknown: {}", reason)),
            Config::Files(files) => match self.common_setting(broker, "brokerName") {
                Some(_) if self.pods_share_broker_id(broker, files) => Err(SHARED_BROKER_ID_REASON.into()),
                Some(name) => Ok(format!("{:?} {name}", self.common_setting(broker, "brokerClusterName"))),
                None => Err("its Pods do not share a `brokerName`, so they are not one broker group".into()),
            },
        }
    }

    /// Returns true if a broker's Pods share one `brokerId`: they read the same config file and have no master
    /// election.
    fn pods_share_broker_id(&self, broker: &DiscoveredComponent, files: &[FileId]) -> bool {
        let is_elected =
            ELECTION_KEYS.iter().any(|key| self.common_setting(broker, key).is_some_and(|flag| is_true(&flag)));
        files.len() == 1 && self.workload(broker).is_some_and(|workload| workload.count() > 1) && !is_elected
    }

    /// Returns true if all Pods of a broker register with the same `brokerName` and `brokerId`.
    pub(crate) fn has_duplicate_identity(&self, broker: &DiscoveredComponent, workload: &Workload) -> bool {
        let Config::Files(files) = &broker.config else { return false };
        let Some(start) = broker.container.as_ref().map(|container| &container.start) else { return false };
        // A start script can give each Pod its own identity, by choosing a config file or by editing one.
        let script = start.line.as_ref().map_or("", |line| &line.text);
        let starts_identically =
            start.programs.len() == 1 && !["brokerId", "brokerName"].iter().any(|key| script.contains(key));
        // A broker that shares a Pod with a name server may register only with that name server.
        let has_own_name_server = self.components_of(workload).any(|component| component.role == Role::NameServer);
        let has_name = self.common_setting(broker, "brokerName").is_some_and(|name| !name.trim().is_empty());
        self.pods_share_broker_id(broker, files) && has_name && starts_identically && !has_own_name_server
    }

    /// Returns the broker groups that span several workloads. Only workloads that satisfy `predicate` count. A workload
    /// can appear in several groups.
    ///
    /// Workloads with an unknown `brokerName` are combined, because they may belong to one group.
    pub(crate) fn split_groups(&self, predicate: impl Fn(&Workload) -> bool) -> Vec<SplitGroup<'_>> {
        let mut groups: BTreeMap<GroupKey, Vec<&Workload>> = BTreeMap::new();
        for component in self.parts.iter().filter(|component| self.runs_broker(component)) {
            let Some(workload) = self.workload(component).filter(|workload| predicate(workload)) else { continue };
            let namespace = workload.identity.namespace.clone();
            for name in self.broker_names(component, workload) {
                groups.entry((namespace.clone(), name)).or_default().push(workload);
            }
        }
        let split = groups.into_iter().map(|((_, name), mut workloads)| {
            let mut seen = BTreeSet::new();
            workloads.retain(|workload| seen.insert(workload.identity.clone()));
            SplitGroup { workloads, is_sure: name.is_some() }
        });
        split.filter(|group| group.workloads.len() > 1).collect()
    }

    /// Returns the `brokerName` of each config file that sets one. If the config file is unknown, returns one entry:
    /// the name from the container's environment, or `None`.
    ///
    /// Empty if the workload cannot share a group with another: it is a whole Raft group, or has no config file.
    fn broker_names(&self, broker: &DiscoveredComponent, workload: &Workload) -> Vec<Option<String>> {
        if self.is_complete_raft_group(broker, workload) {
            return Vec::new();
        }
        match &broker.config {
            // Without a `brokerName`, each Pod is a group of its own.
            Config::Files(files) => {
                files.iter().filter_map(|file| self.setting(*file, "brokerName")).map(Some).collect()
            }
            Config::None => Vec::new(),
            Config::Unknown(_) => vec![broker.container.as_ref().and_then(|container| container.broker_name.clone())],
        }
    }

    /// Returns true if the workload's Pods form a whole Raft group, because `dLegerPeers` has one entry for each Pod.
    ///
    /// If the config file is unknown, reads `dLegerPeers` from the config template.
    fn is_complete_raft_group(&self, broker: &DiscoveredComponent, workload: &Workload) -> bool {
        let files = broker.config_files_or_templates();
        let peer_count = |file: &FileId| self.setting(*file, "dLegerPeers").map(|peers| lists::entries(&peers).count());
        let pod_count = usize::try_from(workload.count()).ok();
        !files.is_empty() && workload.count() > 1 && files.iter().all(|file| peer_count(file) == pod_count)
    }
}
