//! Wraps the YAML parser: normalizes its events and gives each an exact byte range.
//!
//! The parser implements YAML 1.2, while Kubernetes uses YAML 1.1. This module handles Unicode line breaks as YAML 1.1
//! does. It rejects other input that the two versions silently interpret differently, such as `[?a]`.

use crate::diagnostic::msg;
use std::borrow::Cow;
use std::ops::Range;

use granit_parser::{Event as Parsed, Parser, ScalarStyle, Span, StructureStyle, Tag};
use serde::de::IgnoredAny;

use super::error::{self, ParseError};
use super::{MAX_DEPTH, breaks};

/// A parser event. `End` closes the innermost open list or mapping.
#[derive(Debug)]
pub(super) enum Event<'a> {
    Scalar {
        text: Cow<'a, str>,
        is_plain: bool,
    },
    SequenceStart,
    MappingStart,
    End,
    /// An alias, with the ID of its anchor.
    Alias(usize),
}

/// An event with its byte range in the full text.
#[derive(Debug)]
pub(super) struct SpannedEvent<'a> {
    pub(super) event: Event<'a>,
    /// The byte range, excluding any anchor or tag. A block collection starts at its first child; its end is unknown.
    pub(super) range: Range<usize>,
    /// The anchor ID, or 0 if there is no anchor.
    pub(super) anchor: usize,
    pub(super) tag: Option<String>,
    /// Whether the event belongs to a flow collection.
    pub(super) is_flow: bool,
}

/// Passes the events of the first document in `range` to `sink`, in order.
pub(super) fn read(
    text: &str,
    range: Range<usize>,
    mut sink: impl FnMut(SpannedEvent<'_>) -> Result<(), ParseError>,
) -> Result<(), ParseError> {
    let input_start = range.start;
    let original = with_final_newline(text.get(range.clone()).unwrap_or_default());
    let has_unicode_breaks = check_characters(&original, input_start)?;
    // Kubernetes treats Unicode line breaks as line breaks in YAML, but not in JSON.
    let preceding_text = text.get(..input_start).unwrap_or_default();
    let replaces_breaks = has_unicode_breaks && !is_leading_json(preceding_text, &original);
    let input =
        if replaces_breaks { breaks::replace_unicode_breaks(&original).into() } else { Cow::Borrowed(&*original) };
    let options = granit_parser::options! {
        disallow_directives: true,
        bom_inside_document_as_content: true,
        emit_anchor_events: true,
        emit_comments: false,
        flow_nesting_limit: MAX_DEPTH,
        block_nesting_limit: MAX_DEPTH,
    };
    let mut converter = EventConverter {
        input: &input,
        original: replaces_breaks.then_some(&*original),
        input_start,
        end: range.end,
        flow_stack: Vec::new(),
        previous_end: 0,
    };
    for parsed in Parser::new_from_str_with_options(&input, options) {
        let (parsed, span) = parsed.map_err(|error| error::from_scan_error(&error, text, input_start))?;
        if matches!(parsed, Parsed::DocumentEnd { .. }) {
            break;
        }
        if let Some(spanned) = converter.convert_event(parsed, &span)? {
            sink(spanned)?;
        }
    }
    Ok(())
}

/// Appends a missing final newline, as Kubernetes does before parsing.
fn with_final_newline(input: &str) -> Cow<'_, str> {
    if input.is_empty() || input.ends_with('\n') { input.into() } else { format!("{input}\n").into() }
}

/// Converts parser events to [`SpannedEvent`]s, and rejects input that Kubernetes would read differently.
struct EventConverter<'a> {
    input: &'a str,
    /// The input before Unicode line breaks were replaced, or `None` if none were replaced.
    original: Option<&'a str>,
    /// The offset of `input` in the full text.
    input_start: usize,
    /// The offset in the full text at which the input ends, excluding an appended newline.
    end: usize,
    /// For each open collection, whether it is in flow style.
    flow_stack: Vec<bool>,
    /// The end offset of the previous event.
    previous_end: usize,
}

