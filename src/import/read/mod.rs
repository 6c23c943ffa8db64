//! Parses an imported file as RocketMQ's own JSON and YAML loaders do.

mod json;
mod yaml;

use super::item::{FileLine, Item};
use crate::diagnostic::source::{SourceId, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, msg};
use crate::k8s::documents;

/// Returns each document of a file, with its text.
pub(super) fn parse_documents(sources: &Sources, file: SourceId) -> Result<Vec<(Item, &str)>, Diagnostics> {
    let text = sources.text(file);
    let name = sources.get(file).map_or("", |source| source.name.as_str());
    let (mut location, mut counted_offset) = (FileLine { file: name.into(), line: 1 }, 0);
    let mut parsed = Vec::new();
    for document in documents::split(file, text)? {
        let (start, content) = (document.location().span.range().start, document.content());
        location.line += text.get(counted_offset..start).unwrap_or_default().matches('\n').count();
        counted_offset = start;
        if let Some(objects) = json::parse_objects(content, location.clone()) {
            parsed.extend(objects);
            continue;
        }
        // Run `rmq`'s regular YAML parser first: it explains syntax errors, and limits nesting and aliases.
        document.read().map_err(|errors| without_passwords(&errors, content))?;
        parsed.extend(yaml::parse_documents(content, &location).into_iter().map(|item| (item, content)));
    }
    Ok(parsed)
}

/// Removes the input text from syntax errors, because that text may contain a password. Adds a help line if `text`
/// looks like truncated JSON.
fn without_passwords(errors: &Diagnostics, text: &str) -> Diagnostics {
    let is_truncated = text.trim_start().starts_with('{') && !text.trim_end().ends_with('}');
    let redact = |error: &Diagnostic| {
        let mut error = error.clone().secret();
        if error.texts().any(crate::yaml::is_tag_mismatch) {
            error = error.with_message(msg!("this value does not match its YAML tag"));
        }
        if is_truncated { error.help(msg!("the file is truncated: copy it again")) } else { error }
    };
    errors.iter().map(redact).collect()
}
