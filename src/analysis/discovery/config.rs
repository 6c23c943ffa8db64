//! The config files that manifests hold.

use crate::diagnostic::Sentence;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{LazyLock, OnceLock};

use super::{Found, Part, Place};
use crate::cluster::Fact;
use crate::cluster::Role;
use crate::k8s::documents::Identity;
use crate::rocketmq::properties::{self, Entry as Setting};
use crate::yaml::{Mapping, Node, base64};

/// A `ConfigMap` that a part of RocketMQ mounts.
#[derive(Clone, Debug)]
pub struct ConfigMap {
    /// Where it stands.
    pub place: Place,
    /// What it is.
    pub identity: Identity,
    /// Its texts, by key: those of `data`, then what stands in `binaryData`, as far as it is text.
    pub entries: Vec<ConfigText>,
    /// Its `binaryData`, by key, as it is written.
    pub binary: Vec<(String, String)>,
}

/// One text of a `ConfigMap`.
#[derive(Clone, Debug)]
pub struct ConfigText {
    /// Its key: the name of the file.
    pub key: String,
    /// The text.
    pub text: Fact<String>,
    /// What it says: many ask, and it is read once.
    content: OnceLock<Content>,
}

/// What a config file says.
#[derive(Clone, Debug)]
enum Content {
    /// `key=value` in lines.
    Properties(Vec<Setting>),
    /// One object.
    Json(Result<Node, JsonError>),
}

/// Why a config file is not valid JSON.
#[derive(Clone, Copy, Debug)]
pub(crate) struct JsonError {
    /// Counted from 1.
    pub(crate) line: usize,
    pub(crate) is_truncated: bool,
}

/// The number of a config file: of its `ConfigMap`, and of the text in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileId {
    /// The index in [`Found::config_maps`].
    pub map: usize,
    /// The index in [`ConfigMap::entries`].
    pub entry: usize,
}

/// The `broker.conf` that official images bring, the same in every version.
static SHIPPED: LazyLock<ConfigText> = LazyLock::new(|| {
    let value = "brokerClusterName = DefaultCluster\nbrokerName = broker-a\nbrokerId = 0\ndeleteWhen = 04\n\
                 fileReservedTime = 48\nbrokerRole = ASYNC_MASTER\nflushDiskType = ASYNC_FLUSH\n";
    let text =
        Fact { value: value.to_owned(), field: "broker.conf of the image".to_owned(), location: None, section: None };
    ConfigText::new("broker.conf", text)
});

impl FileId {
    /// The `broker.conf` that official images bring: it stands in no `ConfigMap`.
    pub const SHIPPED: Self = Self { map: usize::MAX, entry: 0 };
}

/// The config file that a program reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Config {
    /// None: only the defaults of the program count.
    None,
    /// This one for every Pod, or one for each Pod by its ordinal.
    Files(Vec<FileId>),
    /// One that the manifests do not tell; why, as a clause.
    Unknown(Sentence),
}

