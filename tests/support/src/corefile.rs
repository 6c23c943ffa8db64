//! Properties of `rmq coredns merge` that hold for any Corefile.

use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::corefile::{Corefile, ServerBlock};
use rmq::clients::coredns::merge::{self, MergeAction, SourceMap};
use rmq::cluster::RequestedRelease;
use rmq::cluster::reach::Access;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::values::Input;

/// Every merge strategy.
pub const STRATEGIES: [Strategy; 3] = [Strategy::Hosts, Strategy::Zone, Strategy::Rewrite];
const NODES: &str =
    "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]\n";

/// Returns the client access data of the release `name`, whose brokers advertise DNS names under `domain`.
/// With an empty `domain`, they advertise bare Pod names.
pub fn cluster_access(name: &str, domain: &str) -> Access {
    let values = format!("external: {{type: nodePort, advertise: name, domain: \"{domain}\"}}\n{NODES}");
    let mut sources = Sources::new();
    let input = Input::File(sources.add("values.yaml", values));
    let release =
        RequestedRelease { name: Some(name.to_owned()), namespace: Some("mq".to_owned()), helm_namespace: None };
    let Report { value, diagnostics } = pipeline::access(&sources, &[input], &release);
    value.unwrap_or_else(|| panic!("{diagnostics:?}"))
}

/// Runs a merge or a removal on a Corefile.
pub fn run_merge(cluster: &Access, text: &str, action: MergeAction) -> Report<String> {
    let source_map = SourceMap::from_plain_text(Sources::new().add("Corefile", text));
    merge::merge(cluster, text, &source_map, action, None)
}

/// Returns the Corefile with the cluster's block, or `None` if the merge fails.
pub fn merge_block(cluster: &Access, text: &str, strategy: Strategy) -> Option<String> {
    run_merge(cluster, text, MergeAction::Put(strategy)).value
}

/// Returns the Corefile without the cluster's block.
pub fn remove_block(cluster: &Access, text: &str) -> String {
    run_merge(cluster, text, MergeAction::Remove).value.unwrap()
}

/// Checks that merging is idempotent, reversible and independent of another cluster's block, with every strategy.
///
/// Returns the number of strategies that accept the Corefile.
pub fn check_merge_properties(clusters: [&Access; 2], text: &str) -> usize {
    let [first, second] = clusters;
    let mut accepted_count = 0;
    for strategy in STRATEGIES {
        let Some(merged) = merge_block(first, text, strategy) else { continue };
        accepted_count += 1;
        assert_ne!(merged, text, "{strategy:?}");
        assert!(is_single_insertion(&parsed_tokens(text), &parsed_tokens(&merged)), "{strategy:?} {text:?} {merged:?}");
        assert_eq!(merge_block(first, &merged, strategy).as_ref(), Some(&merged), "{strategy:?} twice: {text:?}");
        assert_eq!(remove_block(first, &merged), text, "{strategy:?} removed");
        for next in STRATEGIES {
            // Switching the strategy must leave no trace of the earlier one.
            if let Some(changed) = merge_block(first, &merged, next) {
                assert_eq!(remove_block(first, &changed), text, "{strategy:?}, then {next:?}: {text:?}");
            }
            // A second cluster's block must not disturb the first, whichever is removed first.
            let Some(both) = merge_block(second, &merged, next) else { continue };
            assert_eq!(
                merge_block(first, &both, strategy).as_ref(),
                Some(&both),
                "{strategy:?} with {next:?}: {text:?}"
            );
            assert_eq!(remove_block(second, &both), merged, "{strategy:?} with {next:?}: {text:?}");
            assert_eq!(remove_block(second, &remove_block(first, &both)), text, "{strategy:?} with {next:?}: {text:?}");
        }
    }
    accepted_count
}

/// Returns the tokens that CoreDNS reads, in order.
fn parsed_tokens(corefile: &str) -> Vec<String> {
    let corefile = Corefile::parse(corefile).unwrap();
    let block = |block: &ServerBlock| {
        let keys = block.keys.iter().map(|key| key.token.text.clone());
        let tokens = block.directives.iter().flat_map(|directive| &directive.tokens);
        keys.chain(tokens.map(|token| token.text.clone())).collect::<Vec<_>>()
    };
    corefile.blocks.iter().flat_map(block).collect()
}

/// Returns whether `after` is `before` with tokens inserted at one position.
fn is_single_insertion(before: &[String], after: &[String]) -> bool {
    let common_prefix_length = before.iter().zip(after).take_while(|(old, new)| old == new).count();
    let (_, rest_of_before) = before.split_at(common_prefix_length);
    after.ends_with(rest_of_before)
}
