//! Programs written against commit 23f0c703. They must compile and pass with every later version.
//!
//! Add calls if needed, but do not change the existing ones.

#![expect(clippy::disallowed_methods, reason = "the tests read files of the repository")]
#![expect(clippy::unwrap_used, reason = "a panic fails the test")]

use rmq::clients::addresses::{Address, addresses};
use rmq::clients::hosts::{self, Form, Os};
use rmq::cluster::RequestedRelease;
use rmq::cluster::model::Model;
use rmq::cluster::survival::{Loss, survive};
use rmq::coredns::Strategy;
use rmq::coredns::merge::Job;
use rmq::diagnostic::chinese::{findings, sentence};
use rmq::diagnostic::{Diagnostic, Diagnostics, Report, Severity, code};
use rmq::output::{concise, json, manifest, report, survival};
use rmq::passes::Config;
use rmq::pipeline::{self, Linted, Manifests, PostRendered};
use rmq::settings::Language;
use rmq::source::{SourceId, Sources};
use rmq::values::Input;

/// Loads `examples/{example}.yaml` as the only source, and returns the sources and its ID.
fn given(example: &str) -> (Sources, SourceId) {
    let mut sources = Sources::new();
    let text = std::fs::read_to_string(format!("{}/examples/{example}.yaml", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let file = sources.add("values.yaml", text);
    (sources, file)
}

fn rendered(example: &str) -> String {
    let (sources, file) = given(example);
    let release = RequestedRelease { name: Some("mq".to_owned()), ..RequestedRelease::default() };
    let report: Report<Manifests> = pipeline::render(&sources, &[Input::File(file)], &release, &[]);
    manifest::yaml(&report.value.unwrap().objects)
}

#[test]
fn renders_lints_and_post_renders_manifests() {
    let stream = rendered("minimal");
    assert!(stream.contains("kind: StatefulSet"));
    let mut sources = Sources::new();
    let file = sources.add("stream.yaml", stream.as_str());
    let linted: Linted = pipeline::lint(&sources, &[file]);
    assert!(linted.seen > 0 && !linted.findings.has_errors());
    let done: Report<PostRendered> =
        pipeline::post_render(&sources, file, &Config::default(), &RequestedRelease::default());
    assert!(report::text(&sources, &done, |_| None).contains("found "));
    assert_eq!(done.value.unwrap().texts(&stream).collect::<String>(), stream);
}

#[test]
fn generates_addresses_and_dns_configuration() {
    let (sources, file) = given("three-nodes");
    let access = pipeline::access(&sources, &[Input::File(file)], &RequestedRelease::default()).value.unwrap();
    let all: Vec<Address> = addresses(&access);
    assert!(!all.is_empty());
    assert!(pipeline::coredns(&access, None, 53, Language::English).value.is_some());
    let (mut texts, corefile) = (Sources::new(), ".:53 {\n    forward . /etc/resolv.conf\n}\n");
    let live = texts.add("Corefile", corefile);
    let merged = pipeline::merge_corefile(&access, &texts, live, Some(Job::Put(Strategy::Hosts)), None);
    assert!(merged.value.is_some(), "{}", concise::lines(&texts, &merged.diagnostics));
    assert!(hosts::lines(&access, Os::Linux, Form::Lines).is_ok());
}

#[test]
fn simulates_a_node_failure() {
    let (sources, file) = given("replicated");
    let cluster = pipeline::cluster(&sources, &[Input::File(file)], &RequestedRelease::default()).value.unwrap();
    let outcome: Result<_, String> = survive(&Model::from(&cluster), &Loss::OneNode);
    assert!(!survival::text(&Loss::OneNode, &outcome.unwrap(), Language::English).is_empty());
}

#[test]
fn reads_creates_and_translates_diagnostics() {
    let mut sources = Sources::new();
    let file = sources.add("values.yaml", "mode: dledgr\n");
    let found = pipeline::render(&sources, &[Input::File(file)], &RequestedRelease::default(), &[]).diagnostics;
    let first: &Diagnostic = found.iter().next().unwrap();
    let (message, help): (&String, &Option<String>) = (&first.message, &first.help);
    assert!(first.severity == Severity::Error && message.contains("dledgr") && help.is_some());
    assert!(json::lines(&sources, &found).contains("\"code\":\"RMQ"));
    assert_ne!(findings(&found).iter().next().unwrap().message, *message);
    assert!(sentence(message).is_some());
    let finished = Diagnostic::error(code::NOT_UTF8, message.clone());
    assert_eq!(findings(&finished.into()).iter().next().unwrap().message, sentence(message).unwrap());
    let own = Diagnostic::warning(code::NOT_UTF8, "a text".to_owned()).note("a note").help(String::from("a way out"));
    assert_eq!(Diagnostics::from(own).iter().map(|own| own.notes.len()).sum::<usize>(), 1);
}

#[test]
fn inspects_detected_workloads() {
    let mut sources = Sources::new();
    let file = sources.add("stream.yaml", rendered("minimal"));
    let done = pipeline::post_render(&sources, file, &Config::default(), &RequestedRelease::default());
    let found = done.value.unwrap().found;
    let broker = found.parts.iter().find(|part| part.role == rmq::cluster::Role::Broker).unwrap();
    let workload = found.workload(broker).unwrap();
    let (group, store): (Result<_, String>, Result<_, String>) = (found.group(workload), found.store(broker));
    assert!(group.unwrap().len() == 1 && store.unwrap().1.unwrap().size_limit.is_none());
    assert!(workload.volumes.iter().any(|volume| volume.size_limit.is_some()));
    assert!(broker.evidence.iter().any(|sign| sign.text == "it declares port 10911"));
    let model = Model::of_manifests(&found, &sources);
    assert_eq!(model.brokers.iter().flat_map(|brokers| &brokers.teams).map(|team| team.pods.len()).sum::<usize>(), 3);
    let words: String = model.road.words("values", "manifests");
    assert_eq!(words, "manifests");
}

#[test]
fn manual_example_matches_the_crate_doctest() {
    let read = |path: &str| std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let tried: String = read("src/lib.rs")
        .lines()
        .filter_map(|line| line.strip_prefix("//!"))
        .fold(String::new(), |all, line| all + line.strip_prefix(' ').unwrap_or(line) + "\n");
    let program = tried.split("```").nth(1).unwrap();
    assert!(read("docs/contributing/library.md").contains(&format!("```rust{program}```")));
}
