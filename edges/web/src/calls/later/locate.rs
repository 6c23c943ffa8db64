//! Finds the range of a value in a values file.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::values::editor;
use serde::{Deserialize, Serialize};

use super::{PathSegment, to_field_path};
use crate::response::Range;
use crate::utf16::Utf16Index;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    text: String,
    path: Vec<PathSegment>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// The text range of the value, or of its nearest ancestor if the value is absent. `None` for invalid YAML.
    place: Option<Range>,
}

/// Returns, as `place`, the UTF-16 range of the value at `request.path` in a values file.
pub(crate) fn handle(request: Request, _: &mut Sources) -> Report<Response> {
    let utf16 = Utf16Index::new(&request.text);
    let bytes = editor::locate(&request.text, &to_field_path(request.path));
    let place = bytes.map(|bytes| utf16.range(&bytes));
    Report::ok(Response { place })
}
