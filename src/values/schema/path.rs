//! Paths of values: `broker.config.flushDiskType`, `nodes[1].address`, `broker.labels[team.io/name]`.

use crate::yaml::{Entry, Node};

/// Appends a key to a path. The root path is empty.
pub(crate) fn join(path: &str, key: &str) -> String {
    let is_identifier =
        !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_'));
    match (path, is_identifier) {
        ("", true) => key.to_owned(),
        (_, true) => format!("{path}.{key}"),
        (_, false) => format!("{path}[{}]", super::display::clip(key)),
    }
}

/// Appends a list index to a path.
pub(crate) fn join_index(path: &str, index: usize) -> String {
    format!("{path}[{index}]")
}

/// The result of following a path through a tree.
pub(crate) struct PathLookup<'a> {
    /// The deepest node on the path that exists, which may be the root.
    pub(crate) node: &'a Node,
    /// The mapping entry that holds `node`, if any.
    pub(crate) entry: Option<&'a Entry>,
    /// Whether the entire path exists.
    pub(crate) is_found: bool,
}

/// Follows a path as far as it exists in the tree.
pub(crate) fn walk<'a>(root: &'a Node, path: &str) -> PathLookup<'a> {
    let mut lookup = PathLookup { node: root, entry: None, is_found: true };
    for segment in split_segments(path) {
        match child_at_segment(lookup.node, segment) {
            Some((node, entry)) => lookup = PathLookup { node, entry, is_found: true },
            None => return PathLookup { is_found: false, ..lookup },
        }
    }
    lookup
}

/// Returns the child that a key or list index selects. For a mapping, also returns the child's entry.
fn child_at_segment<'a>(node: &'a Node, segment: &str) -> Option<(&'a Node, Option<&'a Entry>)> {
    if let Some(items) = node.as_sequence() {
        let index: usize = segment.parse().ok()?;
        let item = items.get(index)?;
        return Some((item, None));
    }
    let entry = node.as_mapping()?.get(segment)?;
    Some((&entry.value, Some(entry)))
}

/// Splits a path into its keys and indexes, without brackets and quotes.
fn split_segments(path: &str) -> impl Iterator<Item = &str> {
    let mut rest = path;
    std::iter::from_fn(move || {
        rest = rest.strip_prefix('.').unwrap_or(rest);
        if rest.is_empty() {
            return None;
        }
        let (segment, after) = match rest.strip_prefix('[') {
            Some(inner) => inner.split_once(']').unwrap_or((inner, "")),
            None => rest.split_at(rest.find(['.', '[']).unwrap_or(rest.len())),
        };
        rest = after;
        Some(segment.trim_matches('"'))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_split_into_segments() {
        for (path, want) in [
            ("", vec![]),
            ("broker", vec!["broker"]),
            ("broker.config.a", vec!["broker", "config", "a"]),
            ("nodes[1].address", vec!["nodes", "1", "address"]),
            ("labels[a.b/c]", vec!["labels", "a.b/c"]),
            (r#"labels["a.b/c"].d"#, vec!["labels", "a.b/c", "d"]),
            ("a[0][1]", vec!["a", "0", "1"]),
            ("a[", vec!["a"]),
            ("[x", vec!["x"]),
            ("..", vec![]),
        ] {
            assert_eq!(split_segments(path).filter(|segment| !segment.is_empty()).collect::<Vec<_>>(), want, "{path}");
        }
    }

    #[test]
    fn keys_with_special_characters_use_brackets() {
        assert_eq!(join("a", "b"), "a.b");
        assert_eq!(join("", "b"), "b");
        assert_eq!(join("a", "team.io/b"), "a[team.io/b]");
        assert_eq!(join_index("a", 1), "a[1]");
    }
}
