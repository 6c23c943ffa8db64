//! What hardening restarts: never a broker that loses messages by it, and what its user is told of the others.

use rmq::post_render;

use crate::run::{harden, indented, pass};

/// A workload with a broker that each hardening pass but `ports` has something to say to.
struct Broker {
    kind: &'static str,
    name: &'static str,
    image: &'static str,
    conf: String,
    replicas: u32,
    /// Lines of the container.
    container: &'static str,
    /// Lines of the Pod.
    pod: &'static str,
    /// Lines of the workload.
    workload: &'static str,
}

const ELECTED: &str = "brokerClusterName=c\nbrokerName=a\nenableControllerMode=true\nnoSuchKey=1\nlistenPort=10911";

impl Default for Broker {
    fn default() -> Self {
        Self {
            kind: "StatefulSet",
            name: "b",
            image: "apache/rocketmq:4.9.7",
            conf: ELECTED.to_owned(),
            replicas: 3,
            container: "",
            pod: "",
            workload: "",
        }
    }
}

impl Broker {
    /// Returns its config file and itself.
    fn stream(&self) -> String {
        let Self { kind, name, image, conf, replicas, container, pod, workload } = self;
        let conf = indented(conf, 4);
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

const STORE: &str = "        - {name: disk, mountPath: /home/rocketmq/store}\n";

/// Returns what stands behind the first `kind: KIND` up to the next document.
fn document<'a>(stream: &'a str, kind: &str) -> &'a str {
    let (_, behind) = stream.split_once(&format!("kind: {kind}\n")).unwrap();
    behind.split("\n---").next().unwrap().trim_end()
}

#[test]
fn a_broker_that_would_lose_its_messages_is_not_restarted_by_any_pass() {
    let cases = [
        ("", "4.9.7", "/home/rocketmq/store/commitlog lies in no volume"),
        (
            "        - {name: gone, mountPath: /home/rocketmq/store}\n",
            "4.9.7",
            "lies in volume `gone`, which goes with",
        ),
        (
            "        - {name: bare, mountPath: /home/rocketmq/store}\n",
            "4.9.7",
            "lies in volume `bare`, which goes with",
        ),
        ("        - {name: new, mountPath: /home/rocketmq}\n", "4.9.7", "lies in volume `new`, which goes with"),
        ("        - {name: disk, mountPath: /home/rocketmq/logs}\n", "4.9.7", "commitlog lies in no volume"),
        ("        - {name: disk, mountPath: /root}\n", "4.9.7", "/home/rocketmq/store/commitlog lies in no volume"),
        ("        - {name: node, mountPath: /home/rocketmq/store}\n", "4.9.7", "the next Pod may get another"),
        (
            "        - {name: disk, mountPath: /home/rocketmq/store/commitlog}\n",
            "4.9.7",
            "/home/rocketmq/store/config lies in no volume",
        ),
    ];
    for (container, version, why) in cases {
        let image = if version == "4.9.7" { "apache/rocketmq:4.9.7" } else { "apache/rocketmq:4.9.3" };
        let stream = Broker { image, container, ..Broker::default() }.stream();
        let done = harden(&stream);
        assert_eq!(document(&done.text, "StatefulSet"), document(&stream, "StatefulSet"), "{container}");
        assert!(
            done.report.contains(why) && !done.report.contains("restart one after"),
            "{container}: {}",
            done.report
        );
        assert!(done.text.contains("kind: PodDisruptionBudget"), "a budget restarts nothing: {}", done.text);
        for one in post_render::ALL.iter().filter(|one| one.extent.is_hardening()) {
            let alone = pass(one.name, &stream).text;
            assert_eq!(document(&alone, "StatefulSet"), document(&stream, "StatefulSet"), "{}", one.name);
        }
    }
}

/// Returns a server of controllers with the store in this volume.
fn controller(script: &str, conf: &str, volume: &str) -> String {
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
        indented(conf, 4)
    )
}

#[test]
fn a_controller_that_would_forget_the_brokers_is_not_restarted() {
    let (gone, disk) = ("emptyDir: {}", "persistentVolumeClaim: {claimName: c}");
    let raft = "controllerType=jRaft\njRaftGroupId=c";
    let inside = format!("enableControllerInNamesrv=true\n{raft}");
    let other = format!("{raft}\ncontrollerStorePath=/data");
    for (script, conf, volume, why) in [
        ("mqcontroller", raft, gone, "no broker could register again: /home/rocketmq/jRaftController lies in volume"),
        ("mqcontroller", &other, disk, "no broker could register again: /data lies in no volume"),
        ("mqnamesrv", &inside, gone, "no broker could register again: /home/rocketmq/jRaftController lies in volume"),
    ] {
        let stream = controller(script, conf, volume);
        let done = harden(&stream);
        assert_eq!(done.text, stream, "{}", done.report);
        assert!(done.report.contains(why), "{}", done.report);
    }
    for (script, conf, volume) in [
        ("mqcontroller", raft, disk),
        ("mqnamesrv", &inside, disk),
        ("mqnamesrv", &inside.replace("true", "false"), gone),
    ] {
        let done = harden(&controller(script, conf, volume));
        assert!(done.text.contains("seccompProfile"), "{script} {conf}: {}", done.report);
    }
}

