//! What comes of post-rendering.

use super::change::Changed;
use crate::analysis::discovery::Found;
use crate::analysis::lint::checks;
use crate::cluster::model::Model;
use crate::diagnostic::Diagnostics;
use crate::diagnostic::source::{Sources, Span};
use crate::k8s::documents::{Identity, Origin};
use crate::yaml::edit::{CannotEdit, Edit};

/// A stream after post-rendering, with what was done.
#[derive(Clone, Debug, Default)]
pub struct PostRendered {
    /// The stream, piece by piece.
    pub(super) pieces: Vec<Piece>,
    /// What there is of RocketMQ in it, as it came.
    pub found: Found,
    /// The clusters that were expanded.
    pub expanded: Vec<Expansion>,
    /// The objects that were changed or that a pass left alone.
    pub objects: Vec<Changed>,
    /// What was replaced in the stream, in its bytes; expanded documents are not among them.
    pub edits: Vec<Edit>,
}

impl PostRendered {
    /// Returns the texts that the new stream consists of; `stream` is the one that came.
    pub fn texts<'a>(&'a self, stream: &'a str) -> impl DoubleEndedIterator<Item = &'a str> {
        self.pieces.iter().map(|piece| match piece {
            Piece::Kept(span) => stream.get(span.range()).unwrap_or_default(),
            Piece::New(text) => text,
        })
    }

    /// Returns what the rules about values find in the stream, which passes all the same. [`lint`](crate::pipeline::lint()) has
    /// more rules.
    pub fn lint(&self, sources: &Sources) -> Diagnostics {
        let mut found = checks::judge(&Model::of_manifests(&self.found, sources));
        found.sort();
        found
    }
}

/// A part of the stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Piece {
    /// Bytes of the input.
    Kept(Span),
    /// New text.
    New(String),
}

/// A `RocketMQCluster` document and what became of it.
#[derive(Clone, Debug)]
pub struct Expansion {
    /// The document.
    pub identity: Identity,
    /// Where it came from.
    pub origin: Origin,
    /// The objects, as `KIND/NAME`.
    pub objects: Vec<String>,
    /// Why the list that holds them was written anew instead of in place, if it was.
    pub anew: Option<CannotEdit>,
}
