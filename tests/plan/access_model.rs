//! Changes access-related values and patches at random, and compares the gains and losses that `plan` reports with an
//! evaluation of both manifests for sample clients, topics and groups. The evaluation shares no code with `rmq`.
//!
//! A user's own test topic and group are not among those samples, so `plan` must not report them.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use rmq::diagnostic::source::Sources;
use rmq::plan::{self, AccessChange, Direction, Severity, Side};
use serde_json::{Value, json};

use crate::access::{is_in_block, selects};
use crate::try_render;

/// A sample subject, an action, a target, and a way from outside Kubernetes.
type Fact = (String, &'static str, String, String);

/// Each fact with the port on which it holds, or 0.
type Facts = BTreeSet<(Fact, u64)>;

/// A user's actions, each with a pattern of targets.
type Rights = Vec<(&'static str, String)>;

const PORTS: [(&str, u64); 5] =
    [("namesrv", 9876), ("broker", 10911), ("proxy", 8080), ("proxy", 8081), ("console", 8082)];

/// The sample clients: Pods as `NAMESPACE/APP`, and addresses.
const PODS: [&str; 8] = ["a/web", "a/job", "b/web", "b/job", "c/web", "c/job", "other/web", "other/job"];
const ADDRESSES: [&str; 4] = ["203.0.113.1", "203.0.113.200", "198.51.100.1", "8.8.8.8"];
const RESOURCES: [&str; 9] = [
    "topic/reports",
    "topic/pay",
    "topic/pay-eu",
    "topic/pay-us",
    "topic/ads",
    "topic/other",
    "group/g1",
    "group/g2",
    "group/other",
];

fn users() -> impl Strategy<Value = Value> {
    let resources = [
        "topic:r*",
        "topic:pay",
        "topic:pay-eu",
        "topic:pay*",
        "topic:ads",
        "topic:*",
        "group:g1",
        "group:g*",
        "group:*",
    ];
    let rule = (select(resources.to_vec()), select(vec!["pub", "sub", "pubSub"])).prop_map(|(resource, allow)| {
        let (kind, name) = resource.split_once(':').unwrap();
        json!({kind: name, "allow": allow})
    });
    let user = (select(vec!["s1", "s2", "s3"]), prop::collection::vec(rule, 0..4), prop::bool::weighted(0.15));
    prop::collection::btree_map(select(vec!["u1", "u2", "u3"]), user, 1..4).prop_map(|users| {
        let user = |(name, (secret, rules, monitor))| json!({"name": name, "secret": secret, "rules": rules, "monitor": monitor});
        users.into_iter().map(user).collect()
    })
}

fn patches() -> Vec<Value> {
    let patch = |kind: &str, name: &str, method: &str, content: Value| json!({"target": {"kind": kind, "name": format!("rocketmq-{name}")}, method: content});
    let add_rule = |policy, rule: Value| {
        patch("NetworkPolicy", policy, "json", json!([{"op": "add", "path": "/spec/ingress/-", "value": rule}]))
    };
    let namespace_c = json!([{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "c"}}}]);
    let no_login = json!({"name": "console", "env": [{"name": "ROCKETMQ_CONFIG_LOGINREQUIRED", "value": "false"}]});
    let users = "sync prune\nuser u1 s1 Group:g1=Sub Topic:*=Sub\nuser u4 s4 Topic:ads=Pub\n";
    vec![
        add_rule("broker", json!({"from": namespace_c, "ports": [{"port": 10911}]})),
        add_rule("proxy", json!({"from": [{"ipBlock": {"cidr": "198.51.100.0/24"}}], "ports": [{"port": 8081}]})),
        add_rule("namesrv", json!({"ports": [{"port": 9876}]})),
        patch("NetworkPolicy", "proxy", "merge", json!({"spec": {"podSelector": {"matchLabels": {"a": "b"}}}})),
        patch("Service", "proxy", "merge", json!({"spec": {"loadBalancerSourceRanges": null}})),
        patch("Service", "console", "merge", json!({"spec": {"type": "NodePort", "loadBalancerSourceRanges": null}})),
        patch("Ingress", "console", "merge", json!({"spec": {"tls": null}})),
        patch(
            "Deployment",
            "console",
            "strategic",
            json!({"spec": {"template": {"spec": {"containers": [no_login]}}}}),
        ),
        patch("ConfigMap", "acl-sync", "merge", json!({"data": {"users": users}})),
    ]
}

