//! Merges a cluster's entries into Corefiles, and checks the results with the CoreDNS parser.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::merge::{self, MergeAction, SourceMap};
use rmq::cluster::RequestedRelease;
use rmq::cluster::reach::Access;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::values::Input;
use serde_json::{Map, Value};

use super::super::answer::NEEDS_IMPORTS_RESULT;
use crate::tools::go_oracle;

const CLUSTER_VALUES: &str = "\
external: {type: nodePort, advertise: name, domain: mq.example}
nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]
";
const STRATEGIES: [Strategy; 3] = [Strategy::Hosts, Strategy::Zone, Strategy::Rewrite];
/// The number of Corefiles to merge into.
const COREFILE_COUNT: usize = 2_000;
const MAX_PRINTED_FAILURES: usize = 3;

/// Merges a test cluster into Corefiles with every strategy, and compares how CoreDNS parses them before and after.
/// `oracle` is the Go program that wraps the CoreDNS parser. `seeds` are the original Corefiles, and `inputs` are
/// mutated ones.
pub(super) fn run(oracle: &Path, seeds: &[String], inputs: &[String]) -> Result<()> {
    let cluster = test_cluster_endpoints().context("the test cluster is invalid")?;
    let mut successful_merges = Vec::new();
    for text in seeds.iter().chain(inputs).take(COREFILE_COUNT) {
        for strategy in STRATEGIES {
            let source_map = SourceMap::from_plain_text(Sources::new().add("Corefile", text.as_str()));
            let merged = merge::merge(&cluster, text, &source_map, MergeAction::Put(strategy), None).value;
            successful_merges.extend(merged.map(|merged| (text.as_str(), merged, strategy)));
        }
    }
    let before: Vec<&str> = successful_merges.iter().map(|(before, ..)| *before).collect();
    let after: Vec<&str> = successful_merges.iter().map(|(_, after, _)| after.as_str()).collect();
    let parsed_originals = go_oracle::parse_corefiles(oracle, &before)?;
    let parsed_merges = go_oracle::parse_corefiles(oracle, &after)?;
    let mut failures = 0;
    for (index, (text, merged, strategy)) in successful_merges.iter().enumerate() {
        let parsed_original = &parsed_originals[index];
        let parsed_merge = &parsed_merges[index];
        // Skip Corefiles that import other files: the parser cannot read those files here.
        let has_imports = parsed_original.as_str() == Some(NEEDS_IMPORTS_RESULT);
        if has_imports || is_expected_merge(parsed_original, parsed_merge, *strategy) {
            continue;
        }
        if failures < MAX_PRINTED_FAILURES {
            eprintln!("    {strategy:?} of {text:?}\n      is {merged:?}\n      read as {parsed_merge}");
        }
        failures += 1;
    }
    println!("    {} merged: {failures} wrong", successful_merges.len());
    ensure!(failures == 0, "{failures} merged Corefiles are not parsed as planned");
    // Require more than one successful merge per five Corefiles, so that the test is meaningful.
    ensure!(successful_merges.len() * 5 > COREFILE_COUNT, "only {} merges succeeded", successful_merges.len());
    Ok(())
}

fn test_cluster_endpoints() -> Option<Access> {
    let mut sources = Sources::new();
    let input = Input::File(sources.add("values.yaml", CLUSTER_VALUES));
    pipeline::access(&sources, &[input], &RequestedRelease::default()).value
}

/// Returns whether the merge added the expected tokens to the right directive or block, and changed nothing else.
fn is_expected_merge(before: &Value, after: &Value, strategy: Strategy) -> bool {
    let (Some(before), Some(after)) = (before.as_array(), after.as_array()) else { return false };
    if strategy == Strategy::Zone {
        let is_cluster_zone =
            |block: &&Value| block["keys"][0].as_str().is_some_and(|key| key.starts_with("dns://mq.example.:"));
        let zones: Vec<&Value> = after.iter().filter(is_cluster_zone).collect();
        let rest = after.iter().filter(|block| !zones.contains(block));
        return zones.len() == 1 && before.iter().map(block_tokens).eq(rest.map(block_tokens));
    }
    let changed = before.iter().zip(after).filter(|(before, after)| block_tokens(before) != block_tokens(after));
    let changed: Vec<(&Value, &Value)> = changed.collect();
    let [(old_block, new_block)] = changed.as_slice() else { return false };
    let directive = strategy.as_str();
    let (mut old_block, mut new_block) = (block_tokens(old_block), block_tokens(new_block));
    let old_tokens = old_block.remove(directive).unwrap_or_default();
    let Some(new_tokens) = new_block.remove(directive) else { return false };
    let added_count = token_count(&new_tokens) - token_count(&old_tokens);
    before.len() == after.len()
        && old_block == new_block
        && is_subsequence(&old_tokens, &new_tokens)
        && added_count == added_token_count(strategy, token_count(&old_tokens))
}

/// Returns how many Corefile tokens a merge adds for the six host names of the test cluster.
/// `existing_tokens` counts the directive's tokens before the merge. If it is 0, a new `hosts` block is added too,
/// except with the `Rewrite` strategy.
fn added_token_count(strategy: Strategy, existing_tokens: usize) -> usize {
    let host_names = 6;
    let (tokens_per_rewrite_rule, tokens_per_hosts_entry) = (7, 2);
    if matches!(strategy, Strategy::Rewrite) {
        return host_names * tokens_per_rewrite_rule;
    }
    let new_block_tokens = if existing_tokens == 0 { "hosts { ttl 60 fallthrough }".split(' ').count() } else { 0 };
    host_names * tokens_per_hosts_entry + new_block_tokens
}

fn token_count(tokens: &Value) -> usize {
    tokens.as_array().map_or(0, Vec::len)
}

/// Returns whether `tokens` is a subsequence of `sequence`.
fn is_subsequence(tokens: &Value, sequence: &Value) -> bool {
    let mut sequence = sequence.as_array().into_iter().flatten();
    tokens.as_array().into_iter().flatten().all(|token| sequence.any(|other| other == token))
}

/// Returns the keys and directives of a server block, without line numbers.
fn block_tokens(block: &Value) -> Map<String, Value> {
    let mut all = Map::new();
    all.insert("keys".to_owned(), block["keys"].clone());
    for (name, tokens) in block["directives"].as_object().into_iter().flatten() {
        // Each token is `[line number, text]`.
        let texts = tokens.as_array().into_iter().flatten().map(|token| token[1].clone()).collect();
        all.insert(name.clone(), texts);
    }
    all
}
