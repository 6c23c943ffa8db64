//! Translations: the output languages, and the Chinese message catalogue.

#[cfg(feature = "chinese")]
pub mod chinese;
mod language;

pub use language::{Language, Said};
