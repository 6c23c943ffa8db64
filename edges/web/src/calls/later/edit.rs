//! Edits one value in place.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::values::editor;
use rmq::yaml::{Entry, Mapping, Node, Value};
use serde::{Deserialize, Deserializer, Serialize};

use super::{PathSegment, to_field_path};
use crate::response::Range;
use crate::utf16::Utf16Index;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    text: String,
    path: Vec<PathSegment>,
    /// The new value. If absent, the key at `path` is removed; an explicit `null` is written as YAML null.
    #[serde(default, deserialize_with = "deserialize_as_some")]
    value: Option<serde_json::Value>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    changes: Vec<Change>,
}

/// A text edit: replaces `range` with `insert`.
#[derive(Debug, Serialize)]
struct Change {
    #[serde(flatten)]
    range: Range,
    insert: String,
}

/// Deserialises an explicit `null` as `Some(Null)`, so that it differs from an absent field.
fn deserialize_as_some<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<serde_json::Value>, D::Error> {
    serde_json::Value::deserialize(deserializer).map(Some)
}

/// Returns the text edits that set or remove the value at `request.path` in a values file.
pub(crate) fn handle(request: Request, _: &mut Sources) -> Report<Response> {
    let edits = editor::edit(&request.text, &to_field_path(request.path), request.value.map(json_to_node));
    Report::from(edits).map(|edits| {
        let utf16 = Utf16Index::new(&request.text);
        let changes = edits.into_iter().map(|(bytes, insert)| Change { range: utf16.range(&bytes), insert }).collect();
        Response { changes }
    })
}

fn json_to_node(value: serde_json::Value) -> Node {
    use serde_json::Value as Json;
    Node::generated(match value {
        Json::Null => Value::Null,
        Json::Bool(flag) => Value::Bool(flag),
        Json::Number(number) => match (number.as_i64(), number.as_u64()) {
            (Some(int), _) => Value::Int(int),
            (None, Some(uint)) => Value::Uint(uint),
            (None, None) => Value::Float(number.as_f64().unwrap_or_default()),
        },
        Json::String(text) => Value::String(text),
        Json::Array(items) => Value::Sequence(items.into_iter().map(json_to_node).collect()),
        Json::Object(entries) => {
            let mut mapping = Mapping::new();
            for (key, value) in entries {
                mapping.insert(Entry { key, key_location: None, value: json_to_node(value) });
            }
            Value::Mapping(mapping)
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::response::respond;

    #[test]
    fn changes_use_utf16_offsets() {
        let text = "# 三台机器 🚀\nbroker:\n  replicas: 3 # 奇数\n";
        let request = serde_json::json!({"text": text, "path": ["broker", "replicas"], "value": 5}).to_string();
        let response: serde_json::Value = serde_json::from_str(&respond(&request, handle).unwrap()).unwrap();
        let change = &response["changes"][0];
        // The edit replaces the digit `3` with `5`.
        let start = text.encode_utf16().collect::<Vec<u16>>().iter().position(|unit| *unit == u16::from(b'3')).unwrap();
        assert_eq!((&change["from"], &change["to"]), (&start.into(), &(start + 1).into()));
        assert_eq!(change["insert"], "5");
    }

    #[test]
    fn absent_value_differs_from_null() {
        let inserted_text = |value_field: &str| {
            let request = format!(r#"{{"text": "mode: dledger\nname: a\n", "path": ["mode"]{value_field}}}"#);
            let response: serde_json::Value = serde_json::from_str(&respond(&request, handle).unwrap()).unwrap();
            response["changes"][0]["insert"].as_str().map(str::to_owned)
        };
        assert_eq!(inserted_text(r#", "value": null"#).as_deref(), Some("null"));
        // Without a `value` field, the key is removed, so the edit inserts nothing.
        assert_eq!(inserted_text("").as_deref(), Some(""));
    }
}
