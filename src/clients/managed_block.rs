//! Managed blocks: the lines that `rmq` adds to a user's file for one cluster, between two marker comments.
//!
//! **Invariant:** no byte outside the markers changes, and removing a block restores the original text.

use std::ops::Range;

use crate::cluster::Release;
use crate::diagnostic::{Diagnostic, code, msg};

/// The two `#` comment lines that delimit a cluster's managed block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Markers {
    begin: String,
    end: String,
}

/// The location of a cluster's managed block in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ManagedBlock {
    /// The text has no such block.
    Nowhere,
    /// The byte range of the block, including both marker lines and the final line break.
    At(Range<usize>),
    /// The marker in this byte range is unmatched or duplicated, after a manual edit.
    Broken(Range<usize>),
}

impl Markers {
    /// Returns the markers of a cluster.
    pub(crate) fn new(release: &Release) -> Self {
        let id = format!("rmq {}/{}", release.namespace, release.name);
        Self { begin: format!("# BEGIN {id}"), end: format!("# END {id}") }
    }

    /// Returns an info diagnostic for a file that has no managed block to remove.
    pub(crate) fn nothing_to_remove(&self) -> Diagnostic {
        let message = msg!("nothing to remove for this cluster: marker `{}` not found", self.begin);
        let help = "pass the release name and namespace that you used to add the entries";
        Diagnostic::info(code::BROKEN_MARKERS, message).help(help)
    }

    /// Returns the opening marker.
    pub(crate) fn begin(&self) -> &str {
        &self.begin
    }

    /// Returns the closing marker.
    pub(crate) fn end(&self) -> &str {
        &self.end
    }

    /// Wraps lines in the markers, and applies this indentation and line ending to each line.
    pub(crate) fn around(&self, lines: &[String], indent: &str, line_end: &str) -> String {
        let block_lines = [&self.begin].into_iter().chain(lines).chain([&self.end]);
        let mut block = String::new();
        for line in block_lines {
            if !line.is_empty() {
                block.push_str(indent);
            }
            block.push_str(line);
            block.push_str(line_end);
        }
        block
    }

    /// Returns `text` with `lines` as the content of its managed block. Appends the block if `text` has none.
    ///
    /// # Errors
    ///
    /// The byte range of a misplaced, duplicated or unmatched marker.
    pub(crate) fn upsert(&self, text: &str, lines: &[String]) -> Result<String, Range<usize>> {
        let line_end = line_end(text);
        let block = self.around(lines, "", line_end);
        let old = self.block_range(text)?.unwrap_or(text.len()..text.len());
        let (before, after) = (text.get(..old.start).unwrap_or(text), text.get(old.end..).unwrap_or(""));
        let needs_line_break = !before.is_empty() && !before.ends_with('\n');
        let separator = if needs_line_break { line_end } else { "" };
        // Preserve a missing final line break, so that removing the block restores the original text.
        let lacks_final_break = !text.is_empty() && !text.ends_with('\n');
        let is_block_last = after.is_empty();
        let omits_final_break = needs_line_break || (is_block_last && lacks_final_break);
        let block = if omits_final_break { block.trim_end_matches(['\r', '\n']) } else { &block };
        Ok([before, separator, block, after].concat())
    }

    /// Returns the text without the managed block and its markers, which undoes [`Self::upsert`].
    ///
    /// # Errors
    ///
    /// The byte range of a misplaced, duplicated or unmatched marker.
    pub(crate) fn remove(&self, text: &str) -> Result<String, Range<usize>> {
        let block = self.block_range(text)?;
        Ok(remove_range(text, block.map(|range| include_added_line_break(text, range))))
    }

    /// Returns the byte range of the block, if there is one. The error is the range of a broken marker.
    pub(crate) fn block_range(&self, text: &str) -> Result<Option<Range<usize>>, Range<usize>> {
        match self.find(text) {
            ManagedBlock::Broken(marker) => Err(marker),
            ManagedBlock::At(block) => Ok(Some(block)),
            ManagedBlock::Nowhere => Ok(None),
        }
    }

