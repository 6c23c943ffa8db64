//! Tests `coredns merge` on recorded and mutated Corefiles, and checks which Corefiles it rejects.

use proptest::prelude::*;
use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::merge::{self, MergeAction, SourceMap};
use rmq::cluster::reach::Access;
use rmq::diagnostic::source::Sources;
use rmq::diagnostic::{Diagnostic, Report};
use support::corefile::{STRATEGIES, check_merge_properties, cluster_access, merge_block, remove_block, run_merge};

use crate::cases;

#[test]
fn every_case_is_merged_reversibly() {
    let without_domain = [&cluster_access("one", ""), &cluster_access("other", "")];
    let with_domain = [&cluster_access("one", "mq.example"), &cluster_access("other", "mq2.example")];
    let mut total_merges = 0;
    for case in cases() {
        let successful_merges =
            check_merge_properties(without_domain, &case.text) + check_merge_properties(with_domain, &case.text);
        // Other cases may be rejected, but the stock Corefile of a Kubernetes distribution must be accepted.
        assert!(successful_merges > 0 || !case.name.starts_with("stock-"), "{}", case.name);
        total_merges += successful_merges;
    }
    // The lower bound guards against a change that makes the merge reject most Corefiles.
    assert!(total_merges > 140, "{total_merges}");
}

/// Picks a recorded Corefile and mutates it: removes, duplicates, inserts or trims lines, and varies line endings.
fn any_mutated_corefile() -> impl ProptestStrategy<Value = String> {
    let texts: Vec<String> = cases().into_iter().map(|case| case.text).collect();
    let edit = (any::<prop::sample::Index>(), 0..5_u8);
    (prop::sample::select(texts), prop::collection::vec(edit, 0..3), any::<[bool; 2]>()).prop_map(
        |(text, edits, [is_crlf, lacks_final_newline])| {
            let mut lines: Vec<String> = text.split_inclusive('\n').map(str::to_owned).collect();
            for (index, kind) in edits {
                if lines.is_empty() {
                    break;
                }
                let row = index.index(lines.len());
                match kind {
                    0 => drop(lines.remove(row)),
                    1 => lines.insert(row, lines[row].clone()),
                    2 => lines.insert(row, "# BEGIN rmq mq/third\n".to_owned()),
                    3 => lines.insert(row, "    hosts {\n        10.0.0.9 x\n        fallthrough\n    }\n".to_owned()),
                    _ => lines[row] = lines[row].trim().to_owned() + "\n",
                }
            }
            let text = lines.concat();
            let text = if is_crlf { text.replace('\n', "\r\n") } else { text };
            if lacks_final_newline { text.trim_end().to_owned() } else { text }
        },
    )
}

use proptest::strategy::Strategy as ProptestStrategy;

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_corefile_is_merged_reversibly(text in any_mutated_corefile()) {
        thread_local!(static CLUSTERS: [Access; 2] = [cluster_access("one", "mq.example"), cluster_access("other", "mq2.example")]);
        CLUSTERS.with(|[first, second]| check_merge_properties([first, second], &text));
    }

    #[test]
    fn no_stream_causes_a_panic(text in any_mutated_corefile(), prefix in "(apiVersion: v1\nkind: ConfigMap\ndata:\n  Corefile: [|>\"']?\n?)?") {
        let mut sources = Sources::new();
        let stream = format!("{prefix}{text}");
        let source = sources.add("stream", &stream);
        if let Ok(input) = merge::find_corefile(source, &stream) {
            let _ = input.with("other");
        }
    }
}

fn first_error(report: &Report<String>) -> Option<&Diagnostic> {
    report.diagnostics.iter().find(|diagnostic| diagnostic.severity == rmq::diagnostic::Severity::Error)
}

/// Merges into the Corefile `text`. Returns the first error's code and the text at its location, or `None` on success.
fn merge_error(text: &str, strategy: Strategy) -> Option<(u16, String)> {
    let report = run_merge(&cluster_access("one", "mq.example"), text, MergeAction::Put(strategy));
    let error = first_error(&report)?;
    assert!(report.value.is_none(), "{error:?}");
    assert!(error.help.is_some(), "{error:?}");
    let excerpt = error.location.and_then(|location| text.get(location.span.range())).unwrap_or_default();
    Some((error.code.number, excerpt.to_owned()))
}

/// Returns a `.:53` server block that contains the `kubernetes` plugin and then `body`.
pub(crate) fn server_block(body: &str) -> String {
    format!(".:53 {{\n    kubernetes cluster.local\n{body}}}\n")
}

