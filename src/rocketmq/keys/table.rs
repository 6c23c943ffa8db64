//! Looks up config keys by RocketMQ version and config file.

use std::fmt;

use super::super::Version;
use super::entry::{ConfigClass, Key, KeyDataLine, VersionRange};

/// Returns the RocketMQ versions whose config keys are known, oldest first.
fn table_versions() -> impl DoubleEndedIterator<Item = Version> {
    include_str!("data/releases.txt").lines().filter_map(|line| Version::parse(line.split(' ').next()?))
}

/// A RocketMQ config file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigFile {
    /// `broker.conf`.
    Broker,
    /// `namesrv.conf`.
    NameServer,
    /// `controller.conf`, from 5.0.0 on.
    Controller,
    /// `rmq-proxy.json`, from 5.0.0 on.
    Proxy,
}

impl ConfigFile {
    /// Returns the classes that read this file. If several have the same key, the first one determines its default.
    ///
    /// Source: `BrokerStartup.java`, `NamesrvStartup.java` and `ControllerStartup.java` of 4.9.3, 5.0.0, 5.1.4, 5.3.3.
    /// RocketMQ reads `AuthConfig` keys from 5.3.0 on. A name server reads controller keys only if it embeds a
    /// controller.
    fn config_classes(self, version: Version) -> &'static [ConfigClass] {
        use ConfigClass as C;
        match self {
            Self::Broker => &[
                C::BrokerStartup,
                C::BrokerConfig,
                C::NettyServerConfig,
                C::NettyClientConfig,
                C::MessageStoreConfig,
                C::AuthConfig,
                C::TieredStoreConfig,
            ],
            Self::NameServer if version.is_v5() => &[
                C::NamesrvStartup,
                C::NamesrvConfig,
                C::NettyServerConfig,
                C::NettyClientConfig,
                C::ControllerConfig,
                C::JraftConfig,
            ],
            Self::NameServer => &[C::NamesrvStartup, C::NamesrvConfig, C::NettyServerConfig],
            Self::Controller if version.is_v5() => {
                &[C::ControllerStartup, C::ControllerConfig, C::JraftConfig, C::NettyServerConfig, C::NettyClientConfig]
            }
            Self::Proxy if version.is_v5() => &[C::ProxyConfig, C::AuthConfig],
            Self::Controller | Self::Proxy => &[],
        }
    }
}

/// The config keys that one RocketMQ version supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Table {
    version: Version,
}

impl Table {
    /// Returns the key table of every known RocketMQ version, oldest first.
    pub fn all() -> impl Iterator<Item = Self> {
        table_versions().map(|version| Self { version })
    }

    /// Returns the RocketMQ version that this table describes.
    pub(crate) fn version(self) -> Version {
        self.version
    }

    /// Looks up a key of the given file by its exact name.
    pub fn key(self, file: ConfigFile, name: &str) -> Option<Key> {
        file.config_classes(self.version).iter().find_map(|class| {
            let line = class.lines_for_key(name).find(|line| line.versions.contains(self.version))?;
            Some(line.to_key(*class))
        })
    }

    /// Returns every key of the file once, grouped by class and sorted bytewise within each class.
    pub fn keys(self, file: ConfigFile) -> impl Iterator<Item = Key> {
        file.config_classes(self.version).iter().flat_map(move |class| {
            let lines =
                KeyDataLine::parse_all(class.key_data_text()).filter(move |line| line.versions.contains(self.version));
            let is_first_definition =
                move |key: &Key| self.key(file, key.name).is_some_and(|first| first.class == *class);
            lines.map(|line| line.to_key(*class)).filter(is_first_definition)
        })
    }

    /// Returns a key of `broker.conf`.
    pub fn broker_key(self, name: &str) -> Option<Key> {
        self.key(ConfigFile::Broker, name)
    }

    /// Returns the keys of `broker.conf`.
    pub(crate) fn broker_keys(self) -> impl Iterator<Item = Key> {
        self.keys(ConfigFile::Broker)
    }

    /// Returns why this version lacks a key. Returns `None` if this version has the key, or if the key is unknown.
    pub(crate) fn absence(self, file: ConfigFile, name: &str) -> Option<Absence> {
        let ranges = versions_with(file, name);
        if ranges.iter().any(|range| range.contains(self.version)) {
            return None;
        }
        let added_in = ranges.iter().filter_map(|range| range.first).find(|first| *first > self.version);
        if let Some(added_in) = added_in {
            return Some(Absence::Until(added_in));
        }
        let last_supported = ranges.iter().filter_map(|range| range.last).filter(|last| *last < self.version).max()?;
        next_table_version(last_supported).map(Absence::Since)
    }
}