/// A JSON pointer into the values, and a new value for it.
fn change() -> impl Strategy<Value = (&'static str, Value)> {
    let set = |pointer: &'static str, choices: Value| (Just(pointer), select(choices.as_array().unwrap().clone()));
    let list = |pointer: &'static str, items: Value, most: usize| {
        (Just(pointer), subsequence(items.as_array().unwrap().clone(), 0..=most).prop_map(Value::from))
    };
    let clients = json!([
        {"namespace": "a"}, {"namespace": "a", "podLabels": {"app": "web"}}, {"namespace": "b", "proxiesOnly": true},
        {"namespace": "*", "podLabels": {"app": "web"}}, {"cidr": "203.0.113.0/24"}, {"cidr": "203.0.113.0/25"},
    ]);
    let services = json!(["ClusterIP", "NodePort", "LoadBalancer", "LoadBalancer"]);
    let tls = |mode: &str, verify: bool| json!({"enabled": true, "secret": "tls", "mode": mode, "verify": verify});
    let ingresses = json!([{}, {"host": "a.example"}, {"host": "a.example", "tlsSecret": "t"}, {"host": "b.example", "tlsSecret": "t"}]);
    prop_oneof![
        4 => (Just("/acl/users"), users()),
        1 => set("/acl/sync", json!(["managed", "prune", "update", "create"])),
        1 => set("/acl/enforce", json!([true, true, false])),
        3 => list("/networkPolicy/clients", clients, 4),
        2 => list("/external/loadBalancer/sourceRanges", json!(["203.0.113.0/24", "203.0.113.0/25", "198.51.100.0/24"]), 2),
        2 => set("/proxy/service", services.clone()),
        1 => set("/console/service", services),
        2 => set("/console/ingress", ingresses),
        1 => set("/console/auth/open", json!([true, false])),
        2 => set("/tls", json!([{}, {}, tls("offered", false), tls("preferred", true), tls("required", true), tls("required", false)])),
        4 => list("/patches", patches().into(), 2),
    ]
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn fact(subject: &str, action: &'static str, target: &str, via: &str) -> Fact {
    (subject.to_owned(), action, target.to_owned(), via.to_owned())
}

fn matches_pattern(pattern: &str, name: &str) -> bool {
    pattern.strip_suffix('*').map_or(pattern == name, |prefix| name.starts_with(prefix))
}

struct Manifests(Vec<Value>);

impl Manifests {
    fn parse(text: &str) -> Self {
        Self(text.split("\n---\n").map(|text| serde_yaml::from_str(text).unwrap()).collect())
    }

    fn of_kind(&self, kind: &str) -> impl Iterator<Item = &Value> {
        self.0.iter().filter(move |object| object["kind"] == kind)
    }

    fn pod(&self, role: &str) -> &Value {
        let mut workloads = self.of_kind("StatefulSet").chain(self.of_kind("Deployment"));
        &workloads.find(|it| it["metadata"]["name"] == format!("rocketmq-{role}")).unwrap()["spec"]["template"]
    }

    fn file(&self, name: &str) -> Option<&str> {
        self.of_kind("ConfigMap").find_map(|map| map["data"][name].as_str())
    }

