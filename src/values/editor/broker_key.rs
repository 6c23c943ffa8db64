//! Looks up config keys for the RocketMQ version in a values file.

use super::context::top_level_value;
use crate::rocketmq::Version;
use crate::rocketmq::keys::{self, ConfigFile, DefaultValue, Key, KeyType, Table};
use crate::values;
use crate::values::derived_keys::{CONFIG_SECTIONS, section_key, source_field};
use crate::yaml::Node;

/// Returns the table of RocketMQ config keys for the `version` in a values file, or else for the default version.
pub(super) fn key_table_for_file(text: &str) -> Option<Table> {
    let version_text = top_level_value(text, "version");
    if let Some(version) = version_text.and_then(Version::parse) {
        return keys::for_version(version).table();
    }
    let mode = values::mode_of(top_level_value(text, "mode"), version_text);
    let default = Node::generated(values::default_at(mode, "version")?);
    let default_version = default.as_str().and_then(Version::parse)?;
    keys::for_version(default_version).table()
}

/// Returns the config file whose keys are at this path, such as `broker.config`.
pub(super) fn config_file_at(path: &[String]) -> Option<ConfigFile> {
    let [section, field] = path else { return None };
    CONFIG_SECTIONS.into_iter().find(|(name, _)| name == section && field == "config").map(|(_, file)| file)
}

/// Returns the keys that the values may set in a config file.
pub(super) fn settable_keys(table: Table, file: ConfigFile) -> impl Iterator<Item = Key> {
    table.keys(file).filter(move |key| match file {
        ConfigFile::Broker => !values::is_derived_key(key.name),
        _ => section_key(table, file, key.name).is_some() && source_field(file, key.name).is_none(),
    })
}

/// Returns the display name of a key's type.
pub(super) fn type_name(key: &Key) -> &'static str {
    match key.kind {
        KeyType::Bool => "boolean",
        KeyType::Int | KeyType::Long => "integer",
        KeyType::Double => "number",
        KeyType::String => "string",
        KeyType::Enum(_) => "enum",
    }
}

/// Returns the default of a key, if it is a constant.
pub(super) fn default_value(key: &Key) -> Option<&'static str> {
    if let DefaultValue::Value(text) = key.default { Some(text) } else { None }
}

/// Returns the allowed values of a boolean or enum key.
pub(super) fn allowed_values(key: &Key) -> Vec<&'static str> {
    match key.kind {
        KeyType::Bool => vec!["true", "false"],
        KeyType::Enum(choices) => choices.names().collect(),
        _ => Vec::new(),
    }
}
