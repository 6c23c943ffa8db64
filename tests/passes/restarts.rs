//! Hardening never triggers a restart that can lose messages, and warns about restarts that can cause downtime.

use rmq::post_render;

use crate::run::{harden, indent, run_pass};

/// A broker workload that every hardening pass except `ports` would change.
struct Broker {
    kind: &'static str,
    name: &'static str,
    image: &'static str,
    conf: String,
    replicas: u32,
    /// Extra YAML lines of the container.
    container: &'static str,
    /// Extra YAML lines of the Pod spec.
    pod: &'static str,
    /// Extra YAML lines of the workload spec.
    workload: &'static str,
}

const CONTROLLER_MODE_CONF: &str =
    "brokerClusterName=c\nbrokerName=a\nenableControllerMode=true\nnoSuchKey=1\nlistenPort=10911";

impl Default for Broker {
    fn default() -> Self {
        Self {
            kind: "StatefulSet",
            name: "b",
            image: "apache/rocketmq:4.9.7",
            conf: CONTROLLER_MODE_CONF.to_owned(),
            replicas: 3,
            container: "",
            pod: "",
            workload: "",
        }
    }
}

impl Broker {
    /// Returns the ConfigMap and the workload.
    fn to_yaml(&self) -> String {
        let Self { kind, name, image, conf, replicas, container, pod, workload } = self;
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
kind: {kind}
metadata:
  name: {name}
  namespace: mq
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: {name}}}}}
{workload}  template:
    metadata:
      labels: {{app: {name}}}
    spec:
{pod}      containers:
      - name: broker
        image: {image}
        command: [sh, mqbroker, -c, /etc/mq/broker.conf]
        env: [{{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}}, {{name: POD, valueFrom: {{fieldRef: {{fieldPath: metadata.name}}}}}}]
        volumeMounts:
        - {{name: config, mountPath: /etc/mq}}
{container}      volumes:
      - {{name: config, configMap: {{name: {name}}}}}
      - {{name: gone, emptyDir: {{}}}}
      - {{name: bare}}
      - {{name: new, ephemeral: {{volumeClaimTemplate: {{spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}}}}}}}}}
      - {{name: disk, persistentVolumeClaim: {{claimName: disk}}}}
      - {{name: share, nfs: {{server: nfs.example, path: /mq}}}}
      - {{name: node, hostPath: {{path: /data}}}}
"
        )
    }
}

const STORE_MOUNT: &str = "        - {name: disk, mountPath: /home/rocketmq/store}\n";

/// Returns the text after the first `kind: KIND` line, up to the end of its document.
fn find_document<'a>(stream: &'a str, kind: &str) -> &'a str {
    let (_, rest) = stream.split_once(&format!("kind: {kind}\n")).unwrap();
    rest.split("\n---").next().unwrap().trim_end()
}

#[test]
fn a_broker_that_would_lose_its_messages_is_not_restarted_by_any_pass() {
    // Each case is `(volumeMounts item, reason)`. The volumes `gone`, `bare` and `new` are ephemeral, `disk` is a PVC,
    // and `node` is a hostPath.
    let cases = [
        ("", "/home/rocketmq/store/commitlog is not on a volume"),
        ("        - {name: gone, mountPath: /home/rocketmq/store}\n", "is on volume `gone`, which is deleted with"),
        ("        - {name: bare, mountPath: /home/rocketmq/store}\n", "is on volume `bare`, which is deleted with"),
        ("        - {name: new, mountPath: /home/rocketmq}\n", "is on volume `new`, which is deleted with"),
        ("        - {name: disk, mountPath: /home/rocketmq/logs}\n", "commitlog is not on a volume"),
        ("        - {name: disk, mountPath: /root}\n", "/home/rocketmq/store/commitlog is not on a volume"),
        ("        - {name: node, mountPath: /home/rocketmq/store}\n", "a new Pod may run on another node"),
        (
            "        - {name: disk, mountPath: /home/rocketmq/store/commitlog}\n",
            "/home/rocketmq/store/config is not on a volume",
        ),
    ];
    for (container, reason) in cases {
        let stream = Broker { container, ..Broker::default() }.to_yaml();
        let output = harden(&stream);
        assert_eq!(find_document(&output.text, "StatefulSet"), find_document(&stream, "StatefulSet"), "{container}");
        assert!(
            output.report.contains(reason) && !output.report.contains("rolling restart"),
            "{container}: {}",
            output.report
        );
        assert!(output.text.contains("kind: PodDisruptionBudget"), "a PDB restarts nothing: {}", output.text);
        // Also run each hardening pass alone.
        for entry in post_render::ALL.iter().filter(|entry| entry.trigger.is_hardening()) {
            let alone = run_pass(entry.name, &stream).text;
            assert_eq!(find_document(&alone, "StatefulSet"), find_document(&stream, "StatefulSet"), "{}", entry.name);
        }
    }
}

