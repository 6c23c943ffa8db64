//! The post-render configuration: which passes run, and their settings.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::diagnostic::source::{SourceId, Sources, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, msg};
use crate::values;
use crate::values::schema::format::{self, Format, FormatError, Reference};
use crate::values::schema::{self, Field, Fields, Kind};
use crate::yaml::{self, Duplicates, Node, Value};

/// The `apiVersion` of a configuration that is written as an object.
pub(crate) const API_VERSION: &str = values::API_VERSION;
/// The `kind` of a configuration that is written as an object.
pub(crate) const KIND: &str = "PostRenderConfig";

/// The post-render configuration. `FIELDS` describes each field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[expect(missing_docs, reason = "the field table documents every value")]
pub struct Config {
    pub allow_empty: bool,
    pub harden: bool,
    pub passes: Vec<String>,
    pub images: Images,
}

/// The settings of the `images` pass.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[expect(missing_docs, reason = "the field table documents every value")]
pub struct Images {
    pub registry: String,
    pub pull_secrets: Vec<String>,
    pub digests: BTreeMap<String, String>,
}

impl Images {
    /// Returns the configured digest for a reference. References are normalized first, so `nginx` matches
    /// `docker.io/library/nginx:latest`.
    pub(crate) fn digest(&self, reference: &str) -> Option<&str> {
        let normalize =
            |text| Reference::parse(text).map(|parsed| (parsed.repository(), parsed.tag.unwrap_or("latest")));
        let normalized = normalize(reference)?;
        let (_, digest) =
            self.digests.iter().find(|(configured, _)| normalize(configured).as_ref() == Some(&normalized))?;
        Some(digest)
    }
}

/// The schema of the post-render configuration: the type, default and description of each field.
pub const FIELDS: Fields = &[&[
    Field::new(
        "allowEmpty",
        Kind::Switch(false),
        "Accepts input with no objects, which is otherwise an error. Same as `--allow-empty`.",
        "接受不含任何对象的输入（默认报错）；等同于 `--allow-empty`。",
    ),
    Field::new(
        "harden",
        Kind::Switch(false),
        "Runs all hardening passes on the RocketMQ workloads in the input. Same as `--harden`.",
        "对输入中的 RocketMQ 工作负载执行所有加固步骤；等同于 `--harden`。",
    ),
    Field::new(
        "passes",
        Kind::Texts(&PASS_NAME_FORMAT),
        "Names of the hardening passes to run when `harden` is off.",
        "`harden` 关闭时要执行的加固步骤名称。",
    ),
    Field::new(
        "images",
        Kind::Section(&[IMAGE_FIELDS]),
        "Image settings for all workloads in the input, not only RocketMQ.",
        "输入中所有工作负载（不限于 RocketMQ）的镜像设置。",
    ),
]];

const IMAGE_FIELDS: &[Field] = &[
    Field::new(
        "registry",
        Kind::optional_text(&format::REGISTRY),
        "A mirror registry that replaces the registry of every image.",
        "镜像仓库地址，替换每个镜像原有的仓库。",
    ),
    Field::new(
        "pullSecrets",
        Kind::Texts(&format::SECRET_NAME),
        "Names of Secrets to add to every Pod's `imagePullSecrets`.",
        "加入每个 Pod 的 `imagePullSecrets` 的 Secret 名称。",
    ),
    Field::new(
        "digests",
        Kind::TextMap { key: &format::IMAGE, value: &DIGEST_FORMAT },
        "Digests by image reference, with or without the mirror registry: `apache/rocketmq:4.9.7: sha256:…`.",
        "按镜像引用（可含或不含镜像仓库）给出摘要：`apache/rocketmq:4.9.7: sha256:…`。",
    ),
];

