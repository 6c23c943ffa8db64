//! Config files in `ConfigMaps`.

use crate::diagnostic::Message;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{LazyLock, OnceLock};

use super::{DiscoveredComponent, Inventory, ObjectPath};
use crate::cluster::Fact;
use crate::cluster::Role;
use crate::k8s::documents::Identity;
use crate::rocketmq::properties::{self, Entry as Setting};
use crate::yaml::{Mapping, Node, from_base64};

/// A `ConfigMap` that a RocketMQ component uses.
#[derive(Clone, Debug)]
pub(crate) struct ConfigMap {
    /// The document and path at which the input defines the `ConfigMap`.
    pub(crate) place: ObjectPath,
    /// The `ConfigMap`'s namespace and name.
    pub(crate) identity: Identity,
    /// The entries of `data`, followed by the entries of `binaryData` that decode to text.
    pub(crate) entries: Vec<ConfigText>,
    /// The entries of `binaryData`, still in base64.
    pub(crate) binary: Vec<(String, String)>,
}

/// One text entry of a `ConfigMap`, or a standalone config file.
#[derive(Clone, Debug)]
pub(crate) struct ConfigText {
    /// The `ConfigMap` key, or the name of the standalone file.
    pub(crate) key: String,
    /// The content of the file.
    pub(crate) text: Fact<String>,
    /// The parsed text, cached because many rules read it.
    content: OnceLock<ParsedContent>,
}

/// A parsed config file.
#[derive(Clone, Debug)]
enum ParsedContent {
    /// Java properties.
    Properties(Vec<Setting>),
    /// A JSON object.
    Json(Result<Node, JsonError>),
}

/// Why a config file is not valid JSON.
#[derive(Clone, Copy, Debug)]
pub(crate) struct JsonError {
    /// The line of the syntax error, counted from 1.
    pub(crate) line: usize,
    /// True if the text ends before the JSON is complete.
    pub(crate) is_truncated: bool,
}

/// Identifies a config file by its `ConfigMap` and its entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileId {
    /// The index in [`Inventory::config_maps`].
    pub(crate) map: usize,
    /// The index in [`ConfigMap::entries`].
    pub(crate) entry: usize,
}

/// The default `broker.conf` in the official images, which is the same in every version.
static IMAGE_BROKER_CONF: LazyLock<ConfigText> = LazyLock::new(|| {
    let value = "brokerClusterName = DefaultCluster\nbrokerName = broker-a\nbrokerId = 0\ndeleteWhen = 04\n\
                 fileReservedTime = 48\nbrokerRole = ASYNC_MASTER\nflushDiskType = ASYNC_FLUSH\n";
    let text = Fact {
        value: value.to_owned(),
        field: "$ROCKETMQ_HOME/conf/broker.conf".to_owned(),
        location: None,
        section: None,
    };
    ConfigText::new("broker.conf", text)
});

impl FileId {
    /// The ID of the default `broker.conf` that official images ship. That file is in no `ConfigMap`.
    pub(crate) const SHIPPED: Self = Self { map: usize::MAX, entry: 0 };
}

/// The config file that a program reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Config {
    /// No file: the program uses its defaults.
    None,
    /// One file for all Pods, or one file for each Pod ordinal.
    Files(Vec<FileId>),
    /// The manifests do not determine the file. The message gives the reason as a clause for use in a diagnostic.
    Unknown(Message),
}

