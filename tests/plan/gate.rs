//! The CI gate on changes of access: what fails, what passes, and which names accept a change.

use rmq::plan::{Plan, Severity};
use serde_json::{Value, json};

use crate::{apply_replacements, assess, plan_text, try_assess};

/// Old values, new values, and the names of the changes that fail the gate. A name that ends with `-` is a prefix.
type Case<'a> = (&'a str, &'a str, &'a str);

fn merge(target: &mut Value, change: Value) {
    match (target.as_object_mut(), change) {
        (Some(fields), Value::Object(changes)) => {
            for (key, value) in changes {
                merge(fields.entry(key).or_insert(Value::Null), value);
            }
        }
        (_, change) => *target = change,
    }
}

fn layered(layers: &[&str]) -> String {
    let mut values = json!({});
    for layer in layers {
        merge(&mut values, serde_yaml::from_str(layer).unwrap());
    }
    values.to_string()
}

fn passes(plan: &mut Plan) -> bool {
    plan.check(Some(Severity::Outage), true)
}

/// Checks that exactly the expected changes fail, and that the plan passes only if all of them are accepted.
fn check_cases(base: &str, cases: &[Case<'_>]) {
    let mut failures = Vec::new();
    for (old, new, expected) in cases {
        let mut plan = match try_assess(&layered(&[base, old]), &layered(&[base, old, new])) {
            Ok(plan) => plan,
            Err(errors) => {
                failures.push(format!("{old} + {new}: {errors}"));
                continue;
            }
        };
        let is_passed = passes(&mut plan);
        let names: Vec<String> = plan.failing.iter().cloned().collect();
        let expected: Vec<&str> = expected.split_whitespace().collect();
        let is_expected = |(name, it): (&String, &&str)| name == it || (it.ends_with('-') && name.starts_with(it));
        if is_passed != expected.is_empty()
            || names.len() != expected.len()
            || !names.iter().zip(&expected).all(is_expected)
        {
            failures.push(format!("{old} + {new}: expected {expected:?}\n{}", plan_text(&plan)));
        }
        for name in names {
            assert!(!passes(&mut plan), "{new} passes without {name}");
            assert!(plan.accept(&[name]).is_empty());
        }
        assert!(passes(&mut plan), "{new}: {}", plan_text(&plan));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_dashboard_keeps_its_login_whatever_is_mounted() {
    let secret = "{console: {extraVolumes: [{name: x, secret: {secretName: x}}], extraVolumeMounts: [{name: x, mountPath: /config}]}}";
    let verify = "{tls: {enabled: true, secret: t, verify: true}}";
    let open = "{console: {auth: {open: true}}}";
    let variable = |name: &str, value: &str| format!("{{console: {{extraEnv: [{{name: {name}, value: '{value}'}}]}}}}");
    check_cases(
        "{}",
        &[
            (verify, open, "login/console"),
            (secret, open, "login/console"),
            (
                "{}",
                "{patches: [{target: {kind: ConfigMap, component: console}, merge: {data: {role-permission.yml: a}}}]}",
                "configmap/rocketmq-console-rmq-config/data.role-permission.yml",
            ),
            ("{}", &variable("JAVA_OPTS", "-Drocketmq.config.loginRequired=false"), "login/console"),
            (
                "{}",
                &variable("SPRING_APPLICATION_JSON", r#"{"rocketmq": {"config": {"loginRequired": false}}}"#),
                "login/console",
            ),
            ("{console: {enabled: false}}", "{console: {enabled: true, auth: {open: true}}}", "network/open"),
            ("{console: {enabled: false}}", "{console: {enabled: true}}", ""),
            ("{acl: {enabled: false}, console: {enabled: false}}", "{console: {enabled: true}}", ""),
            (open, "{console: {auth: {open: false}}}", ""),
            ("{}", secret, ""),
        ],
    );

    let without_login = layered(&["{acl: {enabled: false}}", open, verify]);
    let text = plan_text(&assess(&without_login, &layered(&[&without_login, "{tls: {verify: false}}"])));
    assert!(text.contains("no longer verify") && !text.contains("login"), "{text}");
}

#[test]
fn a_change_that_opens_an_endpoint_fails() {
    let ranges = |list: &str| format!("{{external: {{loadBalancer: {{sourceRanges: [{list}]}}}}}}");
    let (office, none) = (&ranges("203.0.113.0/24"), &ranges(""));
    let balancer = "{proxy: {service: LoadBalancer}}";
    let restricted = &layered(&[balancer, office]);
    let internal =
        "{external: {loadBalancer: {annotations: {service.beta.kubernetes.io/azure-load-balancer-internal: 'true'}}}}";
    let open = "{acl: {enabled: false}}";
    let route = "{proxy: {gateway: {host: mq.example.com, name: a}}}";
    check_cases(
        "{proxy: {enabled: true}}",
        &[
            (restricted, none, "endpoint/proxy"),
            (restricted, &ranges("0.0.0.0/0"), "endpoint/proxy"),
            (restricted, &ranges("0.0.0.0/1, 128.0.0.0/1"), "endpoint/proxy"),
            (restricted, &ranges("203.0.113.0/25"), "client/203.0.113.0/24"),
            (restricted, &ranges("203.0.113.0/24, 198.51.100.0/24"), ""),
            (restricted, &ranges("203.0.113.0/25, 203.0.113.128/25"), ""),
            (balancer, office, "endpoint/proxy"),
            (&layered(&[open, restricted]), none, "endpoint/proxy"),
            (open, balancer, "endpoint/proxy"),
            (open, "{proxy: {service: NodePort}}", "endpoint/proxy"),
            (open, route, "endpoint/proxy"),
            (open, restricted, ""),
            (&layered(&[open, internal]), balancer, ""),
            ("{}", balancer, "endpoint/proxy"),
            ("{tls: {enabled: true, secret: t}}", balancer, ""),
            ("{}", restricted, ""),
            ("{}", "{proxy: {service: NodePort}}", ""),
            ("{}", route, ""),
            (route, "{proxy: {gateway: {sectionName: http}}}", "grpcroute/rocketmq-proxy/parentRefs.a.sectionName"),
            (
                &layered(&[balancer, internal]),
                "{external: {loadBalancer: {annotations: {service.beta.kubernetes.io/azure-load-balancer-internal: 'false'}}}}",
                "endpoint/proxy service/rocketmq-proxy/metadata.annotations.service.beta.kubernetes.io/azure-load-balancer-internal",
            ),
            (
                &layered(&[
                    balancer,
                    "{external: {loadBalancer: {trafficPolicy: Local}}, networkPolicy: {clients: [{cidr: 203.0.113.0/24}]}}",
                ]),
                "{external: {loadBalancer: {trafficPolicy: Cluster}}}",
                "endpoint/proxy",
            ),
        ],
    );

    let ingress = "{console: {ingress: {host: mq.example.com, tlsSecret: t}}}";
    let clients = "{networkPolicy: {clients: [{namespace: shop}]}}";
    check_cases(
        "{console: {auth: {plaintext: true}}}",
        &[
            (
                &layered(&[open, office, "{console: {service: LoadBalancer, auth: {open: true}}}"]),
                none,
                "endpoint/console",
            ),
            (ingress, "{console: {ingress: {tlsSecret: ''}}}", "tls/console"),
            (ingress, "{patches: [{target: {kind: Ingress}, merge: {spec: {tls: null}}}]}", "tls/console"),
            (ingress, "{console: {ingress: {host: other.example.com}}}", ""),
            (ingress, "{console: {ingress: {host: '', tlsSecret: ''}}}", ""),
            ("{}", "{console: {service: LoadBalancer}}", "endpoint/console"),
            (clients, ingress, ""),
        ],
    );
}

#[test]
fn a_weaker_client_list_or_less_tls_fails() {
    let clients = |list: &str| format!("{{networkPolicy: {{clients: [{list}]}}}}");
    let shop = &clients("{namespace: shop}, {namespace: ads, podLabels: {app: web, tier: a}}");
    let add_rule = |port: u16| {
        let rule = json!({"from": [{"podSelector": {"matchLabels": {"app": "a"}}}], "ports": [{"port": port}]});
        let operation = json!({"op": "add", "path": "/spec/ingress/-", "value": rule});
        json!({"patches": [{"target": {"kind": "NetworkPolicy", "component": "broker"}, "json": [operation]}]})
            .to_string()
    };
    let tls = |mode: &str| format!("{{tls: {{enabled: true, secret: t, mode: {mode}}}}}");
    check_cases(
        "{}",
        &[
            (shop, &clients("{namespace: shop}"), "client/ads:app=web+tier=a"),
            (shop, &clients("{namespace: ads}"), "client/shop"),
            (shop, &clients("{namespace: shop}, {namespace: ads}, {namespaceLabels: {team: a}}"), ""),
            (
                shop,
                &clients("{namespace: shop}, {namespace: ads}, {namespace: '*', podLabels: {app: a}}"),
                "client/@any:app=a",
            ),
            (shop, &clients(""), "network/open"),
            ("{}", shop, "cluster/unknown- network/restrict network/same-namespace"),
            (shop, &add_rule(10911), ""),
            (shop, &add_rule(10912), "client/@own:app=a"),
            (shop, "{proxy: {enabled: true}}", ""),
            (&tls("required"), &tls("preferred"), "tls/servers"),
            (&tls("preferred"), &tls("required"), "tls/servers"),
            (&tls("offered"), &tls("preferred"), ""),
            (&layered(&[&tls("required"), "{tls: {verify: true}}"]), "{tls: {verify: false}}", "tls/verify"),
        ],
    );
}

#[test]
fn a_lost_or_dangerous_right_of_a_user_fails() {
    const SHOP: &str = "{name: shop, secret: shop, rules: [{topic: orders}, {group: shop-readers}]}";
    const BILLING: &str = "{name: billing, secret: billing, rules: [{topic: 'pay*'}, {group: 'billing-*'}]}";
    const OPS: &str = "{name: ops, secret: ops, rules: [{topic: '*'}, {group: '*'}]}";
    let users = |list: &[&str]| format!("{{acl: {{users: [{}]}}}}", list.join(", "));
    let with = |fields: &str| users(&[SHOP, BILLING, OPS, &format!("{{name: ads, {fields}}}")]);
    let rules = |rules: &str| with(&format!("secret: ads, rules: [{rules}]"));
    let shop = |old: &str, new: &str| users(&[&SHOP.replace(old, new), BILLING, OPS]);
    let all = &users(&[SHOP, BILLING, OPS]);
    check_cases(
        "{mode: standalone, console: {enabled: false}, acl: {adminSecret: admin}}",
        &[
            (all, &rules("{topic: ads}, {topic: orders, allow: sub}, {group: ads-readers}"), ""),
            (all, &rules("{topic: 'ads-*'}, {topic: '%DLQ%ads-a'}, {group: 'ads-*'}"), ""),
            (all, &with("secret: ads, monitor: true"), ""),
            (all, &rules("{topic: '*', allow: pub}"), "user/ads"),
            (all, &rules("{topic: ads}, {group: '*'}"), "user/ads"),
            (all, &rules("{topic: '%DLQ%*'}"), "user/ads"),
            (all, &rules("{topic: 'o*'}"), "user/ads"),
            (all, &rules("{topic: 'pay-eu*'}"), "user/ads"),
            (all, &rules("{topic: ads}, {group: shop-readers}"), "user/ads"),
            (all, &rules("{topic: ads}, {group: billing-a}"), "user/ads"),
            (all, &rules("{topic: ads}, {group: 'sh*'}"), "user/ads"),
            (all, &rules("{topic: '%DLQ%shop-readers'}"), "user/ads"),
            (all, &with("secret: shop"), "user/ads"),
            (all, &with("secret: admin"), "user/ads"),
            (all, &shop("secret: shop", "secret: admin"), "user/shop"),
            (all, &shop("secret: shop", "secret: billing"), "user/shop"),
            (all, &shop("secret: shop", "secret: shop-2"), ""),
            (all, &shop("topic: orders", "topic: orders, allow: sub"), "user/shop"),
            (all, &shop("topic: orders", "topic: 'orders*'"), ""),
            (all, &shop("{topic: orders}", "{topic: orders}, {topic: '%DLQ%shop-readers'}"), ""),
            (all, &shop("group: shop-readers", "group: shop-readers, allow: sub"), ""),
            (all, &users(&[BILLING, OPS]), "group/shop-readers user/shop"),
            (all, &users(&[]), "group/shop-readers user/billing user/ops user/shop"),
        ],
    );

    let created = &users(&[SHOP]);
    check_cases(
        "{acl: {adminSecret: admin, sync: create}}",
        &[
            (created, &users(&[&SHOP.replace("secret: shop", "secret: shop-2")]), "user/shop"),
            (created, &users(&[&SHOP.replace("{topic: orders}", "{topic: '*'}")]), "user/shop"),
            (created, &users(&[SHOP, "{name: ads, secret: shop}"]), "user/ads"),
            (created, &users(&[SHOP, "{name: ads, secret: ads, rules: [{topic: ads}]}"]), ""),
            (
                created,
                "{acl: {sync: prune}, patches: [{target: {kind: ConfigMap, name: rocketmq-acl-sync}, merge: {data: {users: a}}}]}",
                "configmap/rocketmq-acl-sync/unknown- user/shop",
            ),
            (created, "{acl: {adminSecret: shop}}", "acl/adminSecret user/shop"),
        ],
    );
    check_cases("{}", &[("{acl: {enabled: false}}", "{acl: {enabled: true, enforce: false}}", "")]);
}

#[test]
fn another_charts_acl_file_is_compared_by_its_rights() {
    let manifests = |accounts: &str| {
        let file = format!(
            "  plain_acl.yml: |\n    accounts: [{{accessKey: a, secretKey: x, topicPerms: [t=PUB]}}, {accounts}]\n"
        );
        apply_replacements(
            include_str!("../data/plan/by-hand.yaml"),
            &[("  broker.conf: |\n", &format!("{file}  broker.conf: |\n"))],
        )
    };
    let old = manifests("{accessKey: b, secretKey: y, groupPerms: [g=SUB]}");
    for (added, is_passed) in [
        ("topicPerms: [t=SUB], groupPerms: [own=SUB]", true),
        ("groupPerms: [g=SUB]", false),
        ("defaultTopicPerm: SUB", false),
        ("admin: true", false),
    ] {
        let new = old.replace("[g=SUB]}", &format!("[g=SUB]}}, {{accessKey: hidden, secretKey: z, {added}}}"));
        let mut plan = assess(&old, &new);
        assert!(passes(&mut plan) == is_passed && !plan_text(&plan).contains("hidden"), "{}", plan_text(&plan));
        assert!(!passes(&mut assess(&new, &old)));
    }
}

fn teams(names: &[&str]) -> Value {
    let each = |entry: fn(&str) -> Value| names.iter().copied().map(entry).collect::<Value>();
    let user = |name: &str| {
        let rules = json!([{"topic": format!("{name}-events")}, {"group": format!("{name}-workers"), "allow": "sub"}]);
        json!({"name": name, "secret": format!("{name}-account"), "rules": rules})
    };
    json!({
        "topics": each(|name| json!({"name": format!("{name}-events")})),
        "groups": each(|name| json!({"name": format!("{name}-workers")})),
        "acl": {"users": each(user)},
        "networkPolicy": {"clients": each(|name| json!({"namespace": name}))},
    })
}

#[test]
fn the_pull_requests_of_a_shared_cluster_get_their_verdicts() {
    let base = include_str!("../../examples/production.yaml");
    let old = &teams(&["billing", "search"]).to_string();
    let onboarded = &teams(&["ads", "billing", "search"]).to_string();
    let wildcard = &onboarded.replace(r#"{"topic":"ads-events"}"#, r#"{"topic":"*"}"#);
    check_cases(
        base,
        &[
            (old, onboarded, ""),
            (old, wildcard, "user/ads"),
            (old, "{acl: {users: []}}", "user/billing user/search"),
            (old, &teams(&["billing"]).to_string(), "client/search group/search-workers user/search"),
            (old, "{broker: {config: {fileReservedTime: 24}}}", "retention"),
        ],
    );

    let text = plan_text(&assess(&layered(&[base, old]), &layered(&[base, onboarded])));
    for line in [
        "+ user ads: log in with secret/ads-account; pub topic/ads-events; sub group/ads-workers, topic/ads-events\n",
        "+ namespace ads: connect broker, namesrv, proxy\n",
    ] {
        assert!(text.contains(line), "{text}");
    }
}

#[test]
fn every_other_change_has_a_narrow_name() {
    check_cases(
        "{}",
        &[
            (
                "{broker: {groups: 3}}",
                "{broker: {groups: 1}}",
                "statefulset/rocketmq-broker-g1/unreadable- statefulset/rocketmq-broker-g2/unreadable-",
            ),
            (
                "{topics: [{name: a}, {name: b}]}",
                "{topics: [{name: a, allow: sub}, {name: b, allow: pub}]}",
                "topic/a topic/b",
            ),
            (
                "{}",
                "{broker: {config: {flushDiskType: ASYNC_FLUSH}, extraEnv: [{name: A, value: b}]}}",
                "statefulset/rocketmq-broker/containers.broker.env.A statefulset/rocketmq-broker/flushDiskType",
            ),
        ],
    );

    let mut rejected = assess("{}", "broker: {persistence: {size: 200Gi}}");
    assert!(!passes(&mut rejected) && rejected.effects[0].accept.is_empty() && rejected.failing.is_empty());
    assert!(plan_text(&rejected).contains("`--accept` does not apply"), "{}", plan_text(&rejected));
}
