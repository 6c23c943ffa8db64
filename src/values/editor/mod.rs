//! Editor support for values files: in-place edits, completion and hover documentation.
//!
//! The text may be invalid while the user types. Completion and hover then return what they can instead of failing.

mod broker_key;
mod complete;
mod context;
mod document;
mod edit;
mod explicit;
mod fields;
mod hover;
mod line;
mod locate;

pub use complete::{Completion, Completions, complete};
pub use edit::edit;
pub use explicit::{defaults, explicit_values};
pub use fields::{FieldInfo, fields};
pub use hover::{Hover, hover};
pub use locate::locate;
