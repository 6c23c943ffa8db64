//! What an ignored key costs in a config file that `rmq` did not write: which key was meant, and whether it matters.

use crate::cluster::ConfigEntry;
use crate::diagnostic::redact::MASK;
use crate::diagnostic::{Severity, nearest};
use crate::rocketmq::keys::{ConfigFile, DefaultValue, Key, Table};

/// The keys that decide identity, addresses, storage, replication and access. All others tune a server that works.
const ESSENTIAL: &str = "\
brokerClusterName brokerName brokerId brokerRole rocketMQClusterName proxyMode \
brokerIP1 brokerIP2 listenPort haListenPort namesrvAddr grpcServerPort remotingListenPort remotingAccessAddr \
useEndpointPortFromRequest \
storePathRootDir storePathCommitLog controllerStorePath flushDiskType fileReservedTime maxMessageSize messageDelayLevel \
enableDLegerCommitLog dLegerGroup dLegerPeers dLegerSelfId enableControllerMode controllerAddr enableControllerInNamesrv \
controllerDLegerGroup controllerDLegerPeers controllerDLegerSelfId allAckInSyncStateSet inSyncReplicas minInSyncReplicas \
aclEnable enableACL authenticationEnabled authorizationEnabled brokerPermission autoCreateTopicEnable \
autoCreateSubscriptionGroup tlsTestModeEnable tlsKeyPath tlsCertPath";

/// Returns the key as the newest version that has it defines it.
pub(crate) fn newest_key(file: ConfigFile, name: &str) -> Option<Key> {
    Table::all().filter_map(|table| table.key(file, name)).last()
}

/// Returns true if two keys differ only in case and in separators, such as `BROKER_IP1` and `brokerIP1`.
pub(crate) fn is_same_key(one: &str, other: &str) -> bool {
    fn letters(key: &str) -> impl Iterator<Item = u8> {
        key.bytes().filter(|byte| !b"._-".contains(byte)).map(|byte| byte.to_ascii_lowercase())
    }
    letters(one).eq(letters(other))
}

/// Returns a key up to its first character that no key has. The rest can be a value, as after a full-width `＝`.
pub(crate) fn key_prefix(key: &str) -> &str {
    key.split(|letter: char| !letter.is_ascii_alphanumeric() && !"._-".contains(letter)).next().unwrap_or_default()
}

/// Returns a key as a message can quote it. A line with one unknown word and no value may be a wrapped password.
pub(crate) fn shown_key(key: &str, value: &str) -> String {
    let is_known = |file| Table::all().last().and_then(|table| meant_key(table, file, key)).is_some();
    let files = [ConfigFile::Broker, ConfigFile::NameServer, ConfigFile::Controller, ConfigFile::Proxy];
    if value.trim_matches('=').is_empty() && !files.into_iter().any(is_known) {
        return MASK.to_owned();
    }
    let prefix = key_prefix(key);
    if prefix == key { key.to_owned() } else { format!("{prefix}…") }
}

/// Returns the key of a table that an unknown key was probably meant to be.
pub(crate) fn meant_key(table: Table, file: ConfigFile, key: &str) -> Option<&'static str> {
    let (key, names): (_, Vec<&str>) = (key_prefix(key), table.keys(file).map(|known| known.name).collect());
    names.iter().copied().find(|name| is_same_key(name, key)).or_else(|| nearest(key, names))
}

/// Returns an error only if an essential setting is lost: the value is not the default, and no other line sets the key.
pub(crate) fn ignored_severity(
    file: ConfigFile,
    meant: Option<&str>,
    entry: &ConfigEntry,
    config: &[ConfigEntry],
) -> Severity {
    let is_lost = |meant: &str| {
        let is_default = newest_key(file, meant).is_some_and(|key| {
            matches!(key.default, DefaultValue::Value(default) if default.eq_ignore_ascii_case(entry.value.trim()))
        });
        let is_set = meant != entry.key.value && config.iter().any(|other| other.key.value == meant);
        !is_default && !is_set
    };
    let essential = meant.filter(|meant| ESSENTIAL.split(' ').any(|key| key == *meant));
    if essential.is_some_and(is_lost) { Severity::Error } else { Severity::Warning }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_essential_key_exists() {
        let files = [ConfigFile::Broker, ConfigFile::NameServer, ConfigFile::Controller, ConfigFile::Proxy];
        for key in ESSENTIAL.split(' ') {
            assert!(files.iter().any(|file| newest_key(*file, key).is_some()), "{key}");
        }
    }
}
