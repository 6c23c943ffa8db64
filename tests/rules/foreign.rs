//! What manifests of others say and no values of `rmq` do: each test holds the smallest stream that shows it.

use crate::contract::assert_form;
use crate::manifests::lint;

/// Returns the messages of one code, each with the line that it points at.
fn told(code: &str, stream: String) -> Vec<String> {
    let seen = lint(stream);
    assert!(seen.linted.seen > 0, "nothing was recognised");
    let findings = seen.linted.findings.iter().filter(|finding| finding.code.to_string() == code);
    findings
        .map(|finding| {
            assert_form(finding, code);
            format!("{} {} | {}", finding.severity.word(), finding.message, seen.line(finding))
        })
        .collect()
}

/// Two brokers that mount this file at `/c/b.conf`.
fn brokers(config: &str, command: &str) -> String {
    let config = config.replace(' ', "\n    ");
    format!(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: c}}\ndata:\n  b.conf: |\n    {config}\n---\napiVersion: \
         apps/v1\nkind: StatefulSet\nmetadata: {{name: b}}\nspec:\n  replicas: 2\n  template:\n    spec:\n      \
         volumes: [{{name: c, configMap: {{name: c}}}}]\n      containers:\n      - image: apache/rocketmq:5.5.0\n        \
         command: {command}\n        volumeMounts: [{{name: c, mountPath: /c}}]\n"
    )
}

#[test]
fn pods_with_one_config_file_are_one_broker_unless_something_tells_them_apart() {
    let clash = "error `StatefulSet b` makes 2 brokers with the same name `a` and the same id | brokerName=a";
    let plain = "[sh, mqbroker, -c, /c/b.conf]";
    for (config, command, want) in [
        ("brokerName=a brokerId=0", plain, &[clash][..]),
        ("brokerName=a", plain, &[clash]),
        ("brokerName=a brokerId=1 brokerRole=SLAVE", plain, &[clash]),
        ("brokerName=a", "[sh, -c, 'cd ../bin && exec sh mqbroker -c /c/b.conf']", &[clash]),
        // Each is called like its Pod.
        ("brokerId=0", plain, &[]),
        // They elect their master.
        ("brokerName=a brokerId=0 enableControllerMode=true", plain, &[]),
        ("brokerName=a enableDLegerCommitLog=true dLegerSelfId=n0", plain, &[]),
        // A script gives them ids, or chooses a file.
        ("brokerName=a", "[sh, -c, 'sed s/$/$ID/ /c/b.conf > /tmp/b.conf; sh mqbroker -c /tmp/b.conf']", &[]),
        ("brokerName=a", "[sh, -c, 'echo brokerId=$ID >> /c/b.conf; sh mqbroker -c /c/b.conf']", &[]),
        ("brokerName=a", "[sh, -c, 'if $A; then sh mqbroker -c /c/b.conf; else sh mqbroker -c /c/s.conf; fi']", &[]),
        // Each has a name server of its own.
        ("brokerName=a", "[sh, -c, 'sh mqnamesrv & sh mqbroker -c /c/b.conf']", &[]),
    ] {
        assert_eq!(told("RMQ311", brokers(config, command)), want, "{config}, {command}");
    }
}

#[test]
fn a_dashboard_with_a_login_may_be_open_to_all_however_it_is_told() {
    let open = "error everyone who reaches the console from outside can use it without a login | type: NodePort";
    for (entry, want) in [
        ("{name: rocketmq.config.loginRequired, value: 'true'}", &[][..]),
        ("{name: ROCKETMQ_CONFIG_LOGINREQUIRED, value: 'true'}", &[]),
        ("{name: ROCKETMQ_CONFIG_LOGIN_REQUIRED, value: 'TRUE'}", &[]),
        ("{name: JAVA_OPTS, value: -Drocketmq.config.loginRequired=true}", &[]),
        ("{name: rocketmq.config.loginRequired, value: 'false'}", &[open]),
        ("{name: LOGIN_REQUIRED, value: 'true'}", &[open]),
    ] {
        let stream = format!(
            "apiVersion: v1\nkind: Service\nmetadata: {{name: d}}\nspec:\n  type: NodePort\n  selector: {{app: d}}\n---\n\
             apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: d}}\nspec: {{template: {{metadata: {{labels: {{app: \
             d}}}}, spec: {{containers: [{{image: apacherocketmq/rocketmq-dashboard, env: [{entry}]}}]}}}}}}\n"
        );
        assert_eq!(told("RMQ701", stream), want, "{entry}");
    }
}

#[test]
fn a_small_java_process_fits_into_a_small_container() {
    let (fits, error, warning) = (None, Some("error"), Some("warning"));
    for (heap, limit, want) in [
        ("128m", "256Mi", fits),
        ("128m", "180Mi", error),
        ("1g", "1Gi", error),
        ("1g", "1100Mi", warning),
        ("1g", "1300Mi", fits),
    ] {
        let stream = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: n}}\nspec:\n  template:\n    spec:\n      containers:\n\
             \x20     - command: [sh, mqnamesrv]\n        env: [{{name: JAVA_OPT_EXT, value: -Xmx{heap}}}]\n        \
             resources: {{limits: {{memory: {limit}}}}}\n"
        );
        let told = told("RMQ306", stream);
        assert_eq!(told.first().and_then(|line| line.split(' ').next()), want, "{heap} in {limit}: {told:?}");
    }
}