/// Keys by which a file is known for that of one part. Others that stand in files of several parts are left out.
const TELLING: [(Role, &[&str]); 4] = [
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

/// So many telling keys make a file of a part.
const ENOUGH: usize = 2;

impl ConfigMap {
    /// Returns true for an object that has the fields of a `ConfigMap`, but no `kind`.
    pub(crate) fn lacks_kind(node: &Node) -> bool {
        let is_field = |key: &str| ["apiVersion", "kind", "metadata", "data", BINARY, "immutable"].contains(&key);
        let is_text = |entry: &crate::yaml::Entry| entry.value.as_word().is_some();
        node.get("kind").and_then(Node::as_str).is_none_or(str::is_empty)
            && node.get("data").and_then(Node::as_mapping).is_some_and(|data| data.iter().all(is_text))
            && node.as_mapping().is_some_and(|fields| fields.iter().all(|entry| is_field(&entry.key)))
    }

    /// Reads a `ConfigMap`.
    pub fn of(place: Place, identity: Identity, node: &Node) -> Self {
        let entries = |field: &str| node.get(field).and_then(Node::as_mapping).into_iter().flat_map(Mapping::iter);
        let text = |field: &'static str, entry: &crate::yaml::Entry, value: String| {
            let location = entry.value.location;
            let field = crate::yaml::FieldPath::from([field]).key(entry.key.as_str()).to_string();
            ConfigText::new(&entry.key, Fact { value, field, location, section: None })
        };
        let plain = |entry: &crate::yaml::Entry| Some(text("data", entry, entry.value.as_str()?.to_owned()));
        // `kubectl create configmap --from-file` puts a file there that is not UTF-8, for the sake of a comment.
        let decoded = |entry: &crate::yaml::Entry| {
            let bytes = base64(entry.value.as_str()?).filter(|bytes| !bytes.contains(&0))?;
            Some(text(BINARY, entry, String::from_utf8_lossy(&bytes).into_owned()))
        };
        let binary = |entry: &crate::yaml::Entry| Some((entry.key.clone(), entry.value.as_str()?.to_owned()));
        Self {
            place,
            identity,
            entries: entries("data").filter_map(plain).chain(entries(BINARY).filter_map(decoded)).collect(),
            binary: entries(BINARY).filter_map(binary).collect(),
        }
    }
}

/// The field of a `ConfigMap` for what is not UTF-8.
const BINARY: &str = "binaryData";

impl ConfigText {
    /// Takes a text with its name; `text` says where it stands.
    pub fn new(key: &str, text: Fact<String>) -> Self {
        Self { key: key.to_owned(), text, content: OnceLock::new() }
    }

    fn content(&self) -> &Content {
        self.content.get_or_init(|| {
            let text = &self.text.value;
            if text.trim_start().starts_with('{') {
                let describe =
                    |error: serde_json::Error| JsonError { line: error.line(), is_truncated: error.is_eof() };
                Content::Json(serde_json::from_str(text).map_err(describe))
            } else {
                Content::Properties(properties::read(text))
            }
        })
    }

    /// Returns the settings of a file that has them in lines.
    pub fn settings(&self) -> &[Setting] {
        match self.content() {
            Content::Properties(settings) => settings,
            Content::Json(_) => &[],
        }
    }

    /// Returns the syntax error of a file that starts like JSON.
    pub(crate) fn json_error(&self) -> Option<JsonError> {
        if let Content::Json(Err(error)) = self.content() { Some(*error) } else { None }
    }

    /// Returns true for JSON under the name that RocketMQ gives the config file of a proxy.
    pub(crate) fn has_proxy_name(&self) -> bool {
        let is_template = self.json_error().is_some() && self.text.contains("{{");
        self.key.ends_with("rmq-proxy.json") && matches!(self.content(), Content::Json(_)) && !is_template
    }

    /// Returns the keys, each once.
    pub(crate) fn keys(&self) -> BTreeSet<&str> {
        match self.content() {
            Content::Properties(settings) => settings.iter().map(|setting| setting.key.as_str()).collect(),
            Content::Json(node) => {
                let entries = node.iter().filter_map(Node::as_mapping).flat_map(Mapping::iter);
                entries.map(|entry| entry.key.as_str()).collect()
            }
        }
    }

    /// Returns each key with its line, counted from 1, and its value.
    pub fn lines(&self) -> Vec<(usize, String, String)> {
        let node = match self.content() {
            Content::Properties(settings) => {
                return settings.iter().map(|one| (one.line, one.key.clone(), one.value.clone())).collect();
            }
            Content::Json(node) => node,
        };
        let mut first_lines = BTreeMap::new();
        for (index, line) in self.text.value.lines().enumerate() {
            for quoted in line.split('"').skip(1) {
                first_lines.entry(quoted).or_insert(index + 1);
            }
        }
        let line = |key: &str| first_lines.get(key).copied().unwrap_or(1);
        let entries = node.iter().filter_map(Node::as_mapping).flat_map(Mapping::iter);
        let value = |node: &Node| node.as_word().unwrap_or_else(|| "{}".to_owned());
        entries.map(|entry| (line(&entry.key), entry.key.clone(), value(&entry.value))).collect()
    }

