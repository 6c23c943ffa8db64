//! The `placement` pass.

use crate::run::{Case, Expected, check_pass, harden, indent, run_pass};

/// Returns a broker StatefulSet, and a ConfigMap with `conf` as its broker.conf.
fn broker_manifests(name: &str, replicas: u32, labels: &str, conf: &str, pod_fields: &str) -> String {
    let conf = indent(conf, 4);
    format!(
        "---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {name}
  namespace: mq
data:
  broker.conf: |
{conf}---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {name}
  namespace: mq
spec:
  replicas: {replicas}
  selector:
    matchLabels: {labels}
  template:
    metadata:
      labels: {labels}
    spec:{pod_fields}
      containers:
      - name: broker
        image: apache/rocketmq:4.9.7
        command: [sh, mqbroker, -c, /etc/rocketmq/broker.conf]
        volumeMounts:
        - name: config
          mountPath: /etc/rocketmq
        - name: store
          mountPath: /home/rocketmq/store
      volumes:
      - name: config
        configMap:
          name: {name}
  volumeClaimTemplates:
  - metadata:
      name: store
"
    )
}

fn namesrv_manifest(kind: &str, replicas: u32, strategy: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: {kind}
metadata:
  name: ns
spec:{strategy}
  replicas: {replicas}
  selector:
    matchLabels: {{app: ns}}
  template:
    metadata:
      labels: {{app: ns}}
    spec:
      containers:
      - name: a
        image: apache/rocketmq:4.9.7
        command: [sh, mqnamesrv]
"
    )
}

/// The broker.conf of a broker group in controller mode.
const GROUP_CONF: &str = "brokerClusterName=c\nbrokerName=g\nenableControllerMode=true";
/// The lines that the pass adds to the name servers, without indentation.
const ANTI_AFFINITY: [&str; 7] = [
    "affinity:",
    "podAntiAffinity:",
    "requiredDuringSchedulingIgnoredDuringExecution:",
    "- labelSelector:",
    "matchLabels:",
    "app: ns",
    "topologyKey: kubernetes.io/hostname",
];

fn anti_affinity_yaml(topology_key: &str, selector: &str, extra_fields: &str) -> String {
    format!(
        "\n      affinity:\n        podAntiAffinity:\n          requiredDuringSchedulingIgnoredDuringExecution:\n          - \
         topologyKey: {topology_key}\n            labelSelector: {selector}{extra_fields}"
    )
}

#[test]
fn replicas_of_a_group_and_name_servers_get_anti_affinity() {
    let (namesrv_lines, mut broker_lines) = (&ANTI_AFFINITY, ANTI_AFFINITY);
    // Line 5 is the label in the selector, which is `app: ns` for the name servers.
    broker_lines[5] = "app: b";
    let added_term = &["- labelSelector:", "matchLabels:", "app: b", "topologyKey: kubernetes.io/hostname"];
    check_pass(
        "placement",
        vec![
            Case {
                name: "name servers",
                stream: namesrv_manifest("StatefulSet", 2, ""),
                expected: Expected::Changed { added: namesrv_lines.to_vec(), removed: vec![] },
            },
            Case {
                name: "a group by its brokerName",
                stream: broker_manifests("b", 2, "{app: b}", GROUP_CONF, ""),
                expected: Expected::Changed { added: broker_lines.to_vec(), removed: vec![] },
            },
            Case {
                name: "a rule about other Pods stays",
                stream: broker_manifests(
                    "b",
                    2,
                    "{app: b}",
                    GROUP_CONF,
                    &anti_affinity_yaml("kubernetes.io/hostname", "{matchLabels: {app: db}}", ""),
                ),
                expected: Expected::Changed { added: added_term.to_vec(), removed: vec![] },
            },
            Case {
                name: "a rule for another namespace does not count",
                stream: broker_manifests(
                    "b",
                    2,
                    "{app: b}",
                    GROUP_CONF,
                    &anti_affinity_yaml(
                        "kubernetes.io/hostname",
                        "{matchLabels: {app: b}}",
                        "\n            namespaces: [other]",
                    ),
                ),
                expected: Expected::Changed { added: added_term.to_vec(), removed: vec![] },
            },
        ],
    );
}

#[test]
fn a_deployment_also_gets_a_strategy_without_surge() {
    let strategy = ["strategy:", "rollingUpdate:", "maxSurge: 0", "maxUnavailable: 1"];
    check_pass(
        "placement",
        vec![Case {
            name: "no strategy",
            stream: namesrv_manifest("Deployment", 3, ""),
            expected: Expected::Changed { added: [ANTI_AFFINITY.as_slice(), &strategy].concat(), removed: vec![] },
        }],
    );
}

