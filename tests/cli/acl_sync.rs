//! `acl.sync` in `render`, `plan` and `client`.

use std::fmt::Write as _;

use serde_json::Value;
use support::{CommandOutput, TempDir};

use crate::rmq;

const MODES: [&str; 3] = ["create", "update", "prune"];

fn values(mode: &str, users: &str) -> String {
    format!("proxy: {{enabled: true}}\nacl: {{enabled: true, adminSecret: admin, sync: {mode}, users: [{users}]}}\n")
}

fn shop(rules: &str) -> String {
    format!("{{name: shop, secret: shop, rules: [{rules}]}}")
}

/// Runs the CI gate of `rmq plan --help`.
fn gate(old: &str, new: &str) -> CommandOutput {
    let dir = TempDir::new().with_file("old.yaml", old).with_file("new.yaml", new);
    rmq(["plan", "old.yaml", "new.yaml", "--fail-on", "outage", "--fail-on-unknown"]).current_dir(dir.path()).run()
}

#[test]
fn the_gate_fails_exactly_for_a_revocation_or_a_new_wildcard() {
    // Each user with the requests that it may make, one bit for each of pub and sub on `a`, pub on `b`, and sub on `g`.
    let users = [
        (String::new(), None),
        (shop("{topic: a}"), Some(0b0011)),
        (shop("{topic: a, allow: pub}, {topic: a, allow: sub}"), Some(0b0011)),
        (shop("{topic: a, allow: pub}, {group: g, allow: sub}"), Some(0b1001)),
        (shop("{topic: '*', allow: pub}, {topic: '*', allow: sub}"), Some(0b0111)),
    ];
    let pairs = users.iter().flat_map(|old| users.iter().map(move |new| (old, new)));
    let cases = pairs.flat_map(|pair| MODES.map(|mode| (mode, pair)));
    for (mode, ((old, before), (new, after))) in support::sweep::sample(cases) {
        let output = gate(&values(mode, old), &values(mode, new));
        let is_removed = before.is_some() && after.is_none();
        let is_narrowed = before.zip(*after).is_some_and(|(before, after): (i32, i32)| before & !after != 0);
        let has_no_effect = (is_removed && mode != "prune") || (is_narrowed && mode == "create");
        let gains_wildcard = new.contains('*') && !old.contains('*');
        let case = format!("{mode}: {old} -> {new}\n{}", output.transcript());
        assert_eq!(output.code, i32::from(is_removed || is_narrowed || gains_wildcard), "{case}");
        assert_eq!(
            output.stdout.contains("Remove `acl.sync`") && output.stdout.contains(" keep "),
            has_no_effect,
            "{case}"
        );
        assert!(!(is_removed || is_narrowed) || output.stdout.contains("user shop"), "{case}");
        assert!(mode == "create" || !output.stdout.contains("StatefulSet"), "{case}");
        assert!(mode == "create" || !output.stdout.contains("rocketmq-proxy"), "{case}");
    }
}

#[test]
fn a_patch_that_can_stop_the_sync_fails_the_gate() {
    let old = values("prune", &shop("{topic: a}"));
    let container = |fields: &str| format!("containers: [{{name: acl-sync, {fields}}}]");
    for pod in [
        container("image: busybox"),
        container("env: [{name: BROKERS, value: 'rocketmq-broker-0.other:10911=a'}]"),
        container("env: [{name: TLS, value: required}]"),
        container("volumeMounts: [{name: tmp, mountPath: /run/passwords}]"),
        "volumes: [{name: users, configMap: {name: other}}]".to_owned(),
        "volumes: [{name: passwords, projected: {sources: []}}]".to_owned(),
        "initContainers: [{name: wait, image: busybox}]".to_owned(),
    ] {
        let target = "{kind: Deployment, name: rocketmq-acl-sync}";
        let new =
            format!("{old}patches: [{{target: {target}, strategic: {{spec: {{template: {{spec: {{{pod}}}}}}}}}}}]\n");
        let output = gate(&old, &new);
        assert!(output.code == 1 && output.stdout.contains("only while the ACL sync runs"), "{}", output.transcript());
    }
    for derived in ["broker: {groups: 2}", "timezone: Asia/Shanghai", "version: 5.5.1", "image: {pullSecrets: [a]}"] {
        let output = gate(&old, &format!("{old}{derived}\n"));
        assert!(!output.stdout.contains("only while the ACL sync runs"), "{derived}: {}", output.transcript());
    }
}