/// Returns a controller StatefulSet that runs `script`, and a ConfigMap with `conf`. `volume` is the source of the
/// store volume.
fn controller_manifests(script: &str, conf: &str, volume: &str) -> String {
    format!(
        "apiVersion: v1
kind: ConfigMap
metadata: {{name: c}}
data:
  c.conf: |
{}---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: c}}
spec:
  selector: {{matchLabels: {{app: c}}}}
  template:
    metadata: {{labels: {{app: c}}}}
    spec:
      containers:
      - name: c
        image: apache/rocketmq:5.5.0
        command: [sh, {script}, -c, /conf/c.conf]
        volumeMounts: [{{name: conf, mountPath: /conf}}, {{name: store, mountPath: /home/rocketmq/jRaftController}}]
      volumes: [{{name: conf, configMap: {{name: c}}}}, {{name: store, {volume}}}]
",
        indent(conf, 4)
    )
}

#[test]
fn a_controller_that_would_lose_its_state_is_not_restarted() {
    let (empty_dir, pvc) = ("emptyDir: {}", "persistentVolumeClaim: {claimName: c}");
    let raft = "controllerType=jRaft\njRaftGroupId=c";
    let embedded = format!("enableControllerInNamesrv=true\n{raft}");
    let other_store_path = format!("{raft}\ncontrollerStorePath=/data");
    for (script, conf, volume, reason) in [
        ("mqcontroller", raft, empty_dir, "no broker can register: /home/rocketmq/jRaftController is on volume"),
        ("mqcontroller", &other_store_path, pvc, "no broker can register: /data is not on a volume"),
        ("mqnamesrv", &embedded, empty_dir, "no broker can register: /home/rocketmq/jRaftController is on volume"),
    ] {
        let stream = controller_manifests(script, conf, volume);
        let output = harden(&stream);
        assert_eq!(output.text, stream, "{}", output.report);
        assert!(output.report.contains(reason), "{}", output.report);
    }
    for (script, conf, volume) in [
        ("mqcontroller", raft, pvc),
        ("mqnamesrv", &embedded, pvc),
        ("mqnamesrv", &embedded.replace("true", "false"), empty_dir),
    ] {
        let output = harden(&controller_manifests(script, conf, volume));
        // With persistent state, or without a controller, the workload is hardened and so gains a `seccompProfile`.
        assert!(output.text.contains("seccompProfile"), "{script} {conf}: {}", output.report);
    }
}

#[test]
fn the_store_path_depends_on_the_version_and_the_user() {
    let harden_report = |image, extra_conf: &str, pod| {
        let conf = format!("{CONTROLLER_MODE_CONF}\nstorePathRootDir=/data/store{extra_conf}");
        let container = "        - {name: disk, mountPath: /data}\n";
        harden(&Broker { image, conf, container, pod, ..Broker::default() }.to_yaml()).report
    };
    let loss_warning = "a restart can lose messages";
    // Before RocketMQ 4.9.4, `storePathRootDir` does not move the commit log.
    let (old_image, new_image) = ("apache/rocketmq:4.9.3", "apache/rocketmq:4.9.4");
    assert!(harden_report(old_image, "", "").contains("/home/rocketmq/store/commitlog is not on a volume"));
    assert!(
        harden_report(old_image, "", "      securityContext: {runAsUser: 0}\n")
            .contains("root/store/commitlog is not on a volume")
    );
    assert!(!harden_report(old_image, "\nstorePathCommitLog=/data/log", "").contains(loss_warning));
    assert!(!harden_report(new_image, "", "").contains(loss_warning));
    assert!(
        harden_report(new_image, "\nstorePathCommitLog=/data/log,/x/log", "").contains("/x/log is not on a volume")
    );
}

