//! The values of a cluster: what a user writes, merged as Helm merges, checked field by field and completed with defaults.
//!
//! Inputs → merged tree → validation against the field table → [`Values`].
//! Checks between fields, and all knowledge of RocketMQ, belong to the cluster and not here.

mod choice;
pub(crate) mod derived_keys;
mod document;
pub mod editor;
mod fields;
mod load;
pub mod schema;
mod show;
mod starter;
#[cfg(test)]
mod tests;

pub use choice::*;
pub use derived_keys::is_derived_key;
pub use document::{API_VERSION, KIND, Located, Pairs};
pub use fields::*;
pub(crate) use load::SIZE_LIMIT;
pub use load::{Input, Loaded, load};
pub use show::{secret_locations, show};
pub use starter::{Starter, Storage, starter};

use crate::i18n::Language;
use crate::values::schema::{default, find_path};
use crate::yaml::Value;

/// Returns the JSON schema of plain values, with descriptions in this language.
pub fn schema(language: Language) -> String {
    let about = language.pick("A RocketMQ cluster on Kubernetes.", "Kubernetes 上的 RocketMQ 集群。");
    crate::values::schema::schema(ROOT, "rmq values", about, language)
}

/// Returns the mode for these texts of `mode` and `version`; either may be missing or half typed.
pub fn mode_of(mode: Option<&str>, version: Option<&str>) -> Mode {
    mode.and_then(Mode::parse).unwrap_or_else(|| fields::implied_mode(version))
}

/// Returns the fields whose defaults depend on the mode, each with the one that it has in this mode.
pub fn defaults_of_mode(mode: Mode) -> Vec<(String, Value)> {
    let paths = Mode::ALL.iter().filter_map(|mode| fields::of_mode(*mode)).map(|(path, _)| path.to_string());
    let others = paths.filter_map(|path| Some((path.clone(), default_at(mode, &path)?)));
    [("mode".to_owned(), mode.word().into())].into_iter().chain(others).collect()
}

/// Returns the default that a field has in a mode.
pub fn default_at(mode: Mode, path: &str) -> Option<Value> {
    let own = fields::of_mode(mode).filter(|(field, _)| field.to_string() == path);
    let steps: Vec<&str> = path.split('.').collect();
    own.map(|(_, value)| value).or_else(|| default(&find_path(ROOT, &steps)?.kind))
}