    fn admits(&self, role: &str, port: u64, client: &str) -> bool {
        let labels = &self.pod(role)["metadata"]["labels"];
        let policies: Vec<_> =
            self.of_kind("NetworkPolicy").filter(|it| selects(&it["spec"]["podSelector"], labels)).collect();
        let is_client =
            |peer: &Value| match (client.split_once('/'), &peer["ipBlock"]["cidr"], &peer["namespaceSelector"]) {
                (None, cidr @ Value::String(_), _) => is_in_block(client, cidr),
                (Some((namespace, app)), _, selector @ Value::Object(_)) => {
                    selects(selector, &json!({"kubernetes.io/metadata.name": namespace}))
                        && selects(&peer["podSelector"], &json!({"app": app}))
                }
                _ => false,
            };
        let allows = |rule: &Value| {
            let peers = items(&rule["from"]);
            items(&rule["ports"]).iter().any(|it| it["port"] == port)
                && (peers.is_empty() || peers.iter().any(is_client))
        };
        policies.is_empty() || policies.iter().flat_map(|policy| items(&policy["spec"]["ingress"])).any(allows)
    }

    fn network(&self) -> Facts {
        let mut facts = Facts::new();
        let proxy: Value = serde_json::from_str(self.file("rmq-proxy.json").unwrap()).unwrap();
        for (role, port) in PORTS {
            // Behind a node port, a proxy listens on that port's number.
            let number = if port == 8080 { proxy["remotingListenPort"].as_u64().unwrap() } else { port };
            let admitted = PODS.iter().chain(&ADDRESSES).filter(|client| self.admits(role, number, client));
            facts.extend(admitted.map(|client| (fact(client, "connect", role, ""), port)));
        }
        for service in self.of_kind("Service") {
            let Some(way @ ("NodePort" | "LoadBalancer")) = service["spec"]["type"].as_str() else { continue };
            let role = service["spec"]["selector"]["app.kubernetes.io/component"].as_str().unwrap();
            let ranges = items(&service["spec"]["loadBalancerSourceRanges"]);
            let is_admitted =
                |address: &&&str| ranges.is_empty() || ranges.iter().any(|range| is_in_block(address, range));
            facts.extend(ADDRESSES.iter().filter(is_admitted).map(|address| (fact(address, "connect", role, way), 0)));
        }
        for ingress in self.of_kind("Ingress") {
            let way = format!("Ingress {}", ingress["spec"]["rules"][0]["host"].as_str().unwrap());
            facts.extend(ADDRESSES.map(|address| (fact(address, "connect", "console", &way), 0)));
            if ingress["spec"]["tls"].is_null() {
                facts.insert((fact("8.8.8.8", "connect without TLS to", "console", &way), 0));
            }
        }
        facts
    }

    fn protections(&self) -> Facts {
        let mut facts = Facts::new();
        let mut add = |holds: bool, action, role| facts.extend(holds.then(|| (fact("8.8.8.8", action, role, ""), 0)));
        for role in ["namesrv", "broker", "proxy", "console"] {
            let container = self.pod(role)["spec"]["containers"][0].to_string();
            add(!container.contains("-Dtls.client.authServer=true"), "pose as a server to", role);
            if role != "console" {
                add(!container.contains("tls.server.mode=enforcing"), "connect without TLS to", role);
                add(!container.contains("tls.server.mode=disabled"), "connect with TLS to", role);
            }
        }
        let variables = items(&self.pod("console")["spec"]["containers"][0]["env"]);
        let login = variables.iter().rfind(|it| it["name"] == "ROCKETMQ_CONFIG_LOGINREQUIRED").unwrap();
        let proxy: Value = serde_json::from_str(self.file("rmq-proxy.json").unwrap()).unwrap();
        let broker = self.file("rocketmq-broker-0.conf").unwrap();
        add(login["value"] == "false", "connect without login to", "console");
        add(proxy["authenticationEnabled"] != "true", "connect without login to", "proxy");
        add(!broker.contains("authenticationEnabled=true"), "connect without login to", "broker");
        facts
    }

