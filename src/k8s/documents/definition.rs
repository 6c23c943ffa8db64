//! Recognises a `CustomResourceDefinition` without parsing it: these documents are long, and hold nothing to change.

use memchr::{memchr_iter, memchr3_iter, memmem};

const KIND: &str = "kind: CustomResourceDefinition";
const API_GROUP: &str = "apiVersion: apiextensions.k8s.io/";
const SECTIONS: [&str; 3] = ["metadata:", "spec:", "status:"];
/// Below `spec` Pods stand under these names.
const PODS: [&str; 3] = ["containers", "jobTemplate", "template"];

/// Returns true for a document that is nothing but a `CustomResourceDefinition`, whatever its texts say.
///
/// Only the plain layout counts, in which every field of the first two levels begins a line of its own.
pub fn is_definition(document: &str) -> bool {
    let Some(kind) = memmem::find(document.as_bytes(), KIND.as_bytes()) else { return false };
    let is_line = document.get(..kind).is_some_and(|before| before.is_empty() || before.ends_with('\n'));
    let mut start = 0;
    let mut depth = None;
    let ends = memchr_iter(b'\n', document.as_bytes()).chain([document.len()]);
    is_line
        && !has_odd_break(document.as_bytes())
        && ends.into_iter().all(|end| {
            let line = document.get(start..end).unwrap_or_default();
            start = end + 1;
            is_plain(line, &mut depth)
        })
}

/// Returns true when a text has a line break without `\n`: a lone CR, NEL, LS or PS.
fn has_odd_break(text: &[u8]) -> bool {
    let is_odd = |place: usize| match text.get(place..).unwrap_or_default() {
        [b'\r', next, ..] => *next != b'\n',
        [0xc2, 0x85, ..] | [0xe2, 0x80, 0xa8 | 0xa9, ..] => true,
        _ => false,
    };
    memchr3_iter(b'\r', 0xc2, 0xe2, text).any(is_odd)
}

/// Returns true for a line that fits; `depth` is the indentation of the fields in the section around it.
fn is_plain(line: &str, depth: &mut Option<usize>) -> bool {
    let indentation = line.bytes().take_while(|byte| *byte == b' ').count();
    if depth.is_some_and(|depth| indentation > depth) {
        return true;
    }
    let text = line.trim_end();
    let field = text.get(indentation..).unwrap_or_default();
    if field.is_empty() || field.starts_with('#') {
        return true;
    }
    if indentation == 0 {
        *depth = None;
        return text == KIND || text.starts_with(API_GROUP) || text.starts_with("---") || SECTIONS.contains(&text);
    }
    if field.starts_with('-') {
        // An item of the list that the field before it holds.
        return *depth == Some(indentation);
    }
    *depth.get_or_insert(indentation) == indentation
        && field.starts_with(|first: char| first.is_ascii_lowercase())
        && !PODS.iter().any(|name| field.starts_with(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAIN: &str = "---\n# a\napiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  \
        name: a.b.c\nspec:\n  group: b.c\n  # d\n  versions:\n  - name: v1\n    schema: {template: {containers: []}}\n";

    #[test]
    fn only_what_can_be_nothing_else_is_a_definition() {
        assert!(is_definition(PLAIN));
        assert!(is_definition(&PLAIN.replace('\n', "\r\n")));
        assert!(is_definition(PLAIN.trim_end()));
        for (from, to) in [
            ("kind: CustomResourceDefinition", "kind: ConfigMap"),
            ("kind: CustomResourceDefinition", "kind: ConfigMap\ndata:\n  a: |\n    kind: CustomResourceDefinition"),
            ("kind: CustomResourceDefinition", "kind: CustomResourceDefinition\nkind: Pod"),
            ("apiextensions.k8s.io", "rmq.dev"),
            ("metadata:", "metadata: \"\nkind: CustomResourceDefinition\n"),
            ("spec:\n", "spec:\n  template:\n    spec: {containers: []}\n"),
            ("spec:\n", "spec:\n  \"containers\": []\n"),
            ("spec:\n", "spec:\n  ? containers\n  : []\n"),
            ("spec:\n", "spec:\n  <<: *a\n"),
            ("# a", "# a\rkind: Pod"),
            ("# a", "# a\u{85}kind: Pod"),
            ("# a", "# a\u{2028}kind: Pod"),
            ("spec:\n", "spec:\n  - containers: []\n"),
            ("spec:\n", "spec:\n  {containers: []}\n"),
            ("spec:\n", "spec:\n    a: b\n  containers: []\n"),
            ("spec:\n", "spec: {containers: []}\nstatus:\n"),
            ("metadata:\n", "items:\n- kind: Pod\nmetadata:\n"),
        ] {
            let changed = PLAIN.replacen(from, to, 1);
            assert!(changed != PLAIN && !is_definition(&changed), "{changed}");
        }
    }
}
