//! A stream of manifests: the documents in it, the objects in each, and where they came from.
//!
//! The rules are those of Kubernetes' own reader. A document is read when it is asked for and never kept, so that a
//! stream costs its text and one tree at a time.
//!
//! **Invariant:** the texts of all documents, joined, are the stream.

mod chart;
mod concatenated;
mod definition;
mod edit;
mod encoding;
mod object;
mod pasted;
mod prefilter;
mod resource_list;
mod stream;
mod terminal;

pub use chart::{Origin, switched_off};
pub use definition::is_definition;
pub use edit::{CannotWrite, Written, rewrite};
pub use encoding::{Encoding, decode, decode_any, is_stand_in, searchable, utf8};
pub use object::{Identity, Object, objects};
pub use pasted::add_pasted;
#[cfg(feature = "cli")]
pub(crate) use pasted::{Pasted, pasted_errors};
pub use prefilter::{has_settings, is_foreign, is_passable};
pub use resource_list::{
    File, ResourceList, file, is_bookkeeping, is_local, resource_list, resource_list_of, with_results,
};
pub(crate) use stream::is_manifest;
pub use stream::{Document, is_empty, is_without_objects, split};
