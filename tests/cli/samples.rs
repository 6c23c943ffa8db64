//! The test topic and consumer group of each ACL user, in `render`, `plan` and `client`.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use support::{CommandOutput, TempDir};

use crate::rmq;

/// Each user with its rules, and whether its sample client sends and receives.
const USERS: [(&str, &str, bool, bool); 10] = [
    ("idle", "", false, false),
    ("only-group", "{group: g}", false, false),
    ("no-group", "{topic: orders, allow: sub}", false, false),
    ("sender", "{topic: orders}", true, false),
    ("reader", "{topic: orders, allow: sub}, {group: readers}", false, true),
    ("billing", "{topic: orders}, {group: billing-workers}", true, true),
    ("reports", "{topic: 'r*'}, {group: 'rmq-*'}", true, true),
    ("reports-in", "{topic: 'rmq-sample*', allow: pub}", true, false),
    ("letters", "{topic: '%DLQ%r*', allow: sub}, {group: l}", false, true),
    ("billing-eu", "{topic: eu}, {group: eu}", true, true),
];

fn values(users: &[(&str, &str)], acl: &str) -> String {
    let users = users.iter().map(|(name, rules)| format!("{{name: '{name}', secret: s, rules: [{rules}]}}"));
    let users = users.collect::<Vec<_>>().join(", ");
    format!("proxy: {{enabled: true}}\nacl: {{adminSecret: admin, users: [{users}], {acl}}}\n")
}

fn all_users() -> String {
    values(&USERS.map(|(name, rules, ..)| (name, rules)), "")
}

fn render(values: &str) -> String {
    rmq(["render", "mq", "-q", "-f", "-"]).stdin(values.to_owned()).run().success()
}

fn object(manifests: &str, kind: &str, name: &str) -> Value {
    let mut objects = manifests.split("\n---\n").map(|text| serde_yaml::from_str::<Value>(text).unwrap());
    objects.find(|it| it["kind"] == kind && it["metadata"]["name"] == name).unwrap_or_default()
}

/// Returns the topic sync's arguments that name a test topic or group.
fn created(values: &str) -> Vec<String> {
    let sync = object(&render(values), "Deployment", "mq-topic-sync");
    let arguments = sync["spec"]["template"]["spec"]["containers"][0]["args"].as_array().into_iter().flatten();
    arguments.filter_map(Value::as_str).filter(|it| it.contains("rmq-sample-")).map(str::to_owned).collect()
}

fn client(values: &str, arguments: &[&str]) -> CommandOutput {
    let common = ["client", "-f", "-", "--lang", "go", "--from", "same-namespace", "--file", "main.go"];
    rmq([&common, arguments].concat()).stdin(values.to_owned()).run()
}

/// Decides as RocketMQ does: among the rules for the action, a name wins, and then the longest prefix.
fn allows(rules: &[(&str, &str)], action: &str, resource: &str) -> bool {
    let rank = |pattern: &str| match pattern.strip_suffix('*') {
        Some(prefix) => resource.starts_with(prefix).then_some(prefix.len()),
        None => (pattern == resource).then_some(usize::MAX),
    };
    let rules = rules.iter().filter(|(_, actions)| actions.contains(action) || *actions == "Deny");
    let best = rules.filter_map(|(pattern, actions)| Some((rank(pattern)?, *actions))).max();
    best.is_some_and(|(_, actions)| actions != "Deny")
}

#[test]
fn a_user_may_use_only_its_own_test_topic_and_only_in_the_directions_of_its_rules() {
    let config_map = object(&render(&all_users()), "ConfigMap", "mq-acl-sync");
    let mut rules: BTreeMap<&str, Vec<(&str, &str)>> = BTreeMap::new();
    for line in config_map["data"]["users"].as_str().unwrap().lines().skip(1) {
        rules.insert(line.split(' ').nth(1).unwrap(), line.split(' ').filter_map(|it| it.split_once('=')).collect());
    }
    for (user, _, sends, receives) in USERS {
        for (owner, ..) in USERS {
            let may = |action, kind| allows(&rules[user], action, &format!("{kind}rmq-sample-{owner}"));
            let found = [may("Pub", "Topic:"), may("Sub", "Topic:"), may("Sub", "Group:"), may("Sub", "Topic:%DLQ%")];
            let expected = [sends, receives, receives, false].map(|it| it && user == owner);
            assert_eq!(found, expected, "{user} on the test topic of {owner}");
        }
    }
    assert!(allows(&rules["reports"], "Sub", "Topic:reports"));
}

#[test]
fn a_program_has_its_users_test_topic_and_directions() {
    let topics = created(&all_users());
    for (user, _, sends, receives) in USERS {
        let program = client(&all_users(), &["--user", user]).success();
        let name = format!("rmq-sample-{user}");
        let has_topic = sends || receives;
        assert_eq!(topics.contains(&format!("topic {name} 1 NORMAL")), has_topic, "{user}");
        assert_eq!(program.contains(&format!("== \"{user}\" {{\n\t\ttopic = \"{name}\"")), has_topic, "{program}");
        assert_eq!(program.contains("// It only connects"), !has_topic, "{program}");
        assert_eq!(program.contains("const sends = false"), receives && !sends, "{program}");
        assert_eq!(program.contains(&format!("(\"RMQ_GROUP\", \"{name}\")")), receives, "{program}");
        assert_eq!(program.contains("(\"RMQ_GROUP\", \"\")"), sends && !receives, "{program}");
        assert!(!program.contains("orders") && !program.contains("billing-workers"), "{program}");
    }
    assert!(client(&all_users(), &[]).success().contains("RMQ_ACCESS_KEY=billing,"));
}

