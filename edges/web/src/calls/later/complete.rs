//! Autocompletion for the values editor.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::values::editor::{self, Completion};
use serde::Serialize;

use super::Cursor;
use crate::response::Range;
use crate::utf16::{Utf16Index, byte_offset};

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// The range that a completion replaces.
    #[serde(flatten)]
    range: Range,
    items: Vec<Completion>,
}

/// Returns the completions at the cursor, and the UTF-16 range that they replace. Both are empty if none apply.
pub(crate) fn handle(cursor: Cursor, _: &mut Sources) -> Report<Response> {
    let Cursor { text, offset } = cursor;
    let cursor_byte = byte_offset(&text, offset);
    let (range, items) = match editor::complete(&text, cursor_byte) {
        Some(completions) => (completions.range, completions.items),
        None => (cursor_byte..cursor_byte, Vec::new()),
    };
    Report::ok(Response { range: Utf16Index::new(&text).range(&range), items })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::response::respond;

    #[test]
    fn request_and_response_use_utf16_offsets() {
        let before = "# 三台机器 🚀\n'🚀': 中\nbroker:\n  ";
        let start = before.encode_utf16().count();
        for (typed, end, first_label) in
            [("rep", start + 3, "replicas"), ("reps", start + 4, "replicas"), ("", start, "groups")]
        {
            // In `reps`, the cursor is before the `s`. The range to replace still covers the whole word.
            let offset = start + typed.len().min(3);
            let request =
                serde_json::json!({"text": format!("{before}{typed}\n# 尾 🚀\n"), "offset": offset}).to_string();
            let response: serde_json::Value = serde_json::from_str(&respond(&request, handle).unwrap()).unwrap();
            assert_eq!((&response["from"], &response["to"]), (&start.into(), &end.into()), "{typed}");
            assert_eq!(response["items"][0]["label"], first_label);
        }
    }

    #[test]
    fn offset_past_the_end_or_without_completions_succeeds() {
        for (text, offset) in [("# 中", 3), ("🚀", 1), ("", 9), ("a: {", 99)] {
            let request = serde_json::json!({"text": text, "offset": offset}).to_string();
            let response: serde_json::Value = serde_json::from_str(&respond(&request, handle).unwrap()).unwrap();
            assert_eq!(response["exitCode"], 0, "{text}");
            assert!(response["items"].is_array(), "{text}");
            let units = text.encode_utf16().count() as u64;
            assert!(response["to"].as_u64().is_some_and(|to| to <= units), "{text}: {response}");
        }
    }
}