#[test]
fn equivalent_existing_anti_affinity_is_left_unchanged() {
    for (topology, selector) in [
        ("kubernetes.io/hostname", "{matchLabels: {app: b}}"),
        ("topology.kubernetes.io/zone", "{matchLabels: {app: b}}"),
        ("kubernetes.io/hostname", "{matchExpressions: [{key: app, operator: In, values: [b, c]}]}"),
    ] {
        let stream = broker_manifests("b", 2, "{app: b}", GROUP_CONF, &anti_affinity_yaml(topology, selector, ""));
        check_pass("placement", vec![Case { name: "as strict", stream, expected: Expected::Unchanged }]);
    }
}

#[test]
fn workloads_that_are_not_known_to_be_a_group_are_skipped() {
    // The StatefulSets `a` and `b` have the same Pod labels, but belong to the broker groups `g` and `h`.
    let groups_with_same_labels = broker_manifests("a", 2, "{app: x}", GROUP_CONF, "")
        + &broker_manifests("b", 2, "{app: x}", &GROUP_CONF.replace("=g", "=h"), "");
    check_pass(
        "placement",
        vec![
            Case {
                name: "one replica",
                stream: broker_manifests("b", 1, "{app: b}", GROUP_CONF, ""),
                expected: Expected::Skipped("a single replica needs no anti-affinity"),
            },
            Case {
                name: "no brokerName",
                stream: broker_manifests("b", 2, "{app: b}", "brokerClusterName=c\nlistenPort=10911", ""),
                expected: Expected::Skipped("its Pods do not share a `brokerName`"),
            },
            Case {
                name: "another file",
                stream: broker_manifests("b", 2, "{app: b}", GROUP_CONF, "").replace("-c, /etc", "-c, /tmp"),
                expected: Expected::Skipped(
                    "the config file that sets `brokerName` is unknown: the file is inside the image",
                ),
            },
            Case {
                name: "a selector that counts another group",
                stream: groups_with_same_labels,
                expected: Expected::Skipped(
                    "its selector also matches Pods of StatefulSet mq/b, which are outside its group",
                ),
            },
            Case {
                name: "a Deployment whose strategy is the user's",
                stream: namesrv_manifest(
                    "Deployment",
                    3,
                    "\n  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}",
                ),
                expected: Expected::Skipped("set spec.strategy.rollingUpdate.maxUnavailable to 1"),
            },
        ],
    );
}

#[test]
fn a_group_in_several_stateful_sets_gets_anti_affinity_to_all_of_them() {
    let stream =
        broker_manifests("a", 1, "{app: a}", GROUP_CONF, "") + &broker_manifests("b", 1, "{app: b}", GROUP_CONF, "");
    let output = run_pass("placement", &stream).text;
    // Each of the two StatefulSets gets one term per distinct selector.
    assert_eq!(output.matches("topologyKey").count(), 4, "{output}");
    let shared =
        broker_manifests("a", 1, "{app: x}", GROUP_CONF, "") + &broker_manifests("b", 1, "{app: x}", GROUP_CONF, "");
    let output = run_pass("placement", &shared).text;
    assert_eq!(output.matches("topologyKey").count(), 2, "{output}");
}

#[test]
fn a_raft_group_with_a_generated_config_is_recognized_by_its_peers() {
    let conf = "brokerName=g\ndLegerGroup=g\ndLegerPeers=n0-b-0:40911;n1-b-1:40911;n2-b-2:40911";
    let script = "[sh, -c, 'sh /etc/rocketmq/start.sh; exec ./mqbroker -c /tmp/broker.conf']";
    let stream = broker_manifests("b", 3, "{app: b}", conf, "");
    let stream = stream.replace("[sh, mqbroker, -c, /etc/rocketmq/broker.conf]", script);
    let output = run_pass("placement", &stream);
    assert!(output.text.contains("topologyKey"), "{}", output.report);
    // Six Pods do not match the three peers, so they are not known to be one group.
    let output = run_pass("placement", &stream.replace("replicas: 3", "replicas: 6"));
    assert!(output.report.contains("sets `brokerName` is unknown"), "{}", output.report);
}

