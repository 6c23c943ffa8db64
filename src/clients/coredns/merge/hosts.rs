//! Parses the `hosts` directive as the CoreDNS plugin does.

use std::net::IpAddr;

use crate::clients::coredns::corefile::{Directive, Token};
use crate::diagnostic::source::Span;

/// The configuration of the `hosts` plugin.
#[derive(Debug, Default)]
pub(super) struct Hosts<'a> {
    /// The hosts file to read in addition to the inline entries. Defaults to the Pod's /etc/hosts.
    pub(super) file: Option<&'a Token>,
    /// The zones to serve. Defaults to the zones of the server block.
    pub(super) zones: Vec<&'a Token>,
    /// The opening and closing braces.
    pub(super) braces: Option<(&'a Token, &'a Token)>,
    /// The lines inside the braces.
    pub(super) entries: Vec<Entry<'a>>,
}

/// One line inside the braces of a `hosts` directive: an address with host names, or an option.
#[derive(Debug)]
pub(super) struct Entry<'a> {
    /// The first token of the line: the IP address or the option name.
    pub(super) first: &'a Token,
    arguments: Vec<&'a Token>,
}

/// The error message and help text for a `hosts` block with misleading formatting. CoreDNS parses such a block
/// differently than a reader would expect.
pub(super) type LayoutError = (&'static str, &'static str);

pub(super) const MISPLACED_BRACE: LayoutError = (
    "CoreDNS misparses this `hosts` block: each entry and the closing `}` need their own line",
    "end the first line with `{`, and put `}` on its own line",
);
const ENTRY_AFTER_FALLTHROUGH: LayoutError =
    ("CoreDNS rejects `hosts` entries after `fallthrough`", "move `fallthrough` to the end of the block");
const TOKEN_AFTER_BLOCK: LayoutError =
    ("CoreDNS rejects text after the closing `}` of `hosts`", "move the text to a new line");

const HOSTS_PLUGIN_OPTIONS: [&str; 5] = ["ttl", "no_reverse", "reload", "fallthrough", "fallthrough_unsupported"];

impl<'a> Hosts<'a> {
    /// Parses `hosts [FILE [ZONE…]] [{ ENTRY… }]`.
    ///
    /// # Errors
    ///
    /// The span and description of a misleading layout.
    pub(super) fn parse(directive: &'a Directive) -> Result<Self, (Span, LayoutError)> {
        let mut tokens = directive.tokens.iter();
        let Some(mut last_header_token) = tokens.next() else { return Ok(Self::default()) };
        let mut hosts = Self::default();
        let mut tokens = tokens.peekable();
        while let Some(token) = tokens.next_if(|token| token.text != "{" && token.line == last_header_token.line) {
            match hosts.file {
                None => hosts.file = Some(token),
                Some(_) => hosts.zones.push(token),
            }
            last_header_token = token;
        }
        let Some(open) = tokens.next() else { return Ok(hosts) };
        if open.text != "{" || open.line != last_header_token.line {
            return Err((open.span, MISPLACED_BRACE));
        }
        let mut close = None;
        for token in tokens {
            if close.is_some() {
                return Err((token.span, TOKEN_AFTER_BLOCK));
            }
            match token.text.as_str() {
                "{" => return Err((token.span, MISPLACED_BRACE)),
                // The closing brace must not share a line with the last entry.
                "}" if hosts.last_line() == Some(token.line) => return Err((token.span, MISPLACED_BRACE)),
                "}" => close = Some(token),
                _ => hosts.push_token(token),
            }
        }
        hosts.braces = Some((open, close.unwrap_or(open)));
        let mut from_fallthrough = hosts.entries.iter().skip_while(|entry| entry.first.text != "fallthrough");
        if let Some(late_entry) = from_fallthrough.find(|entry| !entry.is_option()) {
            return Err((late_entry.first.span, ENTRY_AFTER_FALLTHROUGH));
        }
        Ok(hosts)
    }

    /// Returns the line number of the last token in `entries`.
    fn last_line(&self) -> Option<usize> {
        self.entries.last().map(|entry| entry.arguments.last().map_or(entry.first.line, |token| token.line))
    }

    /// Appends a token to the last entry if both are on the same line, and otherwise starts a new entry.
    fn push_token(&mut self, token: &'a Token) {
        match self.entries.last_mut() {
            Some(entry) if entry.first.line == token.line => entry.arguments.push(token),
            _ => self.entries.push(Entry { first: token, arguments: Vec::new() }),
        }
    }

    /// Returns true if the block has this option.
    pub(super) fn has_option(&self, option: &str) -> bool {
        self.entries.iter().any(|entry| entry.first.text == option)
    }

    /// Returns the first token of each ignored line. The plugin ignores entries that do not start with an IP address.
    /// A line that starts with an environment variable is not returned, because its value may be an address.
    pub(super) fn ignored_lines(&self) -> impl Iterator<Item = &Token> {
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
        HOSTS_PLUGIN_OPTIONS.contains(&self.first.text.as_str())
    }

    /// Returns the whitespace-separated fields of the line. A quoted token may contain several.
    fn fields(&self) -> impl Iterator<Item = (&str, Span)> {
        let tokens = std::iter::once(self.first).chain(self.arguments.iter().copied());
        tokens.flat_map(|token| token.text.split_whitespace().map(|field| (field, token.span)))
    }

    /// Parses the first field as an IP address, ignoring an IPv6 zone such as `%eth0`.
    fn address(&self) -> Option<IpAddr> {
        self.fields().next().and_then(|(field, _)| field.split('%').next()?.parse().ok())
    }

    /// Returns the host names of the line. The plugin ignores a line that does not start with an IP address.
    fn names(&self) -> Vec<(String, IpAddr, Span)> {
        let Some(address) = self.address() else { return Vec::new() };
        self.fields().skip(1).map(|(field, span)| (super::lowercase_fqdn(field), address, span)).collect()
    }
}
