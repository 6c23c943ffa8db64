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
        return adds_only_cluster_zone(before, after);
    }
    if before.len() != after.len() {
        return false;
    }
    let block_pairs = before.iter().map(block_tokens).zip(after.iter().map(block_tokens));
    let mut changed_pairs = block_pairs.filter(|(old_block, new_block)| old_block != new_block);
    let Some((mut old_block, mut new_block)) = changed_pairs.next() else { return false };
    if changed_pairs.next().is_some() {
        return false;
    }
    // The strategy's name is also the name of the directive that it extends.
    let directive = strategy.as_str();
    let old_tokens = old_block.remove(directive).unwrap_or_default();
    let Some(new_tokens) = new_block.remove(directive) else { return false };
    let are_other_directives_unchanged = old_block == new_block;
    let old_count = token_count(&old_tokens);
    are_other_directives_unchanged
        && is_subsequence(&old_tokens, &new_tokens)
        && token_count(&new_tokens) == old_count + added_token_count(strategy, old_count)
}

/// Returns whether the server blocks `after` are those `before`, plus one block for the test cluster's domain.
fn adds_only_cluster_zone(before: &[Value], after: &[Value]) -> bool {
    let is_cluster_zone =
        |block: &&Value| block["keys"][0].as_str().is_some_and(|key| key.starts_with("dns://mq.example.:"));
    let (cluster_zones, other_blocks): (Vec<&Value>, Vec<&Value>) = after.iter().partition(is_cluster_zone);
    cluster_zones.len() == 1 && before.iter().map(block_tokens).eq(other_blocks.into_iter().map(block_tokens))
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
    // Each search continues after the previous match, so the tokens must appear in order.
    let mut unsearched = sequence.as_array().into_iter().flatten();
    tokens.as_array().into_iter().flatten().all(|token| unsearched.any(|other| other == token))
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