#[test]
fn a_group_in_many_workloads_gets_one_term_on_a_shared_label() {
    let replica = |number: u32, labels: &str| {
        let conf = format!("{GROUP_CONF}\nbrokerId={number}");
        broker_manifests(&format!("b{number}"), 1, &labels.replace('#', &number.to_string()), &conf, "")
    };
    // 21 workloads are too many for one anti-affinity term per workload. `#` stands for the replica number.
    let group_of_21 = |labels: &str| (0..21).map(|number| replica(number, labels)).collect::<String>();
    let shared = run_pass("placement", &group_of_21("{part: broker, set: b#}"));
    assert_eq!(shared.text.matches("topologyKey").count(), 21, "{}", shared.report);
    assert_eq!(shared.text.matches("part: broker\n").count(), 21, "one label for all: {}", shared.text);
    assert_eq!(run_pass("placement", &shared.text).text, shared.text);

    let other_group = broker_manifests("x", 1, "{part: broker, set: x}", &GROUP_CONF.replace("=g", "=h"), "");
    for stream in [group_of_21("{set: b#}"), group_of_21("{part: broker, set: b#}") + &other_group] {
        let output = run_pass("placement", &stream);
        assert!(!output.text.contains("topologyKey"), "{}", output.text);
        assert!(output.report.contains("its broker group spans 21 workloads"), "{}", output.report);
    }
}

#[test]
fn pods_that_must_share_a_node_get_no_anti_affinity() {
    let with_pod_field = |spec: &str| broker_manifests("b", 2, "{app: b}", GROUP_CONF, &format!("\n      {spec}"));
    let affinity = |kind: &str, rule: &str| {
        with_pod_field(&format!("affinity: {{{kind}: {{requiredDuringSchedulingIgnoredDuringExecution: {rule}}}}}"))
    };
    let node_affinity = |match_kind: &str, key: &str, names: &str| {
        affinity(
            "nodeAffinity",
            &format!("{{nodeSelectorTerms: [{{{match_kind}: [{{key: {key}, operator: In, values: [{names}]}}]}}]}}"),
        )
    };
    let local_volume = |ordinal: u32, node: &str| {
        format!(
            "---\napiVersion: v1\nkind: PersistentVolume\nmetadata: {{name: pv{ordinal}}}\nspec:\n  \
             claimRef: {{namespace: mq, name: store-b-{ordinal}}}\n  nodeAffinity: {{required: {{nodeSelectorTerms: \
             [{{matchExpressions: [{{key: kubernetes.io/hostname, operator: In, values: [{node}]}}]}}]}}}}\n"
        )
    };
    let replica =
        |name: &str| broker_manifests(name, 1, &format!("{{app: {name}}}"), GROUP_CONF, "\n      nodeName: n1");
    let unpinned = broker_manifests("b", 2, "{app: b}", GROUP_CONF, "");
    let with_shared_pvc = unpinned.replace(
        "      volumes:\n",
        "      volumes:\n      - {name: logs, persistentVolumeClaim: {claimName: logs}}\n",
    );
    let pinned_reason = "pinned to node `n1`";
    let skipped = [
        ("nodeSelector", with_pod_field("nodeSelector: {kubernetes.io/hostname: n1}"), pinned_reason),
        ("nodeName", with_pod_field("nodeName: n1"), pinned_reason),
        ("node affinity", node_affinity("matchExpressions", "kubernetes.io/hostname", "n1"), pinned_reason),
        ("node affinity by field", node_affinity("matchFields", "metadata.name", "n1"), "leave one Pending"),
        ("local volumes", unpinned.clone() + &local_volume(0, "n1") + &local_volume(1, "n1"), pinned_reason),
        ("two workloads", replica("a") + &replica("b"), pinned_reason),
    ];
    check_pass(
        "placement",
        skipped.map(|(name, stream, reason)| Case { name, stream, expected: Expected::Skipped(reason) }).into(),
    );
    // `harden` skips these two cases, but the pass applies when it is selected by name.
    let colocated = affinity("podAffinity", "[{topologyKey: kubernetes.io/hostname}]");
    for (stream, reason) in [(with_shared_pvc, "share the PVC `logs`"), (colocated, "Pod affinity")] {
        let hardened = harden(&stream);
        assert!(!hardened.text.contains("podAntiAffinity") && hardened.report.contains(reason), "{}", hardened.report);
        assert!(run_pass("placement", &stream).text.contains("podAntiAffinity"), "{stream}");
    }
    // A node pool, and local volumes on different nodes, do not force the Pods onto one node.
    let in_node_pool = with_pod_field("nodeSelector: {pool: mq}");
    let on_distinct_nodes = unpinned + &local_volume(0, "n1") + &local_volume(1, "n2");
    for stream in [in_node_pool, on_distinct_nodes] {
        assert!(run_pass("placement", &stream).text.contains("podAntiAffinity"), "{stream}");
    }
}
