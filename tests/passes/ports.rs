//! The `ports` pass.

use crate::run::{Case, Expected, check_pass, run_pass};

/// Returns a broker's ConfigMap, Service and StatefulSet. The arguments are YAML or broker.conf lines to insert.
fn broker_manifests(conf: &str, container_ports: &str, service: &str) -> String {
    format!(
        "apiVersion: v1
kind: ConfigMap
metadata:
  name: c
data:
  broker.conf: |
    brokerName=a
    {conf}
---
apiVersion: v1
kind: Service
metadata:
  name: b-0
spec:
  selector: {{app: b, statefulset.kubernetes.io/pod-name: b-0}}
{service}---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: b
spec:
  selector: {{matchLabels: {{app: b}}}}
  template:
    metadata: {{labels: {{app: b}}}}
    spec:
      containers:
      - name: broker
        image: apache/rocketmq:4.9.7
        command: [sh, mqbroker, -c, /etc/mq/broker.conf]
{container_ports}        volumeMounts: [{{name: config, mountPath: /etc/mq}}, {{name: store, mountPath: /home/rocketmq/store}}]
      volumes: [{{name: config, configMap: {{name: c}}}}, {{name: store, persistentVolumeClaim: {{claimName: s}}}}]
"
    )
}

/// Returns the `type` and `ports` fields of a Service spec.
fn service_spec(service_type: &str, ports: &[&str]) -> String {
    let ports: String = ports.iter().flat_map(|port| ["  - ", port, "\n"]).collect();
    format!("  type: {service_type}\n  ports:\n{ports}")
}

/// The broker.conf of a DLedger broker. Tests append the value of `dLegerPeers`.
const DLEDGER_CONF_PREFIX: &str =
    "listenPort=30911\n    enableDLegerCommitLog=true\n    dLegerSelfId=n0\n    dLegerPeers=";

fn expect_changed(added: &[&'static str], removed: &[&'static str]) -> Expected {
    Expected::Changed { added: added.to_vec(), removed: removed.to_vec() }
}

#[test]
fn the_node_port_is_set_to_the_advertised_port() {
    let stream = |port: &str| broker_manifests("listenPort=30911", "", &service_spec("NodePort", &[port]));
    let on_host_network =
        broker_manifests("brokerId=0", "", &service_spec("NodePort", &["{port: 10911, nodePort: 30911}"]))
            .replace("    spec:\n", "    spec:\n      hostNetwork: true\n");
    check_pass(
        "ports",
        vec![
            // The broker advertises `listenPort`, 30911. `expect_changed` takes the added, then the removed lines.
            Case { name: "equal", stream: stream("{port: 30911, nodePort: 30911}"), expected: Expected::Unchanged },
            Case {
                name: "another",
                stream: stream("{port: 30911, nodePort: 31000}  # clients"),
                expected: expect_changed(
                    &["- {port: 30911, nodePort: 30911}  # clients"],
                    &["- {port: 30911, nodePort: 31000}  # clients"],
                ),
            },
            Case {
                name: "none",
                stream: stream("{port: 9999, targetPort: 30911}"),
                expected: expect_changed(
                    &["- {port: 9999, targetPort: 30911, \"nodePort\": 30911}"],
                    &["- {port: 9999, targetPort: 30911}"],
                ),
            },
            Case {
                name: "the VIP port",
                stream: stream("{port: 30909, nodePort: 31000}"),
                expected: expect_changed(&["- {port: 30909, nodePort: 30909}"], &["- {port: 30909, nodePort: 31000}"]),
            },
            Case { name: "the address of the node", stream: on_host_network.clone(), expected: Expected::Unchanged },
            Case {
                name: "the address of the node, with another file",
                stream: on_host_network.replace("-c, /etc", "-c, /tmp"),
                expected: Expected::Unchanged,
            },
            Case {
                name: "ClusterIP",
                stream: broker_manifests("listenPort=30911", "", &service_spec("ClusterIP", &["{port: 30911}"])),
                expected: Expected::Unchanged,
            },
            Case {
                name: "a load balancer",
                stream: broker_manifests(
                    "listenPort=30911",
                    "",
                    &service_spec("LoadBalancer", &["{port: 30911, nodePort: 31000}"]),
                ),
                expected: Expected::Unchanged,
            },
        ],
    );
}

#[test]
fn a_node_port_that_cannot_be_set_safely_is_unchanged() {
    let stream_with = |conf: &str, port: &str| broker_manifests(conf, "", &service_spec("NodePort", &[port]));
    let in_use = stream_with("listenPort=30911", "{port: 30911, nodePort: 31000}")
        + "---\napiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {type: NodePort, ports: [{port: 80, nodePort: 30911}]}\n";
    let several_brokers = stream_with("listenPort=30911", "{port: 30911, nodePort: 31000}")
        .replace(", statefulset.kubernetes.io/pod-name: b-0", "")
        .replace("spec:\n  selector: {matchLabels", "spec:\n  replicas: 2\n  selector: {matchLabels");
    let unknown_config =
        stream_with("listenPort=30911", "{port: 30911, nodePort: 31000}").replace("-c, /etc", "-c, /tmp");
    check_pass(
        "ports",
        vec![
            Case {
                name: "no node port",
                stream: stream_with("listenPort=10911", "{port: 10911, nodePort: 30911}"),
                expected: Expected::Skipped("advertises 10911, outside the node port range (30000 to 32767)"),
            },
            Case {
                name: "in use",
                stream: in_use,
                expected: Expected::Skipped("cannot use node port 30911: Service web already uses it"),
            },
            Case {
                name: "several brokers",
                stream: several_brokers,
                expected: Expected::Skipped("several brokers share one node port"),
            },
            Case {
                name: "another file",
                stream: unknown_config,
                expected: Expected::Skipped("the broker's config file is unknown: the file is inside the image"),
            },
        ],
    );
}

