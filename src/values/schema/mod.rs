//! Mappings that a user writes, by a table of their fields: merged, checked, completed with defaults, described.
//!
//! It knows nothing of RocketMQ; the tables do, and their forms of texts.

pub(crate) mod complete;
mod field;
pub mod format;
mod json_schema;
pub(crate) mod merge;
pub(crate) mod path;
mod quoted;
pub(crate) mod secret;
pub mod set;
pub(crate) mod shown;
pub(crate) mod validate;

use serde::de::DeserializeOwned;

pub use crate::k8s::schema::Fragment;
pub use field::{Field, Fields, Kind, each, fields_below, find, find_path};
pub use json_schema::{default, schema};
pub(crate) use quoted::unquote;
pub use secret::without_secrets;

use crate::diagnostic::source::Sources;
/// The first release had it: programs may name it.
use crate::diagnostic::{Diagnostic, Diagnostics, Report, code, say};
use crate::yaml::Node;

/// Reads a mapping by a table of fields.
///
/// # Diagnostics
///
/// What the table does not know, and what does not fit its field.
pub fn read<T: DeserializeOwned>(fields: Fields, tree: &Node, sources: &Sources) -> Report<T> {
    let mut tree = tree.clone();
    unquote(fields, &mut tree);
    let found = validate::validate(fields, &tree, sources);
    Report::done(()).after(found).sound().try_map(|()| decode(&complete::section(fields, Some(&tree))))
}

/// Reads a checked and completed tree.
pub(crate) fn decode<T: DeserializeOwned>(tree: &Node) -> Result<T, Diagnostics> {
    T::deserialize(tree).map_err(|error| {
        Diagnostic::error(code::TEMPLATE_FAILURE, say!("checked values do not fit their types: {}", error))
            .help("report this as a defect of `rmq`, with the values")
            .into()
    })
}
