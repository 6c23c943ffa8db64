//! Lists every field in the values schema.

use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::values::editor::{self, FieldInfo};
use serde::{Deserialize, Serialize};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Request {}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    fields: Vec<FieldInfo>,
}

pub(crate) fn handle(_: Request, _: &mut Sources) -> Report<Response> {
    Report::ok(Response { fields: editor::fields() })
}
