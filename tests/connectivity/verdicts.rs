//! Tests the connectivity verdicts for manifests. Each expected result has three words: for clients in the same
//! namespace, in other namespaces, and outside Kubernetes.

use rmq::cluster::reach::Position;
use rmq::i18n::Language;
use rmq::output::reach::{answer_json, answer_text};

use crate::{MANIFESTS, analyze_connectivity, apply_replacements, verdict_summary};

fn network_policy(name: &str, spec: &str) -> String {
    format!("---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: {name}}}\nspec: {spec}\n")
}

/// Returns the test manifests with node ports for the name server and for both brokers. The YAML comments `# namesrv`,
/// `# 0` and `# 1` mark the three Services, so that tests can edit one of them.
fn node_port_manifests() -> String {
    let service = |ordinal: u16| {
        let port = 30911 + 10 * ordinal;
        format!(
            "---\napiVersion: v1\nkind: Service\nmetadata: {{name: out-{ordinal}, namespace: mq}}\nspec:\n  type: NodePort # {ordinal}\n  \
             selector: {{statefulset.kubernetes.io/pod-name: broker-{ordinal}}}\n  ports: [{{port: {port}, nodePort: {port}}}]\n"
        )
    };
    let edits = [
        ("  ports: [{port: 9876,", "  type: NodePort # namesrv\n  ports: [{nodePort: 30876, port: 9876,"),
        ("brokerId=0", "brokerId=0\n    brokerIP1=192.0.2.1\n    listenPort=30911"),
        ("brokerId=1", "brokerId=1\n    brokerIP1=192.0.2.2\n    listenPort=30921"),
    ];
    apply_replacements(MANIFESTS, &edits) + &service(0) + &service(1)
}

