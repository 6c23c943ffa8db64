//! The `checksum` pass.

use rmq::post_render::Config;

use crate::run::{Case, Expected, check_pass, run, run_pass};

/// Returns a broker StatefulSet and its ConfigMap, with extra lines in broker.conf and in the Pod's metadata.
fn broker_manifests(conf_line: &str, pod_metadata: &str) -> String {
    format!(
        "apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: b
spec:
  selector: {{matchLabels: {{app: b}}}}
  template:
    metadata:
      labels: {{app: b}}{pod_metadata}
    spec:
      containers:
      - name: broker
        image: apache/rocketmq:4.9.7
        command: [sh, mqbroker, -c, /etc/mq/broker.conf]
        volumeMounts: [{{name: config, mountPath: /etc/mq}}, {{name: store, mountPath: /home/rocketmq/store}}]
      volumes: [{{name: config, configMap: {{name: c}}}}, {{name: store, persistentVolumeClaim: {{claimName: s}}}}]
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: c
data:
  broker.conf: |
    brokerName=a
    {conf_line}
  other.txt: b
"
    )
}

/// Runs the `checksum` pass, and returns the value of the annotation that it adds.
fn written_checksum(stream: &str) -> String {
    let output = run_pass("checksum", stream).text;
    let line = output
        .lines()
        .find(|line| line.contains("rmq.dev/mounted-config-checksum"))
        .unwrap_or_else(|| panic!("{output}"));
    line.split(": ").nth(1).unwrap().to_owned()
}

#[test]
fn the_checksum_covers_exactly_the_mounted_content() {
    let base_checksum = written_checksum(&broker_manifests("brokerId=0", ""));
    assert_eq!(
        written_checksum(&broker_manifests("brokerId=0", "").replace("name: b\n", "name: b2\n")),
        base_checksum,
        "another name"
    );
    assert_eq!(
        written_checksum(
            &broker_manifests("brokerId=0", "")
                .replace("  other.txt: b\n", "")
                .replace("\ndata:\n", "\ndata:\n  other.txt: b\n")
        ),
        base_checksum,
        "another order"
    );
    for other in [
        broker_manifests("brokerId=1", ""),
        broker_manifests("brokerId=0", "").replace("other.txt: b", "other.txt: c"),
        broker_manifests("brokerId=0", "").replace("other.txt: b", "more.txt: b"),
        broker_manifests("brokerId=0", "") + "binaryData: {a: YQ==}\n",
    ] {
        assert_ne!(written_checksum(&other), base_checksum, "{other}");
    }
}

#[test]
fn unmounted_keys_do_not_affect_the_checksum() {
    let all_keys = "configMap: {name: c}";
    let one_key = "configMap: {name: c, items: [{key: broker.conf, path: broker.conf}]}";
    let directory_mount = "mountPath: /etc/mq}";
    let file_mount = "mountPath: /etc/mq/broker.conf, subPath: broker.conf}";
    let base = broker_manifests("brokerId=0", "");
    for (stream, mounts_all_keys) in [
        (base.clone(), true),
        (base.replace(all_keys, one_key), false),
        (base.replace(directory_mount, file_mount), false),
        (base.replace(all_keys, one_key).replace(directory_mount, file_mount), false),
        (base.replace(directory_mount, "mountPath: /etc/mq, subPathExpr: $(X)}"), true),
    ] {
        let before = written_checksum(&stream);
        let covers_other_key = written_checksum(&stream.replace("other.txt: b", "other.txt: secret")) != before;
        assert_eq!(covers_other_key, mounts_all_keys, "{stream}");
        assert_ne!(written_checksum(&stream.replace("brokerId=0", "brokerId=1")), before, "{stream}");
    }
    let unused = base.replace("{name: config, mountPath: /etc/mq}, ", "");
    assert_eq!(run_pass("checksum", &unused).text, unused);
}

/// The pass adds no checksum if the chart already restarts Pods on a config change, with a checksum or Reloader.
/// The chart's checksum does not cover edits by other passes, so the pass adds its own after such an edit.
#[test]
fn an_existing_checksum_or_reloader_suffices_unless_a_pass_changes_the_file() {
    let chart_checksum = "\n      annotations: {checksum/config: abc}";
    let without_config_map = broker_manifests("brokerId=0", "").replace("{name: c}", "{name: d}");
    check_pass(
        "checksum",
        vec![
            Case {
                name: "the chart has its own checksum annotation",
                stream: broker_manifests("brokerId=0", chart_checksum),
                expected: Expected::Unchanged,
            },
            Case {
                name: "the workload has a Reloader annotation",
                stream: broker_manifests("brokerId=0", "").replacen(
                    "  name: b\n",
                    "  name: b\n  annotations: {reloader.stakater.com/auto: 'true'}\n",
                    1,
                ),
                expected: Expected::Unchanged,
            },
            Case {
                name: "the mounted ConfigMap is not in the input",
                stream: without_config_map,
                expected: Expected::Skipped("ConfigMap d is not in the input"),
            },
            Case {
                name: "nothing mounted",
                stream: broker_manifests("brokerId=0", "").replace("{name: config, configMap: {name: c}}, ", ""),
                expected: Expected::Unchanged,
            },
        ],
    );
    // `config-keys` removes this unknown key. The chart's checksum does not cover that edit, so rmq adds its own.
    let with_unknown_key = broker_manifests("isolateLogs=true", chart_checksum);
    let names = ["config-keys", "checksum"].map(str::to_owned).to_vec();
    let run_both_passes = |text: &str| run(text, &Config { passes: names.clone(), ..Config::default() }).text;
    let once = run_both_passes(&with_unknown_key);
    assert!(once.contains("mounted-config-checksum") && !once.contains("isolateLogs"), "{once}");
    assert_eq!(run_both_passes(&once), once);
}

#[test]
fn the_checksum_covers_the_edited_file_in_any_document_order() {
    let names = ["config-keys", "checksum"].map(str::to_owned).to_vec();
    let run_both_passes = |text: &str| run(text, &Config { passes: names.clone(), ..Config::default() }).text;
    let stream = broker_manifests("isolateLogs=true", "");
    let (stateful_set, config_map) = stream.split_once("---\n").unwrap();
    let config_map_first = run_both_passes(&format!("{config_map}---\n{stateful_set}"));
    let config_map_last = run_both_passes(&format!("{stateful_set}---\n{config_map}"));
    let checksum_line =
        |text: &str| text.lines().find(|line| line.contains("mounted-config")).map(str::to_owned).unwrap();
    assert_eq!(checksum_line(&config_map_first), checksum_line(&config_map_last));
    // The checksum must equal the one that is computed afresh from the edited ConfigMap.
    let without_checksum = config_map_first.replace(&checksum_line(&config_map_first), "");
    assert_eq!(
        checksum_line(&config_map_first).trim(),
        format!("rmq.dev/mounted-config-checksum: {}", written_checksum(&without_checksum))
    );
}
