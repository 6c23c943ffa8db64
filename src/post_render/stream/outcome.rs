//! The result of post-rendering.

use std::collections::BTreeSet;

use super::change::ChangedObject;
use crate::cluster::model::Model;
use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{Sources, Span};
use crate::discovery::Inventory;
use crate::k8s::documents::{Identity, Origin};
use crate::lint;
use crate::yaml::edit::{CannotEdit, Edit};

/// The post-rendered output, with a record of the changes.
#[derive(Clone, Debug, Default)]
pub struct PostRendered {
    /// The output, as ranges of the input and new text.
    pub(super) segments: Vec<OutputSegment>,
    /// The RocketMQ components in the input, before any change.
    pub inventory: Inventory,
    /// The clusters that were expanded.
    pub expanded: Vec<Expansion>,
    /// The objects that a pass changed or explicitly skipped.
    pub(crate) objects: Vec<ChangedObject>,
    /// The edits, as byte ranges of the input. Expanded documents are not included.
    pub edits: Vec<Edit>,
}

impl PostRendered {
    /// Returns the skip reasons which mean that a restart of the workload can lose data.
    pub(crate) fn loss_reasons(&self) -> BTreeSet<&str> {
        self.inventory.workloads.iter().filter_map(|workload| workload.loss.as_deref()).collect()
    }

    /// Returns the segments of the output in order. `input` must be the text that was post-rendered.
    pub fn texts<'a>(&'a self, input: &'a str) -> impl DoubleEndedIterator<Item = &'a str> {
        self.segments.iter().map(|segment| match segment {
            OutputSegment::Unchanged(span) => input.get(span.range()).unwrap_or_default(),
            OutputSegment::Generated(text) => text,
        })
    }

    /// Lints the input of post-rendering. The findings do not block the output.
    ///
    /// Only the rules that work on the cluster model run here. [`lint`](crate::pipeline::lint()) has more rules.
    pub(crate) fn lint(&self, sources: &Sources) -> Diagnostics {
        let mut findings = lint::check_model(&Model::from_manifests(&self.inventory, sources));
        findings.sort();
        findings
    }
}

/// A piece of the output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum OutputSegment {
    /// Bytes of the input.
    Unchanged(Span),
    /// New text. A `String` would make every segment half as large again, and each edit adds two segments.
    Generated(Box<str>),
}

/// A `RocketMQCluster` document and the objects that were rendered from it.
#[derive(Clone, Debug)]
pub struct Expansion {
    /// The identity of the `RocketMQCluster` document.
    pub(crate) identity: Identity,
    /// The source of the document.
    pub(crate) origin: Origin,
    /// The objects, as `KIND/NAME`.
    pub(crate) objects: Vec<String>,
    /// The reason why the enclosing `ResourceList` was reserialized. `None` if it was not reserialized.
    pub(crate) anew: Option<CannotEdit>,
}
