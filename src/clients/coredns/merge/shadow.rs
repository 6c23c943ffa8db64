//! Finds plugins that run before `hosts` and may answer for the cluster's names instead.

use super::source_map::SourceMap;
use super::{display_name, lowercase_fqdn};
use crate::clients::coredns::Record;
use crate::clients::coredns::corefile::{Directive, ServerBlock, Token, Zone};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The query types that ask for an address.
const ADDRESS_QUERY_TYPES: [&str; 3] = ["ANY", "A", "AAAA"];

/// Warns about directives that match an advertised DNS name before the `hosts` plugin sees the query.
pub(super) fn shadowing_warnings(block: &ServerBlock, source_map: &SourceMap, records: &[Record]) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    for directive in &block.directives {
        let matches_name = match directive.name.as_str() {
            "template" => template_matches,
            "rewrite" => rewrite_matches,
            _ => continue,
        };
        let shadowed =
            records.iter().map(|record| lowercase_fqdn(&record.name)).find(|name| matches_name(directive, name));
        if let Some((name, first)) = shadowed.zip(directive.tokens.first()) {
            let message =
                msg!("this `{}` directive runs before `hosts` and matches `{}`", first.text, display_name(&name));
            let warning = Diagnostic::warning(code::COREFILE_BEHAVIOUR, message);
            let help = "make sure that it does not answer for the RocketMQ names, or use `--strategy zone`";
            diagnostics.push(source_map.locate_diagnostic(first.span, warning.help(help)));
        }
    }
    diagnostics
}

/// Returns true if a directive `template CLASS TYPE [ZONE…]` matches address queries for `name`. A directive without
/// zones applies to the whole server block.
fn template_matches(directive: &Directive, name: &str) -> bool {
    let line = directive.tokens.first().map(|first| first.line);
    let tokens = directive.tokens.iter().skip(1).take_while(|token| Some(token.line) == line && token.text != "{");
    let arguments: Vec<&Token> = tokens.collect();
    let query_type = arguments.get(1);
    let is_address_query =
        query_type.is_none_or(|token| ADDRESS_QUERY_TYPES.contains(&token.text.to_ascii_uppercase().as_str()));
    let zones = arguments.get(2..).unwrap_or_default();
    let is_in_a_zone = || zones.iter().any(|zone| Zone::Domain(lowercase_fqdn(&zone.text)).contains(name));
    is_address_query && (zones.is_empty() || is_in_a_zone())
}

/// Returns true if a `rewrite` rule matches `name` by prefix, suffix or substring. Regular expressions are not
/// evaluated.
fn rewrite_matches(directive: &Directive, name: &str) -> bool {
    // The syntax is `rewrite [continue|stop] name MATCH_TYPE PATTERN REPLACEMENT`.
    let mut tokens =
        directive.tokens.iter().map(|token| token.text.as_str()).skip_while(|token| *token != "name").skip(1);
    let (Some(kind), Some(pattern)) = (tokens.next(), tokens.next()) else { return false };
    match kind {
        "prefix" => name.starts_with(pattern),
        "suffix" => name.ends_with(&lowercase_fqdn(pattern)),
        "substring" => name.contains(pattern),
        _ => false,
    }
}
