//! Cases that occur only in third-party manifests, never in values. Each test has a minimal input.

use crate::contract::assert_finding_style;
use crate::manifests::lint;

/// Lints the manifests, and returns the message and source line of each finding with this code.
fn findings_with_code(code: &str, manifests: String) -> Vec<String> {
    let run = lint(manifests);
    // `seen` counts the checked components. Without any, the absence of findings would prove nothing.
    assert!(run.linted.seen > 0, "nothing was recognised");
    let findings = run.linted.findings.iter().filter(|finding| finding.code.to_string() == code);
    findings
        .map(|finding| {
            assert_finding_style(finding, code);
            format!("{} {} | {}", finding.severity.as_str(), finding.message, run.source_line(finding))
        })
        .collect()
}

/// Returns a StatefulSet of two brokers that mount `config` at `/c/b.conf`. Spaces separate the lines of `config`.
fn broker_manifests(config: &str, command: &str) -> String {
    let config = config.replace(' ', "\n    ");
    format!(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: c}}\ndata:\n  b.conf: |\n    {config}\n---\napiVersion: \
         apps/v1\nkind: StatefulSet\nmetadata: {{name: b}}\nspec:\n  replicas: 2\n  template:\n    spec:\n      \
         volumes: [{{name: c, configMap: {{name: c}}}}]\n      containers:\n      - image: apache/rocketmq:5.5.0\n        \
         command: {command}\n        volumeMounts: [{{name: c, mountPath: /c}}]\n"
    )
}

#[test]
fn pods_that_share_a_config_file_clash_unless_they_get_distinct_identities() {
    let clash = "error `StatefulSet b` runs 2 brokers with the same name `a` and the same ID | brokerName=a";
    let simple = "[sh, mqbroker, -c, /c/b.conf]";
    for (config, command, expected) in [
        ("brokerName=a brokerId=0", simple, &[clash][..]),
        ("brokerName=a", simple, &[clash]),
        ("brokerName=a brokerId=1 brokerRole=SLAVE", simple, &[clash]),
        ("brokerName=a", "[sh, -c, 'cd ../bin && exec sh mqbroker -c /c/b.conf']", &[clash]),
        // Without `brokerName`, the name defaults to the Pod name, which is unique.
        ("brokerId=0", simple, &[]),
        // The master is elected, so the IDs do not matter.
        ("brokerName=a brokerId=0 enableControllerMode=true", simple, &[]),
        ("brokerName=a enableDLegerCommitLog=true dLegerSelfId=n0", simple, &[]),
        // A script assigns the IDs or selects a file.
        ("brokerName=a", "[sh, -c, 'sed s/$/$ID/ /c/b.conf > /tmp/b.conf; sh mqbroker -c /tmp/b.conf']", &[]),
        ("brokerName=a", "[sh, -c, 'echo brokerId=$ID >> /c/b.conf; sh mqbroker -c /c/b.conf']", &[]),
        ("brokerName=a", "[sh, -c, 'if $A; then sh mqbroker -c /c/b.conf; else sh mqbroker -c /c/s.conf; fi']", &[]),
        // Each broker has its own name server.
        ("brokerName=a", "[sh, -c, 'sh mqnamesrv & sh mqbroker -c /c/b.conf']", &[]),
    ] {
        assert_eq!(findings_with_code("RMQ311", broker_manifests(config, command)), expected, "{config}, {command}");
    }
}

#[test]
fn every_way_to_require_a_dashboard_login_is_recognised() {
    let no_login_error = "error the RocketMQ Dashboard is exposed externally without a login | type: NodePort";
    for (entry, expected) in [
        ("{name: rocketmq.config.loginRequired, value: 'true'}", &[][..]),
        ("{name: ROCKETMQ_CONFIG_LOGINREQUIRED, value: 'true'}", &[]),
        ("{name: ROCKETMQ_CONFIG_LOGIN_REQUIRED, value: 'TRUE'}", &[]),
        ("{name: JAVA_OPTS, value: -Drocketmq.config.loginRequired=true}", &[]),
        ("{name: rocketmq.config.loginRequired, value: 'false'}", &[no_login_error]),
        ("{name: LOGIN_REQUIRED, value: 'true'}", &[no_login_error]),
    ] {
        let manifests = format!(
            "apiVersion: v1\nkind: Service\nmetadata: {{name: d}}\nspec:\n  type: NodePort\n  selector: {{app: d}}\n---\n\
             apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: d}}\nspec: {{template: {{metadata: {{labels: {{app: \
             d}}}}, spec: {{containers: [{{image: apacherocketmq/rocketmq-dashboard, env: [{entry}]}}]}}}}}}\n"
        );
        assert_eq!(findings_with_code("RMQ701", manifests), expected, "{entry}");
    }
}

#[test]
fn heap_headroom_check_allows_small_jvms() {
    let (no_finding, error, warning) = (None, Some("error"), Some("warning"));
    for (heap, limit, expected) in [
        ("128m", "256Mi", no_finding),
        ("128m", "180Mi", error),
        ("1g", "1Gi", error),
        ("1g", "1100Mi", warning),
        ("1g", "1300Mi", no_finding),
    ] {
        let manifests = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: n}}\nspec:\n  template:\n    spec:\n      containers:\n\
             \x20     - command: [sh, mqnamesrv]\n        env: [{{name: JAVA_OPT_EXT, value: -Xmx{heap}}}]\n        \
             resources: {{limits: {{memory: {limit}}}}}\n"
        );
        let findings = findings_with_code("RMQ306", manifests);
        assert_eq!(
            findings.first().and_then(|line| line.split(' ').next()),
            expected,
            "{heap} in {limit}: {findings:?}"
        );
    }
}

