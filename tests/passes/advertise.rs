//! The `advertise` pass.

use crate::run::{Case, Expected, check_pass, run_pass};

/// Returns a broker StatefulSet with its Service and its ConfigMap. The broker reads the ConfigMap key `conf_file`.
/// The other texts are YAML lines to insert, each starting with a newline.
fn broker_manifests(
    namespace_field: &str,
    replicas: u32,
    conf_file: &str,
    config_data: &str,
    service_fields: &str,
) -> String {
    format!(
        "apiVersion: v1
kind: ConfigMap
metadata:
  name: c{namespace_field}
data:{config_data}
---
apiVersion: v1
kind: Service
metadata:
  name: headless{namespace_field}
spec:
  selector: {{app: b}}
  ports: [{{port: 10911}}]{service_fields}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: b{namespace_field}
spec:
  serviceName: headless
  replicas: {replicas}
  selector: {{matchLabels: {{app: b}}}}
  template:
    metadata: {{labels: {{app: b}}}}
    spec:
      containers:
      - name: broker
        image: apache/rocketmq:4.9.7
        command: [sh, mqbroker, -c, /etc/mq/{conf_file}]
        env: [{{name: POD, valueFrom: {{fieldRef: {{fieldPath: metadata.name}}}}}}]
        volumeMounts: [{{name: config, mountPath: /etc/mq}}, {{name: store, mountPath: /home/rocketmq/store}}]
      volumes: [{{name: config, configMap: {{name: c}}}}, {{name: store, persistentVolumeClaim: {{claimName: s}}}}]
"
    )
}

/// The Service spec lines that give each Pod a DNS name, even before it is ready.
const HEADLESS_SERVICE_FIELDS: &str = "\n  clusterIP: None\n  publishNotReadyAddresses: true";
/// The `data` of a ConfigMap with a single broker.conf.
const SINGLE_CONF_DATA: &str = "\n  broker.conf: |\n    brokerName=a";
/// A `metadata` line that puts an object in the namespace `mq`.
const MQ_NAMESPACE: &str = "\n  namespace: mq";

