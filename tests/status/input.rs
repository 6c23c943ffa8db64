//! Input that has other text around the snapshot, or no usable snapshot.

use crate::cli::rmq;
use crate::recorded_text;

/// The notice that `kubectl exec` prints if a Pod has several containers.
const NOTICE: &str = "Defaulted container \"broker\" out of: broker, wait-for-dns (init)\n";

fn snapshot() -> String {
    recorded_text("healthy-controller-5.5.0")
}

#[test]
fn terminal_output_and_encodings_do_not_change_the_report() {
    let text = snapshot();
    let expected = rmq(&["status", "-"]).stdin(text.clone()).run().success();
    let reformatted = serde_json::to_string_pretty(&serde_json::from_str::<serde_json::Value>(&text).unwrap()).unwrap();
    let variants: [Vec<u8>; 7] = [
        format!("\u{1b}[0msh-4.2$ {text}").into(),
        format!("{NOTICE}{text}").into(),
        format!("$ sh collect.sh\nPicked up JAVA_TOOL_OPTIONS: -Xss1m\n{text}pod \"x\" deleted\n").into(),
        format!("\u{feff}{text}").into(),
        format!("{NOTICE}{text}").replace('\n', "\r\n").into(),
        format!("\u{feff}{NOTICE}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        reformatted.into(),
    ];
    for variant in variants {
        assert_eq!(rmq(&["status", "-"]).stdin(variant).run().success(), expected);
    }
}

#[test]
fn unusable_input_is_explained() {
    let text = snapshot();
    let start = text.get(..1000).unwrap();
    let cases = [
        (String::new(), "is empty: the collector printed no snapshot"),
        (NOTICE.to_owned(), "only kubectl's `Defaulted container` notice"),
        (start.to_owned(), "is truncated\n"),
        (format!("{start}\ncommand terminated with exit code 137\n"), "is truncated or corrupted"),
        (format!("{NOTICE}Error from server (NotFound): deployments.apps \"x\" not found\n"), "`Error from server"),
        ("sh: 1: base64: not found\n".to_owned(), "an error message instead of a snapshot: `sh: 1: base64"),
        ("rmq collector: java is not on the PATH\n".to_owned(), "`rmq collector: java"),
        (rmq(&["status", "--collector"]).run().success(), "is the collector script, not its output"),
        ("{\"rmqSnapshot\": 2, \"time\": \"now\"}".to_owned(), "has snapshot format 2, but this `rmq` reads format 1"),
        ("{\"rmqSnapshot\": 1}".to_owned(), "has an invalid field"),
        (format!("{text}2026-01-01T00:00:00Z error: pod not found\n"), "an error message after its snapshot"),
        (text.repeat(2), "more than one snapshot"),
        ("some text\n".to_owned(), "is not a status snapshot"),
    ];
    for (input, expected) in cases {
        let error = rmq(&["status", "-"]).stdin(input.clone()).run().failure();
        assert!(error.contains(expected) && error.contains("help: "), "{error}");
        let chinese = rmq(&["status", "-"]).env("LC_ALL", "zh_CN.UTF-8").stdin(input).run().failure();
        assert!(!chinese.lines().next().unwrap().is_ascii(), "{chinese}");
    }
}

#[test]
fn every_truncation_is_rejected() {
    let text = snapshot();
    for length in 0..text.trim_end().len() {
        let mut sources = rmq::Sources::new();
        let file = sources.add("snapshot.json", text.get(..length).unwrap());
        assert!(rmq::pipeline::status(&sources, file, &[]).value.is_none(), "{length}");
    }
}

#[test]
fn lint_points_to_status() {
    let output = rmq(&["lint", "-"]).stdin(snapshot()).run();
    assert!(output.code == 1 && output.stdout.contains("`rmq status -`"), "{}", output.transcript());
}

#[test]
fn lint_skips_a_snapshot_in_a_directory() {
    let directory =
        support::TempDir::new().with_file("rocketmq.json", snapshot()).with_file("values.yaml", "mode: controller\n");
    let output = rmq(&["lint", "."]).current_dir(directory.path()).run();
    assert!(output.code == 0 && !output.stdout.contains("snapshot"), "{}", output.transcript());
}