/// The keys that identify the role of a config file. Keys that several roles read are omitted.
const IDENTIFYING_KEYS: [(Role, &[&str]); 4] = [
    (
        Role::Broker,
        &[
            "brokerClusterName",
            "brokerName",
            "brokerId",
            "brokerRole",
            "brokerIP1",
            "brokerIP2",
            "flushDiskType",
            "fileReservedTime",
            "deleteWhen",
            "autoCreateTopicEnable",
            "storePathRootDir",
            "storePathCommitLog",
            "enableDLegerCommitLog",
            "dLegerGroup",
            "dLegerPeers",
            "dLegerSelfId",
            "enableControllerMode",
            "haListenPort",
            "autoCreateSubscriptionGroup",
            "mappedFileSizeCommitLog",
            "slaveReadEnable",
        ],
    ),
    (
        Role::NameServer,
        &[
            "kvConfigPath",
            "orderMessageEnable",
            "enableControllerInNamesrv",
            "supportActingMaster",
            "notifyMinBrokerIdChanged",
            "enableAllTopicList",
            "deleteTopicWithBrokerRegistration",
        ],
    ),
    (
        Role::Controller,
        &[
            "controllerDLegerGroup",
            "controllerDLegerPeers",
            "controllerDLegerSelfId",
            "controllerStorePath",
            "enableElectUncleanMaster",
            "controllerType",
            "jRaftGroupId",
            "jRaftServerId",
            "jRaftInitConf",
        ],
    ),
    (
        Role::Proxy,
        &[
            "rocketMQClusterName",
            "rocketmqClusterName",
            "proxyMode",
            "grpcServerPort",
            "remotingListenPort",
            "useEndpointPortFromRequest",
            "remotingAccessAddr",
        ],
    ),
];

/// A file needs at least this many identifying keys to count as a config file.
const MIN_IDENTIFYING_KEYS: usize = 2;

impl ConfigMap {
    /// Returns true for an object that has the fields of a `ConfigMap`, but no `kind`.
    pub(crate) fn lacks_kind(node: &Node) -> bool {
        let is_field =
            |key: &str| ["apiVersion", "kind", "metadata", "data", BINARY_DATA_FIELD, "immutable"].contains(&key);
        let is_text = |entry: &crate::yaml::Entry| entry.value.scalar_to_string().is_some();
        node.get("kind").and_then(Node::as_str).is_none_or(str::is_empty)
            && node.get("data").and_then(Node::as_mapping).is_some_and(|data| data.iter().all(is_text))
            && node.as_mapping().is_some_and(|fields| fields.iter().all(|entry| is_field(&entry.key)))
    }

    /// Reads a `ConfigMap`.
    pub(crate) fn new(object_path: ObjectPath, identity: Identity, node: &Node) -> Self {
        let entries = |field: &str| node.get(field).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
        let to_config_text = |field: &'static str, entry: &crate::yaml::Entry, value: String| {
            let location = entry.value.location;
            let field = crate::yaml::FieldPath::from([field]).key(entry.key.as_str()).to_string();
            ConfigText::new(&entry.key, Fact { value, field, location, section: None })
        };
        let read_text =
            |entry: &crate::yaml::Entry| Some(to_config_text("data", entry, entry.value.as_str()?.to_owned()));
        // `kubectl create configmap --from-file` uses `binaryData` for a file that is not valid UTF-8, even if the
        // invalid bytes are only in a comment. Only a file with a NUL byte is really binary.
        let decode_text = |entry: &crate::yaml::Entry| {
            let bytes = decode_unless_binary(entry.value.as_str()?)?;
            Some(to_config_text(BINARY_DATA_FIELD, entry, String::from_utf8_lossy(&bytes).into_owned()))
        };
        let key_and_base64 = |entry: &crate::yaml::Entry| Some((entry.key.clone(), entry.value.as_str()?.to_owned()));
        let plain_files = entries("data").filter_map(read_text);
        let decoded_files = entries(BINARY_DATA_FIELD).filter_map(decode_text);
        let binary = entries(BINARY_DATA_FIELD).filter_map(key_and_base64).collect();
        Self { place: object_path, identity, entries: plain_files.chain(decoded_files).collect(), binary }
    }
}

/// The `ConfigMap` field for content that is not UTF-8.
const BINARY_DATA_FIELD: &str = "binaryData";

/// Decodes a file that has no NUL byte. A jar has one in its header, so the rest of a jar is not decoded.
fn decode_unless_binary(base64: &str) -> Option<Vec<u8>> {
    let header = base64.get(..64).and_then(from_base64);
    if header.is_some_and(|bytes| bytes.contains(&0)) {
        return None;
    }
    from_base64(base64).filter(|bytes| !bytes.contains(&0))
}

impl ConfigText {
    /// Creates a config file from its name and its located text.
    pub(crate) fn new(key: &str, text: Fact<String>) -> Self {
        Self { key: key.to_owned(), text, content: OnceLock::new() }
    }

