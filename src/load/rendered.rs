//! Joins rendered objects into one YAML file, so that discovery and lint can read them like any other manifests.

use crate::diagnostic::source::{Location, SourceId, Sources};
use crate::discovery::Inventory;
use crate::load;
use crate::render::Rendered;
use crate::yaml::Node;

/// Returns the inventory of rendered objects, with the parsed documents.
pub(crate) fn discover(objects: &[Rendered]) -> (Inventory, Vec<Node>) {
    let MultiDocumentYaml { sources, file, .. } = MultiDocumentYaml::new(objects);
    load::discover(&sources, &[file])
}

/// Rendered objects, joined into one multi-document YAML file. Locations in it do not refer to the user's files.
pub(crate) struct MultiDocumentYaml {
    pub(crate) sources: Sources,
    pub(crate) file: SourceId,
    /// The offset at which each object ends.
    ends: Vec<usize>,
}

impl MultiDocumentYaml {
    pub(crate) fn new(objects: &[Rendered]) -> Self {
        let (mut text, mut ends) = (String::new(), Vec::new());
        for object in objects {
            text.extend(["---\n", &object.text]);
            ends.push(text.len());
        }
        let mut sources = Sources::new();
        let file = sources.add("", text);
        Self { sources, file, ends }
    }

    /// Returns the index of the object at a location.
    pub(crate) fn object_at(&self, location: Location) -> usize {
        self.ends.partition_point(|end| *end <= location.span.range().start)
    }
}
