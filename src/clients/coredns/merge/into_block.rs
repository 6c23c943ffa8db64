//! Plans the insertion of `rewrite` directives and of new server blocks.

use super::verify::ExpectedChange;
use super::{Insertion, MergeContext, Strategy, splice};
use crate::clients::coredns::corefile::{Corefile, Directive, ImportPlace, Key, ServerBlock, Zone};
use crate::clients::coredns::snippet::{forwarding_block, snippet};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// Plans the insertion of `rewrite` rules. They go before existing rules, because the first matching rule wins.
pub(super) fn plan_rewrite_rules<'a>(context: &MergeContext<'a>) -> Result<Insertion<'a>, Diagnostics> {
    if context.target.block.directives_of("kubernetes").next().is_none() {
        let message = "this server block has no `kubernetes` plugin, so it cannot resolve the Services that the \
             rewrite rules point to";
        let help = "use `--strategy hosts`, or pass the Corefile of the CoreDNS that resolves Services";
        return Err(context.source_map.error(context.target.span(), code::STRATEGY_UNFIT, message, help));
    }
    let lines = snippet(context.access, Strategy::Rewrite, context.port())?.lines;
    let rewrite_tokens = context.target.block.directives_of("rewrite").filter_map(|directive| directive.tokens.first());
    let first_rule_start =
        rewrite_tokens.filter(|token| !token.is_imported).map(|token| token.span.range().start).next();
    let first_rule_indent = first_rule_start.and_then(|start| splice::indent_before(context.text, start));
    let (offset, indent) = match first_rule_start.zip(first_rule_indent) {
        Some((start, indent)) => (splice::line_start(context.text, start), indent.to_owned()),
        None => append_position(context)?,
    };
    let expected = ExpectedChange::Directives(context.target.index, lines.len());
    Ok(Insertion { lines: context.markers.around(&lines, &indent, context.line_end), offset, expected })
}

/// Plans the insertion of a server block that resolves the cluster's advertised DNS names.
pub(super) fn plan_zone_block<'a>(
    context: &MergeContext<'a>,
    diagnostics: &mut Diagnostics,
) -> Result<Insertion<'a>, Diagnostics> {
    let mut lines = snippet(context.access, Strategy::Zone, context.port())?.lines;
    // The new block must listen on the same addresses as the existing one.
    let bind = bind_addresses(context);
    if !bind.is_empty()
        && let Some(open) = lines.iter().position(|line| line.ends_with('{'))
    {
        lines.insert(open + 1, format!("    bind {bind}"));
    }
    plan_server_block(context, &lines, diagnostics)
}

/// Plans the insertion of a server block that makes `NodeLocal DNSCache` forward the advertised names to CoreDNS.
pub(super) fn plan_forwarding_block<'a>(
    context: &MergeContext<'a>,
    diagnostics: &mut Diagnostics,
) -> Result<Insertion<'a>, Diagnostics> {
    let domain = super::lowercase_fqdn(&context.access.cluster_domain);
    let serves_cluster_domain =
        |block: &&ServerBlock| block.keys.iter().any(|key| matches!(&key.zone, Zone::Domain(zone) if *zone == domain));
    let block = context.corefile.blocks.iter().find(serves_cluster_domain);
    // The first argument of `forward` is the zone. The others are the upstream servers.
    let servers: Vec<String> =
        block.iter().flat_map(|block| block.directives_of("forward")).flat_map(directive_arguments).skip(1).collect();
    if servers.is_empty() {
        let message = msg!(
            "this is not a NodeLocal DNSCache Corefile: no server block forwards `{}`",
            context.access.cluster_domain
        );
        let help = "pass the NodeLocal DNSCache ConfigMap, usually node-local-dns or nodelocaldns";
        return Err(context.source_map.error(context.target.span(), code::STRATEGY_UNFIT, message, help));
    }
    let lines = forwarding_block(context.access, context.port(), &bind_addresses(context), &servers.join(" "))?;
    plan_server_block(context, &lines, diagnostics)
}

