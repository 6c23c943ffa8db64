//! Finds the server block that receives the queries for the cluster's names.

use std::collections::BTreeSet;

use super::places::Places;
use super::shown;
use crate::clients::coredns::corefile::{Corefile, Key, ServerBlock, Zone};
use crate::diagnostic::source::Span;
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, code, say};

/// The server block that receives the queries, with its index and port.
#[derive(Clone, Copy, Debug)]
pub(super) struct AskedBlock<'a> {
    pub(super) number: usize,
    pub(super) block: &'a ServerBlock,
    pub(super) port: &'a str,
}

impl AskedBlock<'_> {
    /// Returns the span of the block's first key.
    pub(super) fn span(&self) -> Span {
        self.block.keys.first().map_or(Span::new(0, 0), |key| key.token.span)
    }
}

/// Finds the server block for `names`, which must be lower-case with a trailing dot.
///
/// # Diagnostics
///
/// RMQ033 if there is none or more than one; RMQ034 if it depends on an environment variable.
pub(super) fn find<'a>(
    corefile: &'a Corefile,
    places: &Places,
    names: &[String],
    port: Option<u16>,
) -> Result<AskedBlock<'a>, Diagnostics> {
    if let Some(key) = keys(corefile).find(|key| key.token.has_variable) {
        return Err(super::unseen_key(places, key.token.span));
    }
    let port = port.map_or_else(|| asked_port(corefile, places, names), |port| Ok(port.to_string()))?;
    let mut found: Option<(usize, &ServerBlock, &Key)> = None;
    for name in names {
        let answering = answering(corefile, name, &port);
        let (number, block, key) = match answering.as_slice() {
            [one] => *one,
            [] => return Err(unanswered(corefile, places, name, &port)),
            several => return Err(several_answer(places, name, several)),
        };
        match found {
            Some((other, _, first)) if other != number => return Err(split(places, first, key)),
            _ => found = Some((number, block, key)),
        }
    }
    match found {
        Some((number, block, key)) => Ok(AskedBlock { number, block, port: &key.port }),
        None => Err(unanswered(corefile, places, ".", &port)),
    }
}

type Answering<'a> = (usize, &'a ServerBlock, &'a Key);

/// Returns the server blocks with the longest zone that contains a name.
fn answering<'a>(corefile: &'a Corefile, name: &str, port: &str) -> Vec<Answering<'a>> {
    let mut all: Vec<Answering<'a>> = Vec::new();
    for (number, block) in corefile.blocks.iter().enumerate() {
        let keys = block.keys.iter().filter(|key| is_asked(key) && key.port == port && key.zone.holds(name));
        all.extend(keys.map(|key| (number, block, key)));
    }
    let longest = all.iter().map(|(.., key)| length(&key.zone)).max();
    all.retain(|(.., key)| Some(length(&key.zone)) == longest);
    all
}

fn keys(corefile: &Corefile) -> impl Iterator<Item = &Key> {
    corefile.blocks.iter().flat_map(|block| &block.keys)
}

fn length(zone: &Zone) -> usize {
    match zone {
        Zone::Domain(name) => name.len(),
        Zone::Reverse(_) => 0,
    }
}

/// Pods send their queries over plain DNS.
fn is_asked(key: &Key) -> bool {
    key.transport == "dns"
}

/// Returns the port that Pods query: the only candidate, or else the only one with the `kubernetes` plugin.
fn asked_port(corefile: &Corefile, places: &Places, names: &[String]) -> Result<String, Diagnostics> {
    let is_near = |key: &&Key| is_asked(key) && names.iter().any(|name| key.zone.holds(name));
    let ports = |is_wanted: &dyn Fn(&ServerBlock) -> bool| {
        let blocks = corefile.blocks.iter().filter(|block| is_wanted(block));
        let mut ports = BTreeSet::new();
        ports.extend(blocks.flat_map(|block| &block.keys).filter(is_near).map(|key| key.port.as_str()));
        ports.into_iter().collect::<Vec<&str>>()
    };
    let knows_kubernetes = |block: &ServerBlock| block.directives_of("kubernetes").next().is_some();
    let all = ports(&|_| true);
    match (all.as_slice(), ports(&knows_kubernetes).as_slice()) {
        ([port], _) | (_, [port]) => Ok((*port).to_owned()),
        ([], _) => Err(unanswered(corefile, places, names.first().map_or(".", String::as_str), "53")),
        _ => {
            let near: Vec<&Key> = keys(corefile).filter(is_near).collect();
            let message = say!("the names are answered on several ports: {}", all.join(", "));
            let help = "say with `--port` on which one Pods ask: the targetPort of the Service of the cluster DNS";
            Err(listed(places, &near, message).help(help).into())
        }
    }
}

fn unanswered(corefile: &Corefile, places: &Places, name: &str, port: &str) -> Diagnostics {
    let all: Vec<&Key> = corefile.blocks.iter().filter_map(|block| block.keys.first()).collect();
    let (message, help) = match all.as_slice() {
        [] => ("there is no server block".into(), "give the Corefile that CoreDNS runs with"),
        _ => (
            say!("no server block answers `{}` on port {}", shown(name), port),
            "give the port of the Pods' queries with `--port`, or the Corefile that they reach",
        ),
    };
    listed(places, &all, message).help(help).into()
}

fn several_answer(places: &Places, name: &str, several: &[Answering<'_>]) -> Diagnostics {
    let message = say!("{} server blocks answer `{}` on one port", several.len(), shown(name));
    let help =
        "only `view` or `bind` tells them apart: put the lines of `rmq coredns hosts` into the right one yourself";
    listed(places, &several.iter().map(|(.., key)| *key).collect::<Vec<_>>(), message).help(help).into()
}

fn split(places: &Places, one: &Key, other: &Key) -> Diagnostics {
    let message = "the names are answered by two server blocks";
    let error = Diagnostic::error(code::SERVER_BLOCK_UNCLEAR, message);
    let error =
        places.at(one.token.span, error.help("take a domain that one server block answers as `external.domain`"));
    places.label(other.token.span, "and here", error).into()
}

/// Returns an error that points at each candidate.
fn listed(places: &Places, candidates: &[&Key], message: Sentence) -> Diagnostic {
    let mut spans = candidates.iter().map(|key| key.token.span);
    let first = spans.next().unwrap_or(Span::new(0, 0));
    let error = places.at(first, Diagnostic::error(code::SERVER_BLOCK_UNCLEAR, message));
    spans.take(8).fold(error, |error, span| places.label(span, "and here", error))
}