#[test]
fn a_stateful_set_pod_with_its_own_config_advertises_its_dns_name() {
    let adds_lines = |lines: [&'static str; 2]| Expected::Changed { added: lines.to_vec(), removed: vec![] };
    let per_pod = "\n  b-0.conf: |\n    brokerName=a\n    brokerIP1=x\n  b-1.conf: |\n    # 第二\n    brokerName=a\n    brokerIP2=y";
    check_pass(
        "advertise",
        vec![
            Case {
                name: "one Pod",
                stream: broker_manifests(MQ_NAMESPACE, 1, "broker.conf", SINGLE_CONF_DATA, HEADLESS_SERVICE_FIELDS),
                expected: adds_lines(["brokerIP1=b-0.headless.mq.svc", "brokerIP2=b-0.headless.mq.svc"]),
            },
            Case {
                // The manifests set no namespace, and the test harness uses the release namespace `prod`.
                name: "the release namespace",
                stream: broker_manifests("", 1, "broker.conf", SINGLE_CONF_DATA, HEADLESS_SERVICE_FIELDS),
                expected: adds_lines(["brokerIP1=b-0.headless.prod.svc", "brokerIP2=b-0.headless.prod.svc"]),
            },
            Case {
                name: "a file for each Pod, and only what is missing",
                stream: broker_manifests(MQ_NAMESPACE, 2, "$(POD).conf", per_pod, HEADLESS_SERVICE_FIELDS),
                expected: adds_lines(["brokerIP2=b-0.headless.mq.svc", "brokerIP1=b-1.headless.mq.svc"]),
            },
        ],
    );
    let no_final_newline =
        broker_manifests(MQ_NAMESPACE, 1, "broker.conf", "\n  broker.conf: brokerName=a", HEADLESS_SERVICE_FIELDS);
    let output = run_pass("advertise", &no_final_newline).text;
    assert!(
        output.contains("    brokerName=a\n    brokerIP1=b-0.headless.mq.svc\n    brokerIP2=b-0.headless.mq.svc\n---"),
        "{output}"
    );
}

#[test]
fn a_configured_address_is_unchanged() {
    let configured = "\n  broker.conf: |\n    brokerIP1=x\n    brokerIP2=x";
    let configured_after_brace = "\n  broker.conf: |\n    {# x #}\n    brokerIP1=x\n    brokerIP2=x";
    check_pass(
        "advertise",
        vec![
            Case {
                name: "already configured",
                stream: broker_manifests(MQ_NAMESPACE, 1, "broker.conf", configured, HEADLESS_SERVICE_FIELDS),
                expected: Expected::Unchanged,
            },
            Case {
                name: "configured in a file that begins like JSON",
                stream: broker_manifests(
                    MQ_NAMESPACE,
                    1,
                    "broker.conf",
                    configured_after_brace,
                    HEADLESS_SERVICE_FIELDS,
                ),
                expected: Expected::Unchanged,
            },
        ],
    );
}

#[test]
fn the_pass_is_skipped_if_the_dns_name_may_be_unreachable() {
    let with_node_port = broker_manifests(MQ_NAMESPACE, 1, "broker.conf", SINGLE_CONF_DATA, HEADLESS_SERVICE_FIELDS)
        + "---\napiVersion: v1\nkind: Service\nmetadata: {name: outside, namespace: mq}\nspec: {type: NodePort, selector: {app: b}, ports: [{port: 10911}]}\n";
    let with_pod_field = |line: &str| {
        broker_manifests(MQ_NAMESPACE, 1, "broker.conf", SINGLE_CONF_DATA, HEADLESS_SERVICE_FIELDS)
            .replace("      containers:", &format!("      {line}\n      containers:"))
    };
    check_pass(
        "advertise",
        vec![
            Case {
                name: "a shared file",
                stream: broker_manifests(MQ_NAMESPACE, 2, "broker.conf", SINGLE_CONF_DATA, HEADLESS_SERVICE_FIELDS),
                expected: Expected::Skipped(
                    "`broker.conf` is left without brokerIP1 and brokerIP2: several Pods read the file",
                ),
            },
            Case {
                name: "no headless Service",
                stream: broker_manifests(MQ_NAMESPACE, 1, "broker.conf", SINGLE_CONF_DATA, ""),
                expected: Expected::Skipped("Service mq/headless is not headless"),
            },
            Case {
                name: "unready Pods are hidden",
                stream: broker_manifests(MQ_NAMESPACE, 1, "broker.conf", SINGLE_CONF_DATA, "\n  clusterIP: None"),
                expected: Expected::Skipped("set publishNotReadyAddresses"),
            },
            Case {
                name: "another Service",
                stream: broker_manifests(MQ_NAMESPACE, 1, "broker.conf", SINGLE_CONF_DATA, HEADLESS_SERVICE_FIELDS)
                    .replace("serviceName: headless", "serviceName: other"),
                expected: Expected::Skipped("the StatefulSet's Service other is not in the input"),
            },
            Case {
                name: "external clients",
                stream: with_node_port,
                expected: Expected::Skipped("external clients connect through Service mq/outside"),
            },
            Case {
                name: "host network",
                stream: with_pod_field("hostNetwork: true"),
                expected: Expected::Skipped("the Pods use the host network"),
            },
            Case {
                name: "another DNS",
                stream: with_pod_field("dnsPolicy: Default"),
                expected: Expected::Skipped("the Pods do not use the default cluster DNS settings"),
            },
            Case {
                name: "a Deployment",
                stream: broker_manifests(MQ_NAMESPACE, 1, "broker.conf", SINGLE_CONF_DATA, HEADLESS_SERVICE_FIELDS)
                    .replace("kind: StatefulSet", "kind: Deployment")
                    .replace("  serviceName: headless\n", ""),
                expected: Expected::Skipped("Pods of a Deployment have no stable names"),
            },
        ],
    );
}

#[test]
fn the_report_names_the_service_of_the_pod() {
    let pod_service = |number: u32| {
        format!(
            "---\napiVersion: v1\nkind: Service\nmetadata: {{name: b-{number}, namespace: mq}}\nspec: {{type: NodePort, \
             selector: {{app: b, statefulset.kubernetes.io/pod-name: b-{number}}}, ports: [{{port: 10911}}]}}\n"
        )
    };
    let files = "\n  b-0.conf: |\n    brokerName=a\n  b-1.conf: |\n    brokerName=a";
    let stream = broker_manifests(MQ_NAMESPACE, 2, "$(POD).conf", files, HEADLESS_SERVICE_FIELDS)
        + &pod_service(0)
        + &pod_service(1);
    let expected =
        "`b-1.conf` is left without brokerIP1 and brokerIP2: external clients connect through Service mq/b-1";
    check_pass(
        "advertise",
        vec![Case { name: "one external Service per Pod", stream, expected: Expected::Skipped(expected) }],
    );
}