/// RMQ401 reports too few controllers. Findings have the form `SEVERITY MESSAGE | SOURCE LINE`.
#[test]
fn controllers_are_counted_from_replicas_autoscaler_or_operator_resource() {
    let set = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: c}\nspec:\n  template: {spec: {containers: \
               [{command: [sh, mqcontroller]}]}}\n";
    let hpa = |name: &str, count: u32| {
        format!(
            "---\napiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {{name: h}}\nspec:\n  \
             scaleTargetRef: {{kind: StatefulSet, name: {name}}}\n  minReplicas: {count}\n"
        )
    };
    let operator_resource = |count: u32| {
        format!(
            "apiVersion: rocketmq.apache.org/v1alpha1\nkind: Controller\nmetadata: {{name: c}}\nspec:\n  size: {count}\n"
        )
    };
    let two_controllers_error =
        |field: &str| vec![format!("error two controllers lose their quorum if either fails | {field}: 2")];
    let one_controller_warning = |field: &str| vec![format!("warning there is only one controller | {field}")];
    for (manifests, expected) in [
        (set.to_owned(), one_controller_warning("metadata: {name: c}")),
        (format!("{set}  replicas: 3\n{}", hpa("c", 1)), Vec::new()),
        (format!("{set}  replicas: 1\n{}", hpa("c", 3)), Vec::new()),
        (format!("{set}{}", hpa("c", 3)), Vec::new()),
        (format!("{set}{}", hpa("c", 2)), two_controllers_error("minReplicas")),
        (format!("{set}{}", hpa("d", 3)), one_controller_warning("metadata: {name: c}")),
        (operator_resource(3), Vec::new()),
        (operator_resource(2), two_controllers_error("size")),
        (operator_resource(1), one_controller_warning("size: 1")),
    ] {
        assert_eq!(findings_with_code("RMQ401", manifests.clone()), expected, "{manifests}");
    }
}

#[test]
fn the_store_volume_is_checked_for_custom_images() {
    let (ephemeral, host_path) = (Some("RMQ601"), Some("RMQ602"));
    let mount = |volume: &str, path: &str| format!("{{name: {volume}, mountPath: {path}}}");
    let default_path = "/home/rocketmq/store";
    for (command, mounts, expected) in [
        ("[sh, mqbroker]", mount("empty", default_path), ephemeral),
        ("[sh, mqbroker]", mount("empty", "/root"), ephemeral),
        ("[sh, mqbroker]", mount("node", default_path), host_path),
        ("[sh, mqbroker]", mount("claim", default_path), None),
        ("[sh, mqbroker]", String::new(), ephemeral),
        // The home directory of the image's user may be on this volume.
        ("[sh, mqbroker]", mount("claim", "/data"), None),
        ("[sh, mqbroker]", format!("{}, {}", mount("claim", "/data"), mount("empty", "/cache")), None),
        // No volume is persistent, so the store path in the image's config does not matter.
        ("[sh, mqbroker, -c, ../conf/broker.conf]", mount("empty", default_path), ephemeral),
        ("[sh, mqbroker, -c, ../conf/broker.conf]", mount("empty", "/home/rocketmq/logs"), ephemeral),
        ("[sh, mqbroker, -c, ../conf/broker.conf]", mount("claim", "/data"), None),
        (
            "[sh, mqbroker, -c, ../conf/broker.conf]",
            format!("{}, {}", mount("claim", "/data"), mount("empty", default_path)),
            None,
        ),
    ] {
        let manifests = format!(
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: b}}\nspec:\n  template:\n    spec:\n      volumes:\n      \
             - {{name: empty, emptyDir: {{}}}}\n      - {{name: node, hostPath: {{path: /a}}}}\n      - {{name: claim, \
             persistentVolumeClaim: {{claimName: a}}}}\n      containers:\n      - image: registry.example/mq:5.5.0\n        \
             command: {command}\n        volumeMounts: [{mounts}]\n"
        );
        let actual =
            ["RMQ601", "RMQ602"].into_iter().find(|code| !findings_with_code(code, manifests.clone()).is_empty());
        assert_eq!(actual, expected, "{command}, {mounts}");
    }
}

#[test]
fn a_pvc_size_without_a_suffix_is_reported_in_bytes() {
    for (size, expected) in [("10", "a 10 B volume "), ("1Mi", "a 1Mi volume "), ("2Gi", "a 2Gi volume ")] {
        let manifests = format!(
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: b}}\nspec:\n  template:\n    spec:\n      \
             containers:\n      - image: apache/rocketmq:5.5.0\n        command: [sh, mqbroker]\n        \
             volumeMounts: [{{name: store, mountPath: /home/rocketmq/store}}]\n  volumeClaimTemplates:\n  \
             - {{metadata: {{name: store}}, spec: {{resources: {{requests: {{storage: '{size}'}}}}}}}}\n"
        );
        let findings = findings_with_code("RMQ604", manifests).concat();
        assert!(findings.contains(expected), "{size}: {findings}");
    }
}
