//! Finds plugins that run before `hosts` and may answer for the cluster's names instead.

use super::places::Places;
use super::{qualified, shown};
use crate::clients::coredns::Record;
use crate::clients::coredns::corefile::{Directive, ServerBlock, Token, Zone};
use crate::diagnostic::{Diagnostic, Diagnostics, code, say};

/// The query types that ask for an address.
const TYPES: [&str; 3] = ["ANY", "A", "AAAA"];

/// Warns about directives that match one of the names before `hosts` sees the query.
pub(super) fn look(block: &ServerBlock, places: &Places, records: &[Record]) -> Diagnostics {
    let mut found = Diagnostics::new();
    for directive in &block.directives {
        let takes = match directive.name.as_str() {
            "template" => template,
            "rewrite" => rewrite,
            _ => continue,
        };
        let fitting = records.iter().map(|record| qualified(&record.name)).find(|name| takes(directive, name));
        if let Some((name, first)) = fitting.zip(directive.tokens.first()) {
            let message = say!("CoreDNS asks this `{}` before `hosts`, and `{}` fits it", first.text, shown(&name));
            let warning = Diagnostic::warning(code::COREFILE_BEHAVIOUR, message);
            let help = "see that it does not answer the names of the cluster, or use `--strategy zone`";
            found.push(places.at(first.span, warning.help(help)));
        }
    }
    found
}

/// Returns true if `template CLASS TYPE [ZONE…]` matches. Without zones, it applies to the whole server block.
fn template(directive: &Directive, name: &str) -> bool {
    let line = directive.tokens.first().map(|first| first.line);
    let words = directive.tokens.iter().skip(1).take_while(|word| Some(word.line) == line && word.text != "{");
    let words: Vec<&Token> = words.collect();
    let is_asked = words.get(1).is_none_or(|kind| TYPES.contains(&kind.text.to_ascii_uppercase().as_str()));
    let mut zones = words.iter().skip(2).map(|zone| Zone::Domain(qualified(&zone.text))).peekable();
    is_asked && (zones.peek().is_none() || zones.any(|zone| zone.holds(name)))
}

/// Returns true if a prefix, suffix or substring rule matches. Regular expressions are not evaluated.
fn rewrite(directive: &Directive, name: &str) -> bool {
    let mut words = directive.tokens.iter().map(|token| token.text.as_str()).skip_while(|word| *word != "name").skip(1);
    let (Some(kind), Some(part)) = (words.next(), words.next()) else { return false };
    match kind {
        "prefix" => name.starts_with(part),
        "suffix" => name.ends_with(&qualified(part)),
        "substring" => name.contains(part),
        _ => false,
    }
}
