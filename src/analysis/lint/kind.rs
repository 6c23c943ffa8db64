//! What a file is: found out from what it holds, not from its name.

use std::borrow::Cow;

use super::relevance::has_signature;
use super::settings::file_of;
use crate::analysis::discovery::{ConfigMap, ConfigText, Place};
use crate::cluster::{Fact, Role};
use crate::diagnostic::shell::shell_word;
use crate::diagnostic::source::{Location, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, code, say};
use crate::k8s::documents;
use crate::rocketmq::keys::versions_with;
use crate::values;
use crate::yaml::{FieldPath, Mapping, Node};

/// A file that cannot be linted as it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Left {
    /// A template of a chart.
    Template,
    /// Values of a chart of others, or something else.
    ChartValues,
    /// What Docker Compose reads.
    Compose,
    /// What kustomize reads.
    Kustomization,
    /// Settings of something else, line by line.
    Settings,
}

impl Left {
    /// Returns what a text is, if it has to become manifests first; `node` is its only document, if it can be read.
    pub fn of(text: &str, node: Option<&Node>) -> Option<Self> {
        const ACTIONS: [&str; 8] =
            [".Values.", ".Release.", ".Chart.", ".Files.", "{{- define", "{{- include", "{{ include", "{{- end"];
        if text.contains("{{") && ACTIONS.iter().any(|action| text.contains(action)) {
            return Some(Self::Template);
        }
        let is_setting = |line: &str| line.contains('=') && !line.trim_start().starts_with('#');
        if node?.as_str().is_some() && text.lines().any(is_setting) {
            return Some(Self::Settings);
        }
        let fields = node?.as_mapping()?;
        let has = |field: &str| fields.get(field).is_some();
        let is_service =
            |entry: &crate::yaml::Entry| ["image", "build"].iter().any(|key| entry.value.get(key).is_some());
        let services = fields.get("services").and_then(|services| services.value.as_mapping());
        if services.is_some_and(|services| services.iter().any(is_service)) && !has("apiVersion") {
            return Some(Self::Compose);
        }
        if has("resources") && ["images", "patches", "namespace", "configMapGenerator"].iter().any(|key| has(key)) {
            return Some(Self::Kustomization);
        }
        is_of_others(fields).then_some(Self::ChartValues)
    }

    /// Returns what to do with it instead.
    pub fn say(self, name: &str) -> (Sentence, Sentence) {
        match self {
            Self::Template => (
                say!("`{}` is a template of a chart, and no manifest yet", name),
                "lint what it renders: `helm template . | rmq lint -`".into(),
            ),
            Self::ChartValues => (
                say!("`{}` holds neither manifests nor values of `rmq`", name),
                say!(
                    "values of another chart become manifests first: `helm template . -f {} | rmq lint -`",
                    shell_word(name)
                ),
            ),
            Self::Settings => (
                say!("`{}` is no config file of RocketMQ", name),
                "name manifests, values of `rmq`, or a file such as `broker.conf`".into(),
            ),
            Self::Compose => (
                say!("`{}` is a Docker Compose file: `rmq` checks manifests of Kubernetes", name),
                "lint the manifests with which RocketMQ runs on Kubernetes".into(),
            ),
            Self::Kustomization => (
                say!("`{}` tells kustomize what to build, and is no manifest yet", name),
                "lint what it builds: `kubectl kustomize . | rmq lint -`".into(),
            ),
        }
    }

    /// Returns the finding for whoever named just this file.
    pub fn refuse(self, sources: &Sources, at: Location) -> Diagnostic {
        let name = sources.get(at.source).map_or("", |source| source.name.as_str());
        let (message, help) = self.say(name);
        Diagnostic::error(code::OTHER_FORMAT, message).at(Location { span: Span::new(0, 0), ..at }).help(help)
    }
}

/// Returns true for a piece of a workload that kustomize puts into another: no labels, and nothing that it runs.
pub fn is_patch(node: &Node) -> bool {
    let is_workload =
        matches!(node.get("kind").and_then(Node::as_str), Some("Deployment" | "StatefulSet" | "DaemonSet"));
    let has = |path: &[&str]| path.iter().try_fold(node, |node, key| node.get(key)).is_some();
    let containers = node.at(&FieldPath::from(["spec", "template", "spec"])).map(|pod| pod.items("containers"));
    let runs = |container: &Node| ["command", "args"].iter().any(|field| container.get(field).is_some());
    is_workload
        && !has(&["spec", "selector"])
        && !has(&["spec", "template", "metadata"])
        && !containers.unwrap_or_default().iter().any(runs)
}

/// Returns true if most fields are neither fields of the values nor misspelt ones.
pub(super) fn is_of_others(fields: &Mapping) -> bool {
    let is_ours = |name: &str| is_values_key(name) || matches!(name, "apiVersion" | "kind" | "metadata" | "spec");
    let is_near = |name: &str| crate::diagnostic::nearest(name, values_keys()).is_some();
    let (ours, others): (Vec<_>, Vec<_>) = fields.iter().partition(|entry| is_ours(&entry.key));
    !others.is_empty()
        && others.len() >= ours.len()
        && !has_signature(fields)
        && !others.iter().any(|entry| is_near(&entry.key))
}

