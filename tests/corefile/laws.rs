//! What `coredns merge` promises of any Corefile.

use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::corefile::{Corefile, ServerBlock};
use rmq::clients::coredns::merge::{self, Job, Places};
use rmq::cluster::RequestedRelease;
use rmq::cluster::reach::Access;
use rmq::diagnostic::Report;
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::values::Input;

pub(crate) const STRATEGIES: [Strategy; 3] = [Strategy::Hosts, Strategy::Zone, Strategy::Rewrite];
const NODES: &str =
    "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]\n";

/// Returns a cluster that is advertised by names in a domain, or by bare ones.
pub(crate) fn cluster(name: &str, domain: &str) -> Access {
    let values = format!("external: {{type: nodePort, advertise: name, domain: \"{domain}\"}}\n{NODES}");
    let mut sources = Sources::new();
    let input = Input::File(sources.add("values.yaml", values));
    let release =
        RequestedRelease { name: Some(name.to_owned()), namespace: Some("mq".to_owned()), helm_namespace: None };
    let Report { value, diagnostics } = pipeline::access(&sources, &[input], &release);
    value.unwrap_or_else(|| panic!("{diagnostics:?}"))
}

pub(crate) fn done(cluster: &Access, text: &str, job: Job) -> Report<String> {
    let places = Places::whole(Sources::new().add("Corefile", text));
    merge::merge(cluster, text, &places, job, None)
}

pub(crate) fn put(cluster: &Access, text: &str, strategy: Strategy) -> Option<String> {
    done(cluster, text, Job::Put(strategy)).value
}

pub(crate) fn removed(cluster: &Access, text: &str) -> String {
    done(cluster, text, Job::Remove).value.unwrap()
}

/// Merges by every strategy; returns how many could be.
pub(crate) fn laws(clusters: [&Access; 2], text: &str) -> usize {
    let [one, other] = clusters;
    let mut count = 0;
    for strategy in STRATEGIES {
        let Some(merged) = put(one, text, strategy) else { continue };
        count += 1;
        assert_ne!(merged, text, "{strategy:?}");
        assert!(is_kept(&words(text), &words(&merged)), "{strategy:?} {text:?} {merged:?}");
        assert_eq!(put(one, &merged, strategy).as_ref(), Some(&merged), "{strategy:?} twice: {text:?}");
        assert_eq!(removed(one, &merged), text, "{strategy:?} removed");
        for next in STRATEGIES {
            if let Some(changed) = put(one, &merged, next) {
                assert_eq!(removed(one, &changed), text, "{strategy:?}, then {next:?}: {text:?}");
            }
            let Some(both) = put(other, &merged, next) else { continue };
            assert_eq!(put(one, &both, strategy).as_ref(), Some(&both), "{strategy:?} beside {next:?}: {text:?}");
            assert_eq!(removed(other, &both), merged, "{strategy:?} beside {next:?}: {text:?}");
            assert_eq!(removed(other, &removed(one, &both)), text, "{strategy:?} beside {next:?}: {text:?}");
        }
    }
    count
}

/// Returns the words that CoreDNS reads, in order.
fn words(corefile: &str) -> Vec<String> {
    let corefile = Corefile::parse(corefile).unwrap();
    let block = |block: &ServerBlock| {
        let keys = block.keys.iter().map(|key| key.token.text.clone());
        let tokens = block.directives.iter().flat_map(|directive| &directive.tokens);
        keys.chain(tokens.map(|token| token.text.clone())).collect::<Vec<_>>()
    };
    corefile.blocks.iter().flat_map(block).collect()
}

/// Returns true when the second list is the first with others put in at one place.
fn is_kept(before: &[String], after: &[String]) -> bool {
    let same = before.iter().zip(after).take_while(|(before, after)| before == after).count();
    let rest = before.iter().skip(same).rev().zip(after.iter().rev());
    rest.take_while(|(before, after)| before == after).count() == before.len() - same
}
