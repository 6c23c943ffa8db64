//! Formats a diagnostic as one line for Helm users, who never see the text that `rmq` read.

use super::one_line;
use crate::diagnostic::Diagnostic;

/// Returns a diagnostic with its field and its help: `warning[RMQ710] external.type: message; help: …`.
pub(crate) fn line(diagnostic: &Diagnostic) -> String {
    let mut line = format!("{}[{}] ", diagnostic.severity.as_str(), diagnostic.code);
    if let Some(path) = &diagnostic.path {
        line.extend([path, ": "]);
    }
    line.push_str(&diagnostic.message);
    if let Some(help) = &diagnostic.help {
        line.extend(["; help: ", help]);
    }
    one_line(&line)
}
