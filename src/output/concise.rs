//! Formats each diagnostic as one line: `file:line:column: error[RMQ010] message`.

use super::one_line;
use super::positions::Positions;
use crate::diagnostic::source::Sources;
use crate::diagnostic::{Diagnostic, Diagnostics};

/// Returns one line per diagnostic. A diagnostic without a location starts with `rmq`.
pub fn lines(sources: &Sources, diagnostics: &Diagnostics) -> String {
    let positions = Positions::new(sources, diagnostics);
    diagnostics.iter().map(|diagnostic| format_line(&positions, diagnostic, &diagnostic.message)).collect()
}

/// Formats one diagnostic with `message`, which may be a translation.
pub(super) fn format_line(positions: &Positions<'_>, diagnostic: &Diagnostic, message: &str) -> String {
    let location = match positions.get(diagnostic.location) {
        Some((file, position)) => format!("{}:{}:{}", one_line(file), position.line, position.column),
        None => "rmq".to_owned(),
    };
    format!("{location}: {}[{}] {}\n", diagnostic.severity.as_str(), diagnostic.code, one_line(message))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::code;
    use crate::diagnostic::source::{Location, Span};

    #[test]
    fn control_characters_cannot_break_the_line() {
        let mut sources = Sources::new();
        let source = sources.add("a.yaml", "x: 1\nbrokr: 2\n");
        let diagnostic = Diagnostic::error(code::UNKNOWN_KEY, "unknown key `a\n\u{1b}[31mb`")
            .at(Location { source, span: Span::new(5, 10) });
        let bare = Diagnostic::warning(code::UNREADABLE_FILE, "cannot read");
        let text = lines(&sources, &[diagnostic, bare].into_iter().collect());
        // The line break becomes a space, and the escape character becomes its symbol.
        assert_eq!(text, "a.yaml:2:1: error[RMQ010] unknown key `a ␛[31mb`\nrmq: warning[RMQ007] cannot read\n");
    }
}
