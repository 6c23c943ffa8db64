//! Which consumer groups the values declare, and `transientGroups`.

use serde_json::Value;
use support::TempDir;

use crate::layers::run_verbose as run;
use crate::rmq;

fn objects(files: &[&str], kind: &str) -> Vec<Value> {
    let list: Value = serde_json::from_str(&run("render -o json", files).success()).unwrap();
    list["items"].as_array().unwrap().iter().filter(|object| object["kind"] == kind).cloned().collect()
}

/// Returns the files in the ConfigMap of the first broker group.
fn broker_files(files: &[&str]) -> Value {
    let maps = objects(files, "ConfigMap");
    maps.iter().map(|map| &map["data"]).find(|data| data["rocketmq-broker-0.conf"].is_string()).unwrap().clone()
}

/// Returns the consumer groups in the arguments of the topics Job, without those of the sample programs.
fn created_groups(values: &str) -> Vec<String> {
    let jobs = objects(&[values], "Job");
    let args = jobs.iter().filter_map(|job| job["spec"]["template"]["spec"]["containers"][0]["args"].as_array());
    let groups = args.flatten().filter_map(|arg| arg.as_str()?.strip_prefix("group "));
    groups.filter(|group| !group.starts_with("rmq-sample-")).map(str::to_owned).collect()
}

#[test]
fn brokers_with_the_cleaner_create_no_group_and_read_the_file_from_their_config_map() {
    const FILE: &str = "rmqConsumerGroups=/etc/rocketmq/consumer-groups";
    const OFF: &str = "autoCreateSubscriptionGroup=false";
    for (values, expected) in [
        ("{}", &[OFF, FILE][..]),
        ("mode: replicated", &[OFF, FILE]),
        ("{mode: dledger, acl: {enabled: false}}", &[OFF, FILE]),
        ("{mode: standalone, version: 4.9.7, acl: {enabled: false}}", &[OFF, FILE]),
        ("{broker: {configSecret: keys}, acl: {enabled: false}}", &[OFF, FILE]),
        ("broker: {config: {autoCreateSubscriptionGroup: true}}", &["autoCreateSubscriptionGroup=true", FILE]),
        ("broker: {deleteUnconsumed: true}", &[]),
        ("{agent: {enabled: false}, acl: {enabled: false}}", &[]),
    ] {
        let files = broker_files(&[values]);
        let lines = files["rocketmq-broker-0.conf"].as_str().unwrap().lines();
        let lines: Vec<_> =
            lines.filter(|line| line.contains("SubscriptionGroup") || line.contains("Groups=")).collect();
        assert_eq!(lines, expected, "{values}");
        assert_eq!(files["consumer-groups"].as_str(), (!expected.is_empty()).then_some(""), "{values}");

        let sets = objects(&[values], "StatefulSet");
        let brokers = sets.iter().find(|set| set["metadata"]["name"] == "rocketmq-broker").unwrap();
        let mount = serde_json::json!({"name": "config", "mountPath": "/etc/rocketmq", "readOnly": true});
        assert_eq!(brokers["spec"]["template"]["spec"]["containers"][0]["volumeMounts"][0], mount, "{values}");
    }
}

const TEAM: &str = "
transientGroups: [cache-*, scratch, anonymous_*]
groups: [{name: cache-warmer, ordered: true}, {name: billing}, {name: cache-old, absent: true}, {name: rmq-sample-mine}]
acl:
  users:
  - name: shop
    rules:
    - {topic: orders}
    - {group: cache-warmer}
    - {group: cache-audit}
    - {group: cache-old}
    - {group: scratch}
    - {group: pay*}
    - {group: CID_RMQ_SYS_TOPIC_SYNC}
    - {topic: '%DLQ%search'}
    - {topic: '%DLQ%ads*'}
";

#[test]
fn a_rule_declares_the_group_that_it_names() {
    assert_eq!(created_groups(TEAM), ["billing", "cache-audit", "cache-warmer ordered", "search"]);
    let rules = "users: [{name: shop, rules: [{topic: orders}, {group: workers}]}]";
    assert_eq!(created_groups(&format!("acl: {{{rules}}}")), ["workers"]);
    assert_eq!(created_groups(&format!("acl: {{enabled: false, {rules}}}")), [""; 0]);
    assert_eq!(created_groups(&format!("acl: {{{}}}", rules.replace("workers", &"w".repeat(121)))), [""; 0]);
}

