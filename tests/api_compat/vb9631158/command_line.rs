//! The flags and example values of commit b9631158.

use serde_json::Value;
use support::Invocation;

#[test]
fn released_flags_keep_their_argument_types() {
    let current = include_str!("../../../edges/launcher/src/args/list.txt");
    for flag in include_str!("flags.txt").lines() {
        assert!(current.lines().any(|line| line == flag), "{flag}");
    }
}

/// The first line of each document lists the Services and workloads that the release rendered from it. A Service is
/// followed by its ports.
#[test]
fn released_values_keep_their_object_names_and_ports() {
    for values in include_str!("values.txt").split("---\n").skip(1) {
        let output =
            Invocation::new(env!("CARGO_BIN_EXE_rmq"), ["render", "-f", "-", "-o", "json"]).stdin(values).run();
        let list: Value = serde_json::from_str(&output.success()).unwrap();
        let objects = list["items"].as_array().unwrap();
        for released in values.lines().next().unwrap().split(' ').skip(1) {
            let parts: Vec<&str> = released.split('/').collect();
            let object =
                objects.iter().find(|object| object["kind"] == parts[0] && object["metadata"]["name"] == parts[1]);
            let declared = object.expect(released)["spec"]["ports"].as_array().cloned().unwrap_or_default();
            // Patches address ports by index, so the order must stay too.
            for (index, port) in parts[2..].iter().enumerate() {
                let current = format!("{}={}", declared[index]["name"].as_str().unwrap(), declared[index]["port"]);
                assert_eq!(&current, port, "{released}");
            }
        }
    }
}
