//! The flags, values fields and example values of commit ab1fae3b.

use serde_json::Value;
use support::Invocation;

fn rmq(arguments: &[&str], stdin: &str) -> String {
    Invocation::new(env!("CARGO_BIN_EXE_rmq"), arguments.iter().copied()).stdin(stdin).run().success()
}

#[test]
fn released_flags_keep_their_argument_types() {
    let current = include_str!("../../../edges/launcher/src/args/list.txt");
    for flag in ["render --chart-version value", "client --user value"] {
        assert!(current.lines().any(|line| line == flag), "{flag}");
    }
}

/// Each line is a JSON pointer into the schema, and then the fields of that mapping.
#[test]
fn released_fields_stay_in_the_schema() {
    let schema: Value = serde_json::from_str(&rmq(&["schema"], "")).unwrap();
    for line in include_str!("fields.txt").lines() {
        let (pointer, fields) = line.split_once(' ').unwrap();
        let mapping = schema.pointer(pointer.trim_start_matches('.')).expect(pointer);
        for field in fields.split(' ') {
            assert!(mapping["properties"][field].is_object(), "{pointer}: {field}");
        }
    }
}

/// The first line of each document lists the Services and workloads that the release rendered from it. A Service is
/// followed by its ports, in their order.
#[test]
fn released_values_keep_their_object_names_and_ports() {
    for values in include_str!("values.txt").split("---\n").skip(1) {
        let list: Value = serde_json::from_str(&rmq(&["render", "-f", "-", "-o", "json"], values)).unwrap();
        let mut current = Vec::new();
        for object in list["items"].as_array().unwrap() {
            let mut word = format!("{}/{}/", object["kind"], object["metadata"]["name"]);
            for port in object["spec"]["ports"].as_array().into_iter().flatten() {
                word = format!("{word}{}={}/", port["name"], port["port"]);
            }
            current.push(word.replace('"', ""));
        }
        for released in values.lines().next().unwrap().split(' ').skip(1) {
            assert!(current.iter().any(|word| word.starts_with(&format!("{released}/"))), "{released}");
        }
    }
}