    /// Returns the mode of the sync, and each user's rights.
    fn users(&self) -> (&str, BTreeMap<String, Rights>) {
        let mut users = BTreeMap::new();
        let rights = |pattern: String, actions: &str| {
            let actions = actions.to_lowercase();
            let allowed = ["pub", "sub"].into_iter().filter(move |action| actions.contains(action));
            allowed.map(move |action| (action, pattern.clone()))
        };
        if let Some(file) = self.file("users") {
            for line in file.lines().skip(1) {
                let words: Vec<&str> = line.split(' ').collect();
                let mut user = vec![("log in with", format!("secret/{}", words[2]))];
                for (resource, actions) in words[3..].iter().map(|word| word.split_once('=').unwrap()) {
                    user.extend(rights(resource.to_lowercase().replace(':', "/"), actions));
                }
                user.extend(line.contains("=List").then(|| ("monitor", "cluster/statistics".to_owned())));
                users.insert(words[1].to_owned(), user);
            }
            return (file.lines().next().unwrap().strip_prefix("sync ").unwrap(), users);
        }

        let file: Value = serde_yaml::from_str(self.file("users.yml").unwrap()).unwrap();
        let sources: Vec<_> = items(&self.pod("broker")["spec"]["volumes"])
            .iter()
            .flat_map(|it| items(&it["projected"]["sources"]))
            .collect();
        for account in items(&file["accounts"]) {
            let source = sources.iter().find(|it| it["secret"]["items"][0]["path"] == account["secretKey"]).unwrap();
            let mut user = vec![("log in with", format!("secret/{}", source["secret"]["name"].as_str().unwrap()))];
            for (kind, default) in [("topic", "defaultTopicPerm"), ("group", "defaultGroupPerm")] {
                user.extend(rights(format!("{kind}/*"), account[default].as_str().unwrap()));
                for rule in items(&account[format!("{kind}Perms")]) {
                    let (name, actions) = rule.as_str().unwrap().split_once('=').unwrap();
                    user.extend(rights(format!("{kind}/{name}"), actions));
                }
            }
            users.insert(account["accessKey"].as_str().unwrap().to_owned(), user);
        }
        ("create", users)
    }
}

/// Returns what the users may do before and after the change, as the table in docs/accounts.md describes it.
fn user_facts(old: &Manifests, new: &Manifests) -> [Facts; 2] {
    let ((old_mode, before), (mode, mut after)) = (old.users(), new.users());
    let deletes = mode == "prune" || [old_mode, mode] == ["managed"; 2];
    for (name, rights) in &before {
        match after.get_mut(name) {
            Some(user) if [old_mode, mode] == ["create", "managed"] => user[0] = rights[0].clone(),
            Some(_) if mode != "create" => {}
            None if deletes => {}
            _ => drop(after.insert(name.clone(), rights.clone())),
        }
    }
    [before, after].map(|users| {
        let mut facts = Facts::new();
        for (name, rights) in users {
            for (action, pattern) in rights {
                let mut targets = vec![pattern.as_str()];
                if ["pub", "sub"].contains(&action) {
                    targets = RESOURCES.into_iter().filter(|it| matches_pattern(&pattern, it)).collect();
                    targets.retain(|target| action == "sub" || target.starts_with("topic/"));
                }
                facts.extend(targets.iter().map(|target| (fact(&format!("user {name}"), action, target, ""), 0)));
            }
        }
        facts
    })
}

/// Returns true if a reported right includes a fact.
fn includes(right: &AccessChange, (subject, action, target, via): &Fact) -> bool {
    let (namespaces, app) =
        right.subject.split_once(", Pods app=").map_or((&*right.subject, None), |(it, app)| (it, Some(app)));
    let has_subject = match subject.split_once('/') {
        _ if right.subject == "any source" => !subject.starts_with("user "),
        Some((namespace, own_app)) => {
            ["any namespace", &format!("namespace {namespace}")].contains(&namespaces)
                && app.is_none_or(|app| app == own_app)
        }
        None if right.subject.contains('/') && ADDRESSES.contains(&subject.as_str()) => {
            is_in_block(subject, &json!(right.subject))
        }
        None => right.subject == *subject,
    };
    has_subject && right.right == *action && matches_pattern(&right.target, target) && right.via == *via
}