#[test]
fn a_folder_counts_where_its_version_and_its_user_have_it() {
    let moved = |image, more: &str, pod| {
        let conf = format!("{ELECTED}\nstorePathRootDir=/data/store{more}");
        let container = "        - {name: disk, mountPath: /data}\n";
        harden(&Broker { image, conf, container, pod, ..Broker::default() }.stream()).report
    };
    let lost = "a restart can cost its messages";
    let (old, new) = ("apache/rocketmq:4.9.3", "apache/rocketmq:4.9.4");
    assert!(moved(old, "", "").contains("/home/rocketmq/store/commitlog lies in no volume"));
    assert!(moved(old, "", "      securityContext: {runAsUser: 0}\n").contains("root/store/commitlog lies in no"));
    assert!(!moved(old, "\nstorePathCommitLog=/data/log", "").contains(lost));
    assert!(!moved(new, "", "").contains(lost));
    assert!(moved(new, "\nstorePathCommitLog=/data/log,/x/log", "").contains("/x/log lies in no volume"));
}

#[test]
fn a_broker_whose_messages_stay_is_hardened() {
    let bound = "      nodeSelector: {kubernetes.io/hostname: a}\n";
    for (container, pod) in [
        (STORE, ""),
        ("        - {name: share, mountPath: /home/rocketmq}\n", ""),
        ("        - {name: node, mountPath: /home/rocketmq/store}\n", bound),
        ("        - {name: disk, mountPath: /home/rocketmq/store, subPathExpr: $(POD)}\n", ""),
    ] {
        let done = harden(&Broker { container, pod, ..Broker::default() }.stream());
        assert!(!done.report.contains("can cost its messages"), "{container}: {}", done.report);
        assert!(done.text.contains("exec java") && done.text.contains("seccompProfile"), "{container}: {}", done.text);
    }
}

#[test]
fn a_store_that_nothing_names_is_only_looked_for_at_the_usual_places() {
    for (image, container, is_kept) in [
        ("corp/rocketmq:1", "        - {name: disk, mountPath: /root}\n", true),
        ("corp/rocketmq:1", "        - {name: disk, mountPath: /opt/data}\n", false),
        ("corp/rocketmq:1", "        - {name: disk, mountPath: /opt/logs}\n", false),
        ("corp/rocketmq:1", "        - {name: gone, mountPath: /root}\n", false),
        ("corp/rocketmq:1", "", false),
    ] {
        let stream = Broker { image, container, ..Broker::default() }.stream();
        for stream in [stream.replace("-c, /etc/mq/broker.conf", "-c, /run/broker.conf"), stream] {
            let done = pass("security", &stream);
            assert_eq!(done.text.contains("seccompProfile"), is_kept, "{container}: {}", done.report);
        }
    }
}

#[test]
fn a_folder_that_is_named_like_the_pod_is_a_new_one_for_each_pod_of_a_deployment() {
    let container = "        - {name: share, mountPath: /home/rocketmq/store, subPathExpr: $(POD)}\n";
    let done = harden(&Broker { kind: "Deployment", container, ..Broker::default() }.stream());
    assert!(done.report.contains("is named like the Pod"), "{}", done.report);
    // What restarts nothing, but makes sense only together with what was left out.
    assert!(!done.text.contains("maxSurge"), "{}", done.text);
}

#[test]
fn a_config_map_of_such_a_broker_is_left_alone_where_it_would_restart() {
    let conf = format!("{ELECTED}\nsendMessageThreadPoolNums=16 ");
    let done = pass("config-keys", &Broker { conf, ..Broker::default() }.stream());
    let why = "left alone ConfigMap mq/b: StatefulSet mq/b mounts it, and a restart can cost its messages";
    assert!(done.report.contains(why), "{}", done.report);
    let done = pass("config-keys", &Broker::default().stream());
    assert!(!done.text.contains("noSuchKey"), "nothing restarts: {}", done.report);
    let watched = Broker::default()
        .stream()
        .replace("  name: b\n", "  name: b\n  annotations: {reloader.stakater.com/auto: 'true'}\n");
    let done = pass("config-keys", &watched);
    assert!(done.text.contains("noSuchKey") && done.report.contains(why), "Reloader restarts: {}", done.report);
}

