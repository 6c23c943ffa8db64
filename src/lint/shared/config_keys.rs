//! Finds the intended key behind a config key that RocketMQ ignores, and rates the severity of the mistake.

use crate::cluster::ConfigEntry;
use crate::diagnostic::redact::MASK;
use crate::diagnostic::{Severity, nearest};
use crate::rocketmq::keys::{ConfigFile, DefaultValue, Key, Table};

/// The space-separated keys for identity, addresses, storage, replication and access control. Ignoring one of them can
/// be an error; all other keys only tune the server.
const ESSENTIAL_KEYS: &str = "\
brokerClusterName brokerName brokerId brokerRole rocketMQClusterName proxyMode \
brokerIP1 brokerIP2 listenPort haListenPort namesrvAddr grpcServerPort remotingListenPort remotingAccessAddr \
useEndpointPortFromRequest \
storePathRootDir storePathCommitLog controllerStorePath flushDiskType fileReservedTime maxMessageSize messageDelayLevel \
enableDLegerCommitLog dLegerGroup dLegerPeers dLegerSelfId enableControllerMode controllerAddr enableControllerInNamesrv \
controllerDLegerGroup controllerDLegerPeers controllerDLegerSelfId allAckInSyncStateSet inSyncReplicas minInSyncReplicas \
aclEnable enableACL authenticationEnabled authorizationEnabled brokerPermission autoCreateTopicEnable \
autoCreateSubscriptionGroup tlsTestModeEnable tlsKeyPath tlsCertPath";

/// Returns the definition of a key in the newest version that has it.
pub(crate) fn newest_key_definition(file_kind: ConfigFile, name: &str) -> Option<Key> {
    Table::all().filter_map(|table| table.key(file_kind, name)).last()
}

/// Returns true if two keys differ only in case and in separators, such as `BROKER_IP1` and `brokerIP1`.
pub(crate) fn is_same_key(left: &str, right: &str) -> bool {
    fn normalized(key: &str) -> impl Iterator<Item = u8> {
        key.bytes().filter(|byte| !b"._-".contains(byte)).map(|byte| byte.to_ascii_lowercase())
    }
    normalized(left).eq(normalized(right))
}

/// Returns `key` up to its first invalid character. The rest may be a value, as when a full-width `＝` replaces `=`.
pub(crate) fn key_prefix(key: &str) -> &str {
    key.split(|ch: char| !ch.is_ascii_alphanumeric() && !"._-".contains(ch)).next().unwrap_or_default()
}

/// Returns `key` in a form that is safe to print. An unknown key without a value may be a line-wrapped password.
pub(crate) fn redacted_key(key: &str, value: &str) -> String {
    let is_known = |file_kind| Table::all().last().and_then(|table| intended_key(table, file_kind, key)).is_some();
    let files = [ConfigFile::Broker, ConfigFile::NameServer, ConfigFile::Controller, ConfigFile::Proxy];
    // The `=` padding of a Base64 password is parsed as the separator and the value.
    let lacks_value = value.trim_matches('=').is_empty();
    if lacks_value && !files.into_iter().any(is_known) {
        return MASK.to_owned();
    }
    let prefix = key_prefix(key);
    if prefix == key { key.to_owned() } else { format!("{prefix}…") }
}

/// Returns the known key that the user probably meant by the misspelt `key`.
pub(crate) fn intended_key(table: Table, file_kind: ConfigFile, key: &str) -> Option<&'static str> {
    let key = key_prefix(key);
    let names: Vec<&str> = table.keys(file_kind).map(|known| known.name).collect();
    names.iter().copied().find(|name| is_same_key(name, key)).or_else(|| nearest(key, names))
}

/// Returns the severity of a config line that RocketMQ ignores. It is an error only if the intended key is essential,
/// the value is not the default, and no other line sets that key.
pub(crate) fn ignored_key_severity(
    file_kind: ConfigFile,
    intended_key_name: Option<&str>,
    entry: &ConfigEntry,
    config: &[ConfigEntry],
) -> Severity {
    let Some(name) = intended_key_name else { return Severity::Warning };
    let is_essential = ESSENTIAL_KEYS.split(' ').any(|key| key == name);
    if !is_essential {
        return Severity::Warning;
    }
    let is_default = newest_key_definition(file_kind, name).is_some_and(
        |key| matches!(key.default, DefaultValue::Value(default) if default.eq_ignore_ascii_case(entry.value.trim())),
    );
    let is_set_by_other_line = name != entry.key.value && config.iter().any(|other| other.key.value == name);
    if is_default || is_set_by_other_line { Severity::Warning } else { Severity::Error }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_essential_key_exists() {
        let files = [ConfigFile::Broker, ConfigFile::NameServer, ConfigFile::Controller, ConfigFile::Proxy];
        for key in ESSENTIAL_KEYS.split(' ') {
            assert!(files.iter().any(|file_kind| newest_key_definition(*file_kind, key).is_some()), "{key}");
        }
    }
}