    fn content(&self) -> &ParsedContent {
        self.content.get_or_init(|| {
            let text = &self.text.value;
            if text.trim_start().starts_with('{') {
                let describe =
                    |error: serde_json::Error| JsonError { line: error.line(), is_truncated: error.is_eof() };
                ParsedContent::Json(serde_json::from_str(text).map_err(describe))
            } else {
                ParsedContent::Properties(properties::read(text))
            }
        })
    }

    /// Returns the entries of a properties file; empty for JSON.
    pub(crate) fn settings(&self) -> &[Setting] {
        match self.content() {
            ParsedContent::Properties(settings) => settings,
            ParsedContent::Json(_) => &[],
        }
    }

    /// Returns the syntax error of a file that starts like JSON.
    pub(crate) fn json_error(&self) -> Option<JsonError> {
        if let ParsedContent::Json(Err(error)) = self.content() { Some(*error) } else { None }
    }

    /// Returns true for a JSON file named `rmq-proxy.json`, RocketMQ's default name for the proxy config. Returns false
    /// for an unrendered template.
    pub(crate) fn is_proxy_json(&self) -> bool {
        let is_template = self.json_error().is_some() && self.text.contains("{{");
        self.key.ends_with("rmq-proxy.json") && matches!(self.content(), ParsedContent::Json(_)) && !is_template
    }

    /// Returns the distinct keys of the file.
    pub(crate) fn keys(&self) -> BTreeSet<&str> {
        match self.content() {
            ParsedContent::Properties(settings) => settings.iter().map(|setting| setting.key.as_str()).collect(),
            ParsedContent::Json(node) => {
                let entries = node.iter().filter_map(Node::as_mapping).flat_map(Mapping::iter);
                entries.map(|entry| entry.key.as_str()).collect()
            }
        }
    }

    /// Returns the line number (from 1), the key and the value of each entry.
    pub(crate) fn lines(&self) -> Vec<(usize, String, String)> {
        let to_line = |setting: &Setting| (setting.line, setting.key.clone(), setting.value.clone());
        let node = match self.content() {
            ParsedContent::Properties(settings) => return settings.iter().map(to_line).collect(),
            ParsedContent::Json(node) => node,
        };
        // The JSON parser records no lines, so use the first line on which each key appears in quotes.
        let mut first_lines = BTreeMap::new();
        for (index, line) in self.text.value.lines().enumerate() {
            for quoted in line.split('"').skip(1) {
                first_lines.entry(quoted).or_insert(index + 1);
            }
        }
        let line = |key: &str| first_lines.get(key).copied().unwrap_or(1);
        let entries = node.iter().filter_map(Node::as_mapping).flat_map(Mapping::iter);
        let value = |node: &Node| node.scalar_to_string().unwrap_or_else(|| "{}".to_owned());
        entries.map(|entry| (line(&entry.key), entry.key.clone(), value(&entry.value))).collect()
    }

    /// Returns the value of a key. The last entry wins, as in RocketMQ.
    pub(crate) fn get(&self, key: &str) -> Option<String> {
        match self.content() {
            ParsedContent::Properties(settings) => {
                settings.iter().rev().find(|setting| setting.key == key).map(|setting| setting.value.clone())
            }
            ParsedContent::Json(node) => node.as_ref().ok()?.get(key)?.scalar_to_string(),
        }
    }

    /// Returns true if the text was decoded from `binaryData`, which users do not edit by hand.
    pub(crate) fn is_binary(&self) -> bool {
        self.text.field.starts_with(BINARY_DATA_FIELD)
    }

    /// Returns the role that this config file is for, with the keys that identify it.
    pub(crate) fn identifying_keys(&self) -> Option<(Role, Vec<String>)> {
        let keys = self.keys();
        let matches_for = |(role, identifying): &(Role, &[&str])| {
            let matches: Vec<String> =
                keys.iter().filter(|key| identifying.contains(key)).map(|key| (*key).to_owned()).collect();
            (*role, matches)
        };
        // The role with the most matching keys wins. On a tie, the role that `Role` declares first wins.
        let (role, matching_keys) = IDENTIFYING_KEYS
            .iter()
            .map(matches_for)
            .max_by_key(|(role, matches)| (matches.len(), std::cmp::Reverse(*role)))?;
        // RocketMQ's default proxy config has only this key.
        if matching_keys.len() >= MIN_IDENTIFYING_KEYS || matching_keys == ["rocketMQClusterName"] {
            return Some((role, matching_keys));
        }
        // A file with the proxy config's default name is for a proxy, whichever keys it has.
        let is_proxy_config = self.is_proxy_json() && !keys.is_empty();
        is_proxy_config.then(|| (Role::Proxy, keys.into_iter().map(str::to_owned).collect()))
    }
}

