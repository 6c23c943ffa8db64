//! Config keys that RocketMQ has renamed.
//!
//! Sources: `ProxyConfig.java` and `MessageStoreConfig.java` at the release tags. The tests compare them with the
//! tables.

use super::super::Version;
use super::ConfigFile::{self, Broker, Proxy};

/// A key under its old and its new name.
#[derive(Clone, Copy)]
pub(crate) struct Rename {
    file: ConfigFile,
    pub(crate) old: &'static str,
    pub(crate) new: &'static str,
    /// The first version with the new name.
    pub(crate) since: Version,
}

const fn since(minor: u16, patch: u16, file: ConfigFile, old: &'static str, new: &'static str) -> Rename {
    Rename { file, old, new, since: Version::new(5, minor, patch) }
}

const RENAMES: [Rename; 8] = [
    since(1, 0, Proxy, "grpcTlsTestModeEnable", "tlsTestModeEnable"),
    since(1, 0, Proxy, "grpcTlsKeyPath", "tlsKeyPath"),
    since(1, 0, Proxy, "grpcTlsCertPath", "tlsCertPath"),
    since(1, 0, Proxy, "grpcClientConsumerLongPollingTimeoutMillis", "grpcClientConsumerMaxLongPollingTimeoutMillis"),
    since(1, 4, Proxy, "topicRouteServiceCacheExpiredInSeconds", "topicRouteServiceCacheExpiredSeconds"),
    since(1, 4, Proxy, "topicConfigCacheExpiredInSeconds", "topicConfigCacheExpiredSeconds"),
    since(1, 4, Proxy, "subscriptionGroupConfigCacheExpiredInSeconds", "subscriptionGroupConfigCacheExpiredSeconds"),
    since(2, 0, Broker, "memTableFlushInterval", "memTableFlushIntervalMs"),
];

/// Returns the rename that has this key as its old or its new name.
pub(crate) fn rename(file: ConfigFile, key: &str) -> Option<Rename> {
    RENAMES.iter().copied().find(|rename| rename.file == file && (rename.old == key || rename.new == key))
}

#[cfg(test)]
mod tests {
    use super::super::Table;
    use super::*;

    #[test]
    fn each_rename_agrees_with_the_tables() {
        for Rename { file, old, new, since } in RENAMES {
            let before = Table::all().filter(|table| table.version() < since).last().unwrap();
            let after = Table::all().find(|table| table.version() == since).unwrap();
            let has = |table: Table| [old, new].map(|key| table.key(file, key).is_some());
            assert_eq!([has(before), has(after)], [[true, false], [false, true]], "{old}");
        }
    }
}
