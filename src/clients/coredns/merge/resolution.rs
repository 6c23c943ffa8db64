//! Verifies that the cluster's names resolve in the merged Corefile.

use std::collections::BTreeSet;

use super::query::{Obstacle, Resolver};
use super::{MergeContext, display_name};
use crate::clients::coredns::corefile::{Corefile, ImportPlace};
use crate::diagnostic::source::Span;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// The limit for the number of names times the Corefile's bytes, which bounds the time for all queries.
const MAX_WORK: usize = 16 << 20;

const HELP: &str = "make sure that it does not answer for the RocketMQ names, or use `--strategy zone`";

/// Reports each directive that is the first to keep a name from resolving, or whose effect is unknown.
pub(super) fn check(context: &MergeContext<'_>, merged: &str) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    let corefile = Corefile::parse(merged).unwrap_or_default();
    let Some(block) = corefile.blocks.get(context.target.index) else { return diagnostics };
    let resolver = Resolver::new(block, &context.access.release.namespace);
    let inserted_at = merged.bytes().zip(context.text.bytes()).take_while(|(new, old)| new == old).count();
    let checked = (MAX_WORK / merged.len().max(1)).min(context.records.len());
    let mut reported = BTreeSet::new();
    for record in context.records.iter().take(checked) {
        let Err(Obstacle { directive, is_certain }) = resolver.resolve(record) else { continue };
        let range = directive.span().range();
        if !reported.insert(range.start) {
            continue;
        }
        let name = display_name(&record.name);
        let message = if is_certain {
            msg!("this `{}` directive keeps `{}` from resolving to its server", directive.name, name)
        } else {
            msg!("`rmq` cannot tell whether this `{}` directive lets every client resolve `{}`", directive.name, name)
        };
        let shift = if range.start >= inserted_at { merged.len() - context.text.len() } else { 0 };
        let span = Span::new(range.start.saturating_sub(shift), range.end.saturating_sub(shift));
        let mut warning = Diagnostic::warning(code::COREFILE_BEHAVIOUR, message).help(HELP);
        if directive.name == "kubernetes" && !resolver.serves_cluster_domain(&context.access.cluster_domain) {
            let note = msg!(
                "it does not serve `{}`, so the addresses in the manifests do not resolve either",
                context.access.cluster_domain
            );
            warning =
                warning.note(note).help("set `dns.clusterDomain` to the zone of this directive, and render again");
        }
        diagnostics.push(context.source_map.locate_diagnostic(span, warning));
    }
    if checked < context.records.len() {
        let info = Diagnostic::info(code::COREFILE_UNSEEN, msg!("only the first {} names were verified", checked));
        diagnostics.push(info.help("use `--strategy zone`, which no other directive affects"));
    }
    for import in
        context.corefile.imports.iter().filter(|import| import.place == ImportPlace::Block(context.target.index))
    {
        let message =
            msg!("`import {}` may add directives that keep the RocketMQ names from resolving", import.pattern);
        let info = Diagnostic::info(code::COREFILE_UNSEEN, message).help(HELP);
        diagnostics.push(context.source_map.locate_diagnostic(import.span, info));
    }
    diagnostics
}