/// Why a RocketMQ version does not support a config key: the key was added later or removed earlier.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Absence {
    /// The key is absent until this later version, which added it.
    Until(Version),
    /// The key is absent since this version, which removed it.
    Since(Version),
}

impl fmt::Display for Absence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Until(version) => write!(f, "was added in {version}"),
            Self::Since(version) => write!(f, "was removed in {version}"),
        }
    }
}

/// The key table that applies to a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TableMatch {
    /// The requested version has its own key table.
    Exact(Table),
    /// The version has no table of its own, so the nearest older one applies. That table may lack newer keys.
    Older {
        /// The key table of the nearest older version.
        table: Table,
        /// The nearest newer version that has a key table.
        newer: Version,
    },
    /// The version is newer than every table but has the same major version, so the newest table applies.
    Newest(Table),
    /// No table: the version is older than every table.
    TooOld {
        /// The oldest version with a table.
        nearest: Version,
    },
    /// No table: the major version is newer than that of every table.
    TooNew {
        /// The newest version with a table.
        nearest: Version,
    },
}

impl TableMatch {
    /// Returns the table, if there is one.
    pub fn table(self) -> Option<Table> {
        match self {
            Self::Exact(table) | Self::Older { table, .. } | Self::Newest(table) => Some(table),
            Self::TooOld { .. } | Self::TooNew { .. } => None,
        }
    }
}

/// Returns the key table that applies to a version.
pub fn for_version(version: Version) -> TableMatch {
    let newer = next_table_version(version);
    let Some(same_or_older) = table_versions().rev().find(|known| *known <= version) else {
        return TableMatch::TooOld { nearest: newer.unwrap_or(version) };
    };
    let table = Table { version: same_or_older };
    if same_or_older == version {
        return TableMatch::Exact(table);
    }
    match newer {
        Some(newer) => TableMatch::Older { table, newer },
        None if same_or_older.major == version.major => TableMatch::Newest(table),
        None => TableMatch::TooNew { nearest: same_or_older },
    }
}

/// How a version is newer than the releases that `rmq` knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Newer {
    /// A later patch release of a known minor version.
    Patch,
    /// A later minor or major version.
    Minor,
}

impl Version {
    /// Returns `None` for a version that is not newer than the last known release of its minor version.
    pub(crate) fn newer_than_known(self) -> Option<Newer> {
        let known = table_versions().rfind(|known| (known.major, known.minor) <= (self.major, self.minor))?;
        if (known.major, known.minor) == (self.major, self.minor) {
            (self > known).then_some(Newer::Patch)
        } else {
            Some(Newer::Minor)
        }
    }

    /// Returns true for a later minor version than `rmq` knows. Nothing that `rmq` measured or tested applies to it.
    pub(crate) fn is_untested_minor(self) -> bool {
        self.newer_than_known() == Some(Newer::Minor)
    }
}

/// Returns the version ranges in which the file has this key, oldest first. The list is empty for an unknown key.
pub(crate) fn versions_with(file: ConfigFile, name: &str) -> Vec<VersionRange> {
    let all: Vec<Version> = table_versions().collect();
    let has_key = |version: &Version| Table { version: *version }.key(file, name).is_some();
    let to_range = |run: &[Version]| {
        // A range that reaches the oldest or newest known version is open (`None`) at that end.
        let first = if run.first() == all.first() { None } else { run.first().copied() };
        let last = if run.last() == all.last() { None } else { run.last().copied() };
        VersionRange { first, last }
    };
    // The versions of one run are consecutive, and either all have the key or all lack it.
    let runs = all.chunk_by(|a, b| has_key(a) == has_key(b));
    runs.filter(|run| run.iter().all(has_key)).map(to_range).collect()
}

fn next_table_version(version: Version) -> Option<Version> {
    table_versions().find(|known| *known > version)
}

#[cfg(test)]
mod tests {
    use super::super::{DefaultValue, KeyType};
    use super::*;

    fn table(text: &str) -> Table {
        for_version(Version::parse(text).unwrap()).table().unwrap()
    }

    #[test]
    fn for_version_selects_the_applicable_table() {
        let v = |text| Version::parse(text).unwrap();
        let newest = Table::all().last().unwrap();
        for (version, want) in [
            ("4.9.2", TableMatch::TooOld { nearest: v("4.9.3") }),
            ("4.9.3", TableMatch::Exact(Table { version: v("4.9.3") })),
            ("4.9.5", TableMatch::Older { table: Table { version: v("4.9.3") }, newer: v("4.9.7") }),
            ("5.5.0", TableMatch::Exact(Table { version: v("5.5.0") })),
            ("5.999.0", TableMatch::Newest(newest)),
            ("6.0.0", TableMatch::TooNew { nearest: newest.version }),
        ] {
            assert_eq!(for_version(v(version)), want, "{version}");
        }
    }

