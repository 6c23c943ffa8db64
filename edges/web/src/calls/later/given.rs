//! Returns the values that a file sets explicitly.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::values::editor;
use rmq::yaml::{Node, Value};
use serde::{Deserialize, Serialize};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {
    text: String,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    /// Whether the text is valid YAML.
    readable: bool,
    /// The explicitly set values, or `None` if the text is not valid YAML.
    tree: Option<Node>,
    /// The field path and value of each default that depends on the `mode` field.
    defaults: Vec<(String, Value)>,
}

/// Returns the values that the text of a values file sets explicitly, and the defaults that depend on its `mode`.
pub(crate) fn handle(request: Request, _: &mut Sources) -> Report<Response> {
    let Request { text } = request;
    let tree = editor::explicit_values(&text);
    Report::ok(Response { readable: tree.is_some(), tree, defaults: editor::defaults(&text) })
}
