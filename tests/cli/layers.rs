//! Several values files: maps by name add up, a list that drops entries says so, and every command merges alike.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use serde_json::{Value, json};
use support::{CommandOutput, TempDir};

use super::rmq;

/// Runs a command with one `-f` for each text. The files are named `0.yaml`, `1.yaml` and so on.
fn run(command: &str, files: &[&str]) -> CommandOutput {
    run_verbose(&format!("{command} --message-format concise"), files)
}

/// Like `run`, but each finding has its help.
pub(crate) fn run_verbose(command: &str, files: &[&str]) -> CommandOutput {
    let (mut dir, mut line) = (TempDir::new(), command.to_owned());
    for (index, text) in files.iter().enumerate() {
        dir = dir.with_file(&format!("{index}.yaml"), text);
        write!(line, " -f {index}.yaml").unwrap();
    }
    rmq(line.split(' ')).current_dir(dir.path()).run()
}

const MAPS: [&str; 4] = ["/topics", "/groups", "/acl/users", "/networkPolicy/clients"];
const NAMES: [&str; 5] = ["b", "a10", "a9", "007", "Null"];

/// Returns one of three variants of an entry. Each sets other fields.
fn entry(map: usize, name: &str, variant: usize) -> Value {
    let variants = [
        json!([{}, {"queues": 4}, {"allow": "sub"}]),
        json!([{}, {"ordered": true}, {"ordered": false}]),
        json!([{}, {"secret": name.to_lowercase()}, {"rules": [{"topic": "*"}]}]),
        json!([{"namespace": "a"}, {"namespace": name.to_lowercase()}, {"podLabels": {"app": name}}]),
    ];
    variants[map][variant].clone()
}

fn empty_values(collection: &Value) -> Value {
    json!({"topics": collection, "groups": collection, "acl": {"users": collection}, "networkPolicy": {"clients": collection}})
}

proptest! {
    #![proptest_config(Config { cases: 24, rng_seed: RngSeed::Fixed(122), failure_persistence: None, ..Config::default() })]

    /// An edit is a map, a name, and a variant of the entry or 3 for `null`.
    #[test]
    fn maps_render_like_the_lists_that_they_add_up_to(
        files in prop::collection::vec(prop::collection::btree_map((0..4_usize, 0..5_usize), 0..4_usize, 0..8), 1..5),
    ) {
        let mut merged: [BTreeMap<&str, serde_json::Map<String, Value>>; 4] = Default::default();
        let mut texts = Vec::new();
        for edits in files {
            let mut file = empty_values(&json!({}));
            for ((map, name), variant) in edits {
                let (name, value) = (NAMES[name], entry(map, NAMES[name], variant));
                match value.as_object() {
                    Some(fields) => merged[map].entry(name).or_default().extend(fields.clone()),
                    None => drop(merged[map].remove(name)),
                }
                file.pointer_mut(MAPS[map]).unwrap()[name] = value;
            }
            texts.push(file.to_string());
        }
        let mut lists = empty_values(&json!([]));
        for (path, entries) in MAPS.iter().zip(merged) {
            for (name, mut fields) in entries {
                fields.extend((!path.ends_with("clients")).then(|| ("name".to_owned(), name.into())));
                lists.pointer_mut(path).and_then(Value::as_array_mut).unwrap().push(fields.into());
            }
        }
        let layered = run("render", &texts.iter().map(String::as_str).collect::<Vec<_>>()).success();
        prop_assert!(layered == run("render", &[&lists.to_string()]).success(), "{texts:?}");
    }
}

const USERS: &str = "acl: {users: [{name: orders}, {name: search}]}\n";
const USER_MAP: &str = "acl: {users: {orders: {rules: [{topic: orders}]}, search: {}}}\n";
const CLIENTS: &str = "networkPolicy: {clients: [{namespace: shop, podLabels: {app: cart}}, {cidr: 10.0.0.0/8}]}\n";
const REBUILD: &str = "broker: {groups: 2, rebuild: [{from: rocketmq-broker-2, id: first}]}\n";

#[test]
fn a_file_that_drops_entries_fails_until_it_has_the_printed_line() {
    for (earlier, later, dropped) in [
        (USERS, "acl: {users: [{name: billing}]}\n", "acl.users orders search"),
        (USERS, "acl: {users: [{name: search}]}\n", "acl.users orders"),
        (USERS, "acl: {users: []}\n", "acl.users orders search"),
        (USERS, "acl: {users: {billing: {}}}\n", "acl.users orders search"),
        (USERS, "# rmq:drop acl.users orders\nacl: {users: []}\n", "acl.users search"),
        (USERS, "# rmq:drop topics orders search\nacl: {users: []}\n", "acl.users orders search"),
        (USER_MAP, "acl: {users: [{name: search}]}\n", "acl.users orders"),
        (USER_MAP, "acl:\n  users:\n    # billing: {}\n", "acl.users orders search"),
        (USER_MAP, "acl:\n", "acl.users orders search"),
        (CLIENTS, "networkPolicy: {clients: [{namespace: ads}]}\n", "networkPolicy.clients shop+app=cart 10.0.0.0/8"),
        (
            REBUILD,
            "broker: {rebuild: [{from: rocketmq-broker-g1-0, id: second}]}\n",
            "broker.rebuild rocketmq-broker-2",
        ),
        ("topics: {orders: {}}\n", "topics: [{name: bills}]\n", "topics orders"),
    ] {
        let comment = format!("# rmq:drop {dropped}");
        let error = run("render -o name", &[earlier, later]).failure();
        assert!(error.contains("error[RMQ052]") && error.contains("1.yaml:"), "{later}{error}");
        let lint = rmq(["lint", "-f", "a.yaml", "-f", "b.yaml"]);
        let dir = TempDir::new().with_file("a.yaml", earlier).with_file("b.yaml", later);
        let lint = lint.current_dir(dir.path()).run();
        assert!(lint.code == 1 && lint.stdout.contains(&format!("`{comment}`")), "{later}{}", lint.transcript());
        for stated in [format!("{comment}\n{later}"), format!("{later}{comment}\r\n")] {
            let output = run("render -o name", &[earlier, &stated]);
            assert!(output.code == 0 && !output.stderr.contains("RMQ052"), "{stated}{}", output.stderr);
        }
    }
}

