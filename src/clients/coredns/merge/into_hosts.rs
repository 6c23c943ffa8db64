//! Plans the insertion of `hosts` entries, into the existing block or a new one.

use super::hosts::{self, Hosts, LayoutError};
use super::splice::{self, GENERATED_HOSTS_END, GENERATED_HOSTS_START};
use super::verify::ExpectedChange;
use super::{Insertion, MergeContext, Strategy, display_name, into_block, lowercase_fqdn};
use crate::clients::coredns::corefile::{Directive, ImportPlace, Zone};
use crate::clients::coredns::snippet;
use crate::diagnostic::source::Span;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The file that the `hosts` plugin reads by default. It lists only the names of the CoreDNS Pod.
const DEFAULT_HOSTS_FILE: &str = "/etc/hosts";
const OTHER_STRATEGIES_HELP: &str = "use `--strategy zone` or `--strategy rewrite`";

/// Plans the insertion of the cluster's entries into the target server block's `hosts` block, or into a new one.
pub(super) fn plan_insertion<'a>(
    context: &MergeContext<'a>,
    diagnostics: &mut Diagnostics,
) -> Result<Insertion<'a>, Diagnostics> {
    let lines = snippet(context.access, Strategy::Hosts, context.port())?.entries;
    let expected = ExpectedChange::Hosts(context.target.index, context.records);
    let mut hosts_directives = context.target.block.directives_of("hosts");
    match (hosts_directives.next(), hosts_directives.next()) {
        (Some(first), Some(second)) => Err(duplicate_hosts_error(context, first, second)),
        (Some(hosts), None) => {
            let (offset, indent) = insert_position(context, hosts, diagnostics)?;
            Ok(Insertion { lines: context.markers.around(&lines, &indent, context.line_end), offset, expected })
        }
        (None, _) => {
            reject_block_imports(context)?;
            let (offset, indent) = into_block::append_position(context)?;
            Ok(Insertion { lines: new_hosts_block(context, &lines, &indent), offset, expected })
        }
    }
}

/// Returns a new `hosts` block that contains `lines`, between the cluster's marker comments.
fn new_hosts_block(context: &MergeContext<'_>, lines: &[String], indent: &str) -> String {
    let step = if indent.is_empty() { "    " } else { indent };
    let body_indent = format!("{indent}{step}");
    let [ttl, fallthrough, closing_brace] = GENERATED_HOSTS_END;
    let line = |indent: &str, text: &str| format!("{indent}{text}{}", context.line_end);
    line(indent, GENERATED_HOSTS_START)
        + &context.markers.around(lines, &body_indent, context.line_end)
        + &line(&body_indent, ttl)
        + &line(&body_indent, fallthrough)
        + &line(indent, closing_brace)
}

/// Returns the offset and indentation for new entries in an existing `hosts` block.
///
/// Fails if entries cannot be added to the block safely. Adds warnings about the block to `diagnostics`.
fn insert_position(
    context: &MergeContext<'_>,
    directive: &Directive,
    diagnostics: &mut Diagnostics,
) -> Result<(usize, String), Diagnostics> {
    let directive_span = directive.span();
    if directive.tokens.iter().any(|token| token.is_imported) {
        let message = "this server block imports `hosts` from a snippet, which other blocks may import too";
        return Err(context.source_map.error(
            directive_span,
            code::HOSTS_UNFIT,
            message,
            "move the `hosts` block into the server block",
        ));
    }
    reject_nested_import(context, directive_span)?;
    let hosts = Hosts::parse(directive).map_err(|(span, error)| layout_error(context, span, error))?;
    if let Some(file) = hosts.file.filter(|file| file.text != DEFAULT_HOSTS_FILE || file.has_variable) {
        let message = msg!(
            "`hosts` reads {}, which rmq cannot check: a name that is also in that file would get two answers",
            file.text
        );
        return Err(context.source_map.error(file.span, code::COREFILE_UNSEEN, message, OTHER_STRATEGIES_HELP));
    }
    check_zones(context, &hosts)?;
    let Some((open, close)) = hosts.braces else {
        let message = "this `hosts` directive has no block, so every name that is not in its file gets SERVFAIL";
        return Err(context.source_map.error(
            directive_span,
            code::HOSTS_UNFIT,
            message,
            "add a block, on three lines: `hosts {`, `fallthrough`, `}`",
        ));
    };
    diagnostics.extend(hosts_block_warnings(context, &hosts, directive_span));
    // New entries go before the first option, or else before the closing brace. That token must start its own line.
    let anchor = hosts.entries.iter().find(|entry| entry.is_option()).map_or(close, |entry| entry.first);
    let anchor_start = anchor.span.range().start;
    let indent = match splice::indent_before(context.text, anchor_start) {
        Some(indent) if anchor.line > open.line => indent,
        _ => return Err(layout_error(context, anchor.span, hosts::MISPLACED_BRACE)),
    };
    let entry_indent = match hosts.entries.first() {
        Some(entry) => splice::indent_before(context.text, entry.first.span.range().start).unwrap_or(indent).to_owned(),
        None => format!("{indent}{}", if indent.is_empty() { "    " } else { indent }),
    };
    Ok((splice::line_start(context.text, anchor_start), entry_indent))
}