/// Each case is `(server block body, code number, text at the error location)`. The codes are 31 `corefile-syntax`, 34
/// `corefile-unseen` (needs another file), 35 `name-taken`, 36 `broken-markers` and 37 `hosts-unfit`.
#[test]
fn an_unsafe_merge_is_rejected_with_its_location() {
    for (body, code, location) in [
        ("    hosts /etc/coredns/NodeHosts {\n        fallthrough\n    }\n", 34, "/etc/coredns/NodeHosts"),
        ("    hosts {$FILE} {\n        fallthrough\n    }\n", 34, "{$FILE}"),
        ("    hosts {\n        import names.conf\n        fallthrough\n    }\n", 34, "import names.conf"),
        ("    import extra/*.conf\n", 34, "import extra/*.conf"),
        ("    hosts /etc/hosts other.example {\n        fallthrough\n    }\n", 37, "other.example"),
        ("    hosts\n", 37, "hosts"),
        ("    hosts /etc/hosts\n", 37, "hosts"),
        ("    hosts { 10.0.0.9 x }\n", 37, "}"),
        ("    hosts { }\n", 37, "}"),
        ("    hosts {\n        10.0.0.9 x }\n", 37, "}"),
        ("    hosts { fallthrough\n    }\n", 37, "fallthrough"),
        ("    hosts {\n        fallthrough }\n", 37, "}"),
        ("    hosts {\n        fallthrough\n        10.0.0.9 x\n    }\n", 37, "10.0.0.9"),
        ("    hosts {\n        fallthrough\n    } log\n", 37, "log"),
        ("    hosts {\n    }\n    hosts {\n    }\n", 37, "hosts"),
        (
            "    hosts {\n        10.9.9.9 one-broker-0.mq.example\n        fallthrough\n    }\n",
            35,
            "one-broker-0.mq.example",
        ),
        ("    hosts {\n        10.9.9.9 x ONE-broker-1.mq.example.\n    }\n", 35, "ONE-broker-1.mq.example."),
        ("    rewrite name one-broker-0.mq.example elsewhere.example\n", 35, "one-broker-0.mq.example"),
        (
            "    rewrite stop {\n        name exact one-broker-0.mq.example b.example\n    }\n",
            35,
            "one-broker-0.mq.example",
        ),
        ("    # BEGIN rmq mq/one\n", 36, "    # BEGIN rmq mq/one\n"),
        ("    // names\n    hosts {\n        fallthrough\n    }\n", 31, "//"),
        ("    forward . 10.0.0.1 {\n", 31, "{"),
    ] {
        assert_eq!(merge_error(&server_block(body), Strategy::Hosts), Some((code, location.to_owned())), "{body}");
    }
}

/// Each case is `(input, code number, text at the error location)`, where `None` means the whole input.
/// The codes are 31 `corefile-syntax` and 32 `no-corefile`.
#[test]
fn text_that_is_not_a_corefile_is_quoted_in_the_error() {
    for (text, code, location) in [
        ("Error from server (NotFound): configmaps \"coredns\" not found\n", 32, None),
        ("The connection to the server localhost:8080 was refused\n", 32, None),
        ("<!DOCTYPE html>\n<script>a() { b }</script>\n", 32, Some("<!DOCTYPE html>")),
        ("# values\nexternal: {type: nodePort}\n", 32, Some("external: {type: nodePort}")),
        ("\n", 32, Some("")),
        (". { errors\n", 31, Some("{")),
        (".:53 {\n    import a b\n}\n", 31, Some("b")),
        ("a:\nforward . 10.0.0.1\n", 31, Some("a:")),
    ] {
        let location = location.unwrap_or(text.trim_end()).to_owned();
        assert_eq!(merge_error(text, Strategy::Hosts), Some((code, location)), "{text}");
    }
}

