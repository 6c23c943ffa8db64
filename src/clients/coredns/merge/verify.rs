//! Verifies a merged Corefile: CoreDNS must read the new lines as intended, and everything else as before.

use std::net::IpAddr;
use std::ops::Range;

use super::hosts::Hosts;
use crate::clients::coredns::Record;
use crate::clients::coredns::corefile::{Corefile, Token};

/// The expected effect of the inserted lines.
pub(super) enum ExpectedChange<'a> {
    /// The server block with this index has exactly one `hosts` directive, which resolves these records.
    Hosts(usize, &'a [Record]),
    /// The fields are a server block's index and the number of directives that the block gains.
    Directives(usize, usize),
    /// The Corefile gains one server block.
    Block,
}

/// Returns true if the lines in `inserted` have the expected effect and everything else parses as before.
///
/// `before` is the Corefile without the lines, `text` is the merged Corefile, and `inserted` is a byte range of `text`.
pub(super) fn verify_insertion(
    before: &Corefile,
    text: &str,
    inserted: &Range<usize>,
    expected: &ExpectedChange<'_>,
) -> bool {
    let Ok(after) = Corefile::parse(text) else { return false };
    let is_inserted = |token: &Token| inserted.contains(&token.span.range().start);
    let are_other_tokens_unchanged = block_tokens(&after, is_inserted) == block_tokens(before, |_| false);
    if !are_other_tokens_unchanged || after.imports.len() != before.imports.len() {
        return false;
    }
    match expected {
        ExpectedChange::Hosts(index, records) => {
            let Some(block) = after.blocks.get(*index) else { return false };
            let mut hosts_blocks = block.directives_of("hosts").map(Hosts::parse);
            match (hosts_blocks.next(), hosts_blocks.next()) {
                (Some(Ok(hosts)), None) => records.iter().all(|record| resolves_record(&hosts, record)),
                _ => false,
            }
        }
        ExpectedChange::Directives(index, count) => after.blocks.get(*index).is_some_and(|block| {
            let name_tokens = block.directives.iter().filter_map(|directive| directive.tokens.first());
            name_tokens.filter(|token| is_inserted(token)).count() == *count
        }),
        ExpectedChange::Block => after.blocks.len() == before.blocks.len() + 1,
    }
}

fn resolves_record(hosts: &Hosts<'_>, record: &Record) -> bool {
    let name = super::lowercase_fqdn(&record.name);
    hosts.names().any(|(host, address, _)| host == name && Some(address) == record.address.map(IpAddr::V4))
}

/// For each server block, the text of its keys and the token texts of each directive.
type BlockTokens = Vec<(Vec<String>, Vec<Vec<String>>)>;

/// Returns the token texts of all server blocks. Omits the tokens for which `is_excluded` returns true, and the
/// directives and blocks that have no tokens left.
fn block_tokens(corefile: &Corefile, is_excluded: impl Fn(&Token) -> bool) -> BlockTokens {
    let kept_text = |token: &Token| if is_excluded(token) { None } else { Some(token.text.clone()) };
    let blocks = corefile.blocks.iter().map(|block| {
        let keys: Vec<String> = block.keys.iter().map(|key| &key.token).filter_map(kept_text).collect();
        let mut directives = Vec::new();
        for directive in &block.directives {
            let texts: Vec<String> = directive.tokens.iter().filter_map(kept_text).collect();
            if !texts.is_empty() {
                directives.push(texts);
            }
        }
        (keys, directives)
    });
    blocks.filter(|(keys, directives)| !keys.is_empty() || !directives.is_empty()).collect()
}
