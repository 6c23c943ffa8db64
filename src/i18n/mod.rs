//! Translations: the output languages, and the Chinese message catalogue.
//!
//! There are two ways to make a text translatable:
//!
//! - Create the message with `msg!`, and add its template to the catalogue in `chinese`. This is the default.
//! - Write a [`Localized`] pair. This is for text that must be available without the catalogue, which the web UI loads
//!   late, and for short labels: as catalogue entries, they would also translate equal arguments of other messages.

#[cfg(feature = "chinese")]
pub mod chinese;
mod language;

pub use language::{Language, Localized};
