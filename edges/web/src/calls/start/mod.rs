//! The request handlers that the web UI loads first: they render manifests and edit values.

pub(crate) mod edit;
pub(crate) mod given;
pub(crate) mod locate;
pub(crate) mod render;

use rmq::yaml::FieldPath;
use serde::Deserialize;

/// One segment of a field path.
#[derive(Debug, Deserialize)]
#[serde(untagged)]
pub(crate) enum PathSegment {
    /// A list index.
    Index(usize),
    /// A mapping key.
    Key(String),
}

pub(crate) fn to_field_path(segments: Vec<PathSegment>) -> FieldPath {
    segments.into_iter().fold(FieldPath::root(), |path, segment| match segment {
        PathSegment::Index(index) => path.index(index),
        PathSegment::Key(name) => path.key(name),
    })
}
