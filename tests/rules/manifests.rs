//! The law of the one model: what is said of values is said of their manifests too, at the line that says it.
//!
//! `tests/data/findings/manifests.findings` holds it all; `RMQ_BLESS=1` rewrites it.

use std::fmt::Write;

use rmq::analysis::lint::checks::{ALL, Check, Rule};
use rmq::cluster::{self, RequestedRelease};
use rmq::diagnostic::Diagnostic;
use rmq::diagnostic::source::Sources;
use rmq::pipeline::{self, Linted};
use rmq::render;
use rmq::values::{self, Input};

use crate::call::{path, read, values_files};
use crate::contract::assert_form;
use crate::fixtures::folder;

const FINDINGS: &str = "tests/data/findings/manifests.findings";

/// Values whose fault their manifests do not show, with the reason.
const UNSEEN: [(&str, &str); 10] = [
    ("heap-above-limit/bad-topics-job.yaml", "lint checks the containers of servers, not Jobs"),
    ("advertise-mismatch/bad-load-balancer.yaml", "such names may lead to load balancers that others have made"),
    ("advertise-mismatch/bad-no-node-ports.yaml", "the Services with node ports can stand in a file that nobody gave"),
    ("peers-mismatch/bad-host.yaml", "Services that lead the names to Pods can stand elsewhere"),
    ("peers-mismatch/bad-port.yaml", "a headless Service leads to every port of its Pods"),
    ("peers-mismatch/bad-service.yaml", "Services that lead the names to Pods can stand elsewhere"),
    ("proxy-unfit/bad-version.yaml", "a proxy of others has an image of its own"),
    ("version-unfit/bad-four.yaml", "a replica of others on 4.9 is one, whatever `rmq` would render for it"),
    ("version-unfit/bad-names.yaml", "what we have not tried is no fault of a cluster that runs"),
    ("version-unfit/bad-older.yaml", "what we have not tried is no fault of a cluster that runs"),
];

/// Renders values, whatever is wrong with them.
fn manifests(text: &str) -> String {
    let mut sources = Sources::new();
    let inputs = [Input::File(sources.add("values.yaml", text))];
    let loaded = values::load(&sources, &inputs).value.unwrap();
    let cluster = cluster::resolve(&loaded, &RequestedRelease::default()).value.unwrap();
    let objects = render::render(&cluster, &[]).unwrap();
    objects.iter().flat_map(|object| ["---\n", &object.text]).collect()
}

pub(crate) struct Seen {
    sources: Sources,
    pub(crate) linted: Linted,
}

pub(crate) fn lint(text: String) -> Seen {
    let mut sources = Sources::new();
    let files = [sources.add("manifests.yaml", text)];
    let linted = pipeline::lint(&sources, &files);
    Seen { sources, linted }
}

impl Seen {
    pub(crate) fn line(&self, finding: &Diagnostic) -> &str {
        let place = finding.location.unwrap_or_else(|| panic!("no place: {}", finding.message));
        let source = self.sources.get(place.source).unwrap();
        source.text.lines().nth(source.position(place.span.start).line - 1).unwrap().trim()
    }

    fn told(&self) -> String {
        let mut told = String::new();
        for finding in self.linted.findings.iter() {
            assert_form(finding, "manifests");
            let _ = writeln!(
                told,
                "  {}[{}] {} | {}",
                finding.severity.word(),
                finding.code,
                finding.message,
                self.line(finding)
            );
        }
        told
    }
}

fn is_for_manifests(check: &Check) -> bool {
    matches!(check.rule, Rule::Model(_) | Rule::Both(..))
}

#[test]
fn manifests_are_told_what_their_values_are_told() {
    let mut told = String::new();
    let mut missing = Vec::new();
    for check in ALL.iter().filter(|check| is_for_manifests(check)) {
        let folder = folder(check);
        for name in values_files(&folder, "bad") {
            let seen = lint(manifests(&read(&format!("{folder}/{name}"))));
            let place = format!("{}/{name}", check.code.name);
            let _ = write!(told, "{place}\n{}", seen.told());
            let is_found = seen.linted.findings.iter().any(|finding| finding.code == check.code);
            let is_listed = UNSEEN.iter().any(|(known, _)| *known == place);
            if is_found == is_listed {
                missing.push(place);
            }
        }
    }
    for name in values_files("examples", "") {
        let _ = write!(told, "examples/{name}\n{}", lint(manifests(&read(&format!("examples/{name}")))).told());
    }
    if std::env::var_os("RMQ_BLESS").is_some() {
        std::fs::write(path(FINDINGS), &told).unwrap();
    }
    assert!(missing.is_empty(), "{missing:#?}\n{told}");
    assert_eq!(told, read(FINDINGS));
}

#[test]
fn manifests_of_good_values_are_told_nothing() {
    let mut loud = String::new();
    for check in ALL {
        let folder = folder(check);
        let seen = lint(manifests(&read(&format!("{folder}/good.yaml"))));
        assert!(seen.linted.seen > 0, "{folder}: nothing was recognised");
        if !seen.linted.findings.is_empty() {
            let _ = write!(loud, "{folder}\n{}", seen.told());
        }
    }
    assert!(loud.is_empty(), "{loud}");
}