/// Returns the gained and the lost facts.
fn evaluate(old: &Manifests, new: &Manifests) -> [(Direction, BTreeSet<Fact>); 2] {
    let [old_users, new_users] = user_facts(old, new);
    let [before, after] =
        [(old, old_users), (new, new_users)].map(|(it, users)| &(&it.network() | &it.protections()) | &users);
    // A route that only one side has is reported as a whole.
    let has_way = |facts: &Facts, way: &str| facts.iter().any(|((.., via), _)| via == way);
    let is_reported =
        |(_, action, _, via): &Fact| *action == "connect" || (has_way(&before, via) && has_way(&after, via));
    [(Direction::Gained, &after - &before), (Direction::Lost, &before - &after)]
        .map(|(direction, facts)| (direction, facts.into_iter().map(|(fact, _)| fact).filter(is_reported).collect()))
}

/// Returns a series of values with their manifests. Each differs from the previous one by a few changes.
fn states(count: usize) -> Vec<(Value, String)> {
    let mut values = json!({
        "mode": "standalone", "namesrv": {"replicas": 1}, "agent": {"embed": false}, "toolbox": {"enabled": false},
        "acl": {"adminSecret": "admin", "sync": "prune", "enforce": true, "users": []},
        "networkPolicy": {"enabled": true, "clients": []}, "external": {"loadBalancer": {"sourceRanges": []}},
        "proxy": {"enabled": true, "service": "LoadBalancer"}, "tls": {}, "patches": [],
        "console": {"service": "ClusterIP", "ingress": {}, "auth": {"open": false, "plaintext": true}},
    });
    let (strategy, mut runner) = (prop::collection::vec(change(), 1..5), TestRunner::deterministic());
    let mut states = Vec::new();
    for _ in 0..count * 10 {
        let mut changed = values.clone();
        for (pointer, value) in strategy.new_tree(&mut runner).unwrap().current() {
            *changed.pointer_mut(pointer).unwrap() = value;
        }
        if let Some(manifests) = try_render(&changed.to_string(), None) {
            values.clone_from(&changed);
            states.push((changed, manifests));
        }
        if states.len() == count {
            return states;
        }
    }
    panic!("only {} valid values", states.len());
}

#[test]
fn plan_reports_exactly_the_gained_and_lost_access() {
    let states = states(if support::sweep::is_exhaustive() { 300 } else { 36 });
    let mut sources = Sources::new();
    let files: Vec<_> = states.iter().map(|(_, manifests)| sources.add("", manifests)).collect();
    let sides: Vec<_> = files.iter().map(|file| Side::read(&sources, &[*file]).unwrap()).collect();
    let parsed: Vec<_> = states.iter().map(|(_, manifests)| Manifests::parse(manifests)).collect();

    let mut seen = BTreeSet::new();
    for (old, new) in (1..states.len()).flat_map(|index| [(index - 1, index), (index, index - 1)]) {
        let mut plan = plan::assess(&sides[old], &sides[new]);
        let case = format!("{}\n{}\n{}", states[old].0, states[new].0, crate::plan_text(&plan));
        for (direction, facts) in evaluate(&parsed[old], &parsed[new]) {
            // tests/plan/gate.rs covers the ports for other servers.
            let reported =
                || plan.access.iter().filter(|right| right.change == direction && !right.target.contains(':'));
            for fact in &facts {
                assert!(
                    reported().any(|right| includes(right, fact)),
                    "{direction:?}, but not reported: {fact:?}\n{case}"
                );
                seen.insert((direction, fact.1, !fact.3.is_empty()));
            }
            for right in reported() {
                assert!(facts.iter().any(|fact| includes(right, fact)), "reported, but not true: {right:?}\n{case}");
            }
        }

        let loses_rule =
            |right: &AccessChange| right.change == Direction::Lost && ["pub", "sub"].contains(&right.right);
        assert!(!plan.access.iter().any(loses_rule) || !plan.check(Some(Severity::Outage), false), "{case}");
        plan.check(Some(Severity::Minor), true);
        assert!(plan.accept(&Vec::from_iter(plan.failing.clone())).is_empty(), "{case}");
        let is_rejected = plan.effects.iter().any(|effect| effect.severity == Severity::Rejected);
        assert_eq!(plan.check(Some(Severity::Minor), true), !is_rejected, "{case}");
    }
    // Every kind of right is both gained and lost.
    assert_eq!(seen.len(), 22, "{seen:?}");
}
