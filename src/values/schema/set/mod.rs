//! The grammar of `--set`: `a.b[0].c=value,d={x,y}`.
//!
//! The grammar follows Helm's `pkg/strvals`, with two differences:
//! - An empty key, a path that ends in a dot, and an index without a value are errors. Helm silently ignores them.
//! - Assigning below an explicit `null` replaces the `null`. Helm fails in this case.

mod apply;
mod scan;
#[cfg(test)]
mod tests;
mod value;

pub(crate) use apply::apply;
pub(crate) use value::ValueSyntax;

use scan::Scanner;

use crate::diagnostic::source::{Location, SourceId, Span};
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};
use crate::yaml::{Node, Step, Value};

/// The maximum list index, as in Helm.
const MAX_INDEX: usize = 65_536;
/// The maximum number of dots in one path, as in Helm. Unlike Helm, `rmq` applies the same limit to list indexes.
const MAX_DEPTH: usize = 30;

/// One `path=value` assignment in a `--set` expression.
struct Assignment {
    /// The path before the `=`. It is never empty, and begins with a key.
    path: Vec<Segment>,
    value: Node,
}

/// A path step with its location in the expression.
type Segment = (Step, Option<Location>);

/// Returns the file paths in a `--set-file` expression, in order and including duplicates.
///
/// # Errors
///
/// Returns `INVALID_SET` without a location, because the expression is not yet registered as a source.
pub fn file_paths(expression: &str) -> Result<Vec<String>, Diagnostics> {
    let mut paths = Vec::new();
    for assignment in parse(expression, None, &ValueSyntax::Text)? {
        match assignment.value.value {
            Value::String(path) => paths.push(path),
            Value::Sequence(items) => paths.extend(items.iter().filter_map(|item| item.as_str().map(str::to_owned))),
            _ => {}
        }
    }
    Ok(paths)
}

/// Parses an expression into assignments.
///
/// # Errors
///
/// Returns `INVALID_SET`, or `UNREADABLE_FILE` if the caller did not supply the content of a file.
fn parse(text: &str, source: Option<SourceId>, syntax: &ValueSyntax) -> Result<Vec<Assignment>, Diagnostics> {
    let mut parser = Parser { scanner: Scanner::new(text), source, syntax };
    let mut assignments = Vec::new();
    while !parser.scanner.is_at_end() {
        assignments.push(Assignment { path: parser.parse_path()?, value: parser.parse_value()? });
    }
    Ok(assignments)
}

/// Parses one `--set` expression. Without a `source`, its values and errors have no location.
struct Parser<'a> {
    scanner: Scanner<'a>,
    source: Option<SourceId>,
    syntax: &'a ValueSyntax<'a>,
}

impl Parser<'_> {
    /// Parses a path and consumes the `=` after it.
    fn parse_path(&mut self) -> Result<Vec<Segment>, Diagnostics> {
        let mut path = Vec::new();
        loop {
            let token = self.scanner.read_until(&['=', '[', ',', '.']);
            let location = self.locate(token.span);
            self.check_key(&token, &path)?;
            path.push((Step::Key(token.text), location));
            let mut delimiter = token.delimiter;
            while delimiter == Some('[') {
                path.push(self.parse_index()?);
                delimiter = self.consume_index_delimiter()?;
            }
            self.check_depth(&path)?;
            if delimiter == Some('=') {
                return Ok(path);
            }
        }
    }

    /// Rejects a key that is empty or has no value. `path` holds the steps before the key.
    fn check_key(&self, token: &scan::Token, path: &[Segment]) -> Result<(), Diagnostics> {
        if matches!(token.delimiter, None | Some(',')) {
            let help = "use `key=value`, or `key={a,b}` for a list; escape a comma in a value as `\\,`";
            return self.error(token.span, "a key has no value", help);
        }
        if token.text.is_empty() {
            let message = if path.is_empty() { "the expression does not start with a key" } else { "a key is empty" };
            return self.error(token.span, message, "use `key=value` or `key.key=value`");
        }
        Ok(())
    }

    fn check_depth(&self, path: &[Segment]) -> Result<(), Diagnostics> {
        let index_count = path.iter().filter(|(step, _)| matches!(step, Step::Index(_))).count();
        let key_count = path.len() - index_count;
        // The limit applies to the dots between the keys, so one more key is allowed.
        if index_count <= MAX_DEPTH && key_count <= MAX_DEPTH + 1 {
            return Ok(());
        }
        let span = Span::new(0, self.scanner.offset());
        let message = msg!("the path is nested more than {} levels deep", MAX_DEPTH);
        self.error(span, message, "put the values in a file and pass it with `-f`")
    }

    /// Parses the index after a `[` and consumes the `]`.
    fn parse_index(&mut self) -> Result<Segment, Diagnostics> {
        let token = self.scanner.read_until(&[']']);
        let location = self.locate(token.span);
        if token.delimiter.is_none() {
            return self.error(token.span, "a list index has no closing `]`", "use `list[0]=value`");
        }
        let Ok(number) = token.text.parse::<i64>() else {
            return self.error(token.span, "a list index is not a number", "use a zero-based index, such as `list[0]`");
        };
        match usize::try_from(number) {
            Ok(index) if index <= MAX_INDEX => Ok((Step::Index(index), location)),
            _ => {
                let message = msg!("list index {} must be between {} and {}", number, 0, MAX_INDEX);
                self.error(token.span, message, "use a zero-based index, such as `list[0]`")
            }
        }
    }

    /// Consumes the delimiter after a `]`, which must be `[`, `.` or `=`.
    fn consume_index_delimiter(&mut self) -> Result<Option<char>, Diagnostics> {
        let token = self.scanner.read_until(&['[', '.', '=']);
        let message = match (token.text.as_str(), token.delimiter) {
            ("", Some(delimiter)) => return Ok(Some(delimiter)),
            ("", None) => "a list index is not followed by a value",
            _ => "unexpected text after a list index",
        };
        self.error(token.span, message, "use `list[0]=value` or `list[0].key=value`")
    }

    fn locate(&self, span: Span) -> Option<Location> {
        self.source.map(|source| Location { source, span })
    }

    /// Returns an `INVALID_SET` error at `span`, as an `Err` of any result type.
    fn error<T>(&self, span: Span, message: impl Into<Message>, help: &str) -> Result<T, Diagnostics> {
        Err(Diagnostic::error(code::INVALID_SET, message).at(self.locate(span)).help(help).into())
    }
}
