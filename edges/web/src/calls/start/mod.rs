//! The calls in the first module that the page loads: manifests and edits of the values.

pub(crate) mod edit;
pub(crate) mod given;
pub(crate) mod locate;
pub(crate) mod render;

use rmq::yaml::FieldPath;
use serde::Deserialize;

/// One step down to a value.
#[derive(Debug, Deserialize)]
#[serde(untagged)]
pub(crate) enum Step {
    /// Into a list.
    Index(usize),
    /// Into a mapping.
    Key(String),
}

/// Returns the path of these steps.
pub(crate) fn path(steps: Vec<Step>) -> FieldPath {
    steps.into_iter().fold(FieldPath::root(), |path, step| match step {
        Step::Index(index) => path.index(index),
        Step::Key(name) => path.key(name),
    })
}
