//! Golden tests on third-party charts: `NAME.yaml` gives `NAME.hardened.yaml` and `NAME.report.txt`.
//!
//! `RMQ_BLESS=1` updates the output files.

use std::path::{Path, PathBuf};

use rmq::post_render::Config;
use rmq::{post_render, yaml};

use crate::run::{assert_matches_schema, harden, indent, run, run_pass};

fn streams_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/streams")
}

/// Returns the name and the text of each input file in `tests/data/streams`.
fn read_input_streams() -> Vec<(String, String)> {
    let mut paths: Vec<PathBuf> =
        std::fs::read_dir(streams_dir()).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let mut streams = Vec::new();
    for path in &paths {
        let file_name = path.file_name().unwrap().to_str().unwrap();
        let Some(name) = file_name.strip_suffix(".yaml") else { continue };
        let is_golden_file = name.ends_with(".hardened");
        if !is_golden_file {
            streams.push((name.to_owned(), std::fs::read_to_string(path).unwrap()));
        }
    }
    assert!(streams.len() > 3, "{streams:?}");
    streams
}

#[test]
fn hardened_streams_match_the_golden_files() {
    for (name, stream) in read_input_streams() {
        let output = harden(&stream);
        casebook::assert_golden(streams_dir().join(format!("{name}.hardened.yaml")), &output.text);
        casebook::assert_golden(streams_dir().join(format!("{name}.report.txt")), &output.report);
    }
}

#[test]
fn hardening_is_idempotent_and_its_output_is_valid() {
    for (name, stream) in read_input_streams() {
        let once = harden(&stream).text;
        assert_matches_schema(&name, &once);
        assert_eq!(harden(&once).text, once, "{name}");
    }
}

#[test]
fn each_pass_is_idempotent() {
    for (name, stream) in read_input_streams() {
        for entry in post_render::ALL.iter().filter(|pass| pass.trigger.is_hardening()) {
            let once = run_pass(entry.name, &stream).text;
            assert_eq!(run_pass(entry.name, &once).text, once, "{name}: {}", entry.name);
        }
    }
}

#[test]
fn rendered_manifests_need_no_hardening() {
    for path in casebook::example_files().unwrap() {
        let values = indent(&std::fs::read_to_string(&path).unwrap(), 2);
        let spec = if values.trim().is_empty() { "spec: {}\n".to_owned() } else { format!("spec:\n{values}") };
        let head = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: mq, namespace: prod}\n";
        let cluster = head.to_owned() + &spec;
        let rendered = run(&cluster, &Config::default()).text;
        assert_matches_schema(&path.display().to_string(), &rendered);
        assert!(rendered.contains("kind: StatefulSet\n"), "{rendered}");
        assert_eq!(harden(&cluster).text, rendered, "{}: in the stream", path.display());
        assert_eq!(harden(&rendered).text, rendered, "{}: rendered before", path.display());
        // The result does not depend on rmq's label: without it, the passes still find nothing to change.
        let unlabelled: String =
            rendered.split_inclusive('\n').filter(|line| !line.contains("managed-by: rmq")).collect();
        assert!(unlabelled.len() < rendered.len());
        assert_eq!(harden(&unlabelled).text, unlabelled, "{}: without our label", path.display());
    }
}

#[test]
fn unrelated_documents_keep_their_bytes() {
    for (name, stream) in read_input_streams() {
        let output = harden(&stream).text;
        // A chunk's `whole` span is one document with its `---` line.
        let chunks = yaml::split(&stream).unwrap();
        // The input files mark each document that is unrelated to RocketMQ with the word `foreign`.
        let unrelated: Vec<&str> = chunks
            .iter()
            .map(|chunk| stream.get(chunk.whole.range()).unwrap())
            .filter(|document| document.contains("foreign"))
            .collect();
        assert!(!unrelated.is_empty(), "{name} has no foreign document");
        for document in unrelated {
            assert!(output.contains(document), "{name}: {document}");
        }
    }
}
