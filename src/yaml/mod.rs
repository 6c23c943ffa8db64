//! YAML as Kubernetes reads and writes it.
//!
//! Parsing follows the Go parser that `kubectl` and the API server use, because a value that is interpreted differently
//! yields a wrong manifest. Serialization uses only syntax that all of these parsers interpret identically.
//!
//! A document may be nested at most 1,000 levels deep. Kubernetes allows 10,000.

mod breaks;
mod build;
pub(crate) mod comma;
mod deserialize;
pub mod edit;
mod error;
mod event;
mod limit;
mod mapping;
mod mapping_builder;
mod node;
mod number;
mod parse;
mod path;
mod quote;
mod scalar;
mod split;
pub(crate) mod typo;
pub mod write;

pub(crate) use breaks::is_break;
pub(crate) use build::{list, mapping};
pub use mapping::{Entry, Mapping};
pub(crate) use node::string_map;
pub use node::{Node, Value};
pub(crate) use parse::skim_within_limit;
pub use parse::{Duplicates, parse};
pub(crate) use parse::{skim, split_diagnostic};
pub use path::{FieldPath, Step};
pub(crate) use scalar::is_tag_mismatch;
pub(crate) use scalar::{from_base64, to_base64};
pub use scalar::{parse_bool, parse_int};
pub use split::{Chunk, SplitError, split};

/// The maximum nesting depth of lists and mappings in a YAML document.
const MAX_DEPTH: usize = 1000;
const TOO_DEEP_MESSAGE: &str = "the document is nested more than 1,000 levels deep";