fn values_keys() -> impl Iterator<Item = &'static str> {
    values::ROOT.iter().copied().flatten().map(|field| field.name)
}

pub(super) fn is_values_key(name: &str) -> bool {
    name == "global" || values_keys().any(|key| key == name)
}

/// Reads the bytes of a file as text. Java takes a config file in any encoding, and many have their comments in GBK.
///
/// # Diagnostics
/// `NOT_UTF8` for any other file.
pub fn text_of(name: &str, bytes: Vec<u8>) -> Result<String, Diagnostics> {
    match String::from_utf8_lossy(&bytes) {
        Cow::Owned(text) if !text.contains('\0') && is_config(name, &text) => Ok(text),
        _ => documents::utf8(name, bytes),
    }
}

pub(super) fn is_config(name: &str, text: &str) -> bool {
    let whole = Fact { value: text.to_owned(), field: String::new(), location: None, section: None };
    config_alone(&ConfigText::new(name, whole)).is_some()
}

/// Returns the part whose config file a whole file is: by its keys, and a short one by having hardly any others.
pub fn config_alone(text: &ConfigText) -> Option<Role> {
    config_of(text).or_else(|| {
        let content = text.text.value.trim_start();
        let is_setting =
            |line: &str| line.trim().is_empty() || line.trim_start().starts_with('#') || line.contains('=');
        // Only proxies have their settings in JSON.
        let roles: &[Role] = match content.starts_with('{') {
            true => &[Role::Proxy],
            false if content.lines().all(is_setting) => &[Role::Broker, Role::NameServer, Role::Controller],
            false => &[],
        };
        // Whole streams come here too, and are not read as settings.
        let lines = if roles.is_empty() { Vec::new() } else { text.lines() };
        let has_most = |role: &Role| {
            let known = lines.iter().filter(|(_, key, _)| !versions_with(file_of(*role), key).is_empty()).count();
            known * 2 > lines.len()
        };
        roles.iter().copied().find(has_most)
    })
}

/// Returns the part whose config file a text is, by its keys.
pub(super) fn config_of(text: &ConfigText) -> Option<Role> {
    let content = &text.text.value;
    // Manifests hold such lines too, further to the right.
    let lines = || content.split(['\n', '\r']);
    let is_object = lines().any(|line| line.starts_with("apiVersion:") || line.starts_with("kind:"));
    // Values of charts call things alike, and put them into one another.
    let is_nested = lines().any(|line| line.trim_end().ends_with(':') && !line.trim_start().starts_with('#'));
    if is_object || is_nested || content.contains("\"apiVersion\"") {
        None
    } else {
        text.telling_keys().map(|(role, _)| role).or_else(|| misspelt_config(text))
    }
}

/// Recognises a config file in which most keys are wrong, by its name or by one key that only RocketMQ has.
fn misspelt_config(text: &ConfigText) -> Option<Role> {
    const OF_PROXY: [&str; 4] =
        ["rocketMQClusterName", "remotingAccessAddr", "remotingListenPort", "useEndpointPortFromRequest"];
    const OF_BROKER: [&str; 6] =
        ["brokerName", "brokerClusterName", "brokerIP1", "brokerRole", "flushDiskType", "namesrvAddr"];
    let name = text.key.rsplit(['/', '\\']).next().unwrap_or_default();
    let has = |known: &[&str]| text.keys().iter().any(|key| known.iter().any(|one| one.eq_ignore_ascii_case(key)));
    if text.text.trim_start().starts_with('{') {
        let is_proxy = text.has_proxy_name() || has(&OF_PROXY) || (name.contains("proxy") && has(&["namesrvAddr"]));
        return is_proxy.then_some(Role::Proxy);
    }
    // Apache Pulsar has a `broker.conf` too, so the name is not enough.
    let is_named = name.starts_with("broker") && [".conf", ".properties"].iter().any(|end| name.ends_with(end));
    (is_named && has(&OF_BROKER)).then_some(Role::Broker)
}

/// Returns true for a `ConfigMap` without `kind` that holds a config file of RocketMQ.
pub(crate) fn is_config_map_without_kind(node: &Node) -> bool {
    let is_ours = |file: &ConfigText| config_of(file).is_some() || is_accounts_file(&file.text);
    ConfigMap::lacks_kind(node)
        && ConfigMap::of(Place::default(), documents::Identity::default(), node).entries.iter().any(is_ours)
}

/// Returns true for a text that holds accounts of RocketMQ 4 and nothing else.
pub fn is_accounts_file(text: &str) -> bool {
    let begins = |word: &str| text.contains(word) && text.lines().any(|line| line.starts_with(word));
    (begins("accounts:") && text.contains("accessKey")) || begins("globalWhiteRemoteAddresses:")
}

/// The variable by which the dashboard is told the account that may do everything.
pub(super) const PASSWORD: &str = "ROCKETMQ_CONFIG_SECRETKEY";

/// Returns true for a text in which passwords and accounts can stand.
pub(super) fn may_hold_passwords(text: &str) -> bool {
    text.contains(PASSWORD) || text.contains("accessKey:")
}
