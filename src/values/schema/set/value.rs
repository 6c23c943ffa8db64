//! Parses the value after the `=` of an assignment.

use serde_json::Deserializer;

use super::{Parser, scan::Token};
use crate::diagnostic::source::{Location, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, code};
use crate::yaml::{Node, Value};

/// How values are parsed by each of the `--set*` options.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ValueSyntax<'a> {
    /// `--set`: booleans, null and integers are inferred, and everything else is a string.
    Inferred,
    /// `--set-string`: every value is a string.
    Text,
    /// `--set-json`: JSON.
    Json,
    /// `--set-file`: each value is a file path, which is looked up in these (path, content) pairs.
    File(&'a [(String, String)]),
}

impl Parser<'_> {
    /// Parses a value and consumes the comma after it.
    pub(super) fn parse_value(&mut self) -> Result<Node, Diagnostics> {
        if matches!(self.syntax, ValueSyntax::Json) {
            return self.parse_json();
        }
        if self.scanner.rest().starts_with('{') {
            return self.parse_list();
        }
        let token = self.scanner.read_until(&[',']);
        self.parse_scalar(&token)
    }

    fn parse_list(&mut self) -> Result<Node, Diagnostics> {
        let start = self.scanner.offset();
        // Skip the opening `{`.
        self.scanner.skip(1);
        let mut items = Vec::new();
        loop {
            let token = self.scanner.read_until(&[',', '}']);
            let span = Span::new(start, self.scanner.offset());
            if token.delimiter.is_none() {
                return self.error(span, "a list has no closing `}`", "use `key={a,b}`");
            }
            items.push(self.parse_scalar(&token)?);
            if token.delimiter == Some('}') {
                self.scanner.consume(',');
                return Ok(Node { value: Value::Sequence(items), location: self.locate(span) });
            }
        }
    }

    fn parse_scalar(&self, token: &Token) -> Result<Node, Diagnostics> {
        let value = match self.syntax {
            ValueSyntax::Inferred => infer_type(&token.text),
            ValueSyntax::Text | ValueSyntax::Json => Value::from(token.text.as_str()),
            ValueSyntax::File(contents) => self.lookup_file_content(contents, token)?,
        };
        Ok(Node { value, location: self.locate(token.span) })
    }

    fn lookup_file_content(&self, contents: &[(String, String)], token: &Token) -> Result<Value, Diagnostics> {
        if let Some((_path, content)) = contents.iter().find(|(path, _)| *path == token.text) {
            return Ok(Value::from(content.as_str()));
        }
        Err(Diagnostic::error(code::UNREADABLE_FILE, "cannot read the file passed to `--set-file`")
            .at(self.locate(token.span))
            .help("check that the file exists and is readable")
            .into())
    }

    /// Parses one JSON value. An empty value is `null`.
    fn parse_json(&mut self) -> Result<Node, Diagnostics> {
        self.skip_whitespace();
        if self.scanner.is_at_end() || self.scanner.consume(',') {
            let location = self.locate(Span::new(self.scanner.offset(), self.scanner.offset()));
            return Ok(Node { value: Value::Null, location });
        }
        let start = self.scanner.offset();
        let mut values = Deserializer::from_str(self.scanner.rest()).into_iter::<Node>();
        let Some(Ok(mut node)) = values.next() else {
            let help = "use valid JSON, with double quotes around strings and keys: `key={\"a\": [1, \"b\"]}`";
            return self.error(
                Span::new(start, start + self.scanner.rest().len()),
                "the value is not valid JSON",
                help,
            );
        };
        self.scanner.skip(values.byte_offset());
        set_locations(&mut node, self.locate(Span::new(start, self.scanner.offset())));
        self.skip_whitespace();
        self.scanner.consume(',');
        Ok(node)
    }

    fn skip_whitespace(&mut self) {
        let rest = self.scanner.rest();
        self.scanner.skip(rest.len() - rest.trim_start().len());
    }
}

/// Infers the type as Helm does: fractions, and numbers with a leading zero, remain strings.
fn infer_type(text: &str) -> Value {
    let has_leading_zero = text.starts_with('0') && text != "0";
    if text.eq_ignore_ascii_case("true") {
        Value::Bool(true)
    } else if text.eq_ignore_ascii_case("false") {
        Value::Bool(false)
    } else if text.eq_ignore_ascii_case("null") {
        Value::Null
    } else if !has_leading_zero && let Ok(int) = text.parse::<i64>() {
        Value::Int(int)
    } else {
        Value::from(text)
    }
}

/// Sets the location of every node and key in a tree.
pub(super) fn set_locations(node: &mut Node, location: Option<Location>) {
    node.location = location;
    match &mut node.value {
        Value::Sequence(items) => items.iter_mut().for_each(|item| set_locations(item, location)),
        Value::Mapping(mapping) => {
            for entry in mapping {
                entry.key_location = location;
                set_locations(&mut entry.value, location);
            }
        }
        _ => {}
    }
}
