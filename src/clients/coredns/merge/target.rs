//! Finds the server block that receives the queries for the cluster's names.

use std::collections::BTreeSet;

use super::display_name;
use super::source_map::SourceMap;
use crate::clients::coredns::corefile::{Corefile, Key, ServerBlock, Zone};
use crate::diagnostic::source::Span;
use crate::diagnostic::{Diagnostic, Diagnostics, Message, code, msg};

/// The server block that receives queries for the advertised DNS names, with its index and port.
#[derive(Clone, Copy, Debug)]
pub(super) struct TargetBlock<'a> {
    pub(super) index: usize,
    pub(super) block: &'a ServerBlock,
    pub(super) port: &'a str,
}

impl TargetBlock<'_> {
    /// Returns the span of the block's first key.
    pub(super) fn span(&self) -> Span {
        self.block.keys.first().map_or(Span::new(0, 0), |key| key.token.span)
    }
}

/// Finds the server block for `names`, which must be lower-case with a trailing dot. One block must serve them all.
/// `port` defaults to the port that Pods query.
///
/// # Diagnostics
///
/// RMQ033 if no server block or more than one matches; RMQ034 if a block's key contains an environment variable.
pub(super) fn find_block<'a>(
    corefile: &'a Corefile,
    source_map: &SourceMap,
    names: &[String],
    port: Option<u16>,
) -> Result<TargetBlock<'a>, Diagnostics> {
    if let Some(key) = server_block_keys(corefile).find(|key| key.token.has_variable) {
        return Err(super::variable_key_error(source_map, key.token.span));
    }
    let port = match port {
        Some(port) => port.to_string(),
        None => queried_port(corefile, source_map, names)?,
    };
    let mut target: Option<(usize, &ServerBlock, &Key)> = None;
    for name in names {
        let matching = best_matching_blocks(corefile, name, &port);
        let (index, block, key) = match matching.as_slice() {
            [only] => *only,
            [] => return Err(no_block_error(corefile, source_map, name, &port)),
            candidates => return Err(ambiguous_error(source_map, name, candidates)),
        };
        match target {
            Some((previous_index, _, previous_key)) if previous_index != index => {
                return Err(multiple_blocks_error(source_map, previous_key, key));
            }
            _ => target = Some((index, block, key)),
        }
    }
    match target {
        Some((index, block, key)) => Ok(TargetBlock { index, block, port: &key.port }),
        None => Err(no_block_error(corefile, source_map, ".", &port)),
    }
}

/// A server block's index, the block, and the block's matching key.
type CandidateBlock<'a> = (usize, &'a ServerBlock, &'a Key);

/// Returns the server blocks on `port` that match `name` most specifically: their matching zone is the longest.
fn best_matching_blocks<'a>(corefile: &'a Corefile, name: &str, port: &str) -> Vec<CandidateBlock<'a>> {
    let mut all: Vec<CandidateBlock<'a>> = Vec::new();
    for (index, block) in corefile.blocks.iter().enumerate() {
        let keys = block.keys.iter().filter(|key| is_plain_dns(key) && key.port == port && key.zone.contains(name));
        all.extend(keys.map(|key| (index, block, key)));
    }
    let longest = all.iter().map(|(.., key)| zone_name_length(&key.zone)).max();
    all.retain(|(.., key)| Some(zone_name_length(&key.zone)) == longest);
    all
}

fn server_block_keys(corefile: &Corefile) -> impl Iterator<Item = &Key> {
    corefile.blocks.iter().flat_map(|block| &block.keys)
}

fn zone_name_length(zone: &Zone) -> usize {
    match zone {
        Zone::Domain(name) => name.len(),
        Zone::Reverse(_) => 0,
    }
}

/// Returns true if the key serves plain DNS, the only transport that Pods use for their queries.
fn is_plain_dns(key: &Key) -> bool {
    key.transport == "dns"
}