#[test]
fn replication_and_raft_ports_are_removed_from_external_services() {
    let (client, raft) = ("{name: client, port: 30911, nodePort: 30911}", "{name: raft, port: 40911, nodePort: 31911}");
    let conf = |host: &str| format!("{DLEDGER_CONF_PREFIX}n0-{host}:40911");
    let headless =
        "---\napiVersion: v1\nkind: Service\nmetadata: {name: headless}\nspec: {clusterIP: None, selector: {app: b}}\n";
    let with_peer_host = |host: &str| {
        format!("{headless}---\n{}", broker_manifests(&conf(host), "", &service_spec("NodePort", &[client, raft])))
    };
    check_pass(
        "ports",
        vec![
            Case {
                name: "Raft",
                stream: with_peer_host("b-0.headless"),
                expected: expect_changed(&[], &["- {name: raft, port: 40911, nodePort: 31911}"]),
            },
            Case {
                name: "Raft by this name",
                stream: with_peer_host("b-0"),
                expected: Expected::Skipped("`dLegerPeers` refers to this Service"),
            },
            Case {
                name: "Raft by its long name",
                stream: with_peer_host("b-0.mq.svc.cluster.local"),
                expected: Expected::Skipped("`dLegerPeers` refers to this Service"),
            },
            Case {
                name: "replication",
                stream: broker_manifests(
                    "listenPort=30911",
                    "",
                    &service_spec("NodePort", &["{name: ha, port: 30912}", client]),
                ),
                expected: expect_changed(&[], &["- {name: ha, port: 30912}"]),
            },
            Case {
                name: "nothing else",
                stream: broker_manifests(&conf("x"), "", &service_spec("NodePort", &[raft])),
                expected: Expected::Skipped("all its ports are internal to the broker group"),
            },
            Case {
                name: "another file",
                stream: with_peer_host("x").replace("-c, /etc", "-c, /tmp"),
                expected: Expected::Skipped(
                    "may be internal to the broker group, but the broker's config file is unknown",
                ),
            },
            Case {
                name: "ClusterIP",
                stream: broker_manifests(&conf("x"), "", &service_spec("ClusterIP", &["{port: 40911}"])),
                expected: Expected::Unchanged,
            },
        ],
    );
}

#[test]
fn container_ports_without_a_listener_are_removed() {
    let container_ports = |extra_lines: &str| {
        format!(
            "        ports:\n        - containerPort: 10911   # main\n        - containerPort: 10912\n{extra_lines}"
        )
    };
    let cluster_ip = service_spec("ClusterIP", &["{port: 10911, targetPort: old}"]);
    let stale = "        - containerPort: 20911\n          hostPort: 20911\n        - containerPort: 10909\n";
    check_pass(
        "ports",
        vec![
            Case {
                name: "all open",
                stream: broker_manifests("brokerId=0", &container_ports(""), &cluster_ip),
                expected: Expected::Unchanged,
            },
            Case {
                name: "stale",
                stream: broker_manifests("brokerId=0", &container_ports(stale), &cluster_ip),
                expected: expect_changed(&[], &["- containerPort: 20911", "hostPort: 20911"]),
            },
            Case {
                name: "referenced by name",
                stream: broker_manifests(
                    "brokerId=0",
                    &container_ports("        - {name: old, containerPort: 20911}\n"),
                    &cluster_ip,
                ),
                expected: Expected::Skipped("port 20911 has no listener but is kept: its name `old` is referenced"),
            },
            Case {
                name: "a probe references it by name",
                stream: broker_manifests(
                    "brokerId=0",
                    &container_ports(
                        "        - {name: p, containerPort: 20911}\n        livenessProbe: {tcpSocket: {port: p}}\n",
                    ),
                    &cluster_ip,
                ),
                expected: Expected::Skipped("port 20911 has no listener but is kept"),
            },
            Case {
                name: "an agent",
                stream: broker_manifests(
                    "brokerId=0",
                    &container_ports(
                        "        - containerPort: 9404\n        env: [{name: JAVA_OPT_EXT, value: -javaagent:x.jar=9404}]\n",
                    ),
                    &cluster_ip,
                ),
                expected: Expected::Skipped("`-javaagent` may open some"),
            },
            Case {
                name: "another file",
                stream: broker_manifests("brokerId=0", &container_ports(stale), &cluster_ip)
                    .replace("-c, /etc", "-c, /tmp"),
                expected: Expected::Unchanged,
            },
        ],
    );
}

#[test]
fn the_ports_field_is_removed_with_its_last_port() {
    let cluster_ip = service_spec("ClusterIP", &["{port: 10911, targetPort: old}"]);
    let stale_ports = "        ports:\n        - containerPort: 10910\n        - containerPort: 20911\n";
    let output = run_pass("ports", &broker_manifests("brokerId=0", stale_ports, &cluster_ip));
    assert_eq!(output.text, broker_manifests("brokerId=0", "", &cluster_ip));
    assert!(output.report.contains("nothing listens on 10910, 20911"), "{}", output.report);
}