/// Each case is `(Corefile, strategy, code number, text at the error location)`. The codes are 32 `no-corefile`, 33
/// `server-block-unclear`, 34 `corefile-unseen` (needs a variable) and 38 `strategy-unfit`.
#[test]
fn a_corefile_without_one_suitable_server_block_is_rejected() {
    let two_ports =
        "a:1053 {\n errors\n}\n.:53 {\n kubernetes cluster.local\n}\n.:5353 {\n kubernetes cluster.local\n}\n";
    for (text, strategy, code, location) in [
        ("", Strategy::Hosts, 32, ""),
        ("other.example:53 {\n errors\n}\n", Strategy::Hosts, 33, "other.example:53"),
        ("tls://.:53 {\n errors\n}\n", Strategy::Hosts, 33, "tls://.:53"),
        (two_ports, Strategy::Hosts, 33, ".:53"),
        (".:53 {\n view a\n}\n. {\n errors\n}\n", Strategy::Hosts, 33, ".:53"),
        (".:53 {\n errors\n}\none-broker-0.mq.example {\n errors\n}\n", Strategy::Hosts, 33, ".:53"),
        (".:{$PORT} {\n errors\n}\n", Strategy::Hosts, 34, ".:{$PORT}"),
        (".:53 {\n errors\n}\nMQ.example:53 {\n errors\n}\n", Strategy::Zone, 38, "MQ.example:53"),
        (".:53\nerrors\n", Strategy::Zone, 38, ".:53"),
        (".:53 {\n forward . 10.0.0.1\n}\n", Strategy::Rewrite, 38, ".:53"),
    ] {
        assert_eq!(merge_error(text, strategy), Some((code, location.to_owned())), "{text}");
    }
    // An explicit port selects one of the two `.` server blocks: the managed block is inserted after `.:5353`.
    let report = merge::merge(
        &cluster_access("one", ""),
        two_ports,
        &SourceMap::from_plain_text(Sources::new().add("Corefile", two_ports)),
        MergeAction::Put(Strategy::Hosts),
        Some(5353),
    );
    assert!(report.value.unwrap().find("# BEGIN").unwrap() > two_ports.find(":5353").unwrap());
}

#[test]
fn a_corefile_too_large_for_a_config_map_is_rejected() {
    // 1.4 MiB, above the ConfigMap limit of 1 MiB. The code is 23, `config-too-large`.
    let large = server_block(&"    errors\n".repeat(1 << 17));
    assert_eq!(merge_error(&large, Strategy::Hosts), Some((23, ".".to_owned())));
}

#[test]
fn the_most_specific_zone_gets_the_entries() {
    let text = ".:53 {\n    kubernetes cluster.local\n}\nexample:53 {\n    forward . 10.0.0.1\n}\n";
    let merged = merge_block(&cluster_access("one", "mq.example"), text, Strategy::Hosts).unwrap();
    assert!(
        merged.starts_with(
            ".:53 {\n    kubernetes cluster.local\n}\nexample:53 {\n    forward . 10.0.0.1\n    hosts { #"
        ),
        "{merged}"
    );
    let merged = merge_block(&cluster_access("one", "mq.other"), text, Strategy::Hosts).unwrap();
    assert!(merged.starts_with(".:53 {\n    kubernetes cluster.local\n    hosts { #"), "{merged}");
}

#[test]
fn hosts_entries_precede_the_options_and_match_the_indentation() {
    let text =
        ".:53 {\r\n\thosts {\r\n\t\t10.0.0.9 x\r\n\t\t# the last word\r\n\t\tttl 5\r\n\t\tfallthrough\r\n\t}\r\n}\r\n";
    let merged = merge_block(&cluster_access("one", ""), text, Strategy::Hosts).unwrap();
    let head = ".:53 {\r\n\thosts {\r\n\t\t10.0.0.9 x\r\n\t\t# the last word\r\n\t\t# BEGIN rmq mq/one\r\n\t\t10.0.0.1 one-namesrv-0\r\n";
    assert!(merged.starts_with(head), "{merged:?}");
    assert!(merged.ends_with("\t\t# END rmq mq/one\r\n\t\tttl 5\r\n\t\tfallthrough\r\n\t}\r\n}\r\n"), "{merged:?}");
}

#[test]
fn an_update_replaces_the_managed_block_in_place() {
    let text = server_block(
        "    hosts {\n        # BEGIN rmq mq/one\n        10.0.0.77 one-broker-7\n        # END rmq mq/one\n        10.0.0.9 x\n        fallthrough\n    }\n",
    );
    let merged = merge_block(&cluster_access("one", ""), &text, Strategy::Hosts).unwrap();
    let (head, rest) = merged.split_once("        # BEGIN rmq mq/one\n        10.0.0.1 one-namesrv-0\n").unwrap();
    assert!(!merged.contains("10.0.0.77") && text.starts_with(head));
    assert!(
        rest.ends_with("        # END rmq mq/one\n        10.0.0.9 x\n        fallthrough\n    }\n}\n"),
        "{merged}"
    );
}

