//! Plans the insertion of `rewrite` directives and of new server blocks.

use super::proof::Wanted;
use super::{Base, Plan, Strategy, stretch};
use crate::clients::coredns::corefile::{Corefile, Directive, ImportPlace, Key, ServerBlock, Zone};
use crate::clients::coredns::snippet::{forwarding, snippet};
use crate::diagnostic::{Diagnostic, Diagnostics, code, say};

/// Plans `rewrite` lines. They precede existing ones, because the first matching rule wins.
pub(super) fn rewrite<'a>(base: &Base<'a>) -> Result<Plan<'a>, Diagnostics> {
    if base.target.block.directives_of("kubernetes").next().is_none() {
        let message =
            "this server block has no `kubernetes`, so it does not know the Services to which names would lead";
        let help = "use `--strategy hosts`, or give the Corefile of the CoreDNS that answers for the Services";
        return Err(base.places.error(base.target.span(), code::STRATEGY_UNFIT, message, help));
    }
    let lines = snippet(base.cluster, Strategy::Rewrite, base.port())?.lines;
    let first = base.target.block.directives_of("rewrite").filter_map(|directive| directive.tokens.first());
    let own = first.filter(|token| !token.is_imported).map(|token| token.span.range().start).next();
    let (at, indent) = match own.and_then(|start| Some((start, stretch::indent(base.text, start)?))) {
        Some((start, indent)) => (stretch::line_start(base.text, start), indent.to_owned()),
        None => end(base)?,
    };
    let wanted = Wanted::Directives(base.target.number, lines.len());
    Ok(Plan { lines: base.markers.around(&lines, &indent, base.line_end), at, wanted })
}

/// Plans a server block that resolves the names.
pub(super) fn zone<'a>(base: &Base<'a>, found: &mut Diagnostics) -> Result<Plan<'a>, Diagnostics> {
    let (mut lines, bind) = (snippet(base.cluster, Strategy::Zone, base.port())?.lines, bind(base));
    if !bind.is_empty()
        && let Some(open) = lines.iter().position(|line| line.ends_with('{'))
    {
        lines.insert(open + 1, format!("    bind {bind}"));
    }
    server_block(base, &lines, found)
}

/// Plans a server block that forwards the names to CoreDNS, like the block for the cluster domain.
pub(super) fn forward<'a>(base: &Base<'a>, found: &mut Diagnostics) -> Result<Plan<'a>, Diagnostics> {
    let domain = super::qualified(&base.cluster.cluster_domain);
    let is_of_cluster =
        |block: &&ServerBlock| block.keys.iter().any(|key| matches!(&key.zone, Zone::Domain(zone) if *zone == domain));
    let block = base.corefile.blocks.iter().find(is_of_cluster);
    let servers: Vec<String> =
        block.iter().flat_map(|block| block.directives_of("forward")).flat_map(arguments).skip(1).collect();
    if servers.is_empty() {
        let message = say!(
            "no server block forwards the names of `{}`, so this is not the Corefile of NodeLocal DNSCache",
            base.cluster.cluster_domain
        );
        let help = "give its ConfigMap, often node-local-dns or nodelocaldns";
        return Err(base.places.error(base.target.span(), code::STRATEGY_UNFIT, message, help));
    }
    let lines = forwarding(base.cluster, base.port(), &bind(base), &servers.join(" "))?;
    server_block(base, &lines, found)
}

/// Plans a server block at the end of the file.
fn server_block<'a>(base: &Base<'a>, lines: &[String], found: &mut Diagnostics) -> Result<Plan<'a>, Diagnostics> {
    if base.target.block.open.is_none() {
        let message = "this server block has no braces, so no other can follow it";
        let help = "put `{` behind its zone and `}` at the end";
        return Err(base.places.error(base.target.span(), code::STRATEGY_UNFIT, message, help));
    }
    let keys = Corefile::parse(&lines.join("\n")).map(|own| own.blocks).unwrap_or_default();
    let keys: Vec<&Key> = keys.iter().flat_map(|block| &block.keys).collect();
    refuse_same(base, &keys)?;
    for import in base.corefile.imports.iter().filter(|import| import.place == ImportPlace::Top) {
        let message = say!(
            "`import {}` may bring a server block for the same zone: CoreDNS would not start then",
            import.pattern
        );
        let warning = Diagnostic::warning(code::COREFILE_UNSEEN, message);
        let help = "look into the ConfigMap that it reads, often coredns-custom";
        found.push(base.places.at(import.span, warning.help(help)));
    }
    let lines = base.markers.around(lines, "", base.line_end);
    Ok(Plan { lines, at: base.text.len(), wanted: Wanted::Block })
}

/// Rejects a second server block for the same zone and port, with which CoreDNS does not start.
fn refuse_same(base: &Base<'_>, own: &[&Key]) -> Result<(), Diagnostics> {
    let is_same = |key: &&Key| {
        own.iter().any(|own| own.zone == key.zone && own.port == key.port && own.transport == key.transport)
    };
    let Some(same) = base.corefile.blocks.iter().flat_map(|block| &block.keys).find(is_same) else { return Ok(()) };
    let message = say!("a server block for `{}` is there already, and it is not ours", same.token.text);
    let help = "use `--strategy hosts`, which puts the lines into it";
    Err(base.places.error(same.token.span, code::STRATEGY_UNFIT, message, help))
}

/// Returns the `bind` addresses of the target server block. A new block must listen on the same ones.
fn bind(base: &Base<'_>) -> String {
    base.target.block.directives_of("bind").flat_map(arguments).collect::<Vec<_>>().join(" ")
}

/// Returns the arguments of a directive, up to its opening brace.
fn arguments(directive: &Directive) -> Vec<String> {
    directive.tokens.iter().skip(1).map(|token| token.text.clone()).take_while(|word| word != "{").collect()
}

/// Returns the offset and indentation for appending a directive to the target server block.
pub(super) fn end(base: &Base<'_>) -> Result<(usize, String), Diagnostics> {
    let block = base.target.block;
    let firsts = block.directives.iter().filter_map(|directive| directive.tokens.first());
    let mut own = firsts.filter(|token| !token.is_imported);
    let indent = own.find_map(|token| stretch::indent(base.text, token.span.range().start)).unwrap_or("    ");
    let Some(open) = &block.open else { return Ok((base.text.len(), indent.to_owned())) };
    let Some(close) = block.close.as_ref().filter(|close| !close.is_imported) else {
        let message = "this server block is not closed: CoreDNS takes the brace of a directive for its own";
        return Err(base.places.error(open.span, code::COREFILE_SYNTAX, message, "add the `}` that is missing"));
    };
    let start = close.span.range().start;
    if stretch::indent(base.text, start).is_none() {
        let message = "the `}` of this server block stands behind other words";
        return Err(base.places.error(close.span, code::COREFILE_SYNTAX, message, "put it on a line of its own"));
    }
    Ok((stretch::line_start(base.text, start), indent.to_owned()))
}
