//! `rmq plan` on changes of values, including the cases in `tests/data/plan/changes.txt`.

use std::fmt::Write as _;

use rmq::i18n::Language;
use rmq::output;
use rmq::plan::Severity;

use crate::{apply_replacements, assert_golden, assess, plan_text, read, render, try_assess, worst_severity};

const CHANGES_PATH: &str = "tests/data/plan/changes.txt";

/// Each case has a title, old values (`-`) and new values (`+`). The rest is the golden summary (`>`) and effects.
#[test]
fn changes_match_the_case_file() {
    let file = read(CHANGES_PATH);
    let mut cases = file.split("\n== ");
    let mut regenerated = cases.next().unwrap().to_owned();
    for case in cases {
        let mut lines = case.lines();
        let title = lines.next().unwrap();
        let old = lines.next().unwrap().strip_prefix("- ").unwrap();
        let new = lines.next().unwrap().strip_prefix("+ ").unwrap();
        let result = try_assess(old, new).unwrap_or_else(|error| panic!("{title}: {error}"));
        let chinese = output::plan::text(&result, Language::Chinese);
        for effect in &result.effects {
            // The Chinese plan must translate every English message.
            assert!(!chinese.contains(effect.message.as_str()), "{title}: {chinese}");
            assert!(!plan_text(&result).contains("kubectl delete"), "{title}");
        }
        write!(regenerated, "\n== {title}\n- {old}\n+ {new}\n> {}\n", plan_text(&result).lines().next().unwrap())
            .unwrap();
        for effect in &result.effects {
            writeln!(regenerated, "{} | {}", effect.severity.as_str(), effect.objects.join(", ")).unwrap();
        }
    }
    assert_golden(CHANGES_PATH, &regenerated);
}