/// Plans the insertion of a server block at the end of the Corefile.
fn plan_server_block<'a>(
    context: &MergeContext<'a>,
    lines: &[String],
    diagnostics: &mut Diagnostics,
) -> Result<Insertion<'a>, Diagnostics> {
    if context.target.block.open.is_none() {
        let message = "this server block has no braces, so no server block can be added after it";
        let help = "add `{` after the zone and `}` at the end of the block";
        return Err(context.source_map.error(context.target.span(), code::STRATEGY_UNFIT, message, help));
    }
    let new_blocks = Corefile::parse(&lines.join("\n")).map_or_default(|parsed| parsed.blocks);
    let keys: Vec<&Key> = new_blocks.iter().flat_map(|block| &block.keys).collect();
    reject_duplicate_zone(context, &keys)?;
    for import in context.corefile.imports.iter().filter(|import| import.place == ImportPlace::Top) {
        let message = msg!(
            "`import {}` may define a server block for the same zone, in which case CoreDNS fails to start",
            import.pattern
        );
        let warning = Diagnostic::warning(code::COREFILE_UNSEEN, message);
        let help = "check the imported ConfigMap, usually coredns-custom";
        diagnostics.push(context.source_map.locate_diagnostic(import.span, warning.help(help)));
    }
    let lines = context.markers.around(lines, "", context.line_end);
    Ok(Insertion { lines, offset: context.text.len(), expected: ExpectedChange::Block })
}

/// Fails if an existing server block has the same zone and port as one of `new_keys`. CoreDNS does not start with such
/// a duplicate.
fn reject_duplicate_zone(context: &MergeContext<'_>, new_keys: &[&Key]) -> Result<(), Diagnostics> {
    let is_same = |key: &&Key| {
        new_keys.iter().any(|new| new.zone == key.zone && new.port == key.port && new.transport == key.transport)
    };
    let Some(same) = context.corefile.blocks.iter().flat_map(|block| &block.keys).find(is_same) else { return Ok(()) };
    let message = msg!("a server block for `{}` already exists outside this cluster's markers", same.token.text);
    let help = "use `--strategy hosts` to add the entries to that block";
    Err(context.source_map.error(same.token.span, code::STRATEGY_UNFIT, message, help))
}

/// Returns the `bind` addresses of the target server block. A new block must listen on the same ones.
fn bind_addresses(context: &MergeContext<'_>) -> String {
    context.target.block.directives_of("bind").flat_map(directive_arguments).collect::<Vec<_>>().join(" ")
}

/// Returns the arguments of a directive, up to its opening brace.
fn directive_arguments(directive: &Directive) -> Vec<String> {
    directive.tokens.iter().skip(1).map(|token| token.text.clone()).take_while(|argument| argument != "{").collect()
}

/// Returns the offset and indentation for appending a directive to the target server block.
pub(super) fn append_position(context: &MergeContext<'_>) -> Result<(usize, String), Diagnostics> {
    let block = context.target.block;
    let name_tokens = block.directives.iter().filter_map(|directive| directive.tokens.first());
    let mut unimported_names = name_tokens.filter(|token| !token.is_imported);
    let indent = unimported_names
        .find_map(|token| splice::indent_before(context.text, token.span.range().start))
        .unwrap_or("    ");
    // A server block without braces extends to the end of the file.
    let Some(open) = &block.open else { return Ok((context.text.len(), indent.to_owned())) };
    let Some(close) = block.close.as_ref().filter(|close| !close.is_imported) else {
        let message = "this server block is not closed: CoreDNS treats a directive's `}` as the end of the block";
        return Err(context.source_map.error(open.span, code::COREFILE_SYNTAX, message, "add the missing `}`"));
    };
    let start = close.span.range().start;
    if splice::indent_before(context.text, start).is_none() {
        let message = "the closing `}` of this server block is not on its own line";
        return Err(context.source_map.error(close.span, code::COREFILE_SYNTAX, message, "move it to its own line"));
    }
    Ok((splice::line_start(context.text, start), indent.to_owned()))
}
