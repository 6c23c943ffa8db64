//! Which Pods stand in for one another.

use crate::diagnostic::{Sentence, say};
use std::collections::{BTreeMap, BTreeSet};

use super::config::is_true;
use super::volume::POD;
use super::{Config, ELECTING, FileId, Found, Part, Role, Workload};

/// Namespace and name of a group; no name where nothing tells it.
type GroupKey = (Option<String>, Option<String>);

const ONE_BROKER: &str = "its Pods read one file with one `brokerId`, so that none of them stands in for another";

/// Workloads of which each holds a member of one group.
#[derive(Clone, Debug)]
pub struct Spread<'a> {
    /// The workloads, in the order of the stream.
    pub workloads: Vec<&'a Workload>,
    /// False when nothing tells their groups, so that they only may be one.
    pub is_sure: bool,
}

/// How the Pods of a broker belong to groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Membership {
    /// All of them to one, by its name.
    Together(String),
    /// Each to its own, by its name; without one to a group that is named like the Pod.
    Each(Vec<Option<String>>),
    /// Nothing tells it; why, as a clause.
    Unknown(Sentence),
}

impl Found {
    /// Returns to which groups the Pods of a broker belong.
    pub fn membership(&self, broker: &Part, workload: &Workload) -> Membership {
        if self.lists_its_peers(broker, workload) {
            return Membership::Together(workload.identity.key());
        }
        let own = || (0..workload.pods()).map(|_| None).collect();
        let name = |file: &FileId| {
            let name = self.setting(*file, "brokerName").filter(|name| !name.trim().is_empty())?;
            Some(format!("{:?} {name}", self.setting(*file, "brokerClusterName")))
        };
        match &broker.config {
            Config::None => Membership::Each(own()),
            Config::Files(files) => match files.as_slice() {
                [file] => name(file).map_or_else(|| Membership::Each(own()), Membership::Together),
                files => Membership::Each(files.iter().map(name).collect()),
            },
            Config::Unknown(why) => match self.name_of_unknown(broker) {
                Some(name) => Membership::Together(name),
                None => Membership::Unknown(say!("the config file with `brokerName` is not known: {}", why)),
            },
        }
    }

    /// Returns the `brokerName` that a variable tells, or the file that a script completes.
    fn name_of_unknown(&self, broker: &Part) -> Option<String> {
        let container = broker.container.as_ref()?;
        let is_plain = |name: &String| !name.is_empty() && !name.contains(['{', '$', '<', '%', '@', POD]);
        if container.broker_name.is_some() {
            return container.broker_name.clone().filter(is_plain);
        }
        let is_written = container.start.line.as_ref().is_some_and(|line| line.text.contains("brokerName"));
        let mut names = broker.templates().iter().filter_map(|file| self.setting(*file, "brokerName"));
        let name = names.next().filter(|_| !is_written && names.next().is_none())?;
        Some(name).filter(is_plain)
    }

    /// Returns true for a broker that follows a master, as far as its file or its variables say so.
    pub fn is_replica(&self, broker: &Part, ordinal: u32) -> bool {
        let setting = |key| {
            let told = broker.told(key).map(str::to_owned);
            told.or_else(|| self.pod_setting(broker, ordinal, key))
                .or_else(|| broker.templates().iter().find_map(|file| self.setting(*file, key)))
        };
        let has_id = || setting("brokerId").is_some_and(|id| id.trim().parse::<u64>().is_ok_and(|id| id > 0));
        setting("brokerRole").map_or_else(has_id, |role| role.trim() == "SLAVE")
    }

    /// Returns the workloads whose Pods stand in for those of this one, itself included: a group of brokers, a set of
    /// name servers or of controllers.
    ///
    /// # Errors
    ///
    /// Why the manifests do not tell it, as a clause.
    pub fn group<'a>(&'a self, workload: &'a Workload) -> Result<Vec<&'a Workload>, String> {
        self.group_of(workload).map_err(String::from)
    }

    /// As [`Self::group`], with a clause that is known in Chinese.
    pub(crate) fn group_of<'a>(&'a self, workload: &'a Workload) -> Result<Vec<&'a Workload>, Sentence> {
        if self.parts_of(workload).any(|part| matches!(part.role, Role::NameServer | Role::Controller)) {
            return Ok(vec![workload]);
        }
        let broker = self.parts_of(workload).find(|part| part.role == Role::Broker).ok_or("it runs no brokers")?;
        if self.lists_its_peers(broker, workload) {
            return Ok(vec![workload]);
        }
        Ok(self.members(workload, self.group_name(broker)?))
    }

