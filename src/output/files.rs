//! Splits rendered objects into one file each, for `--output-dir`.

use std::collections::{BTreeMap, BTreeSet};

use super::manifest;
use crate::render::Rendered;

/// The length at which a name is truncated. File systems allow 255 bytes, which leaves room for suffixes.
const MAX_NAME_LENGTH: usize = 200;

/// A file to write.
#[derive(Debug, PartialEq, Eq)]
pub struct ManifestFile {
    /// The file name, without a directory.
    pub name: String,
    /// The content of the file.
    pub text: String,
}

/// Returns a file `KIND-NAME.yaml` for each object, in order.
///
/// If names collide, ignoring case, the namespace and API group are appended after a `_`. If they still collide, a
/// number is appended.
pub fn files(objects: &[Rendered]) -> Vec<ManifestFile> {
    let named = file_names(objects).into_iter().zip(objects);
    named.map(|(name, object)| ManifestFile { name, text: manifest::document(object) }).collect()
}

/// Returns the names of [`files`].
pub(super) fn file_names(objects: &[Rendered]) -> Vec<String> {
    let short_names: Vec<String> = objects.iter().map(short_name).collect();
    let mut name_counts: BTreeMap<String, usize> = BTreeMap::new();
    for name in &short_names {
        *name_counts.entry(name.to_ascii_lowercase()).or_default() += 1;
    }
    let mut reserved = BTreeSet::new();
    let names = objects.iter().zip(&short_names).map(|(object, short)| {
        let is_unique = name_counts.get(&short.to_ascii_lowercase()) == Some(&1);
        if is_unique {
            reserve_unique_name(short, &mut reserved)
        } else {
            reserve_unique_name(&long_name(object, short), &mut reserved)
        }
    });
    names.collect()
}

/// Returns `KIND-NAME`, made safe for use as a file name.
fn short_name(object: &Rendered) -> String {
    sanitize(&format!("{}-{}", object.kind, object.name))
}

/// Returns `short` followed by the namespace and the API group, for objects whose short names collide.
fn long_name(object: &Rendered, short: &str) -> String {
    let group = object.api_version.split_once('/').map_or("core", |(group, _)| group);
    sanitize(&format!("{short}_{}_{group}", object.namespace.as_deref().unwrap_or_default()))
}

/// Returns `name.yaml`, with a number after `name` if it is already in `reserved`. Adds the chosen name to `reserved`.
fn reserve_unique_name(name: &str, reserved: &mut BTreeSet<String>) -> String {
    let mut candidate = name.to_owned();
    let mut number = 1;
    // `insert` returns false if the name is already reserved.
    while !reserved.insert(candidate.to_ascii_lowercase()) {
        number += 1;
        candidate = format!("{name}_{number}");
    }
    candidate + ".yaml"
}

/// Truncates a name, and replaces every character except ASCII letters, digits, `-`, `.` and `_` with `_`.
fn sanitize(name: &str) -> String {
    let allowed = |character: char| character.is_ascii_alphanumeric() || matches!(character, '-' | '.' | '_');
    name.chars().take(MAX_NAME_LENGTH).map(|character| if allowed(character) { character } else { '_' }).collect()
}

#[cfg(test)]
pub(super) mod testing {
    use crate::render::{Component, Rendered};

    /// Returns a minimal object with this type and name.
    pub(crate) fn object(api_version: &'static str, kind: &'static str, name: &str) -> Rendered {
        Rendered {
            template: "test.yaml",
            component: Component::Broker(0),
            api_version,
            kind,
            name: name.into(),
            namespace: Some("mq".into()),
            text: format!("name: {name}\n"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::testing::object;
    use super::*;

    fn names(objects: &[Rendered]) -> Vec<String> {
        files(objects).into_iter().map(|file| file.name).collect()
    }

    #[test]
    fn colliding_names_get_suffixes() {
        let elsewhere = Rendered { namespace: Some("other".into()), ..object("v1", "Service", "a") };
        let actual = names(&[
            object("v1", "Service", "a"),
            elsewhere,
            object("serving.knative.dev/v1", "Service", "A"),
            object("v1", "Service", "a"),
            object("v1", "Service", "b"),
        ]);
        let expected = [
            "Service-a_mq_core.yaml",
            "Service-a_other_core.yaml",
            "Service-A_mq_serving.knative.dev.yaml",
            "Service-a_mq_core_2.yaml",
            "Service-b.yaml",
        ];
        assert_eq!(actual, expected);
    }

    #[test]
    fn names_cannot_escape_the_directory() {
        let actual = names(&[object("v1", "../..", "/etc/x:y"), object("v1", "Secret", &"a".repeat(400))]);
        assert_eq!(actual[0], ".._..-_etc_x_y.yaml");
        // 230 allows for `MAX_NAME_LENGTH` plus suffixes, and is below the file system limit of 255 bytes.
        assert!(actual.iter().all(|name| name.len() < 230 && !name.contains('/')), "{actual:?}");
    }
}
