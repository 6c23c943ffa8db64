//! Classifies an input file by its content rather than its name.

use crate::cluster::{Fact, Role};
use crate::diagnostic::shell::shell_quote;
use crate::diagnostic::source::{Location, Sources, Span};
use crate::diagnostic::{Diagnostic, Message, code, msg};
use crate::discovery::{ConfigMap, ConfigText, ObjectPath};
use crate::k8s::documents;
use crate::k8s::view::{Container, POD_SPEC_PATH, PodSpec, WorkloadKind};
use crate::rocketmq::keys::{ConfigFile, versions_with};
use crate::values;
use crate::yaml::{FieldPath, Mapping, Node};

/// The type of a file that lint skips. Lint reads only manifests, `rmq` values and RocketMQ config files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SkippedFile {
    /// A Helm template.
    Template,
    /// Values of another chart, or unrecognized YAML.
    ChartValues,
    /// A Docker Compose file.
    Compose,
    /// A kustomization.
    Kustomization,
    /// The `key=value` config of another program.
    Settings,
}

impl SkippedFile {
    /// Classifies a file that cannot be linted directly. `node` is its only document, if that is valid YAML.
    pub(crate) fn classify(text: &str, node: Option<&Node>) -> Option<Self> {
        const HELM_TEMPLATE_MARKERS: [&str; 8] =
            [".Values.", ".Release.", ".Chart.", ".Files.", "{{- define", "{{- include", "{{ include", "{{- end"];
        if text.contains("{{") && HELM_TEMPLATE_MARKERS.iter().any(|marker| text.contains(marker)) {
            return Some(Self::Template);
        }
        let is_setting = |line: &str| line.contains('=') && !line.trim_start().starts_with('#');
        // YAML parses a `key=value` file as one string.
        if node?.as_str().is_some() && text.lines().any(is_setting) {
            return Some(Self::Settings);
        }
        let fields = node?.as_mapping()?;
        let has = |field: &str| fields.get(field).is_some();
        let is_compose_service =
            |entry: &crate::yaml::Entry| ["image", "build"].iter().any(|key| entry.value.get(key).is_some());
        let services = fields.get("services").and_then(|services| services.value.as_mapping());
        if services.is_some_and(|services| services.iter().any(is_compose_service)) && !has("apiVersion") {
            return Some(Self::Compose);
        }
        if has("resources") && ["images", "patches", "namespace", "configMapGenerator"].iter().any(|key| has(key)) {
            return Some(Self::Kustomization);
        }
        is_third_party_values(fields).then_some(Self::ChartValues)
    }

    /// Returns the message and the help for a file of this kind.
    pub(crate) fn message_and_help(self, file_name: &str) -> (Message, Message) {
        match self {
            Self::Template => (
                msg!("`{}` is a Helm template, not a manifest", file_name),
                "lint the rendered chart: `helm template . | rmq lint -`".into(),
            ),
            Self::ChartValues => (
                msg!("`{}` contains neither manifests nor `rmq` values", file_name),
                msg!(
                    "if these are another chart's values, render it first: `helm template . -f {} | rmq lint -`",
                    shell_quote(file_name)
                ),
            ),
            Self::Settings => (
                msg!("`{}` is not a RocketMQ config file", file_name),
                "pass manifests, `rmq` values, or a config file such as `broker.conf`".into(),
            ),
            Self::Compose => (
                msg!("`{}` is a Docker Compose file: `rmq` checks Kubernetes manifests", file_name),
                "`rmq lint broker.conf` checks a config file, and `rmq init` starts a move to Kubernetes".into(),
            ),
            Self::Kustomization => (
                msg!("`{}` is a kustomization, not a manifest", file_name),
                "lint the build output: `kubectl kustomize . | rmq lint -`".into(),
            ),
        }
    }

    /// Returns the error for a file that the user named explicitly.
    pub fn to_error(self, sources: &Sources, location: Location) -> Diagnostic {
        let name = sources.get(location.source).map_or("", |source| source.name.as_str());
        let (message, help) = self.message_and_help(name);
        Diagnostic::error(code::OTHER_FORMAT, message).at(Location { span: Span::new(0, 0), ..location }).help(help)
    }
}