/// Checks cases of the form (name, manifests, expected verdicts). The three verdicts, such as `yes may no`, are for
/// clients in the same namespace, in other namespaces and outside Kubernetes.
#[track_caller]
fn check_verdicts(cases: impl IntoIterator<Item = (String, String, &'static str)>) {
    let mismatches = cases.into_iter().filter_map(|(name, text, expected)| {
        let actual = verdict_summary(&analyze_connectivity(&text));
        (actual != expected).then(|| format!("{name}: expected `{expected}`, found `{actual}`"))
    });
    assert_eq!(mismatches.collect::<Vec<_>>(), Vec::<String>::new());
}

/// Each case is `(ingress rules, verdicts for clients in the same namespace, in other namespaces and outside)`.
#[test]
fn network_policy_ingress_rules_follow_kubernetes_semantics() {
    let cases = [
        ("[]", "no no no"),
        ("[{}]", "yes yes no"),
        ("[{from: [], ports: []}]", "yes yes no"),
        ("[{from: [{podSelector: {}}]}]", "yes no no"),
        ("[{from: [{namespaceSelector: {}}]}]", "yes yes no"),
        ("[{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: mq}}}]}]", "yes no no"),
        ("[{from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {team: a}}}]}]", "yes only no"),
        (
            "[{from: [{podSelector: {matchLabels: {app: broker}}}, {podSelector: {matchLabels: {mq: user}}}]}]",
            "only no no",
        ),
        // This rule allows some clients, but blocks the brokers from registering with the name server.
        ("[{from: [{podSelector: {matchLabels: {mq: user}}}]}]", "no no no"),
        // The manifests do not show whether the next two rules match the cluster's own namespace or Pods.
        ("[{from: [{namespaceSelector: {matchLabels: {team: a}}}]}]", "may may no"),
        ("[{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}]", "may may no"),
        ("[{ports: [{port: 9876}, {port: 10909, endPort: 10912}]}]", "yes yes no"),
        ("[{ports: [{port: 9876}, {port: 10909, endPort: 10910}]}]", "no no no"),
        ("[{ports: [{port: main}]}, {from: [{podSelector: {}}]}]", "yes yes no"),
        ("[{ports: [{port: other}]}, {from: [{podSelector: {}}]}]", "yes no no"),
        ("[{ports: [{protocol: UDP}]}]", "no no no"),
        ("[{ports: [{protocol: TCP}]}]", "yes yes no"),
        // Clients get through, but the slave cannot replicate.
        ("[{ports: [{port: main}]}]", "may may no"),
    ];
    check_verdicts(cases.map(|(rules, expected)| {
        (
            rules.to_owned(),
            MANIFESTS.to_owned() + &network_policy("p", &format!("{{podSelector: {{}}, ingress: {rules}}}")),
            expected,
        )
    }));
}

/// Each case is `(policies, verdicts for clients in the same namespace, in other namespaces and outside)`.
#[test]
fn network_policies_are_additive_and_apply_only_to_selected_pods() {
    let deny = network_policy("deny", "{podSelector: {}}");
    let egress =
        |rules: &str| network_policy("out", &format!("{{podSelector: {{}}, policyTypes: [Egress], egress: {rules}}}"));
    let cases = [
        (deny.clone() + &network_policy("allow", "{podSelector: {}, ingress: [{}]}"), "yes yes no"),
        // Both policies have the same name, so the later one replaces the earlier one.
        (network_policy("deny", "{podSelector: {}, ingress: [{}]}") + &deny, "no no no"),
        (deny.replace("name: deny", "name: deny, namespace: other"), "yes yes no"),
        (network_policy("p", "{podSelector: {matchLabels: {app: web}}}"), "yes yes no"),
        (
            network_policy("p", "{podSelector: {matchExpressions: [{key: app, operator: In, values: [namesrv]}]}}"),
            "no no no",
        ),
        (network_policy("p", "{podSelector: {matchLabels: {apps.kubernetes.io/pod-index: '1'}}}"), "may may no"),
        // Without `policyTypes`, a policy always applies to ingress too, and this one allows none.
        (network_policy("p", "{podSelector: {}, egress: [{}]}"), "no no no"),
        (egress("[{}]"), "yes yes no"),
        (egress("[]"), "no no no"),
        // The Pods may reach each other, but they also need DNS on port 53.
        (egress("[{to: [{podSelector: {}}]}]"), "no no no"),
        (egress("[{to: [{podSelector: {}}]}, {ports: [{port: 53, protocol: UDP}]}]"), "yes yes no"),
        (
            "---\napiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: {name: c}\nspec: {}\n".to_owned(),
            "may may no",
        ),
    ];
    check_verdicts(cases.map(|(policies, expected)| (policies.clone(), MANIFESTS.to_owned() + &policies, expected)));
}

/// Each case is `(old text, new text, verdicts for clients in the same namespace, in other namespaces and outside)`.
#[test]
fn in_cluster_services_and_addresses_are_checked() {
    let cases = [
        // The unchanged manifests.
        ("brokerId=0", "brokerId=0", "yes yes no"),
        ("  selector: {app: namesrv}", "  selector: {app: nameserver}", "no no no"),
        ("targetPort: 9876", "targetPort: 9877", "no no no"),
        ("targetPort: 9876", "targetPort: main", "yes yes no"),
        ("targetPort: 9876", "targetPort: 9876, protocol: UDP", "no no no"),
        ("{port: 9876,", "{port: 80,", "no no no"),
        ("  ports: [{port: 9876", "  internalTrafficPolicy: Local\n  ports: [{port: 9876", "may may no"),
        ("kind: Service", "kind: Secret", "no no no"),
        ("replicas: 1", "replicas: 3", "may may no"),
        ("replicas: 1", "replicas: 0", "no no no"),
        ("replicas: 2", "replicas: 0", "no no no"),
        ("spec:\n  replicas: 2", "status: {replicas: 2}\nspec:\n  replicas: 2", "may may no"),
        ("spec:\n  replicas: 2", "status: {replicas: 2, readyReplicas: 2}\nspec:\n  replicas: 2", "yes yes no"),
        ("brokerId=0", "brokerIP1=broker-0.broker.mq.svc.cluster.local", "yes yes no"),
        ("brokerId=0", "brokerIP1=broker-0.broker.mq", "yes yes no"),
        ("brokerId=0", "brokerIP1=broker-0.broker", "yes may no"),
        ("brokerId=0", "brokerIP1=broker-0.brokers.mq.svc", "may may no"),
        ("brokerId=0", "brokerIP1=broker.mq.svc", "may may no"),
        ("brokerId=0", "brokerIP1=192.0.2.1", "may may no"),
        ("[sh, mqbroker, -c, /etc/rocketmq/$(POD_NAME).conf]", "[sh, mqbroker, -c, /tmp/made.conf]", "may may no"),
    ];
    check_verdicts(
        cases.map(|(old, new, expected)| (new.to_owned(), apply_replacements(MANIFESTS, &[(old, new)]), expected)),
    );
}

/// Each case is `(old text, new text, verdicts for clients in the same namespace, in other namespaces and outside)`.
/// The comments `# namesrv` and `# 0` mark the Services of the name server and of broker 0 in the manifests.
#[test]
fn routes_from_outside_are_checked() {
    let exposed = node_port_manifests();
    let load_balancer = |ranges: &str| format!("type: LoadBalancer\n  loadBalancerSourceRanges: [{ranges}]");
    let cases = [
        ("# namesrv", String::new(), "yes yes yes"),
        ("# namesrv", "\n  externalTrafficPolicy: Local".to_owned(), "yes yes may"),
        ("# 0", "\n  externalTrafficPolicy: Local".to_owned(), "may may may"),
        ("type: NodePort # namesrv", load_balancer("203.0.113.0/24"), "yes yes only"),
        ("type: NodePort # namesrv", load_balancer("0.0.0.0/0"), "yes yes yes"),
        ("type: NodePort # namesrv", "type: ClusterIP".to_owned(), "yes yes no"),
        ("type: NodePort # 0", load_balancer("203.0.113.0/24"), "may may only"),
        ("type: NodePort # 0", "type: LoadBalancer\n  loadBalancerIP: 192.0.2.9".to_owned(), "may may may"),
        ("type: NodePort # 0", "type: ClusterIP".to_owned(), "may may no"),
        ("nodePort: 30911", "nodePort: 30900".to_owned(), "may may no"),
        ("    brokerIP1=192.0.2.2\n", String::new(), "yes yes may"),
    ];
    check_verdicts(cases.map(|(old, new, expected)| {
        (format!("{old} -> {new}"), apply_replacements(&exposed, &[(old, &new)]), expected)
    }));
}

/// Each case is `(ingress rules, verdicts for clients in the same namespace, in other namespaces and outside)`.
#[test]
fn network_policies_restrict_routes_through_node_ports() {
    let exposed = node_port_manifests();
    let cases = [
        ("[{}]", "yes yes yes"),
        ("[{from: [{namespaceSelector: {}}]}]", "may may no"),
        ("[{from: [{namespaceSelector: {}}, {ipBlock: {cidr: 0.0.0.0/0}}]}]", "yes yes yes"),
        ("[{from: [{namespaceSelector: {}}, {ipBlock: {cidr: 203.0.113.0/24}}]}]", "may may may"),
    ];
    check_verdicts(cases.map(|(rules, expected)| {
        (
            rules.to_owned(),
            exposed.clone() + &network_policy("p", &format!("{{podSelector: {{}}, ingress: {rules}}}")),
            expected,
        )
    }));
}

#[test]
fn a_restricted_verdict_names_the_allowed_clients_and_the_policy() {
    let rules = "[{from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {team: a}}}]}]";
    let text = MANIFESTS.to_owned() + &network_policy("teams", &format!("{{podSelector: {{}}, ingress: {rules}}}"));
    let answer = analyze_connectivity(&text).answer(Position::OtherNamespace);
    let expected = "Clients in other namespaces: works only from namespaces matching `team=a`\n  \
                a NetworkPolicy allows only these clients.\n  See NetworkPolicy teams.\n";
    assert!(answer_text(&answer, Language::English).starts_with(expected));
    assert!(answer_text(&answer, Language::Chinese).contains("仅以下来源可以连接：匹配 `team=a` 的命名空间"));
    let json: serde_json::Value = serde_json::from_str(&answer_json(&answer)).unwrap();
    assert_eq!(json["verdict"], "works");
    assert_eq!(json["isUnsure"], true);
    assert_eq!(json["onlyFrom"], serde_json::json!([{"namespaceSelector": "team=a"}]));
}

/// Each case is `(the brokers' variables, verdicts, whether lint reports RMQ203)`.
#[test]
fn lint_and_connectivity_read_the_same_name_server_list() {
    let property = |name: &str, host: &str| format!("{{name: {name}, value: '-Drocketmq.namesrv.addr={host}:9876'}}");
    let variable = |name: &str, value: &str| format!("{{name: {name}, value: '{value}'}}");
    let cases = [
        ([property("JAVA_OPT_EXT", "localhost"), property("_JAVA_OPTIONS", "namesrv")], "yes yes no", false),
        ([property("JAVA_OPT_EXT", "namesrv"), property("_JAVA_OPTIONS", "localhost")], "no no no", true),
        ([variable("LIST", "localhost:9876"), variable("NAMESRV_ADDR", "$(LIST)")], "no no no", true),
        // A broker is not a Spring application.
        (
            [variable("ROCKETMQ_CONFIG_NAMESRVADDR", "namesrv:9876"), property("JAVA_OPT_EXT", "localhost")],
            "no no no",
            true,
        ),
        // No shell expands this reference.
        ([variable("LIST", "namesrv:9876"), variable("NAMESRV_ADDR", "$LIST")], "may may no", false),
        ([variable("LIST", "gone.mq.svc:9876"), variable("NAMESRV_ADDR", "$LIST")], "no no no", false),
    ];
    for ([first, second], verdicts, is_reported) in cases {
        let text = MANIFESTS
            .replace("    namesrvAddr=namesrv:9876\n", "")
            .replace("        env:\n", &format!("        env:\n        - {first}\n        - {second}\n"));
        assert_eq!(verdict_summary(&analyze_connectivity(&text)), verdicts, "{first} {second}");
        let with_unknown_variables =
            text.replace("        env:\n", "        envFrom: [{secretRef: {name: other}}]\n        env:\n");
        assert_eq!(verdict_summary(&analyze_connectivity(&with_unknown_variables)), verdicts, "{first} {second}");
        let mut sources = rmq::Sources::new();
        let file = sources.add("cluster.yaml", text.as_str());
        let findings = rmq::pipeline::lint(&sources, &[file]).findings;
        assert_eq!(findings.iter().any(|finding| finding.code.number == 203), is_reported, "{first} {second}");
    }
}

#[test]
fn broker_without_a_service_has_no_dns_name() {
    let pod = "metadata: {name: b, labels: {app: b}}, spec: {containers: [{name: b, image: 'apache/rocketmq:5.3.3', \
               command: [sh, mqbroker, -n, '10.0.0.1:9876']}]}";
    let deployment = format!(
        "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: b}}, \
         spec: {{selector: {{matchLabels: {{app: b}}}}, template: {{{pod}}}}}}}"
    );
    for text in [deployment, format!("{{apiVersion: v1, kind: Pod, {pod}}}")] {
        let connectivity = analyze_connectivity(&text);
        assert_eq!(rmq::clients::addresses::addresses(&connectivity.access)[0].inside, "POD-IP:10911");
        assert!(connectivity.answer(Position::SameNamespace).reach.names.is_empty(), "{text}");
    }
}
