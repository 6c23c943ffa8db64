//! Parses the `hosts` directive as the CoreDNS plugin does.

use std::net::IpAddr;

use crate::clients::coredns::corefile::{Directive, Token};
use crate::diagnostic::source::Span;

/// The configuration of the `hosts` plugin.
#[derive(Debug, Default)]
pub(super) struct Hosts<'a> {
    /// The hosts file to read in addition to the inline entries. Defaults to the Pod's /etc/hosts.
    pub(super) file: Option<&'a Token>,
    /// The zones to serve. Defaults to those of the server block.
    pub(super) zones: Vec<&'a Token>,
    /// The opening and closing braces.
    pub(super) braces: Option<(&'a Token, &'a Token)>,
    /// The lines inside the braces.
    pub(super) entries: Vec<Entry<'a>>,
}

/// A line inside the braces.
#[derive(Debug)]
pub(super) struct Entry<'a> {
    pub(super) first: &'a Token,
    rest: Vec<&'a Token>,
}

/// The message and help for a layout that the plugin parses differently than a reader would expect.
pub(super) type Oddity = (&'static str, &'static str);

pub(super) const BRACE: Oddity = (
    "CoreDNS reads this `hosts` otherwise than it looks: the block wants a line for each entry and for its `}`",
    "break the line, so that `{` ends the first one and `}` stands alone on the last",
);
const LINE_TOO_LATE: Oddity =
    ("CoreDNS takes no line behind `fallthrough` in `hosts`", "move `fallthrough` to the end of the block");
const BEHIND: Oddity = ("CoreDNS takes nothing behind the `}` of `hosts`", "begin a new line there");

const OPTIONS: [&str; 5] = ["ttl", "no_reverse", "reload", "fallthrough", "fallthrough_unsupported"];

impl<'a> Hosts<'a> {
    /// Parses a directive.
    ///
    /// # Errors
    ///
    /// The span and description of a misleading layout.
    pub(super) fn read(directive: &'a Directive) -> Result<Self, (Span, Oddity)> {
        let mut words = directive.tokens.iter();
        let Some(mut last) = words.next() else { return Ok(Self::default()) };
        let mut hosts = Self::default();
        let mut words = words.peekable();
        while let Some(word) = words.next_if(|word| word.text != "{" && word.line == last.line) {
            match hosts.file {
                None => hosts.file = Some(word),
                Some(_) => hosts.zones.push(word),
            }
            last = word;
        }
        let Some(open) = words.next() else { return Ok(hosts) };
        if open.text != "{" || open.line != last.line {
            return Err((open.span, BRACE));
        }
        let mut close = open;
        for word in words {
            match word.text.as_str() {
                _ if close.text == "}" => return Err((word.span, BEHIND)),
                "{" => return Err((word.span, BRACE)),
                "}" if word.line == hosts.last_line().unwrap_or(0) => return Err((word.span, BRACE)),
                "}" => close = word,
                _ => hosts.take(word),
            }
        }
        hosts.braces = Some((open, close));
        let options = hosts.entries.iter().skip_while(|entry| entry.first.text != "fallthrough");
        let late = options.filter(|entry| !entry.is_option()).map(|entry| entry.first.span).next();
        late.map_or(Ok(hosts), |late| Err((late, LINE_TOO_LATE)))
    }

    fn last_line(&self) -> Option<usize> {
        self.entries.last().map(|entry| entry.rest.last().map_or(entry.first.line, |word| word.line))
    }

    fn take(&mut self, word: &'a Token) {
        match self.entries.last_mut() {
            Some(entry) if entry.first.line == word.line => entry.rest.push(word),
            _ => self.entries.push(Entry { first: word, rest: Vec::new() }),
        }
    }

    /// Returns true if the block has this option.
    pub(super) fn has(&self, option: &str) -> bool {
        self.entries.iter().any(|entry| entry.first.text == option)
    }

    /// Returns the first token of each line that the plugin ignores because it does not start with an IP address.
    pub(super) fn dropped(&self) -> impl Iterator<Item = &Token> {
        let lines = self.entries.iter().filter(|entry| !entry.is_option() && entry.address().is_none());
        lines.map(|entry| entry.first).filter(|first| !first.has_variable)
    }

    /// Returns each host name with its IP address and span.
    pub(super) fn names(&self) -> impl Iterator<Item = (String, IpAddr, Span)> {
        self.entries.iter().filter(|entry| !entry.is_option()).flat_map(Entry::names)
    }
}

impl Entry<'_> {
    pub(super) fn is_option(&self) -> bool {
        OPTIONS.contains(&self.first.text.as_str())
    }

    /// Returns the whitespace-separated fields of the line. A quoted token may contain several.
    fn words(&self) -> impl Iterator<Item = (&str, Span)> {
        let tokens = std::iter::once(self.first).chain(self.rest.iter().copied());
        tokens.flat_map(|token| token.text.split_whitespace().map(|word| (word, token.span)))
    }

    fn address(&self) -> Option<IpAddr> {
        self.words().next().and_then(|(word, _)| word.split('%').next()?.parse().ok())
    }

    /// Returns the host names of the line. The plugin ignores a line that does not start with an IP address.
    fn names(&self) -> Vec<(String, IpAddr, Span)> {
        let Some(address) = self.address() else { return Vec::new() };
        self.words().skip(1).map(|(word, span)| (super::qualified(word), address, span)).collect()
    }
}