/// A Job is immutable, and the order of its arguments does not change its name.
#[test]
fn the_job_is_the_same_however_the_values_order_and_declare_its_entries() {
    let user = "acl: {users: {u: {rules: [{topic: '*'}, {group: a}]}}}";
    let in_groups = objects(&[user, "{topics: [{name: s}, {name: t}], groups: [{name: a}, {name: b}]}"], "Job");
    assert_eq!(in_groups, objects(&[user, "{topics: [{name: t}, {name: s}], groups: [{name: b}]}"], "Job"));
}

#[test]
fn a_declared_group_holds_although_a_prefix_matches_it() {
    let expected = "transient anonymous_*\ntransient cache-*\ntransient scratch\n\
                    held cache-audit\nheld cache-warmer\nheld rmq-sample-mine\n";
    assert_eq!(broker_files(&[TEAM])["consumer-groups"], expected);
    assert_eq!(
        broker_files(&["{transientGroups: ['*'], groups: {a: {}}}"])["consumer-groups"],
        "transient *\nheld a\n"
    );
}

#[test]
fn a_change_of_the_list_restarts_no_pod() {
    let base = "groups: {cache-warmer: {}}";
    for kind in ["StatefulSet", "Deployment"] {
        assert_eq!(objects(&[base], kind), objects(&[base, "transientGroups: [cache-*]"], kind));
    }
}

#[test]
fn maps_of_several_files_add_up() {
    let files = ["transientGroups: {b*: {}, c: {}}", "transientGroups: {a: {}}", "transientGroups: {c: null}"];
    assert_eq!(broker_files(&files)["consumer-groups"], "transient a\ntransient b*\n");
}

#[test]
fn the_production_gate_rejects_automatic_creation_only_with_the_cleaner() {
    let production = include_str!("../../examples/production.yaml");
    let on = "broker: {config: {autoCreateSubscriptionGroup: true}}";
    let unchecked = on.replace("config", "configUnchecked");
    for (layers, count) in
        [(&[][..], 0), (&[on], 1), (&[&unchecked], 1), (&[on, "broker: {deleteUnconsumed: true}"], 0)]
    {
        let files = [&[production], layers].concat();
        let manifests = TempDir::new().with_file("manifests.yaml", &run("render", &files).stdout);
        let of_manifests = rmq(["lint", "--production", "manifests.yaml"]).current_dir(manifests.path()).run();
        for output in [run("lint --production", &files), of_manifests] {
            assert_eq!(output.stdout.matches("error[RMQ347]").count(), count, "{layers:?}\n{}", output.transcript());
        }
    }

    let files = broker_files(&[production]);
    let config = files["rocketmq-broker-1.conf"].as_str().unwrap();
    for (line, code) in [("autoCreateSubscriptionGroup=", "RMQ347"), ("rmqConsumerGroups=", "RMQ088")] {
        let data = serde_json::json!({"rocketmq-broker-1.conf": config.replace(line, "#")});
        let patch = format!("patches: [{{target: {{kind: ConfigMap, component: broker}}, merge: {{data: {data}}}}}]");
        let output = run("lint --production", &[production, &patch]);
        assert!(output.stdout.contains(&format!("error[{code}]")), "{}", output.transcript());
    }
}

#[test]
fn mistakes_are_reported_with_their_fix() {
    for (files, code, expected) in [
        (&["transientGroups: ['a*b']"][..], 1, "`*` may only come last"),
        (&["transientGroups: {'a.b': {}}"], 1, "`*` may only come last"),
        (&["transientGroups:\n- *\n"], 1, "quote strings that start with `*`"),
        (&["transientGroups: ['']"], 1, "`*` may only come last"),
        (&["transientGroups: [{name: a*}]"], 1, "write only the name: `- \"a*\"`"),
        (&["transientGroups: {a: true}"], 1, "`transientGroups.a` takes no settings"),
        (&["transientGroups:\n  a:\n"], 1, "write `a: {}`"),
        (&["transientGroups: [CID_RMQ_SYS_*]"], 1, "the brokers need the consumer group"),
        (&["groups: {a: {}}", "transientGroups: {a: {}}"], 1, "1.yaml:1:19"),
        (&["transientGroups: [a*]", "transientGroups: [b]"], 1, "drops entries of an earlier file: a*"),
        (&["transientGroups: [a*]", "transientGroups: [b] # rmq:drop transientGroups a*"], 0, ""),
        (&["{groups: {a: {absent: true}}, transientGroups: [a]}"], 0, ""),
        (&["{transientGroups: [a], broker: {deleteUnconsumed: true}}"], 0, "`transientGroups` has no effect"),
    ] {
        let output = run("lint", files);
        assert!(output.code == code && output.transcript().contains(expected), "{files:?}\n{}", output.transcript());
    }
}
