//! Hover documentation for the key at the cursor.

use std::ops::Range;

use serde::Serialize;

use super::broker_key;
use super::context::key_at;
use super::line::document_range_at;
use crate::rocketmq::keys::{ConfigFile, VersionRange, versions_with};
use crate::values::ROOT;
use crate::values::schema::{default, find_path};

/// The documentation of a key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Hover {
    /// The byte range of the key.
    #[serde(skip)]
    pub range: Range<usize>,
    /// The path of the field.
    pub path: String,
    /// The name of the key, shown as the heading of the tooltip.
    pub(crate) title: String,
    /// The description, in English.
    pub(crate) doc: String,
    /// The description, in Chinese.
    pub doc_zh: String,
    /// The type of the key's value, such as "a boolean".
    pub(crate) r#type: &'static str,
    /// The default, if the field has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub default: Option<String>,
}

/// Returns the documentation of the key at a byte offset, if the key is known. The text need not be valid YAML.
pub fn hover(text: &str, offset: usize) -> Option<Hover> {
    let document_range = document_range_at(text, offset)?;
    let document_start = document_range.start;
    let document = text.get(document_range)?;
    let (path, key_range) = key_at(document, offset - document_start)?;
    let range = document_start + key_range.start..document_start + key_range.end;
    let (key, parent_path) = path.split_last()?;
    if let Some(file) = broker_key::config_file_at(parent_path) {
        return config_key_hover(document, file, parent_path.first()?, key, range);
    }
    let field = find_path(ROOT, &path)?;
    Some(Hover {
        range,
        path: path.join("."),
        title: key.clone(),
        doc: field.doc.to_owned(),
        doc_zh: field.doc_zh.to_owned(),
        r#type: field.kind.expected(),
        default: default(&field.kind).and_then(|value| serde_json::to_string(&value).ok()),
    })
}

/// Returns the documentation of the config key `name`, or `None` if the file's RocketMQ version lacks that key.
fn config_key_hover(text: &str, file: ConfigFile, section: &str, name: &str, range: Range<usize>) -> Option<Hover> {
    let table = broker_key::key_table_for_file(text)?;
    let version_ranges = versions_with(file, name);
    let versions: Vec<String> = version_ranges.iter().map(VersionRange::to_string).collect();
    let versions_zh: Vec<String> = version_ranges.iter().map(format_range_zh).collect();
    let key = table.key(file, name)?;
    let file_name = if file == ConfigFile::Proxy { "rmq-proxy.json".to_owned() } else { format!("{section}.conf") };
    Some(Hover {
        range,
        path: format!("{section}.config.{name}"),
        title: name.to_owned(),
        doc: format!("A {file_name} key that RocketMQ supports {}.", versions.join(" and ")),
        doc_zh: format!("{file_name} 的键；RocketMQ 支持的版本：{}。", versions_zh.join("、")),
        r#type: broker_key::type_name(&key),
        default: broker_key::default_value(&key).map(str::to_owned),
    })
}

/// Formats a version range in Chinese.
fn format_range_zh(range: &VersionRange) -> String {
    match (range.first, range.last) {
        (None, None) => "所有版本".to_owned(),
        (Some(first), None) => format!("{first} 及以后"),
        (None, Some(last)) => format!("{last} 及以前"),
        (Some(first), Some(last)) => format!("{first} 至 {last}"),
    }
}
