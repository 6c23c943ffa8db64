//! Finds existing Corefile lines that already resolve one of the cluster's names.

use std::net::IpAddr;

use super::hosts::Hosts;
use super::places::Places;
use crate::clients::coredns::Record;
use crate::clients::coredns::corefile::{Directive, ServerBlock};
use crate::diagnostic::source::Span;
use crate::diagnostic::{Diagnostic, Diagnostics, code, say};

/// Returns an error for each line that resolves a name differently, and an info for each redundant line.
pub(super) fn check(block: &ServerBlock, places: &Places, records: &[Record]) -> Diagnostics {
    let mut found = Diagnostics::new();
    for directive in block.directives_of("hosts") {
        let Ok(hosts) = Hosts::read(directive) else { continue };
        for (name, address, span) in hosts.names() {
            for record in records.iter().filter(|record| super::qualified(&record.name) == name) {
                let is_same = Some(address) == record.address.map(IpAddr::V4);
                found.push(conflict(places, span, record, &address.to_string(), is_same));
            }
        }
    }
    for directive in block.directives_of("rewrite") {
        let Some((name, to, span)) = rewritten(directive) else { continue };
        for record in records.iter().filter(|record| super::qualified(&record.name) == name) {
            found.push(conflict(places, span, record, &to, to == super::qualified(&record.service)));
        }
    }
    found
}

fn conflict(places: &Places, span: Span, record: &Record, to: &str, is_same: bool) -> Diagnostic {
    let name = &record.name;
    if is_same {
        let message = say!("a line that is not of this cluster leads `{}` to the same place already", name);
        let info = Diagnostic::info(code::NAME_TAKEN, message);
        return places
            .at(span, info.help("it stays as it is; take it out, so that only the marked lines have to be kept"));
    }
    let message = say!("another line leads `{}` to {}", name, to);
    let error = Diagnostic::error(code::NAME_TAKEN, message);
    places.at(span, error.help("take the line out, or give the cluster another name or `external.domain`"))
}

/// Returns the source name, the target name and the span of the source name for an exact `rewrite` rule.
fn rewritten(directive: &Directive) -> Option<(String, String, Span)> {
    let mut words = directive.tokens.iter().skip_while(|token| token.text != "name").skip(1);
    let mut from = words.next()?;
    match from.text.as_str() {
        "exact" => from = words.next()?,
        "prefix" | "suffix" | "substring" | "regex" => return None,
        _ => {}
    }
    Some((super::qualified(&from.text), super::qualified(&words.next()?.text), from.span))
}
