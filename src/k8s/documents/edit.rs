//! Applies changes to a document's text in place, or reserializes the document if that is not possible.

use std::fmt;

use super::Document;
use crate::diagnostic::source::Span;
use crate::yaml::edit::{self, Change, Edit};
use crate::yaml::{self, Duplicates, Node, write};

/// A document with the text edits that apply a set of changes to it.
#[derive(Clone, Debug)]
pub(crate) struct EditedDocument<'a> {
    /// Why the document was reserialized, or `None` if it was edited in place. Reserializing drops all comments except
    /// the leading ones.
    pub(crate) anew: Option<edit::CannotEdit>,
    /// Sorted, non-overlapping edits, with offsets relative to the document's content.
    edits: Vec<Edit>,
    document: Document<'a>,
}

impl EditedDocument<'_> {
    /// Returns the edited content, without the preceding separator line.
    pub(crate) fn content(&self) -> String {
        edit::apply(self.document.content(), &self.edits)
    }

    /// Returns the sorted, non-overlapping edits, with offsets relative to the full input.
    pub(crate) fn into_edits(self) -> Vec<Edit> {
        let start = self.document.location().span.range().start;
        self.edits.into_iter().map(|(range, new)| (range.start + start..range.end + start, new)).collect()
    }
}

/// Why a document cannot be changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CannotWrite {
    /// The new text would not parse to the expected value. This is a bug in `rmq`.
    NotReadBack,
    /// The input has a tab in place of spaces, so Kubernetes may reject it. Reserializing would hide that error.
    Tab,
}

impl fmt::Display for CannotWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NotReadBack => "the edited document would not parse to the intended result",
            Self::Tab => "a tab is used instead of spaces, so Kubernetes may reject the document",
        })
    }
}

/// Applies changes to a document. `before` is its parsed tree.
///
/// # Errors
///
/// Fails if a change has an invalid path, or if the document can be neither edited nor safely reserialized.
pub(crate) fn rewrite<'a>(
    document: &Document<'a>,
    before: &Node,
    changes: &[Change],
) -> Result<EditedDocument<'a>, CannotWrite> {
    let mut expected = before.clone();
    changes.iter().try_for_each(|change| change.apply(&mut expected)).map_err(|_| CannotWrite::NotReadBack)?;
    let text = document.content();
    let (edits, reserialize_reason) = match edit::plan_all(text, before, changes, &expected) {
        Ok(edits) => (edits, None),
        Err(reason) => {
            let new_content = reserialize(document, &expected)?;
            (vec![(0..text.len(), new_content)], Some(reason))
        }
    };
    Ok(EditedDocument { anew: reserialize_reason, edits, document: *document })
}

/// Serializes the tree `expected` as the document's new content, keeping the leading comments. Fails if the original
/// has a misplaced tab, or if the new text does not parse back to `expected`.
fn reserialize(document: &Document<'_>, expected: &Node) -> Result<String, CannotWrite> {
    let text = document.content();
    if text.split(yaml::is_break).any(has_misplaced_tab) {
        return Err(CannotWrite::Tab);
    }
    let is_flow = text.trim_start_matches('\u{feff}').trim_start().starts_with('{');
    let body = if is_flow { write::flow(expected) + "\n" } else { write::document(expected) };
    let content = leading_comments(text).to_owned() + &write::with_line_ends_of(text, body);
    let parsed = yaml::parse(document.source, &content, Span::new(0, content.len()), Duplicates::LastWins);
    if parsed.is_ok_and(|parsed| parsed.is_same(expected)) { Ok(content) } else { Err(CannotWrite::NotReadBack) }
}

/// Returns true if the line has a tab where Kubernetes requires spaces.
///
/// A tab is misplaced at the start of the line, after a leading dash, or in the indentation of a comment or blank line.
/// A tab between leading spaces and text is allowed, because scripts in block scalars contain such tabs.
fn has_misplaced_tab(line: &str) -> bool {
    // `-` starts a list item, and `?` an explicit mapping key.
    let content = line.trim_start_matches([' ', '\t', '-', '?']);
    let prefix = line.get(..line.len() - content.len()).unwrap_or_default();
    let Some((before_tab, _)) = prefix.split_once('\t') else { return false };
    let is_blank_or_comment = content.is_empty() || content.starts_with('#');
    is_blank_or_comment || before_tab.is_empty() || before_tab.contains(['-', '?'])
}

/// Returns the comments and blank lines at the start of a document's content. A `---` line among them is included.
fn leading_comments(text: &str) -> &str {
    let is_header =
        |line: &&str| line.trim().is_empty() || line.trim_start().starts_with('#') || line.starts_with("---");
    let length = text.split_inclusive(yaml::is_break).take_while(is_header).map(str::len).sum();
    text.get(..length).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tabs_are_detected_where_kubernetes_requires_spaces() {
        for (line, want) in [
            ("\t", true),
            ("  \t ", true),
            (" \t# x", true),
            ("\ta", true),
            ("-\t &p", true),
            ("  - \ta: b", true),
            ("", false),
            ("  ", false),
            ("  \tif true", false),
            ("# a\tb", false),
            ("a: b\t", false),
            ("- a\tb", false),
        ] {
            assert_eq!(has_misplaced_tab(line), want, "{line:?}");
        }
    }
}