    #[test]
    fn a_newer_version_is_a_patch_release_only_within_a_known_minor_version() {
        for (versions, want) in [
            ("4.4.0 4.9.2 4.9.5 4.9.8 5.0.0 5.3.1 5.5.0 5.5.1", None),
            ("4.9.9 5.3.4 5.4.1 5.5.2 5.5.17", Some(Newer::Patch)),
            ("4.10.0 5.6.0 5.10.1 6.0.0", Some(Newer::Minor)),
        ] {
            for version in versions.split(' ') {
                assert_eq!(Version::parse(version).unwrap().newer_than_known(), want, "{version}");
            }
        }
    }

    #[test]
    fn data_files_are_sorted_and_every_line_is_found() {
        for table in Table::all() {
            for file in [ConfigFile::Broker, ConfigFile::NameServer, ConfigFile::Controller, ConfigFile::Proxy] {
                for class in file.config_classes(table.version()) {
                    let text = class.key_data_text();
                    let lines: Vec<KeyDataLine> = KeyDataLine::parse_all(text).collect();
                    assert_eq!(lines.len(), text.lines().count(), "{class:?}");
                    // The lookup is a binary search.
                    assert!(lines.is_sorted_by(|a, b| a.name <= b.name), "{class:?}");
                    for line in lines.iter().filter(|line| line.versions.contains(table.version())) {
                        assert!(table.key(file, line.name).is_some(), "{} {class:?}", line.name);
                    }
                }
            }
        }
    }

    #[test]
    fn key_names_follow_the_java_setters() {
        for name in ["enableBatchPush", "dLegerPeers", "enableDLegerCommitLog", "brokerIP1", "isolateLogEnable"] {
            assert!(table("4.9.7").broker_key(name).is_some(), "{name}");
        }
        for name in ["isEnableBatchPush", "storePathConsumerQueue", "isolateLogs", "brokerip1", "", "zzz", "a"] {
            assert!(table("4.9.7").broker_key(name).is_none(), "{name}");
        }
        assert!(table("5.1.0").broker_key("fetchNameSrvAddrByDnsLookup").is_some());
    }

    #[test]
    fn startup_defaults_override_class_defaults() {
        let port = |version, file| table(version).key(file, "listenPort").map(|key| key.default);
        assert_eq!(port("5.5.0", ConfigFile::Broker), Some(DefaultValue::Value("10911")));
        assert_eq!(port("4.9.3", ConfigFile::NameServer), Some(DefaultValue::Value("9876")));
        assert_eq!(port("4.9.3", ConfigFile::Controller), None);
    }

    #[test]
    fn inherited_setters_and_computed_defaults_are_known() {
        let name = table("5.5.0").broker_key("brokerName").unwrap();
        assert_eq!(
            (name.kind, name.default, name.class),
            (KeyType::String, DefaultValue::Computed, ConfigClass::BrokerConfig)
        );
        let KeyType::Enum(roles) = table("4.9.7").broker_key("brokerRole").unwrap().kind else { panic!() };
        assert_eq!(roles.iter().collect::<Vec<_>>(), ["ASYNC_MASTER", "SYNC_MASTER", "SLAVE"]);
    }

    #[test]
    fn absence_reports_the_version_that_added_the_key() {
        let absence =
            |version, name| table(version).absence(ConfigFile::Broker, name).map(|absence| absence.to_string());
        assert_eq!(absence("4.9.7", "metricsExporterType").as_deref(), Some("was added in 5.1.0"));
        assert_eq!(absence("5.1.0", "metricsExporterType"), None);
        assert_eq!(absence("5.1.0", "noSuchKey"), None);
        assert_eq!(absence("5.0.0", "configBlackList").as_deref(), Some("was added in 5.2.0"));
    }

    #[test]
    fn keys_are_listed_once() {
        for table in Table::all() {
            let mut names: Vec<&str> = table.broker_keys().map(|key| key.name).collect();
            let count = names.len();
            names.sort_unstable();
            names.dedup();
            assert_eq!(names.len(), count, "{}", table.version());
        }
    }

    #[test]
    fn embedded_key_data_is_below_60_kb() {
        let version = Version::new(5, 5, 0);
        let classes = [ConfigFile::Broker.config_classes(version), ConfigFile::NameServer.config_classes(version)];
        let bytes: usize =
            classes.iter().flat_map(|classes| classes.iter()).map(|class| class.key_data_text().len()).sum();
        assert!(bytes < 60_000, "{bytes} bytes before compression");
    }
}