    /// Returns one word for the cluster and group that all Pods of a part belong to.
    pub(super) fn group_name(&self, broker: &Part) -> Result<String, Sentence> {
        match &broker.config {
            Config::None => Err("no config file sets `brokerName`, so that each Pod is a group of its own".into()),
            Config::Unknown(why) => Err(say!("the config file with `brokerName` is not known: {}", why)),
            Config::Files(files) => match self.common_setting(broker, "brokerName") {
                Some(_) if self.is_one_broker(broker, files) => Err(ONE_BROKER.into()),
                Some(name) => Ok(format!("{:?} {name}", self.common_setting(broker, "brokerClusterName"))),
                None => Err("its Pods do not share one `brokerName`, so that they are no group".into()),
            },
        }
    }

    /// Several Pods with one file are the same broker several times, unless they elect who is the master.
    fn is_one_broker(&self, broker: &Part, files: &[FileId]) -> bool {
        let is_elected = ELECTING.iter().any(|key| self.common_setting(broker, key).is_some_and(|flag| is_true(&flag)));
        files.len() == 1 && self.workload(broker).is_some_and(|workload| workload.count() > 1) && !is_elected
    }

    /// Returns true when name servers take all Pods of a broker for one: nothing gives each a name or an id of its own.
    pub fn is_repeated(&self, broker: &Part, workload: &Workload) -> bool {
        let Config::Files(files) = &broker.config else { return false };
        let Some(start) = broker.container.as_ref().map(|container| &container.start) else { return false };
        // A script can choose between files, or write into one.
        let line = start.line.as_ref().map_or("", |line| &line.text);
        let is_same_start =
            start.programs.len() == 1 && !["brokerId", "brokerName"].iter().any(|key| line.contains(key));
        // A broker beside its name server may register with that one only.
        let has_own_name_server = self.parts_of(workload).any(|part| part.role == Role::NameServer);
        let has_name = self.common_setting(broker, "brokerName").is_some_and(|name| !name.trim().is_empty());
        self.is_one_broker(broker, files) && has_name && is_same_start && !has_own_name_server
    }

    /// Returns the groups of which several of these workloads hold brokers; workloads with several groups come often.
    ///
    /// Workloads whose groups nothing tells are taken together: they may hold members of one.
    pub fn spread(&self, is_meant: impl Fn(&Workload) -> bool) -> Vec<Spread<'_>> {
        let mut groups: BTreeMap<GroupKey, Vec<&Workload>> = BTreeMap::new();
        for part in self.parts.iter().filter(|part| self.runs_broker(part)) {
            let Some(workload) = self.workload(part).filter(|workload| is_meant(workload)) else { continue };
            let namespace = workload.identity.namespace.clone();
            for name in self.group_names(part, workload) {
                groups.entry((namespace.clone(), name)).or_default().push(workload);
            }
        }
        let spread = groups.into_iter().map(|((_, name), mut workloads)| {
            let mut seen = BTreeSet::new();
            workloads.retain(|workload| seen.insert(workload.identity.key()));
            Spread { workloads, is_sure: name.is_some() }
        });
        spread.filter(|group| group.workloads.len() > 1).collect()
    }

    /// Returns every `brokerName` of the Pods that a manifest tells; one that is not known is nothing.
    fn group_names(&self, broker: &Part, workload: &Workload) -> Vec<Option<String>> {
        if self.lists_its_peers(broker, workload) {
            return Vec::new();
        }
        match &broker.config {
            // Without a name in it, each Pod is called like itself.
            Config::Files(files) => {
                files.iter().filter_map(|file| self.setting(*file, "brokerName")).map(Some).collect()
            }
            Config::None => Vec::new(),
            Config::Unknown(_) => vec![broker.container.as_ref().and_then(|container| container.broker_name.clone())],
        }
    }

    /// A Raft group lists its members: as many as there are Pods means that these are they.
    ///
    /// That holds for a file too that a script completes at the start of each Pod.
    fn lists_its_peers(&self, broker: &Part, workload: &Workload) -> bool {
        let files = broker.likely_files();
        let peers = |file: &FileId| self.setting(*file, "dLegerPeers").map(|peers| peers.split(';').count());
        let mut counts = files.iter().map(peers);
        let count = usize::try_from(workload.count()).ok();
        !files.is_empty() && workload.count() > 1 && counts.all(|peers| peers == count)
    }
}
