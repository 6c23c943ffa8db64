//! Hardening restarts a broker only if its store is known to be on a volume. A store path in a config file counts only
//! if the broker reads that file.

use crate::run::harden;

/// Returns a broker with a volume at /data, and a ConfigMap at /config that sets the store path to /data.
fn broker_manifests(image: &str, command: &str, extra_mounts: &str) -> String {
    format!(
        "apiVersion: v1
kind: ConfigMap
metadata: {{name: b, namespace: mq}}
data:
  broker.conf: |
    brokerClusterName=c
    brokerName=a
    storePathRootDir=/data
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: b, namespace: mq}}
spec:
  serviceName: b
  replicas: 1
  selector: {{matchLabels: {{app: b}}}}
  template:
    metadata: {{labels: {{app: b}}}}
    spec:
      containers:
      - name: broker
        image: {image}
        command: {command}
        env: [{{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}}]
        volumeMounts:
        - {{name: conf, mountPath: /config}}
        - {{name: data, mountPath: /data}}
{extra_mounts}      volumes:
      - {{name: conf, configMap: {{name: b}}}}
      - {{name: made, emptyDir: {{}}}}
  volumeClaimTemplates:
  - metadata: {{name: data}}
    spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}}}
"
    )
}

const OFFICIAL_IMAGE: &str = "apache/rocketmq:5.3.0";

#[test]
fn a_broker_that_does_not_read_the_mounted_config_is_skipped() {
    let in_no_volume = "/home/rocketmq/store/commitlog is not on a volume";
    let maybe_ephemeral = "the store may not be on a volume";
    let other_version_mount =
        "        - {name: conf, mountPath: /home/rocketmq/rocketmq-4.9.7/conf/broker.conf, subPath: broker.conf}\n";
    for (image, command, extra_mounts, reason) in [
        (OFFICIAL_IMAGE, "[sh, mqbroker, -c, ../conf/broker.conf]", "", in_no_volume),
        (
            OFFICIAL_IMAGE,
            "[sh, -c, 'cd /tmp; exec $ROCKETMQ_HOME/bin/mqbroker -c $ROCKETMQ_HOME/conf/broker.conf']",
            "",
            in_no_volume,
        ),
        (OFFICIAL_IMAGE, "[sh, mqbroker, -c, ../conf/broker.conf]", other_version_mount, in_no_volume),
        (OFFICIAL_IMAGE, "[sh, mqbroker, -c, /opt/broker.conf]", "", maybe_ephemeral),
        (OFFICIAL_IMAGE, "[sh, mqbroker]", "", in_no_volume),
        ("apache/rocketmq:latest", "[sh, mqbroker, -c, ../conf/broker.conf]", "", in_no_volume),
        ("registry.example/mq/rocketmq:5.3.0", "[sh, mqbroker, -c, ../conf/broker.conf]", "", maybe_ephemeral),
        ("registry.example/mq/rocketmq:5.3.0", "[sh, mqbroker]", "", maybe_ephemeral),
        ("registry.example/mq/rocketmq:5.3.0", "[sh, /home/rocketmq/rocketmq-5.3.0/bin/mqbroker]", "", in_no_volume),
    ] {
        let stream = broker_manifests(image, command, extra_mounts);
        let output = harden(&stream);
        assert_eq!(output.text, stream, "{command}: {}", output.report);
        let first = output.report.lines().next().unwrap();
        let expected = "not restarted: StatefulSet mq/b: a restart can lose messages: ";
        assert!(first.starts_with(expected) && first.contains(reason), "{image} {command}: {first}");
    }
}

#[test]
fn a_broker_that_reads_the_mounted_config_is_hardened() {
    let generated = "        - {name: made, mountPath: /run/mq}\n";
    for (image, command, extra_mounts) in [
        (OFFICIAL_IMAGE, "[sh, mqbroker, -c, /config/broker.conf]", ""),
        (OFFICIAL_IMAGE, "[sh, -c, 'cp /config/broker.conf ../conf/ && exec ./mqbroker -c ../conf/broker.conf']", ""),
        (OFFICIAL_IMAGE, "[sh, -c, 'sh /config/start.sh; exec ./mqbroker -c /run/mq/broker.conf']", generated),
        ("registry.example/mq/rocketmq:5.3.0", "[sh, mqbroker, -c, /config/broker.conf]", ""),
    ] {
        let output = harden(&broker_manifests(image, command, extra_mounts));
        assert!(output.text.contains("seccompProfile"), "{command}: {}", output.report);
        assert!(!output.report.contains("not restarted"), "{command}: {}", output.report);
    }
}

#[test]
fn a_file_in_binary_data_is_read() {
    let plain = broker_manifests(OFFICIAL_IMAGE, "[sh, mqbroker, -c, /config/broker.conf]", "");
    // The same broker.conf in base64, preceded by a GBK-encoded comment.
    let binary = "binaryData:\n  broker.conf: IyC08w0KYnJva2VyQ2x1c3Rlck5hbWU9Yw0KYnJva2VyTmFtZT1hDQpzdG9yZVBhdGhSb290RGlyPS9kYXRhDQo=\n---\n";
    let (_, rest) = plain.split_once("---\n").unwrap();
    let output =
        harden(&format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: b, namespace: mq}}\n{binary}{rest}"));
    assert!(output.text.contains("seccompProfile") && output.text.contains(binary), "{}", output.report);
    assert!(!output.report.contains("not restarted"), "{}", output.report);
}