    /// Finds the cluster's managed block in a text.
    pub(crate) fn find(&self, text: &str) -> ManagedBlock {
        let mut open: Option<Range<usize>> = None;
        let mut complete: Option<Range<usize>> = None;
        for (line, range) in lines(text) {
            let line = line.trim_start_matches('\u{feff}').trim();
            // The only valid sequence is one begin marker followed by one end marker.
            if line == self.begin {
                if open.is_some() || complete.is_some() {
                    return ManagedBlock::Broken(range);
                }
                open = Some(range);
            } else if line == self.end {
                let Some(begin) = open.take() else { return ManagedBlock::Broken(range) };
                complete = Some(begin.start..range.end);
            }
        }
        match (open, complete) {
            (Some(begin), _) => ManagedBlock::Broken(begin),
            (None, Some(complete)) => ManagedBlock::At(complete),
            (None, None) => ManagedBlock::Nowhere,
        }
    }
}

/// Returns the text with a byte range removed, or unchanged if `block` is `None`.
pub(crate) fn remove_range(text: &str, block: Option<Range<usize>>) -> String {
    let mut rest = text.to_owned();
    rest.replace_range(block.unwrap_or(0..0), "");
    rest
}

/// Extends a block's range over the preceding line break, if the block is at the end of a text with no final newline.
///
/// `rmq` inserted that line break together with the block, so both must be removed.
pub(crate) fn include_added_line_break(text: &str, block: Range<usize>) -> Range<usize> {
    if block.end < text.len() || text.ends_with('\n') {
        return block;
    }
    let before = text.get(..block.start).unwrap_or_default();
    let without_line_break = before.strip_suffix("\r\n").or_else(|| before.strip_suffix('\n')).unwrap_or(before);
    without_line_break.len()..block.end
}

/// Returns each line with its byte range. The range includes the line break.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = (&str, Range<usize>)> {
    let mut start = 0;
    text.split_inclusive('\n').map(move |line| {
        let range = start..start + line.len();
        start = range.end;
        (line, range)
    })
}

/// Returns the line ending that the first line of a text uses.
pub(crate) fn line_end(text: &str) -> &'static str {
    match text.split_once('\n') {
        Some((first, _)) if first.ends_with('\r') => "\r\n",
        _ => "\n",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn markers() -> Markers {
        Markers::new(&Release { name: "demo".to_owned(), namespace: "mq".to_owned() })
    }

    #[test]
    fn inserted_block_is_found() {
        for line_end in ["\n", "\r\n"] {
            let block = markers().around(&["10.0.0.1 a".to_owned(), String::new()], "    ", line_end);
            let text = format!("before{line_end}{block}after{line_end}");
            let start = "before".len() + line_end.len();
            assert_eq!(markers().find(&text), ManagedBlock::At(start..start + block.len()), "{text}");
        }
    }

    #[test]
    fn removing_a_block_restores_the_text() {
        let first = ["10.0.0.1 a".to_owned()];
        let second = ["10.0.0.2 a".to_owned(), "10.0.0.3 b".to_owned()];
        for text in ["", "\n", "x", "x\n", "x\n\n", "x\r\n", "x\r\ny", "\u{feff}x\n", "x\ny"] {
            let once = markers().upsert(text, &first).unwrap();
            assert_ne!(once, text);
            assert_eq!(markers().upsert(&once, &first).unwrap(), once, "{text:?}");
            let updated = markers().upsert(&once, &second).unwrap();
            assert!(updated.contains("10.0.0.3 b") && !updated.contains("10.0.0.1"), "{updated:?}");
            for with_block in [once, updated] {
                assert_eq!(markers().remove(&with_block).unwrap(), text, "{with_block:?}");
            }
            assert_eq!(markers().remove(text).unwrap(), text);
        }
    }

    #[test]
    fn byte_order_mark_before_a_marker_is_ignored() {
        let text = format!("\u{feff}{}", markers().around(&[], "", "\n"));
        assert_eq!(markers().find(&text), ManagedBlock::At(0..text.len()));
    }

    #[test]
    fn block_of_another_cluster_is_ignored() {
        let other = Markers::new(&Release { name: "demo".to_owned(), namespace: "mq2".to_owned() });
        assert_eq!(markers().find(&other.around(&[], "", "\n")), ManagedBlock::Nowhere);
    }

    #[test]
    fn unmatched_markers_are_reported_as_broken() {
        for text in [
            "# BEGIN rmq mq/demo\n",
            "# END rmq mq/demo\n",
            "# BEGIN rmq mq/demo\n# BEGIN rmq mq/demo\n# END rmq mq/demo\n",
            "# BEGIN rmq mq/demo\n# END rmq mq/demo\n# BEGIN rmq mq/demo\n# END rmq mq/demo\n",
            "# END rmq mq/demo\n# BEGIN rmq mq/demo\n",
        ] {
            assert!(matches!(markers().find(text), ManagedBlock::Broken(_)), "{text}");
        }
    }
}
