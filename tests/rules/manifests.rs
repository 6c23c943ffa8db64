//! If a lint rule reports a values file, it also reports the manifests rendered from that file, at the matching line.
//!
//! The golden file is `tests/data/findings/manifests.findings`. `RMQ_BLESS=1` updates it.

use std::fmt::Write;

use rmq::cluster::{self, RequestedRelease};
use rmq::diagnostic::Diagnostic;
use rmq::diagnostic::source::Sources;
use rmq::lint::{MODEL_RULES, ModelCheck, ModelRule};
use rmq::pipeline::{self, LintReport};
use rmq::render;
use rmq::values::{self, Input};

use crate::call::{project_path, read, values_files};
use crate::contract::assert_finding_style;
use crate::fixtures::rule_directory;

const FINDINGS_PATH: &str = "tests/data/findings/manifests.findings";

/// `(fixture, reason)` pairs. For these `bad*.yaml` fixtures, `lint` does not find the problem in the rendered
/// manifests.
const UNDETECTED_FIXTURES: [(&str, &str); 12] = [
    ("ineffective-broker-key/bad-proxy.yaml", "the keys that gRPC clients ignore are checked only in values"),
    ("heap-above-limit/bad-topics-job.yaml", "lint checks the containers of servers, not Jobs"),
    ("advertise-mismatch/bad-load-balancer.yaml", "such names may lead to load balancers that others have made"),
    ("advertise-mismatch/bad-no-node-ports.yaml", "the Services with node ports can stand in a file that nobody gave"),
    ("peers-mismatch/bad-host.yaml", "Services that lead the names to Pods can stand elsewhere"),
    ("peers-mismatch/bad-port.yaml", "a headless Service leads to every port of its Pods"),
    ("peers-mismatch/bad-service.yaml", "Services that lead the names to Pods can stand elsewhere"),
    ("proxy-unfit/bad-version.yaml", "a proxy of others has an image of its own"),
    ("version-unfit/bad-four.yaml", "a replica of others on 4.9 is one, whatever `rmq` would render for it"),
    ("version-unfit/bad-names.yaml", "what we have not tried is no fault of a cluster that runs"),
    ("version-unfit/bad-synchronous.yaml", "it concerns `broker.acknowledge`, which only values have"),
    ("version-unfit/bad-older.yaml", "what we have not tried is no fault of a cluster that runs"),
];

/// Renders values without running the lint rules.
fn render_without_lint(text: &str) -> String {
    let mut sources = Sources::new();
    let inputs = [Input::File(sources.add("values.yaml", text))];
    let loaded = values::load(&sources, &inputs).value.unwrap();
    let cluster = cluster::resolve(&loaded, &RequestedRelease::default()).value.unwrap();
    let objects = render::render(&cluster, &[]).unwrap();
    objects.iter().flat_map(|object| ["---\n", &object.text]).collect()
}

/// The result of `lint` on one text, with the sources that its findings point into.
pub(crate) struct LintRun {
    sources: Sources,
    pub(crate) linted: LintReport,
}

pub(crate) fn lint(text: String) -> LintRun {
    let mut sources = Sources::new();
    let files = [sources.add("manifests.yaml", text)];
    let linted = pipeline::lint(&sources, &files);
    LintRun { sources, linted }
}

impl LintRun {
    pub(crate) fn source_line(&self, finding: &Diagnostic) -> &str {
        let location = finding.location.unwrap_or_else(|| panic!("no place: {}", finding.message));
        let source = self.sources.get(location.source).unwrap();
        source.text.lines().nth(source.position(location.span.start).line - 1).unwrap().trim()
    }

    /// Returns one line per finding for the golden file, and asserts the style of each finding.
    fn format_findings(&self) -> String {
        let mut report = String::new();
        for finding in self.linted.findings.iter() {
            assert_finding_style(finding, "manifests");
            let _ = writeln!(
                report,
                "  {}[{}] {} | {}",
                finding.severity.as_str(),
                finding.code,
                finding.message,
                self.source_line(finding)
            );
        }
        report
    }
}

/// Returns whether the rule checks the cluster model, which is built from manifests as well as from values.
fn applies_to_manifests(rule: &ModelRule) -> bool {
    matches!(rule.rule, ModelCheck::Model(_) | ModelCheck::Both(..))
}

#[test]
fn manifests_have_the_findings_of_their_values() {
    let mut report = String::new();
    let mut mismatches = Vec::new();
    for rule in MODEL_RULES.iter().filter(|rule| applies_to_manifests(rule)) {
        let directory = rule_directory(rule);
        for name in values_files(&directory, "bad") {
            let run = lint(render_without_lint(&read(&format!("{directory}/{name}"))));
            let case = format!("{}/{name}", rule.code.name);
            let _ = write!(report, "{case}\n{}", run.format_findings());
            let is_found = run.linted.findings.iter().any(|finding| finding.code == rule.code);
            let is_expected = !UNDETECTED_FIXTURES.iter().any(|(known, _)| *known == case);
            if is_found != is_expected {
                mismatches.push(case);
            }
        }
    }
    for name in values_files("examples", "") {
        let run = lint(render_without_lint(&read(&format!("examples/{name}"))));
        let _ = write!(report, "examples/{name}\n{}", run.format_findings());
    }
    assert!(mismatches.is_empty(), "{mismatches:#?}\n{report}");
    casebook::assert_golden(project_path(FINDINGS_PATH), &report);
}

#[test]
fn manifests_of_good_values_have_no_findings() {
    let mut unexpected = String::new();
    for rule in MODEL_RULES {
        let directory = rule_directory(rule);
        let run = lint(render_without_lint(&read(&format!("{directory}/good.yaml"))));
        // `seen` counts the checked components. Without any, the absence of findings would prove nothing.
        assert!(run.linted.seen > 0, "{directory}: nothing was recognised");
        if run.linted.findings.iter().any(|finding| crate::fixtures::is_relevant(rule.code, finding.code)) {
            let _ = write!(unexpected, "{directory}\n{}", run.format_findings());
        }
    }
    assert!(unexpected.is_empty(), "{unexpected}");
}
