//! String formats for patches.

use super::{Format, require};

const JSON_PATCH_OPERATIONS: [&str; 6] = ["add", "remove", "replace", "move", "copy", "test"];

/// The kind of an object.
pub(crate) const KIND: Format = Format {
    expected: "an object kind",
    help: "use the kind as spelled in manifests, such as `StatefulSet`",
    pattern: Some("^[A-Z][A-Za-z0-9]{0,62}$"),
    check: |text| {
        let is_alphanumeric = text.len() <= 63 && text.bytes().all(|byte| byte.is_ascii_alphanumeric());
        require(is_alphanumeric && text.starts_with(|first: char| first.is_ascii_uppercase()))
    },
};

/// An operation of a JSON patch.
pub(crate) const PATCH_OPERATION: Format = Format {
    expected: "a JSON patch operation",
    help: "use `add`, `remove`, `replace`, `move`, `copy` or `test`",
    pattern: Some("^(add|remove|replace|move|copy|test)$"),
    check: |text| require(JSON_PATCH_OPERATIONS.contains(&text)),
};

/// A JSON pointer to a field.
pub(crate) const POINTER: Format = Format {
    expected: "a JSON pointer",
    help: "start with `/`; in a key, escape `/` as `~1` and `~` as `~0`",
    pattern: Some("^/([^~]|~[01])*$"),
    check: |text| {
        let is_valid_escape = |after_tilde: &str| after_tilde.starts_with(['0', '1']);
        require(text.starts_with('/') && text.split('~').skip(1).all(is_valid_escape))
    },
};
