//! Recognizes a `CustomResourceDefinition` without parsing it. These documents are long and never need editing.

use memchr::{memchr_iter, memchr3_iter, memmem};

const CRD_KIND_LINE: &str = "kind: CustomResourceDefinition";
const CRD_API_VERSION_PREFIX: &str = "apiVersion: apiextensions.k8s.io/";
/// The lines that open the top-level mappings of a `CustomResourceDefinition`.
const TOP_LEVEL_SECTION_LINES: [&str; 3] = ["metadata:", "spec:", "status:"];
/// The fields of `spec` that can contain a Pod spec.
const POD_SPEC_FIELDS: [&str; 3] = ["containers", "jobTemplate", "template"];

/// Returns true only if the document is certain to be a single `CustomResourceDefinition`. Text inside its string
/// values cannot cause a false match.
///
/// Only the conventional block layout is recognized. In that layout, every field of the first two levels starts a line.
pub(crate) fn is_crd(document: &str) -> bool {
    let Some(kind_offset) = memmem::find(document.as_bytes(), CRD_KIND_LINE.as_bytes()) else { return false };
    let starts_line = document.get(..kind_offset).is_some_and(|before| before.is_empty() || before.ends_with('\n'));
    if !starts_line || has_unusual_line_break(document.as_bytes()) {
        return false;
    }
    let mut line_start = 0;
    let mut field_indent = None;
    let mut line_ends = memchr_iter(b'\n', document.as_bytes()).chain([document.len()]);
    line_ends.all(|line_end| {
        let line = document.get(line_start..line_end).unwrap_or_default();
        line_start = line_end + 1;
        accept_line(line, &mut field_indent)
    })
}

/// Returns true if the text has a line break other than LF or CRLF: a lone CR, or the Unicode breaks NEL, LS and PS.
fn has_unusual_line_break(text: &[u8]) -> bool {
    let is_unusual = |offset: usize| match text.get(offset..).unwrap_or_default() {
        [b'\r', next, ..] => *next != b'\n',
        // The UTF-8 encodings of U+0085, U+2028 and U+2029.
        [0xc2, 0x85, ..] | [0xe2, 0x80, 0xa8 | 0xa9, ..] => true,
        _ => false,
    };
    memchr3_iter(b'\r', 0xc2, 0xe2, text).any(is_unusual)
}

/// Reads the next line, and returns true if it fits a `CustomResourceDefinition` in block style.
///
/// A top-level key must be one of the expected ones. A second-level key must not be able to hold a Pod spec. Deeper
/// lines always fit. `field_indent` tracks the indentation of the second-level keys in the current top-level section.
fn accept_line(line: &str, field_indent: &mut Option<usize>) -> bool {
    let indentation = line.bytes().take_while(|byte| *byte == b' ').count();
    if field_indent.is_some_and(|field_indent| indentation > field_indent) {
        return true;
    }
    let text = line.trim_end();
    let field = text.get(indentation..).unwrap_or_default();
    if field.is_empty() || field.starts_with('#') {
        return true;
    }
    if indentation == 0 {
        *field_indent = None;
        return text == CRD_KIND_LINE
            || text.starts_with(CRD_API_VERSION_PREFIX)
            || text.starts_with("---")
            || TOP_LEVEL_SECTION_LINES.contains(&text);
    }
    if field.starts_with('-') {
        // A list item that belongs to the preceding field.
        return *field_indent == Some(indentation);
    }
    // The first field of a section sets the indentation for the others.
    let expected_indentation = *field_indent.get_or_insert(indentation);
    indentation == expected_indentation
        && field.starts_with(|first: char| first.is_ascii_lowercase())
        && !POD_SPEC_FIELDS.iter().any(|name| field.starts_with(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    const CRD: &str = "---\n# a\napiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  \
        name: a.b.c\nspec:\n  group: b.c\n  # d\n  versions:\n  - name: v1\n    schema: {template: {containers: []}}\n";

    #[test]
    fn only_unambiguous_crds_are_recognized() {
        assert!(is_crd(CRD));
        assert!(is_crd(&CRD.replace('\n', "\r\n")));
        assert!(is_crd(CRD.trim_end()));
        // Each replacement makes the document another kind, or a layout that could hide another kind or a Pod spec.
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
            let changed = CRD.replacen(from, to, 1);
            assert!(changed != CRD && !is_crd(&changed), "{changed}");
        }
    }
}