impl<'a> EventConverter<'a> {
    /// Converts one parser event. Returns `None` for an event that is not part of a value, such as a document start.
    fn convert_event(&mut self, parsed: Parsed<'a>, span: &Span) -> Result<Option<SpannedEvent<'a>>, ParseError> {
        let range = span.byte_range().unwrap_or(self.previous_end..self.previous_end);
        // Anchor ID 0 means that the event defines no anchor.
        let (event, range, anchor, tag, is_flow) = match parsed {
            Parsed::Scalar { value: text, style, anchor_id: anchor, tag, .. } => {
                let is_plain = matches!(style, ScalarStyle::Plain { .. });
                let untrimmed_end = range.end;
                let range = self.scalar_range(range, style);
                let text = self.restore_line_breaks(text, range.start..untrimmed_end)?;
                self.check_flow_scalar(&range, is_plain)?;
                self.check_tag_before_comma(&range, tag.is_some())?;
                self.check_root_scalar(&range, style)?;
                (Event::Scalar { text, is_plain }, range, anchor, tag, false)
            }
            Parsed::SequenceStart { style, anchor_id: anchor, tag, .. } => {
                let range = self.sequence_range(range, style);
                let is_flow = self.open_collection(style);
                (Event::SequenceStart, range, anchor, tag, is_flow)
            }
            Parsed::MappingStart { style, anchor_id: anchor, tag, .. } => {
                let is_flow = self.open_collection(style);
                (Event::MappingStart, range, anchor, tag, is_flow)
            }
            Parsed::SequenceEnd { .. } | Parsed::MappingEnd { .. } => {
                let is_flow = self.flow_stack.pop().unwrap_or(false);
                (Event::End, range, 0, None, is_flow)
            }
            Parsed::Alias { anchor_id: anchor, .. } => (Event::Alias(anchor), range, 0, None, false),
            Parsed::Anchor { name, .. } => {
                self.check_anchor(&range, &name)?;
                return Ok(None);
            }
            _ => return Ok(None),
        };
        self.previous_end = range.end;
        let range = self.absolute_offset(range.start)..self.absolute_offset(range.end);
        Ok(Some(SpannedEvent { event, range, anchor, tag: tag.as_deref().map(tag_text), is_flow }))
    }

    /// Converts a parser offset to an offset in the full text. An offset past the appended newline maps to `end`.
    fn absolute_offset(&self, offset: usize) -> usize {
        // Each Unicode line break was replaced with several characters. In the original text, the offset may therefore
        // fall inside a character.
        let offset = self.original.map_or(offset, |original| original.floor_char_boundary(offset));
        (self.input_start + offset).min(self.end)
    }

    /// Records the start of a collection, and returns true if the collection is in flow style.
    fn open_collection(&mut self, style: StructureStyle) -> bool {
        let is_flow = style == StructureStyle::Flow;
        self.flow_stack.push(is_flow);
        is_flow
    }

    /// Returns a scalar's text as Kubernetes reads it. Scalars with Unicode line breaks are decoded from the original.
    fn restore_line_breaks(&self, text: Cow<'a, str>, range: Range<usize>) -> Result<Cow<'a, str>, ParseError> {
        let original = self.original.and_then(|original| original.get(range.clone())).unwrap_or_default();
        let Some((offset, line_break)) = original.char_indices().find(|(_, ch)| breaks::is_unicode_break(*ch)) else {
            return Ok(text);
        };
        let decoded = breaks::decode_scalar(original).map(Cow::Owned);
        decoded.ok_or_else(|| breaks::unicode_break_error(line_break, self.absolute_offset(range.start + offset)))
    }

    /// Returns a scalar's range. For a block scalar, the parser's range omits the header and includes trailing blanks.
    fn scalar_range(&self, range: Range<usize>, style: ScalarStyle) -> Range<usize> {
        if !is_block_scalar(style) {
            return range;
        }
        let preceding_text = self.input.get(self.previous_end..range.start);
        let start = match preceding_text.and_then(find_block_header) {
            Some(header_offset) => self.previous_end + header_offset,
            None => range.start,
        };
        let length = self.input.get(start..range.end).unwrap_or_default().trim_end().len();
        start..start + length
    }

    /// Returns a list's range, corrected to start at the first dash. The parser's range starts after that dash if the
    /// list is not indented under its key.
    fn sequence_range(&self, range: Range<usize>, style: StructureStyle) -> Range<usize> {
        let preceding_text = self.input.get(self.previous_end..range.start).unwrap_or_default();
        if style == StructureStyle::Block
            && let Some(dash_offset) = find_first_dash(preceding_text)
        {
            let start = self.previous_end + dash_offset;
            return start..start;
        }
        range
    }

    /// Rejects anchor names such as `&a:b`: Kubernetes ends the name before the `:` and reads the rest as a scalar.
    fn check_anchor(&self, range: &Range<usize>, name: &str) -> Result<(), ParseError> {
        if name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-')) {
            return Ok(());
        }
        let range = self.absolute_offset(range.start)..self.absolute_offset(range.end);
        Err(ParseError::new(
            range,
            "the anchor name contains a character that Kubernetes does not allow",
            "use only letters, digits, `_` and `-`, and add a space after the name",
        ))
    }

    /// Rejects a document that is a single block scalar: Kubernetes reads it as empty if its text is not indented.
    fn check_root_scalar(&self, range: &Range<usize>, style: ScalarStyle) -> Result<(), ParseError> {
        let is_root = self.flow_stack.is_empty();
        let is_root_block_scalar = is_root && is_block_scalar(style);
        if !is_root_block_scalar {
            return Ok(());
        }
        let position = self.absolute_offset(range.start);
        Err(ParseError::new(
            position..position + 1,
            "the whole document is a single block scalar",
            "put the text under a key",
        ))
    }

    /// Rejects plain scalars in flow collections that YAML 1.1 reads differently: `[?a]`, `[a?b]`, `[:a]`, `{a:}`.
    fn check_flow_scalar(&self, range: &Range<usize>, is_plain: bool) -> Result<(), ParseError> {
        let is_in_flow = self.flow_stack.last() == Some(&true);
        if !is_plain || !is_in_flow {
            return Ok(());
        }
        let bytes = self.input.as_bytes();
        let text = bytes.get(range.clone()).unwrap_or_default();
        let is_key_without_space = bytes.get(range.end) == Some(&b':')
            && matches!(bytes.get(range.end + 1), Some(b',' | b'[' | b']' | b'{' | b'}'));
        let ambiguous_offset = if text.first() == Some(&b':') {
            range.start
        } else if let Some(question_mark) = text.iter().position(|byte| *byte == b'?') {
            range.start + question_mark
        } else if is_key_without_space {
            range.end
        } else {
            return Ok(());
        };
        let position = self.absolute_offset(ambiguous_offset);
        Err(ParseError::new(
            position..position + 1,
            "this unquoted string in brackets or braces is ambiguous: YAML parsers read it differently",
            "add a space after `:`, and quote strings that contain `?` or start with `:`",
        ))
    }

    /// Rejects a tag directly before a comma, as in `[!a, b]`: Kubernetes reads the comma as part of a tag on `b`.
    fn check_tag_before_comma(&self, range: &Range<usize>, has_tag: bool) -> Result<(), ParseError> {
        let (before, after) = self.input.split_at_checked(range.start).unwrap_or_default();
        let is_tag_without_value = has_tag && range.is_empty();
        let has_space_after_tag = before.ends_with(char::is_whitespace);
        let tag_touches_comma = is_tag_without_value && after.starts_with(',') && !has_space_after_tag;
        if !tag_touches_comma {
            return Ok(());
        }
        let position = self.absolute_offset(range.start);
        Err(ParseError::new(
            position..position + 1,
            "Kubernetes parses this comma as part of the preceding YAML tag",
            "add a value or a space after the tag",
        ))
    }
}

/// Returns the offset of the first dash that starts a line, skipping the first line of `preceding_text`.
fn find_first_dash(preceding_text: &str) -> Option<usize> {
    let mut start = 0;
    for line in preceding_text.split_inclusive('\n') {
        let unindented = line.trim_start_matches(' ');
        if start > 0 && unindented.starts_with('-') {
            return Some(start + line.len() - unindented.len());
        }
        start += line.len();
    }
    None
}

fn is_block_scalar(style: ScalarStyle) -> bool {
    matches!(style, ScalarStyle::Literal { .. } | ScalarStyle::Folded { .. })
}

/// Returns the offset of the `|` or `>` indicator in the text before a block scalar's content.
fn find_block_header(preceding_text: &str) -> Option<usize> {
    let mut start = 0;
    for line in preceding_text.split_inclusive('\n') {
        let comment_start = match line.find(" #") {
            Some(offset) => offset,
            None if line.starts_with('#') => 0,
            None => line.len(),
        };
        let before_comment = line.get(..comment_start).unwrap_or_default();
        if let Some(offset) = before_comment.find(['|', '>']) {
            return Some(start + offset);
        }
        start += line.len();
    }
    None
}

/// Returns true if the document is one of the JSON objects at the start of the input. Kubernetes parses those as JSON,
/// where Unicode line breaks have no special meaning.
fn is_leading_json(preceding_text: &str, document: &str) -> bool {
    if !document.trim_start().starts_with('{') {
        return false;
    }
    let before = preceding_text.trim_end();
    let is_first_document = before.is_empty();
    let follows_json_object = before.ends_with('}') && !ends_with_separator_line(before);
    (is_first_document || follows_json_object) && serde_json::from_str::<IgnoredAny>(document).is_ok()
}

fn ends_with_separator_line(text: &str) -> bool {
    text.lines().next_back().is_some_and(|line| line.starts_with("---"))
}

fn tag_text(tag: &Tag) -> String {
    let (handle, suffix) = tag.parts();
    format!("{handle}{suffix}")
}

/// Rejects control characters, `\r\r\n`, and a byte order mark after a line break. Kubernetes rejects or misreads them.
/// Returns true if the input contains Unicode line breaks.
fn check_characters(input: &str, input_start: usize) -> Result<bool, ParseError> {
    // Kubernetes strips one carriage return before parsing. It reads `\r\r\n` as one line break, not two.
    if let Some(offset) = input.find("\r\r\n") {
        let position = input_start + offset;
        return Err(ParseError::new(
            position..position + 1,
            "the line ends with two carriage returns",
            "end lines with `\\r\\n` or `\\n`",
        ));
    }
    if input.bytes().all(|byte| matches!(byte, b' '..=b'~' | b'\t' | b'\n' | b'\r')) {
        return Ok(false);
    }
    let is_after_line_break =
        |offset: usize| input.get(..offset).is_some_and(|before| before.ends_with(breaks::is_break));
    let is_invalid =
        |offset: usize, ch: char| is_forbidden_char(ch) || (ch == '\u{feff}' && is_after_line_break(offset));
    let Some((offset, ch)) = input.char_indices().find(|(offset, ch)| is_invalid(*offset, *ch)) else {
        return Ok(input.contains(breaks::is_unicode_break));
    };
    let message = match ch {
        '\u{feff}' => "the document contains an invisible byte order mark (U+FEFF) after its start".into(),
        _ => msg!("YAML does not allow the control character U+{}", format!("{:04X}", u32::from(ch))),
    };
    let range = input_start + offset..input_start + offset + ch.len_utf8();
    Err(ParseError::new(range, message, "remove the character, or escape it in a double-quoted string"))
}

/// Returns true for the characters that YAML forbids: U+FFFE, U+FFFF, and controls other than tab, LF, CR and NEL.
fn is_forbidden_char(ch: char) -> bool {
    match ch {
        '\t' | '\n' | '\r' | '\u{85}' => false,
        '\u{0}'..='\u{1f}' | '\u{7f}'..='\u{9f}' | '\u{fffe}' | '\u{ffff}' => true,
        _ => false,
    }
}