#[test]
fn a_missing_final_newline_is_preserved() {
    for text in
        [".:53 {\n    kubernetes cluster.local\n}", ".:53 {\r\n    kubernetes cluster.local\r\n}", ".:53\nerrors"]
    {
        for strategy in STRATEGIES {
            let cluster = cluster_access("one", "mq.example");
            let Some(merged) = merge_block(&cluster, text, strategy) else { continue };
            assert!(!merged.ends_with('\n') && remove_block(&cluster, &merged) == text, "{strategy:?} {merged:?}");
        }
    }
    // The loop skips rejected merges, so check that a missing final newline is not a reason for rejection.
    assert!(merge_block(&cluster_access("one", ""), ".:53 {\n    errors\n}", Strategy::Zone).is_some());
    assert!(merge_block(&cluster_access("one", ""), ".:53\nerrors", Strategy::Hosts).is_some());
}

#[test]
fn a_conflict_after_the_managed_block_is_reported_at_its_own_line() {
    let cluster = cluster_access("one", "mq.example");
    let merged =
        merge_block(&cluster, &server_block("    hosts {\n        fallthrough\n    }\n"), Strategy::Hosts).unwrap();
    let text = merged
        .replace("        # END rmq mq/one\n", "        # END rmq mq/one\n        10.9.9.9 one-broker-0.mq.example\n");
    // Code 35 is `name-taken`: the added line maps a broker name to another address.
    assert_eq!(merge_error(&text, Strategy::Hosts), Some((35, "one-broker-0.mq.example".to_owned())));
    let report = run_merge(&cluster, &text, MergeAction::Put(Strategy::Hosts));
    let location = first_error(&report).and_then(|error| error.location).unwrap().span.range();
    assert!(location.start > text.find("# END").unwrap());
}

#[test]
fn the_managed_block_of_another_cluster_is_not_touched() {
    let (first, second) = (cluster_access("one", "mq.example"), cluster_access("other", "sub.mq.example"));
    let merged = merge_block(&first, &server_block(""), Strategy::Zone).unwrap();
    let report = run_merge(&second, &merged, MergeAction::Put(Strategy::Hosts));
    let error = first_error(&report).unwrap();
    // RMQ038 (`strategy-unfit`): the second cluster's names are inside the zone that the first cluster's block serves.
    assert!(error.code.number == 38 && error.message.contains("mq/one"), "{error:?}");
}

/// The merge succeeds, but reports these code numbers: 34 `corefile-unseen` (needs another file), 35 `name-taken`, 36
/// `broken-markers` and 39 `corefile-behaviour`.
#[test]
fn caveats_are_reported() {
    for (body, codes) in [
        ("    hosts {\n        10.0.0.9 x\n    }\n", &[39][..]),
        ("    hosts {\n        no_reverse\n        fallthrough\n    }\n", &[39]),
        ("    hosts {\n        10.0.0.1 one-broker-0.mq.example\n        fallthrough\n    }\n", &[35]),
        ("    template ANY ANY mq.EXAMPLE {\n        rcode NXDOMAIN\n    }\n", &[39]),
        ("    template IN A {\n        rcode NXDOMAIN\n    }\n", &[39]),
        ("    template IN MX mq.example\n    template ANY ANY other.example\n", &[]),
        ("    rewrite stop name suffix .example .other.example\n", &[39]),
        // CoreDNS appends a dot to a prefix, so only whole labels match.
        ("    rewrite name prefix one- two-\n    rewrite name substring zzz y\n", &[]),
        ("    rewrite name prefix one-broker-0 two\n", &[39]),
        ("    rewrite name suffix .example.org .other.example\n    rewrite type ANY HINFO\n", &[]),
        ("    hosts {\n        // names\n        fallthrough\n    }\n", &[39]),
        ("    hosts {\n        fallthrough\n    }\n", &[]),
    ] {
        let report =
            run_merge(&cluster_access("one", "mq.example"), &server_block(body), MergeAction::Put(Strategy::Hosts));
        let actual: Vec<u16> = report.diagnostics.iter().map(|diagnostic| diagnostic.code.number).collect();
        assert_eq!((report.value.is_some(), actual.as_slice()), (true, codes), "{body}");
    }
    let text = server_block("") + "import custom/*.server\n";
    let report = run_merge(&cluster_access("one", "mq.example"), &text, MergeAction::Put(Strategy::Zone));
    assert_eq!(report.diagnostics.iter().map(|diagnostic| diagnostic.code.number).collect::<Vec<_>>(), [34]);
    let report = run_merge(&cluster_access("one", ""), &server_block(""), MergeAction::Remove);
    assert_eq!(report.value, Some(server_block("")));
    assert_eq!(report.diagnostics.iter().map(|diagnostic| diagnostic.code.number).collect::<Vec<_>>(), [36]);
}