#[test]
fn a_program_only_connects_unless_rmq_gives_its_user_a_test_topic() {
    let billing = [("billing", "{topic: orders}, {group: billing-workers}")];
    let topics = "topics: [{name: orders}]\n";
    for (input, arguments, reason) in [
        (format!("{topics}acl: {{enabled: false}}"), &[][..], "a cluster without ACL users"),
        (render(&(values(&billing, "") + topics)), &[], "only the users in rmq's values"),
        (values(&billing, ""), &["--user", "biling"], "only the users in rmq's values"),
        (values(&billing, "sync: create") + topics, &[], "`acl.sync: create`"),
        (values(&billing, "") + "groups: [{name: rmq-sample-billing}]", &[], "this user has no test topic"),
    ] {
        let program = client(&input, arguments).success();
        assert!(program.contains(&format!("// It only connects, because {reason}")), "{program}");
        assert!(!program.contains("topic = ") && !program.contains("orders"), "{program}");
    }
    assert!(client(&values(&billing, ""), &["--user", "biling"]).stderr.contains("did you mean `billing`?"));
    let everything = values(&[("app", "{topic: '*'}, {group: '*'}")], "sync: create");
    assert!(client(&everything, &[]).success().contains("topic = \"rmq-sample-app\""));
}

#[test]
fn test_groups_are_created_only_where_no_cleaner_creates_them() {
    let users = values(&[("a", "{topic: t}, {group: g}"), ("b", "{topic: t}")], "");
    let topics = ["topic rmq-sample-a 1 NORMAL", "topic rmq-sample-b 1 NORMAL"];
    assert_eq!(created(&users), topics);
    assert_eq!(created(&(users + "broker: {deleteUnconsumed: true}")), [&topics[..], &["group rmq-sample-a"]].concat());
}

#[test]
fn names_are_valid_and_unique_also_across_clusters_that_share_name_servers() {
    let long = ["x".repeat(39), "x".repeat(40), "x".repeat(64), "x".repeat(63) + "y"];
    let names_of = |users: &[&str], extra: &str| {
        let users: Vec<_> = users.iter().map(|name| (*name, "{topic: t}")).collect();
        let lines = created(&(values(&users, "") + extra));
        lines.iter().map(|line| line.split(' ').nth(1).unwrap().to_owned()).collect::<Vec<_>>()
    };
    let guest = "clusterName: guest\nnamesrv: {replicas: 0, join: ['ns-0.ns.mq.svc.cluster.local:9876']}";
    // Two users choose the names that others get.
    let taken = [names_of(&["a.b"], ""), names_of(&["a-b"], guest)].concat();
    let mut users = vec!["a.b", "a-b", "a_b"];
    users.extend(long.iter().chain(&taken).map(|name| name.trim_start_matches("rmq-sample-")));
    let names: BTreeSet<_> = [names_of(&users, ""), names_of(&users, guest)].concat().into_iter().collect();
    assert_eq!(names.len(), 2 * users.len(), "{names:?}");
    for name in names {
        assert!(format!("%RETRY%{name}+{name}").len() <= 127 && !name.contains('.'), "{name}");
    }
}

#[test]
fn plan_reports_only_another_users_access_to_a_test_topic() {
    let plan = |old: &str, new: &str| {
        let dir = TempDir::new().with_file("old.yaml", old).with_file("new.yaml", new);
        rmq(["plan", "old.yaml", "new.yaml", "--fail-on", "minor", "--fail-on-unknown"]).current_dir(dir.path()).run()
    };
    let with_groups = render(&(all_users() + "broker: {deleteUnconsumed: true}"));
    let words = |line: &str| line.split(' ').filter(|it| !it.contains("rmq-sample-")).collect::<Vec<_>>().join(" ");
    let lines = with_groups.lines().filter(|line| !line.contains(" rmq-sample-"));
    let without = lines.map(words).collect::<Vec<_>>().join("\n").replace("mq-topics-", "mq-topics-old") + "\n";
    for (old, new) in [(&without, &with_groups), (&with_groups, &without)] {
        let output = plan(old, new);
        assert!(output.code == 0 && !output.stdout.contains("rmq-sample"), "{}", output.transcript());
    }
    let removal = plan(&all_users(), &values(&[("idle", "")], ""));
    assert!(removal.stdout.contains("user billing") && !removal.stdout.contains("rmq-sample-b"), "{}", removal.stdout);

    for rule in ["Topic:rmq-sample-billing=Sub", "Group:rmq-sample-idle=Sub"] {
        let output = plan(&with_groups, &with_groups.replace("user idle s", &format!("user idle s {rule}")));
        assert!(output.code == 1 && output.stdout.contains("/rmq-sample-"), "{}", output.transcript());
    }
}