/// The volume `share` is NFS, `node` is a hostPath, and `disk` is a PVC.
#[test]
fn a_broker_with_a_persistent_store_is_hardened() {
    let node_selector = "      nodeSelector: {kubernetes.io/hostname: a}\n";
    for (container, pod) in [
        (STORE_MOUNT, ""),
        ("        - {name: share, mountPath: /home/rocketmq}\n", ""),
        ("        - {name: node, mountPath: /home/rocketmq/store}\n", node_selector),
        ("        - {name: disk, mountPath: /home/rocketmq/store, subPathExpr: $(POD)}\n", ""),
    ] {
        let output = harden(&Broker { container, pod, ..Broker::default() }.to_yaml());
        assert!(!output.report.contains("can lose messages"), "{container}: {}", output.report);
        assert!(
            output.text.contains("exec java") && output.text.contains("seccompProfile"),
            "{container}: {}",
            output.text
        );
    }
}

/// The volume `disk` is a PVC, and `gone` is an `emptyDir`. The pass adds a `seccompProfile` only if a restart is safe.
#[test]
fn an_unknown_store_path_is_assumed_to_be_the_default() {
    for (image, container, is_store_persistent) in [
        ("corp/rocketmq:1", "        - {name: disk, mountPath: /root}\n", true),
        ("corp/rocketmq:1", "        - {name: disk, mountPath: /opt/data}\n", false),
        ("corp/rocketmq:1", "        - {name: disk, mountPath: /opt/logs}\n", false),
        ("corp/rocketmq:1", "        - {name: gone, mountPath: /root}\n", false),
        ("corp/rocketmq:1", "", false),
    ] {
        let known_config = Broker { image, container, ..Broker::default() }.to_yaml();
        let unknown_config = known_config.replace("-c, /etc/mq/broker.conf", "-c, /run/broker.conf");
        for stream in [unknown_config, known_config] {
            let output = run_pass("security", &stream);
            assert_eq!(output.text.contains("seccompProfile"), is_store_persistent, "{container}: {}", output.report);
        }
    }
}

#[test]
fn a_sub_path_with_the_pod_name_is_not_persistent_in_a_deployment() {
    let container = "        - {name: share, mountPath: /home/rocketmq/store, subPathExpr: $(POD)}\n";
    let output = harden(&Broker { kind: "Deployment", container, ..Broker::default() }.to_yaml());
    assert!(output.report.contains("changes with the Pod name"), "{}", output.report);
    // The update strategy is unchanged too: `maxSurge` matters only for the Pod changes, which were skipped.
    assert!(!output.text.contains("maxSurge"), "{}", output.text);
}

/// Removing an unknown key needs no restart, but trimming a value does, and so does any edit that Reloader watches.
#[test]
fn a_config_map_is_skipped_if_editing_it_restarts_an_ephemeral_broker() {
    let conf = format!("{CONTROLLER_MODE_CONF}\nsendMessageThreadPoolNums=16 ");
    let output = run_pass("config-keys", &Broker { conf, ..Broker::default() }.to_yaml());
    let reason = "skipped ConfigMap mq/b: StatefulSet mq/b mounts it, and a restart can lose messages";
    assert!(output.report.contains(reason), "{}", output.report);
    let output = run_pass("config-keys", &Broker::default().to_yaml());
    assert!(!output.text.contains("noSuchKey"), "nothing restarts: {}", output.report);
    let watched = Broker::default()
        .to_yaml()
        .replace("  name: b\n", "  name: b\n  annotations: {reloader.stakater.com/auto: 'true'}\n");
    let output = run_pass("config-keys", &watched);
    assert!(
        output.text.contains("noSuchKey") && output.report.contains(reason),
        "Reloader restarts: {}",
        output.report
    );
}

/// RMQ110 warns that replicas of one broker group restart at the same time.
#[test]
fn simultaneous_restarts_within_a_broker_group_get_a_warning() {
    let broker = |name, conf: &str, container| {
        Broker { name, conf: conf.to_owned(), replicas: 1, container, ..Broker::default() }.to_yaml()
    };
    let (master, replica) =
        ("brokerName=a\nbrokerId=0\nlistenPort=10911", "brokerName=a\nbrokerId=1\nbrokerRole=SLAVE");
    let output = harden(&(broker("m", master, STORE_MOUNT) + &broker("r", replica, STORE_MOUNT)));
    let warning =
        "warning[RMQ110] StatefulSet mq/m and StatefulSet mq/r restart at the same time, and run replicas of the same";
    let command = "`kubectl -n mq patch statefulset r -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":1000}}}}'`";
    assert!(output.report.contains(warning) && output.report.contains(command), "{}", output.report);
    assert!(!output.report.contains("rolling restart"), "{}", output.report);
    assert!(output.report.contains("security; Pods restart at the same time"), "{}", output.report);

    let one_skipped = harden(&(broker("m", master, STORE_MOUNT) + &broker("r", replica, "")));
    assert!(!one_skipped.report.contains("RMQ110"), "{}", one_skipped.report);
    let two_groups =
        harden(&(broker("m", master, STORE_MOUNT) + &broker("r", &replica.replace("=a", "=b"), STORE_MOUNT)));
    assert!(!two_groups.report.contains("RMQ110"), "{}", two_groups.report);
}