/// Returns true for a kustomize patch of a workload: it has no selector, no Pod metadata and no command.
pub(crate) fn is_patch(node: &Node) -> bool {
    let kind = node.get("kind").and_then(Node::as_str).and_then(WorkloadKind::from_name);
    let is_workload =
        matches!(kind, Some(WorkloadKind::Deployment | WorkloadKind::StatefulSet | WorkloadKind::DaemonSet));
    let has = |path: &[&str]| node.get_path(path).is_some();
    let pod = node.at(&FieldPath::from(POD_SPEC_PATH)).map(PodSpec::new);
    let has_command = |container: Container<'_>| ["command", "args"].iter().any(|field| container.get(field).is_some());
    is_workload
        && !has(&["spec", "selector"])
        && !has(&["spec", "template", "metadata"])
        && !pod.is_some_and(|pod| pod.containers().any(has_command))
}

/// Returns true for the values of another chart. At least half of the top-level keys must be unknown to `rmq`. No key
/// may be specific to `rmq`, or be a typo of a known key.
pub(crate) fn is_third_party_values(fields: &Mapping) -> bool {
    let is_known = |name: &str| is_values_key(name) || matches!(name, "apiVersion" | "kind" | "metadata" | "spec");
    let is_typo = |name: &str| crate::diagnostic::nearest(name, values_keys()).is_some();
    let (known, unknown): (Vec<_>, Vec<_>) = fields.iter().partition(|entry| is_known(&entry.key));
    let shared = known.iter().filter(|entry| values::is_shared_key(&entry.key)).count();
    !unknown.is_empty()
        && unknown.len() + shared >= known.len() - shared
        && !has_rmq_specific_key(fields)
        && !unknown.iter().any(|entry| is_typo(&entry.key))
}

fn values_keys() -> impl Iterator<Item = &'static str> {
    values::ROOT.iter().copied().flatten().map(|field| field.name)
}

/// Returns true if `fields` has a key that only `rmq` values have. Such a file never counts as values of another chart,
/// so its unknown keys are reported as mistakes.
pub(crate) fn has_rmq_specific_key(fields: &Mapping) -> bool {
    /// Keys that other RocketMQ charts have too.
    const COMMON_CHART_KEYS: [&str; 7] = ["broker", "controller", "global", "image", "metrics", "namesrv", "proxy"];
    let mode = fields.get("mode").and_then(|entry| values::Mode::parse(entry.value.as_str()?));
    let has_any_key = |keys: &[&str]| keys.iter().any(|key| fields.get(key).is_some());
    let has_uncommon_key = fields.iter().any(|entry| !COMMON_CHART_KEYS.contains(&entry.key.as_str()));
    mode.is_some_and(|mode| mode != values::Mode::Standalone)
        || has_any_key(&["acceptKnownDataLoss", "acceptUntestedVersion", "inheritGlobal", "protectClaims", "topicsJob"])
        || (has_only_values_keys(fields) && has_any_key(&["broker", "namesrv"]) && has_uncommon_key)
}

pub(super) fn has_only_values_keys(fields: &Mapping) -> bool {
    fields.iter().all(|entry| is_values_key(&entry.key))
}

/// Returns true for a top-level key of `rmq` values, or for `global`, which Helm passes to every subchart.
pub(crate) fn is_values_key(name: &str) -> bool {
    name == "global" || values_keys().any(|key| key == name)
}

/// Returns true if the text is a standalone RocketMQ config file.
pub(crate) fn is_config(file_name: &str, text: &str) -> bool {
    let content = Fact { value: text.to_owned(), field: String::new(), location: None, section: None };
    standalone_config_role(&ConfigText::new(file_name, content)).is_some()
}

/// Returns the server role that a standalone config file is for. If no key identifies the role, returns the first role
/// for which most keys in the file are valid.
pub(crate) fn standalone_config_role(file: &ConfigText) -> Option<Role> {
    if let Some(role) = config_role(file) {
        return Some(role);
    }
    let content = file.text.value.trim_start();
    let is_properties_line =
        |line: &str| line.trim().is_empty() || line.trim_start().starts_with('#') || line.contains('=');
    let roles: &[Role] = if content.starts_with('{') {
        // Only proxies have a JSON config.
        &[Role::Proxy]
    } else if content.lines().all(is_properties_line) {
        &[Role::Broker, Role::NameServer, Role::Controller]
    } else {
        // The input may be a large manifest file, which must not be parsed as a config.
        return None;
    };
    let entries = file.lines();
    roles.iter().copied().find(|role| {
        let is_valid_key = |key: &str| !versions_with(config_file_kind(*role), key).is_empty();
        let valid_count = entries.iter().filter(|(_, key, _)| is_valid_key(key)).count();
        valid_count * 2 > entries.len()
    })
}

