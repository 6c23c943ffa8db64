//! Manifests that spell RocketMQ commands so that a substring search misses them. `post-render` skips parsing unrelated
//! documents (its fast path), but must still parse these.

use crate::{FAST_PATH, FULL_PATH, harden_config, run};

/// Returns a Deployment with one container, given as a flow mapping. Its store is on a PVC.
fn deployment_manifest(container: &str) -> String {
    let mounts = "{volumeMounts: [{name: c, mountPath: /c}, {name: store, mountPath: /home/rocketmq/store}], ";
    let container = container.replacen('{', mounts, 1);
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: a}}\nspec:\n  selector: {{matchLabels: {{a: b}}}}\n  \
         template:\n    metadata: {{labels: {{a: b}}}}\n    spec:\n      volumes:\n      \
         - {{name: c, configMap: {{name: c}}}}\n      - {{name: store, persistentVolumeClaim: {{claimName: a}}}}\n      \
         containers:\n      - {container}\n"
    )
}

#[test]
fn the_fast_path_detects_obfuscated_commands() {
    // In the last two streams, only the keys in a mounted ConfigMap show that the container is a broker.
    let config_map_head = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata:\n  a: |\n    ";
    let config_map_user = deployment_manifest("{name: broker, image: a}");
    for stream in [
        deployment_manifest("{name: a, image: a, command: [sh, -c, 'm\"\"qbroker']}"),
        deployment_manifest("{name: a, image: a, command: [sh, -c, 'm\\qbroker']}"),
        deployment_manifest("{name: a, image: a, command: [sh, -c, 'mq\"broker\"']}"),
        deployment_manifest("{name: a, image: a, command: [sh, -c, \"cd /a\\nmqbroker\"]}"),
        deployment_manifest("{name: a, image: a, command: [\"\\x2fmqbroker\"]}"),
        deployment_manifest("{name: a, image: a, command: [\"mqbr\\u006fker\"]}"),
        deployment_manifest("{name: a, image: a, command: [\"m\\\n          qbroker\"]}"),
        deployment_manifest("{name: a, image: a, command: [$(A)broker], env: [{name: A, value: mq}]}"),
        deployment_manifest("{name: a, image: a, command: [m$(A)], env: [{name: A, value: qbroker}]}"),
        deployment_manifest("{name: a, image: a, command: [$(A)qbroker], env: [{name: A, value: m}]}"),
        deployment_manifest(
            "{name: a, image: a, command: [$(A)$(B)broker], env: [{name: A, value: m}, {name: B, value: q}]}",
        ),
        deployment_manifest("{name: a, image: a, command: [!!binary bXFicm9rZXI=]}"),
        deployment_manifest("{name: a, image: a, command: [!!%62inary bXFicm9rZXI=]}"),
        deployment_manifest("{name: a, image: a, command: [!<tag:yaml.org,2002:binary> bXFicm9rZXI=]}"),
        format!("{config_map_user}{config_map_head}brokerName=a\n    brokerId=0\n"),
        format!("{config_map_user}{config_map_head}deleteWhen=04\n    slaveReadEnable=true\n"),
    ] {
        let full = run(FULL_PATH, &stream, &harden_config());
        assert!(full.as_ref() != Some(&stream), "nothing is found in {stream}");
        assert_eq!(run(FAST_PATH, &stream, &harden_config()), full, "{stream}");
    }
}
