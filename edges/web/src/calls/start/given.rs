//! What a text of values gives.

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
    /// Whether the text can be read as YAML.
    readable: bool,
    /// The values, or null.
    tree: Option<Node>,
    /// The defaults that hang on the mode, each with the path of its field.
    defaults: Vec<(String, Value)>,
}

pub(crate) fn answer(request: Request, _: &mut Sources) -> Report<Response> {
    let Request { text } = request;
    let tree = editor::given(&text);
    Report::done(Response { readable: tree.is_some(), tree, defaults: editor::defaults(&text) })
}