/// RMQ110 warns that replicas of one broker group restart at the same time.
#[test]
fn the_broker_name_env_var_identifies_groups_for_the_restart_warning() {
    let broker = |name, group: &str| {
        let stream = Broker { name, replicas: 1, container: STORE_MOUNT, ..Broker::default() }.to_yaml();
        let env = format!("env: [{{name: BROKER_NAME, value: {group}}}, ");
        stream.replace("        command: [sh, mqbroker, -c, /etc/mq/broker.conf]\n", "").replace("env: [", &env)
    };
    let report =
        |master_group, replica_group| harden(&(broker("m", master_group) + &broker("r", replica_group))).report;
    let same_group = report("a", "a");
    assert!(same_group.contains("restart at the same time, and run replicas"), "{same_group}");
    let different_groups = report("a", "b");
    assert!(!different_groups.contains("RMQ110"), "{different_groups}");
    let unknown_groups = report("''", "''");
    assert!(unknown_groups.contains("restart at the same time, and may run replicas"), "{unknown_groups}");
}

#[test]
fn the_report_states_the_number_of_nodes_needed() {
    let run_placement = |replicas, conf: &str| {
        let stream = Broker { replicas, conf: conf.to_owned(), container: STORE_MOUNT, ..Broker::default() }.to_yaml();
        run_pass("placement", &stream)
    };
    let six_replicas = run_placement(6, CONTROLLER_MODE_CONF);
    assert!(
        six_replicas
            .report
            .contains("warning[RMQ111] the `placement` pass requires 6 nodes: each Pod of StatefulSet mq/b"),
        "{}",
        six_replicas.report
    );
    assert!(six_replicas.report.contains("exhausts the PodDisruptionBudget"), "{}", six_replicas.report);
    // Six Pods with one `brokerId` are not replicas of each other, so they need no separate nodes.
    let same_broker_id = run_placement(6, "brokerName=a\nbrokerId=0\nlistenPort=10911");
    assert!(
        !same_broker_id.text.contains("podAntiAffinity") && !same_broker_id.report.contains("RMQ111"),
        "{}",
        same_broker_id.report
    );
    assert!(
        same_broker_id.report.contains("its Pods share one config file and `brokerId`"),
        "{}",
        same_broker_id.report
    );
}

#[test]
fn a_single_broker_deployment_stops_the_old_pod_before_starting_the_new_one() {
    let broker =
        |workload| Broker { kind: "Deployment", replicas: 1, workload, container: STORE_MOUNT, ..Broker::default() };
    let no_surge = "  strategy:\n    rollingUpdate:\n      maxSurge: 0\n      maxUnavailable: 1\n";
    for workload in ["", "  strategy: {type: RollingUpdate}\n"] {
        let output = run_pass("security", &broker(workload).to_yaml());
        assert!(output.text.contains("maxSurge") && output.text.contains("seccompProfile"), "{}", output.text);
        assert!(output.report.contains("could otherwise block forever (security; no restart)"), "{}", output.report);
        assert_eq!(run_pass("security", &output.text).text, output.text);
    }
    for workload in [no_surge, "  strategy: {type: Recreate}\n"] {
        let stream = broker(workload).to_yaml();
        let output = run_pass("security", &stream);
        assert!(output.text.contains("seccompProfile"), "{}", output.report);
        assert_eq!(output.text.matches("strategy").count(), stream.matches("strategy").count(), "{}", output.text);
    }
    let stream = broker("  strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}\n").to_yaml();
    let output = run_pass("security", &stream);
    assert_eq!(output.text, stream);
    assert!(
        output.report.contains("both need the same store; set spec.strategy.type to Recreate"),
        "{}",
        output.report
    );
}

#[test]
fn a_recreate_deployment_is_reported_as_restarting_all_pods_at_once() {
    let workload = "  strategy: {type: Recreate}\n";
    let broker = Broker { kind: "Deployment", workload, container: STORE_MOUNT, ..Broker::default() };
    let output = run_pass("security", &broker.to_yaml());
    assert!(output.report.contains("security; Pods restart at the same time"), "{}", output.report);
}
