//! YAML as Kubernetes reads and writes it.
//!
//! Reading follows the Go parser behind `kubectl` and the API server, because a value that another reader understands
//! differently is a wrong manifest. Writing uses only forms that every one of these readers understands alike.
//!
//! One document is nested at most 1,000 levels deep; Kubernetes itself would take 10,000.

mod breaks;
mod deserialize;
pub mod edit;
mod event;
mod fault;
mod limit;
mod mapping;
mod node;
mod number;
mod pairs;
mod parse;
mod path;
mod quote;
mod scalar;
pub(crate) mod slip;
mod split;
mod tree;
pub mod write;

pub use breaks::is_break;
pub use mapping::{Entry, Mapping};
pub use node::{Node, Value};
pub use parse::{Duplicates, parse, skim, split_diagnostic};
pub use path::{FieldPath, Step};
pub(crate) use scalar::{base64, to_base64};
pub use scalar::{flag, whole};
pub use split::{Chunk, SplitError, split};
pub use tree::{list, mapping};

#[cfg(not(test))]
#[doc(hidden)]
pub use crate::compat::yaml::*;

const DEPTH_LIMIT: usize = 1000;
const TOO_DEEP: &str = "the document is nested more than 1,000 levels deep";
