//! JSON as RocketMQ writes it with fastjson, which does not quote numeric keys: `{0:[…]}`. It also reads `//` comments.

use crate::pipeline::import::item::{Item, Place, Shape};

/// RocketMQ's files are far shallower. Deeper input is left to the YAML reader.
const MOST_LEVELS: usize = 32;

/// Returns the objects in a text, each with its source, or `None` if the text is not a sequence of JSON objects.
pub(super) fn objects(text: &str, place: Place) -> Option<Vec<(Item, &str)>> {
    let mut reader = Reader { rest: text, place };
    let mut objects = Vec::new();
    while reader.peek() == Some('{') {
        let start = reader.rest;
        let object = reader.value(0)?;
        objects.push((object, start.get(..start.len() - reader.rest.len())?));
    }
    reader.rest.is_empty().then_some(objects)
}

struct Reader<'a> {
    rest: &'a str,
    place: Place,
}

impl<'a> Reader<'a> {
    fn advance(&mut self, length: usize) -> Option<&'a str> {
        let (taken, rest) = self.rest.split_at_checked(length)?;
        self.rest = rest;
        Some(taken)
    }

    /// Skips white space and comments, and returns the next character.
    fn peek(&mut self) -> Option<char> {
        loop {
            let blank = self.advance(self.rest.len() - self.rest.trim_ascii_start().len())?;
            self.place.line += blank.bytes().filter(|byte| *byte == b'\n').count();
            if !self.rest.starts_with("//") {
                return self.rest.chars().next();
            }
            self.advance(self.rest.find(['\n', '\r']).unwrap_or(self.rest.len()))?;
        }
    }

    fn skip(&mut self, mark: char) -> Option<()> {
        self.peek().filter(|next| *next == mark)?;
        self.advance(1).map(drop)
    }

    fn value(&mut self, level: usize) -> Option<Item> {
        let first = self.peek().filter(|_| level < MOST_LEVELS)?;
        let place = self.place.clone();
        let shape = match first {
            '{' => Shape::Map(self.members('}', |reader| reader.entry(level + 1))?),
            '[' => Shape::List(self.members(']', |reader| reader.value(level + 1))?),
            '"' => Shape::Quoted(self.string()?),
            _ => Shape::unquoted(self.word()?),
        };
        Some(Item { place, shape })
    }

    fn members<T>(&mut self, end: char, member: impl Fn(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        self.advance(1)?;
        let mut members = Vec::new();
        while self.skip(end).is_none() {
            members.push(member(self)?);
            if self.peek()? != end {
                self.skip(',')?;
            }
        }
        Some(members)
    }

    fn entry(&mut self, level: usize) -> Option<(String, Item)> {
        let key = if self.peek()? == '"' { self.string()? } else { self.word()?.to_owned() };
        let place = self.place.clone();
        self.skip(':')?;
        Some((key, Item { place, ..self.value(level)? }))
    }

    fn string(&mut self) -> Option<String> {
        let mut strings = serde_json::Deserializer::from_str(self.rest).into_iter::<String>();
        let text = strings.next()?.ok()?;
        self.advance(strings.byte_offset()).map(|_| text)
    }

    fn word(&mut self) -> Option<&'a str> {
        let length = self.rest.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"_.+-".contains(byte));
        self.advance(length.count()).filter(|word| !word.is_empty())
    }
}