const PASS_NAME_FORMAT: Format = Format {
    expected: "the name of a hardening pass",
    help: "use one of `placement`, `disruption-budget`, `graceful-stop`, `security`, `advertise`, `ports`, \
         `config-keys` or `checksum`",
    pattern: Some("^[a-z-]+$"),
    check: |text| {
        let is_hardening_pass = super::ALL.iter().any(|pass| pass.name == text && pass.trigger.is_hardening());
        // A `Plain` error has no reason of its own, and is reported with `expected` and `help`.
        if is_hardening_pass { Ok(()) } else { Err(FormatError::Plain) }
    },
};

const DIGEST_FORMAT: Format = Format {
    expected: "a digest",
    help: "use `sha256:` followed by 64 hexadecimal digits",
    pattern: Some("^sha256:[a-f0-9]{64}$"),
    check: |text| {
        // The image tag format also accepts a digest, and validates its hexadecimal digits.
        let is_digest = text.starts_with("sha256:") && (format::TAG.check)(text).is_ok();
        // A `Plain` error has no reason of its own, and is reported with `expected` and `help`.
        if is_digest { Ok(()) } else { Err(FormatError::Plain) }
    },
};

/// Reads a configuration file. It holds either the settings themselves, or a [`KIND`] object with them under `spec`.
///
/// # Diagnostics
///
/// Reports YAML errors, errors in individual fields, and `WRONG_KIND` for an object of another kind.
pub(crate) fn load(sources: &Sources, source: SourceId) -> Report<Config> {
    let text = sources.text(source);
    Report::from(parse_config_fields(source, text)).and_then(|node| schema::read(FIELDS, &node, sources))
}

/// Parses a configuration file and returns its settings: the `spec` of an object, or else the whole mapping.
fn parse_config_fields(source: SourceId, text: &str) -> Result<Node, Diagnostics> {
    let node = yaml::parse(source, text, Span::new(0, text.len()), Duplicates::Refuse)?;
    match &node.value {
        Value::Null => Ok(Node::generated(yaml::Mapping::new())),
        Value::Mapping(mapping) if mapping.get("kind").is_some() || mapping.get("apiVersion").is_some() => {
            extract_spec(&node)
        }
        Value::Mapping(_) => Ok(node),
        other => {
            let message = msg!("the configuration is {}, but a mapping is expected", other.type_name());
            Err(Diagnostic::error(code::NOT_A_MAPPING, message).at(node.location).help("use `key: value` lines").into())
        }
    }
}

/// Reads a configuration object that is embedded in a larger document.
///
/// # Diagnostics
///
/// Reports the same diagnostics as [`load`].
pub(crate) fn read(object: &Node, sources: &Sources) -> Report<Config> {
    Report::from(extract_spec(object)).and_then(|node| schema::read(FIELDS, &node, sources))
}

/// Returns the `spec` of a configuration object. The object's other fields, such as `metadata`, are for other tools.
fn extract_spec(node: &Node) -> Result<Node, Diagnostics> {
    let has = |key: &str, expected: &str| node.get(key).and_then(Node::as_str) == Some(expected);
    if has("apiVersion", API_VERSION) && has("kind", KIND) {
        return Ok(node.get("spec").cloned().unwrap_or_else(|| Node::generated(yaml::Mapping::new())));
    }
    let location = node.get("kind").or_else(|| node.get("apiVersion")).and_then(|node| node.location);
    let message = msg!("the configuration must have kind `{}` and apiVersion `{}`", KIND, API_VERSION);
    let help = msg!(
        "use a plain file of settings, or an object with `apiVersion: {}`, `kind: {}` and the settings under `spec`",
        API_VERSION,
        KIND
    );
    Err(Diagnostic::error(code::WRONG_KIND, message).at(location).help(help).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_help_names_every_hardening_pass() {
        let names: Vec<String> = super::super::ALL
            .iter()
            .filter(|pass| pass.trigger.is_hardening())
            .map(|pass| format!("`{}`", pass.name))
            .collect();
        let (last, others) = names.split_last().expect("a pass");
        assert_eq!(PASS_NAME_FORMAT.help, format!("use one of {} or {last}", others.join(", ")));
    }
}
