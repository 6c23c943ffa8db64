//! The flags and example values of commit 38ad1d4a.

use serde_json::Value;
use support::Invocation;

#[test]
fn released_flags_keep_their_argument_types() {
    let current = include_str!("../../../edges/launcher/src/args/list.txt");
    for flag in include_str!("flags.txt").lines() {
        assert!(current.lines().any(|line| line == flag), "{flag}");
    }
}

/// The first line of each document lists the Services, workloads and volumes that the release rendered from it.
#[test]
fn released_values_keep_their_object_names() {
    for values in include_str!("values.txt").split("---\n").skip(1) {
        let output =
            Invocation::new(env!("CARGO_BIN_EXE_rmq"), ["render", "-f", "-", "-o", "json"]).stdin(values).run();
        let list: Value = serde_json::from_str(&output.success()).unwrap();
        let objects = list["items"].as_array().unwrap();
        for released in values.lines().next().unwrap().split(' ').skip(1) {
            let (kind, name) = released.split_once('/').unwrap();
            assert!(
                objects.iter().any(|object| object["kind"] == kind && object["metadata"]["name"] == name),
                "{released}\n{values}"
            );
        }
    }
}