#[test]
fn only_a_doubtful_merge_has_a_finding() {
    for (earlier, later, expected) in [
        (USERS, "acl: {users: [{name: search}, {name: billing}, {name: orders}]}", ""),
        (USERS, "acl: {users: null}", ""),
        (USERS, "acl: {sync: prune}", ""),
        (USER_MAP, "acl: {users: {search: null, orders: {secret: own}}}", ""),
        (CLIENTS, "networkPolicy: {clients: [{cidr: 10.0.0.0/8}, {podLabels: {app: cart}, namespace: shop}]}", ""),
        (REBUILD, "broker: {rebuild: [{from: rocketmq-broker-0, id: second}]}", ""),
        ("topics: {orders: {}}", "topics: {orders: {queues: \"16\", name: orders}}", ""),
        ("topics: [{name: orders}]", "topics: [{name: bills}]", "warning[RMQ052]"),
        (USER_MAP, "acl: {users: {orders: {rules: [{topic: bills}]}}}", "warning[RMQ052]"),
        (USER_MAP, "acl: {users: {serach: null}}", "`null` removes nothing"),
        ("{}", "topics:\n  orders:\n", "`topics.orders` has no value"),
        ("{}", "topics: {orders: {name: bills}}", "another name than its key"),
        ("{}", "topics: {orders: 8}", "`topics.orders` is an integer"),
        ("{}", "topics: {\"a b\": {}}", "a valid topic name"),
        ("{}", "topics: {orders: {queus: 8}}", "unknown key `queus` in `topics.orders`"),
        ("{}", "networkPolicy: {clients: {z: {namespace: a}, shop: {}}}", "`networkPolicy.clients.shop` selects no"),
    ] {
        let stderr = run("render -o name", &[earlier, later]).stderr;
        let is_about_merge = ["RMQ052", "removes nothing", "error["].iter().any(|text| stderr.contains(text));
        assert!(if expected.is_empty() { !is_about_merge } else { stderr.contains(expected) }, "{later}\n{stderr}");
    }
}

#[test]
fn lint_checks_the_merged_values_and_points_into_each_file() {
    let files = [
        "broker: {jvm: {heap: 2Gi}}\n",
        "# The limit.\nbroker: {resources: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}}\n",
    ];
    let document = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nspec: {broker: {jvm: {heap: 2Gi}}}\n";
    for files in [files, [document, files[1]]] {
        let warning = |text: &str| text.lines().find(|line| line.contains("RMQ306")).map(str::to_owned);
        let (lint, render) = (run("lint --deny warning", &files), run("render -o name", &files));
        assert!(lint.code == 1 && warning(&lint.stdout).is_some(), "{}", lint.transcript());
        assert_eq!(warning(&lint.stdout), warning(&render.stderr));
        assert_eq!(run("lint --deny warning --set broker.jvm.heap=512Mi", &files).code, 0);
        assert_eq!(run("survives --set broker.jvm.heap=512Mi", &files).code, 0);
    }
    let files = ["topics: {orders: {}}\n", "acl:\n  users:\n    shop:\n      rules: [{topic: oders, allow: pub}]\n"];
    assert!(run("lint", &files).stdout.contains("1.yaml:4:23:"));

    // Defaults do not count as set, and a small file does not lack what another one has.
    let production = include_str!("../../examples/production.yaml");
    assert_eq!(run("lint --production --deny warning", &[production, "logs: {level: WARN}"]).code, 0);
    let unpinned = run("lint --production", &[&production.replace("version: 5.5.0", ""), "logs: {level: WARN}"]);
    assert!(unpinned.code == 1 && unpinned.stdout.contains("RMQ077"), "{}", unpinned.transcript());
}

#[test]
fn a_directory_stands_for_its_files_in_order() {
    let dir = TempDir::new()
        .with_file("teams/b.yml", "topics: {orders: {queues: 2}}")
        .with_file("teams/a.yaml", "topics: {orders: {queues: 1}}")
        .with_file("teams/vendor/c.json", r#"{"topics": {"bills": {}}}"#)
        .with_file("teams/._a.yaml", [0, 5, 22, 7])
        .with_file("teams/README.md", "text")
        .with_file("empty/README.md", "text");
    let render = |path| rmq(["render", "-f", path]).current_dir(dir.path()).run();
    let expected = run("render", &["topics: [{name: bills}, {name: orders, queues: 2}]"]).success();
    assert_eq!(render("teams").success(), expected);
    assert!(render("empty").failure().contains("contains no YAML or JSON file"));
}

#[test]
fn an_output_directory_keeps_the_cluster_of_another_namespace() {
    let dir = TempDir::new();
    let render = |namespace| rmq(["render", "--output-dir", "out", "-n", namespace]).current_dir(dir.path()).run();
    let files = || dir.list("out").iter().map(|name| dir.read(&format!("out/{name}"))).collect::<Vec<_>>();
    render("prod").success();
    let before = files();
    assert!(render("staging").failure().contains("belongs to the cluster in namespace `prod`"));
    assert_eq!(files(), before);
    render("prod").success();
}