/// Parses a boolean as Java does: `true` with trailing whitespace is false.
pub(super) fn is_true(value: &str) -> bool {
    value.eq_ignore_ascii_case("true")
}

impl Inventory {
    /// Returns a config file.
    pub(crate) fn file(&self, id: FileId) -> Option<&ConfigText> {
        if id == FileId::SHIPPED {
            return Some(&IMAGE_BROKER_CONF);
        }
        self.config_maps.get(id.map)?.entries.get(id.entry)
    }

    /// Returns the value of a key in a config file. The last entry wins, as in RocketMQ.
    pub(crate) fn setting(&self, id: FileId, key: &str) -> Option<String> {
        self.file(id)?.get(key)
    }

    /// Returns the value of a config key that is the same for all Pods of a component. Returns `None` if the value
    /// differs between Pods or is unknown.
    pub(crate) fn common_setting(&self, component: &DiscoveredComponent, key: &str) -> Option<String> {
        let Config::Files(files) = &component.config else { return None };
        let mut values = files.iter().map(|file| self.setting(*file, key));
        let first = values.next().flatten()?;
        values.all(|value| value.as_ref() == Some(&first)).then_some(first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::k8s::documents::{is_unrelated, may_contain_config_file};

    /// Returns the role that a config text is for, and the number of keys that identify the role.
    fn identify_config_role(text: &str) -> Option<(Role, usize)> {
        let fact = Fact { value: text.to_owned(), field: String::new(), location: None, section: None };
        let (role, keys) = ConfigText::new("a", fact).identifying_keys()?;
        Some((role, keys.len()))
    }

    #[test]
    fn config_files_are_identified_by_keys_not_by_name() {
        // Each case expects a role and its number of identifying keys. A file needs two distinct ones.
        for (text, want) in [
            ("brokerClusterName=a\nbrokerName = b\n", Some((Role::Broker, 2))),
            ("# broker.conf\nlistenPort=10911\nbrokerName=a\n", None),
            ("brokerName=a\nbrokerName=b\n", None),
            ("controllerDLegerGroup=a\ncontrollerDLegerPeers=b\nbrokerName=x", Some((Role::Controller, 2))),
            (r#"{"rocketMQClusterName": "a", "proxyMode": "CLUSTER"}"#, Some((Role::Proxy, 2))),
            (r#"{"rocketMQClusterName": "#, None),
            ("server {\n  listen 80;\n}\n", None),
            ("", None),
        ] {
            assert_eq!(identify_config_role(text), want, "{text}");
        }
    }

    #[test]
    fn base64_decoding_matches_go() {
        for (text, want) in [
            ("YWI9MQ==", Some(&b"ab=1"[..])),
            ("YWI9\nMTI=\n", Some(b"ab=12")),
            ("yfo=", Some(b"\xc9\xfa")),
            ("", Some(b"")),
            ("YWI9MQ", None),
            ("Y_I9", None),
        ] {
            assert_eq!(from_base64(text).as_deref(), want, "{text}");
        }
    }

    #[test]
    fn prefilter_accepts_any_two_identifying_keys() {
        // The prefilter skips documents before they are parsed. It must not skip a text that counts as a config file.
        for (role, keys) in IDENTIFYING_KEYS {
            for (index, first) in keys.iter().enumerate() {
                for second in keys.iter().skip(index + 1) {
                    let text = format!("{first}=\n{second}=\n");
                    let is_accepted = !is_unrelated(text.as_bytes()) || may_contain_config_file(text.as_bytes());
                    assert!(is_accepted, "{role:?}: {text}");
                }
            }
        }
    }
}