#[test]
fn ordinary_changes_are_assessed() {
    let bases = [
        "{}",
        "{mode: replicated}",
        "{mode: standalone}",
        "{proxy: {enabled: true}, acl: {enabled: true, adminSecret: a}, tls: {enabled: true, issuer: i}, networkPolicy: {enabled: true}}",
        "{acl: {enabled: true, adminSecret: a, sync: prune, users: [{name: shop, secret: s}]}}",
    ];
    let changes = [
        r#"version="5.5.1""#,
        r#"image.registry="registry.example""#,
        r#"broker.resources={"requests": {"cpu": 2, "memory": "4Gi"}, "limits": {"memory": "6Gi"}}"#,
        r#"broker.jvm.heap="1200Mi""#,
        r#"logs={"stdout": false, "sizeLimit": "1Gi"}"#,
        r#"metrics={"podMonitor": {"enabled": true}, "alerts": {"enabled": true}, "dashboard": {"enabled": true}}"#,
        r#"proxy={"enabled": true, "replicas": 4}"#,
        r#"topics=[{"name": "orders"}],groups=[{"name": "billing"}]"#,
        "broker.groups=2",
    ];
    let mut failures = Vec::new();
    for (base, change) in support::sweep::sample(bases.iter().flat_map(|base| changes.map(|change| (base, change)))) {
        let rendered = crate::try_render(base, Some(change)).unwrap_or_else(|| panic!("{base} with {change}"));
        let result = assess(base, &rendered);
        // A rolling restart stops producers in modes without failover. Any other effect that is worse than minor
        // (`Severity::Minor`) is a false alarm.
        let is_alarm = result.effects.iter().any(|effect| {
            let is_rollout =
                effect.objects.iter().all(|object| result.restarts.contains(object)) && !effect.changes.is_empty();
            effect.severity > Severity::Minor && !is_rollout
        });
        if !result.not_assessed.is_empty() || is_alarm {
            failures.push(format!("{base} with {change}:\n{}", plan_text(&result)));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn adding_or_removing_the_operational_defaults_is_assessed() {
    let new = render("{proxy: {enabled: true}, broker: {deleteUnconsumed: true, config: {fileReservedTime: 12}}}");
    let old = apply_replacements(
        &new,
        &[
            ("    timerEnableRetryUntilSuccess=true\n", ""),
            ("    timerRollWindowSlot=21600\n", ""),
            ("        - name: ROCKSDB_SHAREDLIB_DIR\n          value: /tmp\n", ""),
            ("  unhealthyPodEvictionPolicy: AlwaysAllow\n", ""),
        ],
    );
    let result = assess(&old, &new);
    assert!(
        result.not_assessed.is_empty() && worst_severity(&result) == Some(Severity::Restart),
        "{}",
        plan_text(&result)
    );
    let result = assess(&new, &old);
    assert!(plan_text(&result).contains("while the disk is full or stalled are discarded"), "{}", plan_text(&result));
    assert!(plan_text(&result).contains("the roll window exceed the retention"), "{}", plan_text(&result));
}

#[test]
fn evicting_unready_replicas_is_reported() {
    let patch = "{target: {kind: PodDisruptionBudget}, merge: {spec: {unhealthyPodEvictionPolicy: AlwaysAllow}}}";
    let result = assess("{}", &format!("patches: [{patch}]"));
    assert!(plan_text(&result).contains("can evict unready brokers"), "{}", plan_text(&result));
}

#[test]
fn values_and_their_manifests_get_the_same_plan() {
    let (old, new) = ("broker: {groups: 2}", "{timezone: Asia/Shanghai, topics: [{name: orders}]}");
    assert_eq!(assess(old, new), assess(&render(old), &render(new)));
    assert_eq!(assess(old, new), assess(old, &render(new)));
}

#[test]
fn a_cluster_document_is_expanded_among_the_other_objects() {
    let cluster = "apiVersion: rmq.dev/v1alpha1\nkind: RocketMQCluster\nmetadata: {name: mq}\nspec: {networkPolicy: {enabled: false}}\n";
    let web = "---\napiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: 80}]}\n";
    let deny =
        "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny}\nspec: {podSelector: {}}\n";
    let result = assess(&format!("{cluster}{web}"), &format!("{cluster}{web}{deny}"));
    // The deny-all policy selects the Pods of the expanded cluster, which causes an outage (`Severity::Outage`).
    assert_eq!(worst_severity(&result), Some(Severity::Outage), "{}", plan_text(&result));
}

/// RMQ064 reports that the old and the new input do not describe the same RocketMQ cluster.
#[test]
fn different_clusters_are_not_compared() {
    let service = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\n";
    let other = render("").replace("rocketmq-", "orders-");
    for (old, new) in [(service, ""), (&other, &render(""))] {
        assert!(try_assess(old, new).unwrap_err().contains("RMQ064"), "{old}");
    }
}

#[test]
fn the_policy_of_a_new_group_is_harmless_only_if_it_admits_the_same_clients() {
    let values = "networkPolicy: {enabled: true, clients: [{namespace: shop}]}\n";
    let (old, new) = (render(values), render(&format!("{values}broker: {{groups: 2}}")));
    let assessment = assess(&old, &new);
    assert!(assessment.not_assessed.is_empty(), "{}", plan_text(&assessment));

    let is_new_policy = |object: &&str| object.contains("kind: NetworkPolicy") && object.contains("broker-g1");
    let policy = new.split("---\n").find(is_new_policy).unwrap();
    let edited = apply_replacements(&new, &[(policy, &policy.replace("shop", "other"))]);
    assert_eq!(worst_severity(&assess(&old, &edited)), Some(Severity::Outage));

    for (selector, admits_the_same) in [
        ("{matchLabels: {app.kubernetes.io/component: broker}}", true),
        ("{matchLabels: {rmq.dev/group: '0'}}", false),
        (
            "{matchExpressions: [{key: statefulset.kubernetes.io/pod-name, operator: In, values: [rocketmq-broker-0]}]}",
            false,
        ),
    ] {
        let other = format!(
            "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: billing}}\nspec:\n  \
             podSelector: {selector}\n  ingress: [{{from: [{{podSelector: {{matchLabels: {{app: billing}}}}}}]}}]\n"
        );
        let assessment = assess(&format!("{old}{other}"), &format!("{new}{other}"));
        assert_eq!(
            worst_severity(&assessment) < Some(Severity::Outage),
            admits_the_same,
            "{selector}: {}",
            plan_text(&assessment)
        );
    }
}

#[test]
fn removing_the_only_route_of_the_proxies_is_an_outage() {
    let result = assess("proxy: {enabled: true, gateway: {host: mq.example.com, name: a}}", "proxy: {enabled: true}");
    assert_eq!(worst_severity(&result), Some(Severity::Outage), "{}", plan_text(&result));
}

#[test]
fn an_organizations_own_labels_and_annotations_are_assessed() {
    let new =
        "{commonLabels: {acme.com/product: a, backstage.io/kubernetes-id: b}, commonAnnotations: {acme.com/c: d}}";
    assert_eq!(assess("{}", new).not_assessed, [] as [rmq::ChangeNote; 0]);
    assert_ne!(assess("{}", "commonLabels: {vendor.io/mode: a}").not_assessed, [] as [rmq::ChangeNote; 0]);
}
