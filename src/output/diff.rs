//! Formats a unified diff for review. It cannot be applied as a patch, because secrets are masked.

use similar::TextDiff;

use super::escape::replace_control;
use crate::diagnostic::redact::{TextKind, hide};

/// The number of context lines around each change.
const CONTEXT_LINES: usize = 3;

/// Returns the diff between two versions of the file `name`. It is empty if they are equal.
/// Secrets are masked, and control characters are replaced.
pub(crate) fn unified(name: &str, before: &str, after: &str) -> String {
    let diff = TextDiff::from_lines(before, after);
    let name = super::one_line(name);
    let (old, new) = (format!("{name} (current)"), format!("{name} (merged)"));
    let unified = diff.unified_diff().context_radius(CONTEXT_LINES).header(&old, &new).to_string();
    let escape = |character| if matches!(character, '\t' | '\n') { character } else { replace_control(character) };
    let mask_line = |line: &str| {
        let (content, line_ending) = match line.strip_suffix('\r') {
            Some(content) => (content, "\r\n"),
            None => (line, "\n"),
        };
        hide(content, TextKind::Lines).chars().map(escape).collect::<String>() + line_ending
    };
    unified.split_terminator('\n').map(mask_line).collect()
}

#[cfg(test)]
mod tests {
    use super::unified;

    #[test]
    fn a_change_is_shown_with_context_lines() {
        assert_eq!(unified("a", "same\n", "same\n"), "");
        let unified = unified("a", "1\n2\n3\n4\n5\n6", "1\n2\n3\n4\nx\n5\n6\n");
        let expected = "--- a (current)\n+++ a (merged)\n@@ -2,5 +2,6 @@\n 2\n 3\n 4\n+x\n 5\n-6\n\\ No newline at end of file\n+6\n";
        assert_eq!(unified, expected);
    }
}
