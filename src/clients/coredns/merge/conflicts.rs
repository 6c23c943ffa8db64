//! Finds existing Corefile lines that already resolve one of the cluster's names.

use std::net::IpAddr;

use super::hosts::Hosts;
use super::source_map::SourceMap;
use crate::clients::coredns::Record;
use crate::clients::coredns::corefile::{Directive, ServerBlock};
use crate::diagnostic::source::Span;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// Checks the lines that already resolve a name in `records`. A different target is an error. The same target is an
/// info finding, because the line is redundant.
pub(super) fn check_name_conflicts(block: &ServerBlock, source_map: &SourceMap, records: &[Record]) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    for directive in block.directives_of("hosts") {
        // The entries of a malformed `hosts` block cannot be determined, so they are not checked.
        let Ok(hosts) = Hosts::parse(directive) else { continue };
        for (name, address, span) in hosts.names() {
            for record in records.iter().filter(|record| super::lowercase_fqdn(&record.name) == name) {
                let is_redundant = Some(address) == record.address.map(IpAddr::V4);
                diagnostics.push(conflict_diagnostic(source_map, span, record, &address.to_string(), is_redundant));
            }
        }
    }
    for directive in block.directives_of("rewrite") {
        let Some((name, target, span)) = parse_exact_rewrite(directive) else { continue };
        for record in records.iter().filter(|record| super::lowercase_fqdn(&record.name) == name) {
            let is_redundant = target == super::lowercase_fqdn(&record.service);
            diagnostics.push(conflict_diagnostic(source_map, span, record, &target, is_redundant));
        }
    }
    diagnostics
}

/// Reports that an existing entry resolves the record's name to `target`. The severity is info if `is_redundant` is
/// true, and error otherwise.
fn conflict_diagnostic(
    source_map: &SourceMap,
    span: Span,
    record: &Record,
    target: &str,
    is_redundant: bool,
) -> Diagnostic {
    let name = &record.name;
    if is_redundant {
        let message =
            msg!("an existing entry outside this cluster's markers already resolves `{}` to the same target", name);
        let info = Diagnostic::info(code::NAME_TAKEN, message);
        return source_map.locate_diagnostic(
            span,
            info.help("remove the redundant entry; rmq updates only the lines between its markers"),
        );
    }
    let message = msg!("an existing entry already resolves `{}` to {}", name, target);
    let error = Diagnostic::error(code::NAME_TAKEN, message);
    source_map
        .locate_diagnostic(span, error.help("remove the entry, or use a different release name or `external.domain`"))
}

/// Parses a `rewrite` rule that matches a name exactly. Returns `(source name, target name, span of the source name)`.
fn parse_exact_rewrite(directive: &Directive) -> Option<(String, String, Span)> {
    // The syntax is `rewrite [continue|stop] name [MATCH_TYPE] FROM TO`.
    let mut tokens = directive.tokens.iter().skip_while(|token| token.text != "name").skip(1);
    let mut from = tokens.next()?;
    match from.text.as_str() {
        "exact" => from = tokens.next()?,
        "prefix" | "suffix" | "substring" | "regex" => return None,
        // Without a match type, the rule is exact and `from` is already the name.
        _ => {}
    }
    let to = tokens.next()?;
    Some((super::lowercase_fqdn(&from.text), super::lowercase_fqdn(&to.text), from.span))
}