#[test]
fn every_change_of_the_mode_is_assessed() {
    let user = shop("{topic: a}");
    for (old, new) in MODES.iter().flat_map(|old| MODES.map(|new| (*old, new))).filter(|(old, new)| old != new) {
        let output = gate(&values(old, &user), &values(new, &user));
        assert_eq!(output.code, 0, "{old} -> {new}: {}", output.transcript());
        assert_eq!(output.stdout.contains("set by hand are overwritten"), old == "create", "{}", output.stdout);
        assert_eq!(output.stdout.contains("including those created by hand"), new == "prune", "{}", output.stdout);
    }
}

#[test]
fn the_manifests_hold_many_users_once() {
    let mut users = String::new();
    for index in 0..1000 {
        write!(users, "{{name: user-{index}, secret: s{index}, rules: [{{topic: 'team-{index}-*'}}]}},").unwrap();
    }
    let input = values("prune", &users) + "broker: {groups: 10}\n";
    let manifests = rmq(["render", "-f", "-"]).stdin(input).run().success();
    for text in ["user user-999", "team-999-*", "name: s999"] {
        assert_eq!(manifests.matches(text).count(), 1, "{text}");
    }
}

#[test]
fn the_sync_knows_only_its_own_brokers() {
    let input = values("prune", "") + "clusterName: own\nnamesrv: {replicas: 0, join: ['shared.example:9876']}\n";
    let only = ["render", "own", "-f", "-", "-o", "json", "--only", "Deployment/own-acl-sync"];
    let output = rmq(only).stdin(input).run().success();
    assert!(output.contains("own-broker-2.") && !output.contains("shared.example"), "{output}");
    let list: Value = serde_json::from_str(&output).unwrap();
    let sync = list["items"].as_array().unwrap().iter().find(|object| object["kind"] == "Deployment").unwrap();
    assert_eq!(sync["spec"]["template"]["spec"]["automountServiceAccountToken"], false);
}

#[test]
fn values_that_the_mode_cannot_apply_are_errors() {
    for (input, expected) in [
        (values("create", &shop("{topic: 'pay*'}")), "cannot create a rule for the prefix `pay*`"),
        (values("create", "{name: ops, secret: s, monitor: true}"), "cannot create a monitor"),
        (values("create", "{name: admin, secret: s}"), "cannot create a user named `admin`"),
        (values("create", "{name: .., secret: s}"), "cannot create a user named `..`"),
        (values("update", &shop("{topic: 'p*y'}")), "`*` may only come last"),
        (values("update", "") + "agent: {enabled: false}", "needs the agent"),
        (values("prune", "").replace(", users: []", ""), "would delete every user"),
        (values("prune", "").replace("[]", "null"), "would delete every user"),
    ] {
        let output = rmq(["render", "-f", "-"]).stdin(input).run();
        assert!(output.code == 2 && output.stderr.contains(expected), "{}", output.transcript());
    }
}

#[test]
fn brokers_of_every_mode_copy_users_only_with_the_sync() {
    for mode in ["controller", "replicated", "standalone"] {
        let [without, with] =
            ["create", "prune"].map(|sync| format!("{}mode: {mode}\n", values(sync, &shop("{topic: a}"))));
        for (text, expected) in [(&without, false), (&with, true)] {
            let manifests = rmq(["render", "-f", "-", "--only", "broker"]).stdin(text.as_str()).run().success();
            assert_eq!(manifests.contains("-Drmq.acl.firstGroup=rocketmq-broker"), expected, "{text}");
            assert!(!expected || manifests.contains("-javaagent:"), "{text}");
        }
        let output = gate(&without, &with);
        assert!(!output.stdout.contains("Not assessed"), "{mode}: {}", output.transcript());
    }
}
