//! Which consumer groups are transient, and the file in which the brokers' agent receives that list.

use std::collections::BTreeSet;

use super::{Cluster, naming, samples};
use crate::values::schema::format::{CONSUMER_GROUP, GROUP_PATTERN};

/// RocketMQ's broker.conf key that lets any consumer create its group.
pub(crate) const AUTO_CREATE_KEY: &str = "autoCreateSubscriptionGroup";

/// The broker.conf key with the path of the file. Only the agent reads it.
pub(crate) const GROUPS_FILE_KEY: &str = "rmqConsumerGroups";

/// The key of the file in the brokers' ConfigMap.
pub(crate) const GROUPS_FILE: &str = "consumer-groups";

/// Returns the file's path in the ConfigMap volume, which the kubelet updates. It does not update the config that an
/// init container merges with Secrets.
pub(crate) fn groups_file_path() -> String {
    format!("{}/{GROUPS_FILE}", naming::CONFIG_DIR)
}

/// The consumer groups that brokers create on first use, and that hold no messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TransientGroups {
    /// Names, and prefixes that end in `*`.
    pub(crate) patterns: BTreeSet<String>,
    /// The declared groups that a prefix matches. They are not transient.
    pub(crate) held: BTreeSet<String>,
}

impl TransientGroups {
    pub(crate) fn is_transient(&self, group: &str) -> bool {
        self.covers(group) && !self.held.contains(group)
    }

    /// Returns true if the patterns match every name that `pattern` matches, whether it is held or not.
    pub(crate) fn covers(&self, pattern: &str) -> bool {
        let name = pattern.trim_end_matches('*');
        let mut prefixes = (0..=name.len()).filter_map(|length| name.get(..length));
        name.starts_with(samples::PREFIX)
            || self.patterns.contains(pattern)
            || prefixes.any(|prefix| self.patterns.contains(&format!("{prefix}*")))
    }

    /// Returns the file: the lines `transient PATTERN`, and then the lines `held NAME`.
    pub(crate) fn to_file(&self) -> String {
        let patterns = self.patterns.iter().map(|pattern| ["transient ", pattern, "\n"]);
        patterns.chain(self.held.iter().map(|name| ["held ", name, "\n"])).flatten().collect()
    }

    /// Parses the lines of [`Self::to_file`], in any order. Returns `None` for any other text.
    pub(crate) fn from_file(text: &str) -> Option<Self> {
        let mut groups = Self::default();
        for line in text.lines() {
            match line.split_once(' ')? {
                ("transient", pattern) if GROUP_PATTERN.accepts(pattern) => groups.patterns.insert(pattern.to_owned()),
                ("held", name) if CONSUMER_GROUP.accepts(name) => groups.held.insert(name.to_owned()),
                _ => return None,
            };
        }
        Some(groups)
    }
}

impl Cluster {
    /// Returns the transient groups; `None` without the agent's cleaner, which creates and removes them.
    pub(crate) fn transient_groups(&self) -> Option<TransientGroups> {
        self.keeps_unconsumed().then(|| {
            let patterns = self.values.transient_groups.iter().cloned().collect();
            let mut groups = TransientGroups { patterns, held: BTreeSet::new() };
            let declared = self.topics.iter().flat_map(|declared| &declared.groups).map(|group| &group.name);
            groups.held = declared.filter(|name| groups.covers(name)).cloned().collect();
            groups
        })
    }
}
