//! Verifies a merged Corefile: CoreDNS must read the new lines as intended, and everything else as before.

use std::net::IpAddr;
use std::ops::Range;

use super::hosts::Hosts;
use crate::clients::coredns::Record;
use crate::clients::coredns::corefile::{Corefile, Token};

/// The expected effect of the inserted lines.
pub(super) enum Wanted<'a> {
    /// The server block with this index has exactly one `hosts` directive, which resolves these records.
    Hosts(usize, &'a [Record]),
    /// The server block with this index (first field) gains this many directives (second field).
    Directives(usize, usize),
    /// The Corefile gains one server block.
    Block,
}

/// Returns true if the lines in `inserted` have the expected effect and everything else parses as before.
pub(super) fn holds(before: &Corefile, text: &str, ours: &Range<usize>, wanted: &Wanted<'_>) -> bool {
    let Ok(after) = Corefile::parse(text) else { return false };
    let is_ours = |token: &Token| ours.contains(&token.span.range().start);
    if shape(&after, is_ours) != shape(before, |_| false) || after.imports.len() != before.imports.len() {
        return false;
    }
    match wanted {
        Wanted::Hosts(number, records) => {
            let Some(block) = after.blocks.get(*number) else { return false };
            let mut all = block.directives_of("hosts").map(Hosts::read);
            match (all.next(), all.next()) {
                (Some(Ok(hosts)), None) => records.iter().all(|record| has(&hosts, record)),
                _ => false,
            }
        }
        Wanted::Directives(number, count) => after.blocks.get(*number).is_some_and(|block| {
            let firsts = block.directives.iter().filter_map(|directive| directive.tokens.first());
            firsts.filter(|first| is_ours(first)).count() == *count
        }),
        Wanted::Block => after.blocks.len() == before.blocks.len() + 1,
    }
}

fn has(hosts: &Hosts<'_>, record: &Record) -> bool {
    let name = super::qualified(&record.name);
    hosts.names().any(|(found, address, _)| found == name && Some(address) == record.address.map(IpAddr::V4))
}

type Shape = Vec<(Vec<String>, Vec<Vec<String>>)>;

/// Returns the tokens of all server blocks, except the excluded ones.
fn shape(corefile: &Corefile, is_left_out: impl Fn(&Token) -> bool) -> Shape {
    let words = |tokens: &mut dyn Iterator<Item = &Token>| -> Vec<String> {
        tokens.filter(|token| !is_left_out(token)).map(|token| token.text.clone()).collect()
    };
    let blocks = corefile.blocks.iter().map(|block| {
        let directives = block.directives.iter().map(|directive| words(&mut directive.tokens.iter()));
        let directives: Vec<_> = directives.filter(|words| !words.is_empty()).collect();
        (words(&mut block.keys.iter().map(|key| &key.token)), directives)
    });
    blocks.filter(|(keys, directives)| !keys.is_empty() || !directives.is_empty()).collect()
}
