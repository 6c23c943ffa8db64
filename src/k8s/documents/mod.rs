//! Multi-document YAML manifests: their documents, the objects in each document, and the charts that produced them.
//!
//! Documents are parsed as Kubernetes parses them. They are parsed on demand and never cached, so memory holds only the
//! input text and one tree at a time.
//!
//! **Invariant:** concatenating the text of all documents reproduces the input.

mod chart;
mod concatenated;
mod crd;
mod edit;
mod object;
mod pasted;
mod prefilter;
mod resource_list;
mod stream;
mod terminal;

pub(crate) use chart::Origin;
pub use chart::disabled_template_comment;
pub(crate) use crd::is_crd;
pub(crate) use edit::{CannotWrite, EditedDocument, rewrite};
pub use object::{Identity, Object, objects};
pub(crate) use pasted::CleanedText;
pub use pasted::add_pasted;
#[cfg(feature = "cli")]
pub(crate) use pasted::terminal_output_errors;
pub(crate) use prefilter::{can_pass_through, is_unrelated, may_contain_config_file};
pub(crate) use resource_list::{
    File, ResourceList, file, is_internal_annotation, is_local_config, resource_list, resource_list_of, with_results,
};
pub(crate) use stream::is_manifest;
pub use stream::{Document, split};
pub(crate) use stream::{is_empty, is_without_objects};
pub(crate) use terminal::is_tool_error;