#[test]
fn several_workloads_with_one_group_are_warned_of() {
    let of = |name, conf: &str, container| {
        Broker { name, conf: conf.to_owned(), replicas: 1, container, ..Broker::default() }.stream()
    };
    let (master, replica) =
        ("brokerName=a\nbrokerId=0\nlistenPort=10911", "brokerName=a\nbrokerId=1\nbrokerRole=SLAVE");
    let done = harden(&(of("m", master, STORE) + &of("r", replica, STORE)));
    let warning =
        "warning[RMQ110] StatefulSet mq/m and StatefulSet mq/r restart at the same time, and hold members of one";
    let way = "`kubectl -n mq patch statefulset r -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":1000}}}}'`";
    assert!(done.report.contains(warning) && done.report.contains(way), "{}", done.report);
    assert!(!done.report.contains("one after another"), "{}", done.report);
    assert!(done.report.contains("security; Pods restart at the same time"), "{}", done.report);

    let one_stays = harden(&(of("m", master, STORE) + &of("r", replica, "")));
    assert!(!one_stays.report.contains("RMQ110"), "{}", one_stays.report);
    let others = harden(&(of("m", master, STORE) + &of("r", &replica.replace("=a", "=b"), STORE)));
    assert!(!others.report.contains("RMQ110"), "{}", others.report);
}

#[test]
fn brokers_whose_names_only_the_image_knows_may_be_one_group() {
    let of = |name, variable: &str| {
        let stream = Broker { name, replicas: 1, container: STORE, ..Broker::default() }.stream();
        let env = format!("env: [{{name: BROKER_NAME, value: {variable}}}, ");
        stream.replace("        command: [sh, mqbroker, -c, /etc/mq/broker.conf]\n", "").replace("env: [", &env)
    };
    let report = |one, other| harden(&(of("m", one) + &of("r", other))).report;
    assert!(report("a", "a").contains("restart at the same time, and hold members"), "{}", report("a", "a"));
    assert!(!report("a", "b").contains("RMQ110"), "{}", report("a", "b"));
    assert!(report("''", "''").contains("restart at the same time, and may hold members"), "{}", report("''", "''"));
}

#[test]
fn the_number_of_nodes_that_members_need_is_named() {
    let of = |replicas, conf: &str| {
        let stream = Broker { replicas, conf: conf.to_owned(), container: STORE, ..Broker::default() }.stream();
        pass("placement", &stream)
    };
    let six = of(6, ELECTED);
    assert!(
        six.report.contains("warning[RMQ111] `placement` needs 6 nodes: each Pod of StatefulSet mq/b"),
        "{}",
        six.report
    );
    assert!(six.report.contains("uses up the disruption budget"), "{}", six.report);
    // Six times the same broker: they stand in for nobody, and need no nodes of their own.
    let same = of(6, "brokerName=a\nbrokerId=0\nlistenPort=10911");
    assert!(!same.text.contains("podAntiAffinity") && !same.report.contains("RMQ111"), "{}", same.report);
    assert!(same.report.contains("its Pods read one file with one `brokerId`"), "{}", same.report);
}

#[test]
fn the_only_broker_of_a_deployment_stops_before_the_next_one_needs_its_store() {
    let of = |workload| Broker { kind: "Deployment", replicas: 1, workload, container: STORE, ..Broker::default() };
    let strategy = "  strategy:\n    rollingUpdate:\n      maxSurge: 0\n      maxUnavailable: 1\n";
    for workload in ["", "  strategy: {type: RollingUpdate}\n"] {
        let done = pass("security", &of(workload).stream());
        assert!(done.text.contains("maxSurge") && done.text.contains("seccompProfile"), "{}", done.text);
        assert!(done.report.contains("could wait for it for ever (security; nothing restarts)"), "{}", done.report);
        assert_eq!(pass("security", &done.text).text, done.text);
    }
    for workload in [strategy, "  strategy: {type: Recreate}\n"] {
        let stream = of(workload).stream();
        let done = pass("security", &stream);
        assert!(done.text.contains("seccompProfile"), "{}", done.report);
        assert_eq!(done.text.matches("strategy").count(), stream.matches("strategy").count(), "{}", done.text);
    }
    let stream = of("  strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}\n").stream();
    let done = pass("security", &stream);
    assert_eq!(done.text, stream);
    assert!(done.report.contains("both need one store; set spec.strategy.type to Recreate"), "{}", done.report);
}

#[test]
fn a_deployment_that_stops_everything_first_does_not_restart_pod_by_pod() {
    let workload = "  strategy: {type: Recreate}\n";
    let broker = Broker { kind: "Deployment", workload, container: STORE, ..Broker::default() };
    let done = pass("security", &broker.stream());
    assert!(done.report.contains("security; Pods restart at the same time"), "{}", done.report);
}
