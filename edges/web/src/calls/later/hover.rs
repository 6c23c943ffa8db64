//! Hover documentation for the values editor.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::values::editor;
use serde::Serialize;

use super::Cursor;
use crate::response::Range;
use crate::utf16::{Utf16Index, byte_offset};

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    hover: Option<Hover>,
}

/// The documentation of the key at the cursor, with the key's range in UTF-16 code units.
#[derive(Debug, Serialize)]
struct Hover {
    #[serde(flatten)]
    range: Range,
    #[serde(flatten)]
    hover: editor::Hover,
}

pub(crate) fn handle(cursor: Cursor, _: &mut Sources) -> Report<Response> {
    let Cursor { text, offset } = cursor;
    let utf16 = Utf16Index::new(&text);
    let with_range = |hover: editor::Hover| {
        let range = utf16.range(&hover.range);
        Hover { range, hover }
    };
    let hover = editor::hover(&text, byte_offset(&text, offset)).map(with_range);
    Report::ok(Response { hover })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::response::respond;

    #[test]
    fn request_and_response_use_utf16_offsets() {
        let before = "# 三台机器 🚀\nbroker:\n  ";
        let text = format!("{before}replicas: 3 # 奇数 🚀\n");
        let start = before.encode_utf16().count();
        let hover_at = |offset: usize| {
            let request = serde_json::json!({"text": text, "offset": offset}).to_string();
            let response: serde_json::Value = serde_json::from_str(&respond(&request, handle).unwrap()).unwrap();
            response["hover"].clone()
        };
        let result = hover_at(start + 4);
        assert_eq!((&result["from"], &result["to"]), (&start.into(), &(start + "replicas".len()).into()));
        assert_eq!((&result["path"], &result["default"]), (&"broker.replicas".into(), &"3".into()));
        let (in_indentation, after_value, past_the_end) = (start - 1, start + "replicas: 3".len(), 9999);
        assert!(hover_at(in_indentation).is_null());
        assert!(hover_at(after_value).is_null());
        assert!(hover_at(past_the_end).is_null());
    }
}