/// Returns the port that Pods query, which is the only port that serves `names`. If several ports do, selects the only
/// one whose server block has the `kubernetes` plugin. Otherwise fails.
fn queried_port(corefile: &Corefile, source_map: &SourceMap, names: &[String]) -> Result<String, Diagnostics> {
    let serves_names = |key: &&Key| is_plain_dns(key) && names.iter().any(|name| key.zone.contains(name));
    let serving_ports = |include: &dyn Fn(&ServerBlock) -> bool| {
        let blocks = corefile.blocks.iter().filter(|block| include(block));
        let ports: BTreeSet<_> =
            blocks.flat_map(|block| &block.keys).filter(serves_names).map(|key| key.port.as_str()).collect();
        ports.into_iter().collect::<Vec<&str>>()
    };
    let has_kubernetes_plugin = |block: &ServerBlock| block.directives_of("kubernetes").next().is_some();
    let all_ports = serving_ports(&|_| true);
    let kubernetes_ports = serving_ports(&has_kubernetes_plugin);
    match (all_ports.as_slice(), kubernetes_ports.as_slice()) {
        ([port], _) | (_, [port]) => Ok((*port).to_owned()),
        ([], _) => Err(no_block_error(corefile, source_map, names.first().map_or(".", String::as_str), "53")),
        _ => {
            let serving: Vec<&Key> = server_block_keys(corefile).filter(serves_names).collect();
            let message = msg!("server blocks on several ports match the RocketMQ names: {}", all_ports.join(", "));
            let help = "set `--port` to the port that Pods query: the targetPort of the cluster DNS Service";
            Err(error_with_labels(source_map, &serving, message).help(help).into())
        }
    }
}

fn no_block_error(corefile: &Corefile, source_map: &SourceMap, name: &str, port: &str) -> Diagnostics {
    let first_keys: Vec<&Key> = corefile.blocks.iter().filter_map(|block| block.keys.first()).collect();
    let (message, help) = match first_keys.as_slice() {
        [] => ("the Corefile has no server block".into(), "pass the Corefile that CoreDNS uses"),
        _ => (
            msg!("no server block serves `{}` on port {}", display_name(name), port),
            "set `--port` to the port that Pods query, or pass the Corefile that serves their queries",
        ),
    };
    error_with_labels(source_map, &first_keys, message).help(help).into()
}

/// Returns the error for several server blocks that serve the same name on the same port.
fn ambiguous_error(source_map: &SourceMap, name: &str, candidates: &[CandidateBlock<'_>]) -> Diagnostics {
    let message = msg!("{} server blocks serve `{}` on the same port", candidates.len(), display_name(name));
    let help =
        "only `view` or `bind` distinguishes them: add the output of `rmq coredns hosts` to the right block manually";
    let keys: Vec<&Key> = candidates.iter().map(|(.., key)| *key).collect();
    error_with_labels(source_map, &keys, message).help(help).into()
}

/// Returns the error for advertised DNS names that are split across two server blocks.
fn multiple_blocks_error(source_map: &SourceMap, first: &Key, other: &Key) -> Diagnostics {
    let message = "the RocketMQ names are split across two server blocks";
    let error = Diagnostic::error(code::SERVER_BLOCK_UNCLEAR, message);
    let error = source_map.locate_diagnostic(
        first.token.span,
        error.help("set `external.domain` to a domain that a single server block serves"),
    );
    source_map.add_label(other.token.span, "and here", error).into()
}

/// Returns an error that points at the first candidate, with labels on at most eight more.
fn error_with_labels(source_map: &SourceMap, candidates: &[&Key], message: Message) -> Diagnostic {
    let mut spans = candidates.iter().map(|key| key.token.span);
    let first = spans.next().unwrap_or(Span::new(0, 0));
    let error = source_map.locate_diagnostic(first, Diagnostic::error(code::SERVER_BLOCK_UNCLEAR, message));
    spans.take(8).fold(error, |error, span| source_map.add_label(span, "and here", error))
}