/// Reports pitfalls in an existing `hosts` block: no `fallthrough`, lines that CoreDNS ignores, and `no_reverse`.
fn hosts_block_warnings(context: &MergeContext<'_>, hosts: &Hosts<'_>, directive_span: Span) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    if !hosts.has_option("fallthrough") {
        let message = "the existing `hosts` block has no `fallthrough`: every name that it does not list gets SERVFAIL";
        let warning = Diagnostic::warning(code::COREFILE_BEHAVIOUR, message);
        diagnostics.push(
            context
                .source_map
                .locate_diagnostic(directive_span, warning.help("add `fallthrough` as the last line of the block")),
        );
    }
    for token in hosts.ignored_lines() {
        let message = msg!("CoreDNS silently ignores this `hosts` line: `{}` is not an IP address", token.text);
        let warning = Diagnostic::warning(code::COREFILE_BEHAVIOUR, message);
        diagnostics.push(
            context
                .source_map
                .locate_diagnostic(token.span, warning.help("start comments with `#` and entries with an IP address")),
        );
    }
    if hosts.has_option("no_reverse") {
        let message = "this `hosts` block has `no_reverse`: reverse lookups do not return these names";
        let info = Diagnostic::info(code::COREFILE_BEHAVIOUR, message);
        diagnostics.push(context.source_map.locate_diagnostic(
            directive_span,
            info.help("no change is needed: RocketMQ does not need reverse lookups"),
        ));
    }
    diagnostics
}

/// Fails if an advertised DNS name is outside the zones of the `hosts` plugin. The plugin would silently ignore it.
fn check_zones(context: &MergeContext<'_>, hosts: &Hosts<'_>) -> Result<(), Diagnostics> {
    // Without zones of its own, the plugin serves all zones of the server block.
    let Some(first) = hosts.zones.first() else { return Ok(()) };
    let zones: Vec<Zone> = hosts.zones.iter().map(|zone| Zone::Domain(lowercase_fqdn(&zone.text))).collect();
    let is_outside = |name: &String| !zones.iter().any(|zone| zone.contains(name));
    let Some(name) = context.records.iter().map(|record| lowercase_fqdn(&record.name)).find(is_outside) else {
        return Ok(());
    };
    let message =
        msg!("this `hosts` block serves only its listed zones and would silently ignore `{}`", display_name(&name));
    Err(context.source_map.error(first.span, code::HOSTS_UNFIT, message, OTHER_STRATEGIES_HELP))
}

/// Fails if the target server block imports files. They may contain a `hosts` block, and CoreDNS rejects a second one.
fn reject_block_imports(context: &MergeContext<'_>) -> Result<(), Diagnostics> {
    let level = ImportPlace::Block(context.target.index);
    let Some(import) = context.corefile.imports.iter().find(|import| import.place == level) else { return Ok(()) };
    let message =
        msg!("`import {}` may add another `hosts` block, and CoreDNS fails to start with two", import.pattern);
    Err(context.source_map.error(import.span, code::COREFILE_UNSEEN, message, OTHER_STRATEGIES_HELP))
}

/// Fails if the `hosts` directive at `directive_span` imports files, because `rmq` cannot check their entries.
fn reject_nested_import(context: &MergeContext<'_>, directive_span: Span) -> Result<(), Diagnostics> {
    let in_directive = ImportPlace::Directive(context.target.index);
    let starts = context.target.block.directives.iter().map(|directive| directive.span().start);
    let next_directive_start = starts.filter(|start| *start > directive_span.start).min().unwrap_or(u32::MAX);
    let is_in_hosts = |span: Span| span.start > directive_span.start && span.start < next_directive_start;
    let imports = &context.corefile.imports;
    let nested = imports.iter().find(|import| import.place == in_directive && is_in_hosts(import.span));
    let Some(import) = nested else { return Ok(()) };
    let message = msg!("`import {}` adds `hosts` entries that rmq cannot check", import.pattern);
    Err(context.source_map.error(import.span, code::COREFILE_UNSEEN, message, OTHER_STRATEGIES_HELP))
}

fn layout_error(context: &MergeContext<'_>, span: Span, (message, help): LayoutError) -> Diagnostics {
    context.source_map.error(span, code::HOSTS_UNFIT, message, help)
}

fn duplicate_hosts_error(context: &MergeContext<'_>, first: &Directive, second: &Directive) -> Diagnostics {
    let message = "duplicate `hosts` in this server block: CoreDNS fails to start";
    let error = Diagnostic::error(code::HOSTS_UNFIT, message).help("merge the two blocks");
    let error = context.source_map.locate_diagnostic(second.span(), error);
    context.source_map.add_label(first.span(), "first defined here", error).into()
}
