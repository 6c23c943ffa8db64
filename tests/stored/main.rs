//! What users stored with rmq 15b44d42 must keep opening. If a test fails, fix the product: do not edit its file.
//!
//! `tests/page/first-view.test.mjs` opens `share-link.txt`.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;
use support::Invocation;

/// The config keys that identify a server or its address. Every key that names a store path counts too.
const IDENTITY_KEYS: [&str; 6] =
    ["brokerName", "brokerClusterName", "listenPort", "haListenPort", "dLeger", "controllerDLeger"];

fn rmq_json(arguments: &[&str], stdin: &str) -> Value {
    let output = Invocation::new(env!("CARGO_BIN_EXE_rmq"), arguments.iter().copied()).stdin(stdin).run();
    serde_json::from_str(&output.success()).unwrap()
}

/// Renders stored values. The only error that they may get is one that gives the line for an unsafe choice.
fn render_stating_unsafe_choices(values: &str) -> Value {
    let arguments = ["render", "-f", "-", "-o", "json"];
    let output = Invocation::new(env!("CARGO_BIN_EXE_rmq"), arguments).stdin(values).run();
    let mut stated = arguments.to_vec();
    for (line, flag, causes) in [
        ("set `console.auth.plaintext: true`", "--set=console.auth.plaintext=true", &["service: NodePort"][..]),
        ("set `acl.enabled: false`", "--set=acl.enabled=false", &["version: 4.", "mode: dledger", "agent:"]),
    ] {
        if output.stderr.contains(line) {
            assert!(causes.iter().any(|cause| values.contains(cause)), "{values}");
            stated.push(flag);
        }
    }
    rmq_json(&stated, values)
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn find<'a>(objects: &'a [Value], kind: &str, name: &str) -> Option<&'a Value> {
    objects.iter().find(|object| object["kind"] == kind && object["metadata"]["name"] == name)
}

/// Returns the lines with an identity or a store path in the `ConfigMap` of a volume, whatever its name is.
fn config_lines(volume: &Value, objects: &[Value]) -> Vec<String> {
    let config_map = volume["configMap"]["name"].as_str().and_then(|name| find(objects, "ConfigMap", name));
    let files = config_map.and_then(|config_map| config_map["data"].as_object()).into_iter().flatten();
    let is_identity = |line: &&str| IDENTITY_KEYS.iter().any(|key| line.starts_with(key)) || line.contains("torePath");
    files.flat_map(|(_, text)| text.as_str().unwrap().lines()).filter(is_identity).map(str::to_owned).collect()
}

/// Returns the names, ports and paths of an object, as `values.txt` spells them.
fn facts(object: &Value, objects: &[Value]) -> BTreeSet<String> {
    let spec = &object["spec"];
    let (pod, container) = (&spec["template"]["spec"], &spec["template"]["spec"]["containers"][0]);
    let mut facts = vec![
        format!("serviceName={}", spec["serviceName"]),
        format!("path={}", spec["local"]["path"]),
        format!("claim={}", spec["claimRef"]["name"]),
    ];
    // Patches address a Service's ports by index.
    for (index, port) in items(&spec["ports"]).iter().enumerate() {
        facts.push(format!("ports[{index}]={}:{}", port["name"], port["port"]));
        facts.push(format!("ports[{index}].nodePort={}", port["nodePort"]));
    }
    for claim in items(&spec["volumeClaimTemplates"]) {
        facts.push(format!("claim={}", claim["metadata"]["name"]));
    }
    for volume in items(&pod["volumes"]) {
        facts.push(format!("path={}", volume["hostPath"]["path"]));
        facts.extend(config_lines(volume, objects));
    }
    for port in items(&container["ports"]) {
        facts.push(format!("port={}:{}", port["name"], port["containerPort"]));
    }
    for mount in items(&container["volumeMounts"]) {
        facts.push(format!("mount={}:{}", mount["name"], mount["mountPath"]));
    }
    facts.iter().map(|fact| fact.replace('"', "")).collect()
}

#[test]
fn stored_values_keep_their_names_ports_and_paths() {
    let cases = casebook::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/values.txt")).unwrap();
    assert_eq!(cases.len(), 35);
    for case in cases {
        let list = render_stating_unsafe_choices(&case.text);
        let objects = items(&list["items"]);
        for result in &case.results {
            let mut words = result.split(' ');
            let (kind, name) = words.next().unwrap().split_once('/').unwrap();
            let object = find(objects, kind, name).unwrap_or_else(|| panic!("{}: no {kind} {name}", case.name));
            let current = facts(object, objects);
            let missing: Vec<&str> = words.filter(|word| !current.contains(*word)).collect();
            assert!(missing.is_empty(), "{}: {kind} {name} has lost {missing:?}; it has {current:?}", case.name);
        }
    }
}

/// Each line of `fields.txt` is a JSON pointer into the schema, and then the fields of that mapping.
#[test]
fn stored_fields_stay_in_the_schema() {
    let schema = rmq_json(&["schema"], "");
    for line in include_str!("fields.txt").lines() {
        let (pointer, fields) = line.split_once(' ').unwrap();
        let mapping = schema.pointer(pointer.trim_start_matches('.')).expect(pointer);
        for field in fields.split(' ') {
            assert!(mapping["properties"][field].is_object(), "{pointer}: {field}");
        }
    }
}

#[test]
fn a_stored_snapshot_keeps_its_findings() {
    let status = Invocation::new(env!("CARGO_BIN_EXE_rmq"), ["status", "-"]).stdin(include_str!("snapshot.json")).run();
    for code in ["[RMQ808]", "[RMQ809]", "[RMQ810]"] {
        assert!(status.stdout.contains(code), "{code}: {}{}", status.stdout, status.stderr);
    }
}
