//! Formats diagnostics as JSON. The command line, the web UI and editors use the same fields.

use std::borrow::Cow;

use serde::Serialize;

use super::positions::Positions;
use crate::diagnostic::source::{Location, Position, Sources};
use crate::diagnostic::{Diagnostic, Diagnostics, Edit, Label, Message, MessageArg, Replacement};

/// One diagnostic. Optional fields are omitted instead of being `null`.
#[derive(Debug, Serialize)]
pub struct Finding<'a> {
    /// The stable code, such as `RMQ010`.
    pub(crate) code: String,
    /// The readable name of the code, such as `unknown-key`.
    pub(crate) name: &'static str,
    /// `error`, `warning` or `info`.
    pub(crate) severity: &'static str,
    /// The English message.
    pub(crate) message: &'a str,
    /// The primary source location of the diagnostic.
    #[serde(flatten)]
    pub(crate) place: Option<FileLocation<'a>>,
    /// The field path, in the API server's notation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) path: Option<&'a str>,
    /// Secondary locations.
    pub(crate) labels: Vec<Note<'a>>,
    /// Additional explanations, printed as `note:` lines in the text format.
    pub(crate) notes: &'a [Message],
    /// How to fix the problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) help: Option<&'a str>,
    /// The fix in `help`, in machine-readable form.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) edit: Option<&'a Edit>,
    /// The fix of a "did you mean".
    #[serde(skip_serializing_if = "Option::is_none")]
    replacement: Option<Replacement<'a>>,
    /// The message, notes and help, each split into a template and its arguments so that front ends can translate it.
    /// Texts without arguments are omitted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    sentences: Vec<MessageEntry<'a>>,
}

/// A message with its template and arguments.
#[derive(Debug, Serialize)]
struct MessageEntry<'a> {
    text: &'a str,
    template: &'a str,
    /// The arguments that fill the template's placeholders. The name `gaps` is part of the JSON format.
    gaps: Vec<ArgEntry<'a>>,
}

/// One argument of a message.
#[derive(Debug, Serialize)]
#[serde(untagged)]
enum ArgEntry<'a> {
    /// A name, a number or user input.
    Text(Cow<'a, str>),
    /// A nested message that has arguments of its own.
    Sentence(MessageEntry<'a>),
}

/// A source location. `line` and `column` are 1-based and count characters; `offset` and `end` are UTF-8 byte offsets.
#[derive(Debug, Serialize)]
pub(crate) struct FileLocation<'a> {
    /// The name of the source.
    pub(crate) file: &'a str,
    /// The line number.
    pub(crate) line: usize,
    /// The column number.
    pub(crate) column: usize,
    /// The offset of the first byte.
    pub(crate) offset: u32,
    /// The offset after the last byte.
    pub(crate) end: u32,
}

/// A secondary location with its label text.
#[derive(Debug, Serialize)]
pub(crate) struct Note<'a> {
    /// The source location that the label points at.
    #[serde(flatten)]
    pub(crate) place: FileLocation<'a>,
    /// The label text.
    pub(crate) text: &'a str,
}

/// Returns data as a pretty-printed JSON document.
pub(crate) fn document(data: &impl Serialize) -> String {
    // Serialising strings and numbers cannot fail.
    serde_json::to_string_pretty(data).unwrap_or_default() + "\n"
}

/// Converts diagnostics to their serialisable form, in order.
pub fn findings<'a>(sources: &'a Sources, diagnostics: &'a Diagnostics) -> Vec<Finding<'a>> {
    let positions = Positions::new(sources, diagnostics);
    diagnostics.iter().map(|diagnostic| to_finding(sources, &positions, diagnostic)).collect()
}

/// Returns one JSON object per diagnostic, each on its own line.
pub fn lines(sources: &Sources, diagnostics: &Diagnostics) -> String {
    findings(sources, diagnostics)
        .iter()
        .filter_map(|finding| serde_json::to_string(finding).ok())
        .map(|line| line + "\n")
        .collect()
}

fn to_finding<'a>(sources: &Sources, positions: &Positions<'a>, diagnostic: &'a Diagnostic) -> Finding<'a> {
    Finding {
        code: diagnostic.code.to_string(),
        name: diagnostic.code.name,
        severity: diagnostic.severity.as_str(),
        message: &diagnostic.message,
        place: diagnostic.location.and_then(|location| file_location(positions, location)),
        path: diagnostic.path.as_deref(),
        labels: diagnostic.labels.iter().filter_map(|label| label_to_note(positions, label)).collect(),
        notes: &diagnostic.notes,
        help: diagnostic.help.as_deref(),
        edit: diagnostic.edit(),
        replacement: diagnostic.replacement(sources),
        sentences: diagnostic.texts().filter(|message| !message.args().is_empty()).map(message_entry).collect(),
    }
}

/// Converts a message to its JSON form, in which the template's arguments are called `gaps`.
fn message_entry(message: &Message) -> MessageEntry<'_> {
    MessageEntry { text: message, template: message.template(), gaps: message.args().iter().map(arg_entry).collect() }
}

/// Converts a message argument to its JSON form. A nested message (`Sentence`) without arguments becomes plain text.
fn arg_entry(arg: &MessageArg) -> ArgEntry<'_> {
    match arg {
        MessageArg::Sentence(inner) if !inner.args().is_empty() => ArgEntry::Sentence(message_entry(inner)),
        _ => ArgEntry::Text(arg.english()),
    }
}

fn label_to_note<'a>(positions: &Positions<'a>, label: &'a Label) -> Option<Note<'a>> {
    let location = file_location(positions, label.location)?;
    Some(Note { place: location, text: &label.text })
}

fn file_location<'a>(positions: &Positions<'a>, location: Location) -> Option<FileLocation<'a>> {
    let (file, Position { line, column }) = positions.get(Some(location))?;
    Some(FileLocation { file, line, column, offset: location.span.start, end: location.span.end })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::code;
    use crate::diagnostic::source::Span;

    #[test]
    fn unset_fields_are_omitted() {
        let bare: Diagnostics = Diagnostic::error(code::NOT_UTF8, "not text").into();
        assert_eq!(
            lines(&Sources::new(), &bare),
            "{\"code\":\"RMQ006\",\"name\":\"not-utf8\",\"severity\":\"error\",\"message\":\"not text\",\"labels\":[],\"notes\":[]}\n"
        );
    }

    #[test]
    fn locations_have_lines_and_byte_offsets() {
        let mut sources = Sources::new();
        let source = sources.add("值.yaml", "中: 1\n中: 2\n");
        let (first, second) = (Span::new(0, 3), Span::new(7, 10));
        let diagnostics: Diagnostics = Diagnostic::error(code::DUPLICATE_KEY, "twice")
            .at(Location { source, span: second })
            .label(Location { source, span: first }, "first")
            .path("中")
            .help("remove one")
            .into();
        insta::assert_snapshot!(lines(&sources, &diagnostics), @r#"{"code":"RMQ002","name":"duplicate-key","severity":"error","message":"twice","file":"值.yaml","line":2,"column":1,"offset":7,"end":10,"path":"中","labels":[{"file":"值.yaml","line":1,"column":1,"offset":0,"end":3,"text":"first"}],"notes":[],"help":"remove one"}"#);
    }
}
