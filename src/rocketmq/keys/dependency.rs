//! What the value of a config key refers to. `cargo xtask keys` writes `data/PlugIns.txt` from the jars.

use super::entry::KeyDataLine;
use super::{Key, KeyType, Table};

/// The prefix of RocketMQ's own classes.
pub(crate) const OWN_PACKAGE: &str = "org.apache.rocketmq.";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Dependency {
    /// A comma-separated list of Java classes.
    Class,
    /// A file or directory whose content must survive a restart.
    DataPath,
    /// A file that the server writes, but does not need after a restart.
    ScratchPath,
}

impl Key {
    /// Derives the dependency from RocketMQ's naming conventions, so that it also covers the keys of a new version.
    pub(crate) fn dependency(&self) -> Option<Dependency> {
        let name = self.name.to_ascii_lowercase();
        let is_only_read = name.contains("tls") || name.starts_with("readonly") || name == "brokerconfigpath";
        if self.kind != KeyType::String || is_only_read {
            None
        } else if ["provider", "strategy", "plugin"].iter().any(|suffix| name.ends_with(suffix)) {
            Some(Dependency::Class)
        } else if name == "configstorepath" {
            Some(Dependency::ScratchPath)
        } else {
            name.contains("path").then_some(Dependency::DataPath)
        }
    }
}

impl Table {
    /// Returns the classes that a broker's config can name in this version, without [`OWN_PACKAGE`].
    pub(crate) fn plug_in_classes(self) -> impl Iterator<Item = &'static str> {
        let lines = KeyDataLine::parse_all(include_str!("data/PlugIns.txt"));
        lines.filter(move |line| line.versions.contains(self.version())).map(|line| line.name)
    }
}