/// Identifies a config file's role by its distinctive keys. Returns `None` for manifests and chart values.
pub(crate) fn config_role(file: &ConfigText) -> Option<Role> {
    let content = &file.text.value;
    // A manifest can contain indented config lines, but is not a config file.
    let lines = || content.split(['\n', '\r']);
    let is_object = lines().any(|line| line.starts_with("apiVersion:") || line.starts_with("kind:"));
    // Helm chart values use keys similar to RocketMQ's, but in nested mappings.
    let is_nested = lines().any(|line| line.trim_end().ends_with(':') && !line.trim_start().starts_with('#'));
    if is_object || is_nested || content.contains("\"apiVersion\"") {
        None
    } else {
        file.identifying_keys().map(|(role, _)| role).or_else(|| guess_config_role(file))
    }
}

/// Guesses the role of a config file that has too few identifying keys. Uses the file name and a few well-known keys,
/// ignoring the case of the keys.
fn guess_config_role(file: &ConfigText) -> Option<Role> {
    const PROXY_KEYS: [&str; 4] =
        ["rocketMQClusterName", "remotingAccessAddr", "remotingListenPort", "useEndpointPortFromRequest"];
    const BROKER_KEYS: [&str; 6] =
        ["brokerName", "brokerClusterName", "brokerIP1", "brokerRole", "flushDiskType", "namesrvAddr"];
    let name = file.key.rsplit(['/', '\\']).next().unwrap_or_default();
    let has_any_key = |known: &[&str]| {
        file.keys().iter().any(|key| known.iter().any(|known_key| known_key.eq_ignore_ascii_case(key)))
    };
    if file.text.trim_start().starts_with('{') {
        let is_proxy = file.is_proxy_json()
            || has_any_key(&PROXY_KEYS)
            || (name.contains("proxy") && has_any_key(&["namesrvAddr"]));
        return is_proxy.then_some(Role::Proxy);
    }
    // Apache Pulsar has a `broker.conf` too, so the name is not enough.
    let is_named = name.starts_with("broker") && [".conf", ".properties"].iter().any(|end| name.ends_with(end));
    (is_named && has_any_key(&BROKER_KEYS)).then_some(Role::Broker)
}

/// Returns true for a `ConfigMap` without `kind` that holds a config file of RocketMQ.
pub(crate) fn is_config_map_without_kind(node: &Node) -> bool {
    let is_known = |file: &ConfigText| config_role(file).is_some() || is_acl_file(&file.text);
    ConfigMap::lacks_kind(node)
        && ConfigMap::new(ObjectPath::default(), documents::Identity::default(), node).entries.iter().any(is_known)
}

/// Returns true for the content of a `plain_acl.yml`.
pub(crate) fn is_acl_file(text: &str) -> bool {
    let begins = |prefix: &str| text.contains(prefix) && text.lines().any(|line| line.starts_with(prefix));
    (begins("accounts:") && text.contains("accessKey")) || begins("globalWhiteRemoteAddresses:")
}

/// The environment variable with the dashboard's admin secret key.
pub(crate) const SECRET_KEY_VARIABLE: &str = "ROCKETMQ_CONFIG_SECRETKEY";

/// Returns true if `text` may contain credentials.
pub(crate) fn may_hold_passwords(text: &str) -> bool {
    text.contains(SECRET_KEY_VARIABLE) || text.contains("accessKey:")
}

pub(crate) fn config_file_kind(role: Role) -> ConfigFile {
    match role {
        Role::Proxy => ConfigFile::Proxy,
        Role::Controller => ConfigFile::Controller,
        Role::NameServer => ConfigFile::NameServer,
        _ => ConfigFile::Broker,
    }
}
