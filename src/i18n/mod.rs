//! Translations: the output languages, and the Chinese message catalogue.
//!
//! There are two ways to make a text translatable:
//!
//! - Create the message with `msg!`, and add its template to the catalogue in `chinese`. This is the default.
//! - Write a [`Localized`] pair. Use a pair for text that the web UI needs before it has loaded the catalogue, and for
//!   short labels. Keep labels out of the catalogue, because message arguments are looked up there too: any
//!   unquoted argument that happens to equal a label would be translated.

#[cfg(feature = "chinese")]
pub mod chinese;
mod language;

pub use language::{Language, Localized};
