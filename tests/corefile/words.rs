//! Words that CoreDNS does not know. `cargo xtask test corefile-words` asks the real one about the same Corefiles.

use std::collections::BTreeMap;

use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::merge::Job;
use rmq::diagnostic::{Diagnostic, Severity, code};

use crate::laws::{cluster, done};
use crate::merging::block;

/// Returns the findings on words, each with the line of its place.
fn found(corefile: &str) -> Vec<(usize, Diagnostic)> {
    let report = done(&cluster("one", "mq.example"), corefile, Job::Put(Strategy::Zone));
    assert!(report.value.is_some(), "{corefile}{:?}", report.diagnostics);
    let words = report.diagnostics.iter().filter(|finding| finding.code == code::COREFILE_SYNTAX).cloned();
    let line = |finding: &Diagnostic| {
        corefile.get(..finding.location.unwrap().span.range().start).unwrap().matches('\n').count() + 1
    };
    words.map(|finding| (line(&finding), finding)).collect()
}

#[test]
fn a_word_is_found_where_coredns_stops() {
    let cases: BTreeMap<String, Option<usize>> = serde_json::from_str(include_str!("words.json")).unwrap();
    assert!(cases.len() >= 25 && cases.values().any(Option::is_none));
    for (corefile, line) in &cases {
        assert_eq!(found(corefile).first().map(|(line, _)| *line), *line, "{corefile}");
    }
}

#[test]
fn the_way_out_is_named() {
    for (inside, severity, message, help) in [
        ("rewirte name a b", Severity::Warning, "no plugin `rewirte`", "did you mean `rewrite`?"),
        ("proxy . 10.0.0.1", Severity::Warning, "CoreDNS 1.5.0 and later", "write `forward`"),
        ("kubernetes a {\n upstream\n}", Severity::Warning, "option `upstream` in `kubernetes`", "take the line out"),
        ("forward . a {\n max_fail 1\n}", Severity::Warning, "option `max_fail` in `forward`", "`max_fails`"),
        // Plugins that distributions build in.
        ("netbox {\n token x\n}", Severity::Info, "built with it", "leave it"),
        ("kubernetai a {\n upstream\n}", Severity::Warning, "`kubernetai`", "Leave it only if"),
    ] {
        let found = found(&block(&format!("{inside}\n")));
        let [(_, finding)] = found.as_slice() else { panic!("{inside}: {found:?}") };
        assert_eq!(finding.severity, severity, "{inside}");
        assert!(finding.message.contains(message), "{}", finding.message);
        assert!(finding.help.as_ref().unwrap().contains(help), "{finding:?}");
    }
}

#[test]
fn what_is_taken_out_is_not_judged() {
    let report = done(&cluster("one", ""), &block("    rewirte name a b\n"), Job::Remove);
    assert!(report.value.is_some() && report.diagnostics.iter().all(|found| found.code != code::COREFILE_SYNTAX));
}
