//! Config keys that RocketMQ has renamed.
//!
//! Sources: `ProxyConfig.java` and `MessageStoreConfig.java` at the release tags. A test checks each rename against the
//! key tables.

use super::super::Version;
use super::ConfigFile::{self, Broker, Proxy};

/// A key under its old and its new name.
#[derive(Clone, Copy)]
pub(crate) struct KeyRename {
    file: ConfigFile,
    pub(crate) old: &'static str,
    pub(crate) new: &'static str,
    /// The first version with the new name.
    pub(crate) since: Version,
}

/// Returns a rename that took effect in RocketMQ `5.{minor}.{patch}`.
const fn renamed_in_v5(minor: u16, patch: u16, file: ConfigFile, old: &'static str, new: &'static str) -> KeyRename {
    KeyRename { file, old, new, since: Version::new(5, minor, patch) }
}

/// The config keys that RocketMQ 5 renamed. The arguments are: minor version, patch version, file, old name, new name.
const RENAMED_KEYS: [KeyRename; 8] = [
    renamed_in_v5(1, 0, Proxy, "grpcTlsTestModeEnable", "tlsTestModeEnable"),
    renamed_in_v5(1, 0, Proxy, "grpcTlsKeyPath", "tlsKeyPath"),
    renamed_in_v5(1, 0, Proxy, "grpcTlsCertPath", "tlsCertPath"),
    renamed_in_v5(
        1,
        0,
        Proxy,
        "grpcClientConsumerLongPollingTimeoutMillis",
        "grpcClientConsumerMaxLongPollingTimeoutMillis",
    ),
    renamed_in_v5(1, 4, Proxy, "topicRouteServiceCacheExpiredInSeconds", "topicRouteServiceCacheExpiredSeconds"),
    renamed_in_v5(1, 4, Proxy, "topicConfigCacheExpiredInSeconds", "topicConfigCacheExpiredSeconds"),
    renamed_in_v5(
        1,
        4,
        Proxy,
        "subscriptionGroupConfigCacheExpiredInSeconds",
        "subscriptionGroupConfigCacheExpiredSeconds",
    ),
    renamed_in_v5(2, 0, Broker, "memTableFlushInterval", "memTableFlushIntervalMs"),
];

/// Returns the rename that has this key as its old or its new name.
pub(crate) fn find_rename(file: ConfigFile, key: &str) -> Option<KeyRename> {
    RENAMED_KEYS.iter().copied().find(|rename| rename.file == file && (rename.old == key || rename.new == key))
}

#[cfg(test)]
mod tests {
    use super::super::Table;
    use super::*;

    #[test]
    fn renames_match_the_key_tables() {
        for KeyRename { file, old, new, since } in RENAMED_KEYS {
            let before = Table::all().filter(|table| table.version() < since).last().unwrap();
            let after = Table::all().find(|table| table.version() == since).unwrap();
            let has_key = |table: Table, key: &str| table.key(file, key).is_some();
            assert!(has_key(before, old) && !has_key(before, new), "{old}");
            assert!(has_key(after, new) && !has_key(after, old), "{old}");
        }
    }
}
