//! Plugins and options that CoreDNS does not know. `cargo xtask test corefile-words` runs CoreDNS on the same cases.

use std::collections::BTreeMap;

use rmq::clients::coredns::Strategy;
use rmq::clients::coredns::merge::MergeAction;
use rmq::diagnostic::{Diagnostic, Severity, code};
use support::corefile::{cluster_access, run_merge};

use crate::merging::server_block;

/// Merges the brokers' DNS zone into a Corefile, and returns the syntax findings, each with its line number.
fn syntax_findings(corefile: &str) -> Vec<(usize, Diagnostic)> {
    let report = run_merge(&cluster_access("one", "mq.example"), corefile, MergeAction::Put(Strategy::Zone));
    assert!(report.value.is_some(), "{corefile}{:?}", report.diagnostics);
    let findings = report.diagnostics.iter().filter(|finding| finding.code == code::COREFILE_SYNTAX).cloned();
    let line_number = |finding: &Diagnostic| {
        corefile.get(..finding.location.unwrap().span.range().start).unwrap().matches('\n').count() + 1
    };
    findings.map(|finding| (line_number(&finding), finding)).collect()
}

#[test]
fn a_finding_is_on_the_line_where_coredns_fails() {
    // Maps each Corefile to the line at which the real CoreDNS fails, or to `None` if CoreDNS accepts it.
    let cases: BTreeMap<String, Option<usize>> = serde_json::from_str(include_str!("words.json")).unwrap();
    assert!(cases.len() >= 25 && cases.values().any(Option::is_none));
    for (corefile, expected_line) in &cases {
        assert_eq!(syntax_findings(corefile).first().map(|(line, _)| *line), *expected_line, "{corefile}");
    }
}

#[test]
fn findings_suggest_a_fix() {
    for (body, severity, message, help) in [
        ("rewirte name a b", Severity::Warning, "no plugin `rewirte`", "did you mean `rewrite`?"),
        ("proxy . 10.0.0.1", Severity::Warning, "CoreDNS 1.5.0 and later", "use `forward`"),
        ("kubernetes a {\n upstream\n}", Severity::Warning, "option `upstream` in `kubernetes`", "remove the line"),
        ("forward . a {\n max_fail 1\n}", Severity::Warning, "option `max_fail` in `forward`", "`max_fails`"),
        // External plugins, which some distributions compile into CoreDNS.
        ("netbox {\n token x\n}", Severity::Info, "a custom build that includes it", "keep it"),
        ("kubernetai a {\n upstream\n}", Severity::Warning, "`kubernetai`", "Ignore this if"),
    ] {
        let findings = syntax_findings(&server_block(&format!("{body}\n")));
        let [(_, finding)] = findings.as_slice() else { panic!("{body}: {findings:?}") };
        assert_eq!(finding.severity, severity, "{body}");
        assert!(finding.message.contains(message), "{}", finding.message);
        assert!(finding.help.as_ref().unwrap().contains(help), "{finding:?}");
    }
}

#[test]
fn remove_does_not_check_the_syntax() {
    // `rewirte` is a deliberate typo, which a merge that adds lines would report.
    let report = run_merge(&cluster_access("one", ""), &server_block("    rewirte name a b\n"), MergeAction::Remove);
    assert!(report.value.is_some() && report.diagnostics.iter().all(|finding| finding.code != code::COREFILE_SYNTAX));
}