    /// Returns what the file says of a key, as the program reads it: the last entry counts.
    fn get(&self, key: &str) -> Option<String> {
        match self.content() {
            Content::Properties(settings) => {
                settings.iter().rev().find(|setting| setting.key == key).map(|setting| setting.value.clone())
            }
            Content::Json(node) => node.as_ref().ok()?.get(key)?.as_word(),
        }
    }

    /// Returns true for a text out of `binaryData`: nobody writes one of these by hand.
    pub fn is_binary(&self) -> bool {
        self.text.field.starts_with(BINARY)
    }

    /// Returns the part whose file this is, with the keys that tell it.
    pub fn telling_keys(&self) -> Option<(Role, Vec<String>)> {
        let keys = self.keys();
        let of_role = |(role, telling): &(Role, &[&str])| {
            let found: Vec<String> =
                keys.iter().filter(|key| telling.contains(key)).map(|key| (*key).to_owned()).collect();
            (*role, found)
        };
        let best = TELLING.iter().map(of_role).max_by_key(|(role, found)| (found.len(), std::cmp::Reverse(*role)))?;
        // The file that RocketMQ ships for proxies has this key alone.
        if best.1.len() >= ENOUGH || best.1 == ["rocketMQClusterName"] {
            return Some(best);
        }
        (self.has_proxy_name() && !keys.is_empty())
            .then(|| (Role::Proxy, keys.into_iter().map(str::to_owned).collect()))
    }
}

/// Reads a switch as Java does: with a blank behind `true` it is off.
pub(super) fn is_true(value: &str) -> bool {
    value.eq_ignore_ascii_case("true")
}

impl Found {
    /// Returns a config file.
    pub fn file(&self, id: FileId) -> Option<&ConfigText> {
        if id == FileId::SHIPPED {
            return Some(&SHIPPED);
        }
        self.config_maps.get(id.map)?.entries.get(id.entry)
    }

    /// Returns what a file says of a key, as the program reads it: the last entry counts.
    pub fn setting(&self, id: FileId, key: &str) -> Option<String> {
        self.file(id)?.get(key)
    }

    /// Returns what every Pod of a part is told about a key; nothing when they differ or when it is not known.
    pub fn common_setting(&self, part: &Part, key: &str) -> Option<String> {
        let Config::Files(files) = &part.config else { return None };
        let mut values = files.iter().map(|file| self.setting(*file, key));
        let first = values.next()??;
        values.all(|value| value.as_ref() == Some(&first)).then_some(first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::k8s::documents::{has_settings, is_foreign};

    fn telling(text: &str) -> Option<(Role, usize)> {
        let fact = Fact { value: text.to_owned(), field: String::new(), location: None, section: None };
        let found = ConfigText::new("a", fact).telling_keys()?;
        Some((found.0, found.1.len()))
    }

    #[test]
    fn files_are_known_by_their_keys_and_not_by_their_names() {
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
            assert_eq!(telling(text), want, "{text}");
        }
    }

    #[test]
    fn binary_data_is_read_as_go_reads_it() {
        for (text, want) in [
            ("YWI9MQ==", Some(&b"ab=1"[..])),
            ("YWI9\nMTI=\n", Some(b"ab=12")),
            ("yfo=", Some(b"\xc9\xfa")),
            ("", Some(b"")),
            ("YWI9MQ", None),
            ("Y_I9", None),
        ] {
            assert_eq!(base64(text).as_deref(), want, "{text}");
        }
    }

    #[test]
    fn no_config_file_is_overlooked() {
        for (role, keys) in TELLING {
            for (number, one) in keys.iter().enumerate() {
                for other in keys.iter().skip(number + 1) {
                    let text = format!("{one}=\n{other}=\n");
                    assert!(!is_foreign(text.as_bytes()) || has_settings(text.as_bytes()), "{role:?}: {text}");
                }
            }
        }
    }
}