#[test]
fn controllers_are_counted_by_whoever_decides_how_many_there_are() {
    let set = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: c}\nspec:\n  template: {spec: {containers: \
               [{command: [sh, mqcontroller]}]}}\n";
    let scaler = |name: &str, count: u32| {
        format!(
            "---\napiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {{name: h}}\nspec:\n  \
             scaleTargetRef: {{kind: StatefulSet, name: {name}}}\n  minReplicas: {count}\n"
        )
    };
    let resource = |count: u32| {
        format!(
            "apiVersion: rocketmq.apache.org/v1alpha1\nkind: Controller\nmetadata: {{name: c}}\nspec:\n  size: {count}\n"
        )
    };
    let two = |place: &str| vec![format!("error two controllers stop when either of them fails | {place}: 2")];
    let one = |place: &str| vec![format!("warning there is only one controller | {place}")];
    for (stream, want) in [
        (set.to_owned(), one("metadata: {name: c}")),
        (format!("{set}  replicas: 3\n{}", scaler("c", 1)), Vec::new()),
        (format!("{set}  replicas: 1\n{}", scaler("c", 3)), Vec::new()),
        (format!("{set}{}", scaler("c", 3)), Vec::new()),
        (format!("{set}{}", scaler("c", 2)), two("minReplicas")),
        (format!("{set}{}", scaler("d", 3)), one("metadata: {name: c}")),
        (resource(3), Vec::new()),
        (resource(2), two("size")),
        (resource(1), one("size: 1")),
    ] {
        assert_eq!(told("RMQ401", stream.clone()), want, "{stream}");
    }
}

#[test]
fn a_store_is_found_in_images_under_any_name() {
    let (gone, moved) = (Some("RMQ601"), Some("RMQ602"));
    let mount = |volume: &str, path: &str| format!("{{name: {volume}, mountPath: {path}}}");
    let usual = "/home/rocketmq/store";
    for (command, mounts, want) in [
        ("[sh, mqbroker]", mount("empty", usual), gone),
        ("[sh, mqbroker]", mount("empty", "/root"), gone),
        ("[sh, mqbroker]", mount("node", usual), moved),
        ("[sh, mqbroker]", mount("claim", usual), None),
        ("[sh, mqbroker]", String::new(), gone),
        // The home of its user can be there.
        ("[sh, mqbroker]", mount("claim", "/data"), None),
        ("[sh, mqbroker]", format!("{}, {}", mount("claim", "/data"), mount("empty", "/cache")), None),
        // Wherever the file of the image leads, nothing stays.
        ("[sh, mqbroker, -c, ../conf/broker.conf]", mount("empty", usual), gone),
        ("[sh, mqbroker, -c, ../conf/broker.conf]", mount("empty", "/home/rocketmq/logs"), gone),
        ("[sh, mqbroker, -c, ../conf/broker.conf]", mount("claim", "/data"), None),
        (
            "[sh, mqbroker, -c, ../conf/broker.conf]",
            format!("{}, {}", mount("claim", "/data"), mount("empty", usual)),
            None,
        ),
    ] {
        let stream = format!(
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: b}}\nspec:\n  template:\n    spec:\n      volumes:\n      \
             - {{name: empty, emptyDir: {{}}}}\n      - {{name: node, hostPath: {{path: /a}}}}\n      - {{name: claim, \
             persistentVolumeClaim: {{claimName: a}}}}\n      containers:\n      - image: registry.example/mq:5.5.0\n        \
             command: {command}\n        volumeMounts: [{mounts}]\n"
        );
        let found = ["RMQ601", "RMQ602"].into_iter().find(|code| !told(code, stream.clone()).is_empty());
        assert_eq!(found, want, "{command}, {mounts}");
    }
}

#[test]
fn a_claim_without_a_suffix_is_told_in_bytes() {
    for (size, want) in [("10", "a volume of 10 B "), ("1Mi", "a volume of 1Mi "), ("2Gi", "a volume of 2Gi ")] {
        let stream = format!(
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: b}}\nspec:\n  template:\n    spec:\n      \
             containers:\n      - image: apache/rocketmq:5.5.0\n        command: [sh, mqbroker]\n        \
             volumeMounts: [{{name: store, mountPath: /home/rocketmq/store}}]\n  volumeClaimTemplates:\n  \
             - {{metadata: {{name: store}}, spec: {{resources: {{requests: {{storage: '{size}'}}}}}}}}\n"
        );
        let told = told("RMQ604", stream).concat();
        assert!(told.contains(want), "{size}: {told}");
    }
}
