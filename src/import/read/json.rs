//! Parses JSON as RocketMQ writes it with fastjson, which does not quote numeric keys: `{0:[…]}`.
//! The parser also accepts `//` comments.

use crate::import::item::{Content, FileLine, Item};

/// The nesting limit. RocketMQ's files are far shallower, and deeper input is passed to the YAML reader.
const MAX_DEPTH: usize = 32;

/// Parses a sequence of JSON objects, and returns each object with its source text. Returns `None` for other input.
pub(super) fn parse_objects(text: &str, location: FileLine) -> Option<Vec<(Item, &str)>> {
    let mut parser = JsonParser { rest: text, location };
    let mut objects = Vec::new();
    while parser.skip_to_next_token() == Some('{') {
        let start = parser.rest;
        let object = parser.parse_value(0)?;
        objects.push((object, start.get(..start.len() - parser.rest.len())?));
    }
    parser.rest.is_empty().then_some(objects)
}

/// A parser for RocketMQ's JSON dialect. `rest` is the unparsed input, and `location` is the line where it starts.
struct JsonParser<'a> {
    rest: &'a str,
    location: FileLine,
}

impl<'a> JsonParser<'a> {
    /// Consumes and returns the next `length` bytes.
    fn advance(&mut self, length: usize) -> Option<&'a str> {
        let (taken, rest) = self.rest.split_at_checked(length)?;
        self.rest = rest;
        Some(taken)
    }

    /// Skips white space and comments, and returns the next character without consuming it.
    fn skip_to_next_token(&mut self) -> Option<char> {
        loop {
            let whitespace = self.advance(self.rest.len() - self.rest.trim_ascii_start().len())?;
            self.location.line += whitespace.bytes().filter(|byte| *byte == b'\n').count();
            if !self.rest.starts_with("//") {
                return self.rest.chars().next();
            }
            self.advance(self.rest.find(['\n', '\r']).unwrap_or(self.rest.len()))?;
        }
    }

    /// Consumes the next character if it is `delimiter`. Returns `None` otherwise.
    fn consume_delimiter(&mut self, delimiter: char) -> Option<()> {
        if self.skip_to_next_token() != Some(delimiter) {
            return None;
        }
        self.advance(1)?;
        Some(())
    }

    fn parse_value(&mut self, depth: usize) -> Option<Item> {
        let first = self.skip_to_next_token()?;
        if depth >= MAX_DEPTH {
            return None;
        }
        let location = self.location.clone();
        let content = match first {
            '{' => Content::Map(self.parse_members('}', |parser| parser.parse_entry(depth + 1))?),
            '[' => Content::List(self.parse_members(']', |parser| parser.parse_value(depth + 1))?),
            '"' => Content::Quoted(self.parse_string()?),
            _ => Content::unquoted(self.parse_bare_token()?),
        };
        Some(Item { location, content })
    }

    /// Parses a JSON array or object whose closing bracket is `end`. Calls `member` to parse each element.
    fn parse_members<T>(&mut self, end: char, member: impl Fn(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        // Skip the opening bracket.
        self.advance(1)?;
        let mut members = Vec::new();
        while self.consume_delimiter(end).is_none() {
            members.push(member(self)?);
            if self.skip_to_next_token()? != end {
                self.consume_delimiter(',')?;
            }
        }
        Some(members)
    }

    /// Parses one `key: value` member of an object. The returned item has the location of the key.
    fn parse_entry(&mut self, depth: usize) -> Option<(String, Item)> {
        let is_quoted = self.skip_to_next_token()? == '"';
        let key = if is_quoted { self.parse_string()? } else { self.parse_bare_token()?.to_owned() };
        let location = self.location.clone();
        self.consume_delimiter(':')?;
        let value = self.parse_value(depth)?;
        Some((key, Item { location, content: value.content }))
    }

    fn parse_string(&mut self) -> Option<String> {
        let mut strings = serde_json::Deserializer::from_str(self.rest).into_iter::<String>();
        let text = strings.next()?.ok()?;
        self.advance(strings.byte_offset())?;
        Some(text)
    }

    /// Consumes an unquoted key or scalar, such as `0`, `true` or `null`. Returns `None` if there is none.
    fn parse_bare_token(&mut self) -> Option<&'a str> {
        let token = self.rest.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"_.+-".contains(byte));
        self.advance(token.count()).filter(|word| !word.is_empty())
    }
}
