//! What comes of brokers that manifests of others describe.

use super::*;
use crate::analysis::survival::{Messages, Sending};

/// Sending, messages, and how many brokers are left of how many in each kind of group.
type Told = (Sending, Messages, Vec<(u32, u32)>);

/// Returns what comes of a loss.
fn without(stream: &str, loss: &Loss) -> Result<Told, String> {
    let mut sources = Sources::default();
    let file = sources.add("all.yaml", stream);
    let report = survival(&sources, &[Input::File(file)], &RequestedRelease::default(), std::slice::from_ref(loss));
    let Some(outcome) = report.value.and_then(|all| all.into_iter().next()) else {
        let found = report.diagnostics.iter().next().unwrap();
        return Err(format!("{}: {}", found.message, found.notes.join(", ")));
    };
    let left = outcome.groups.iter().map(|fate| (fate.left, fate.brokers)).collect();
    Ok((outcome.sending, outcome.messages, left))
}

fn named(names: &[&str]) -> Loss {
    Loss::Named(names.iter().map(|name| (*name).to_owned()).collect())
}

/// A StatefulSet of brokers whose Pods keep away from all of this label, with its messages in a claim.
struct Brokers {
    name: &'static str,
    replicas: &'static str,
    /// Its `broker.conf`; none when the command names no file.
    conf: Option<&'static str>,
    /// Lines of the container.
    container: &'static str,
    is_apart: bool,
}

const BROKERS: Brokers = Brokers { name: "b", replicas: "2", conf: None, container: "", is_apart: true };

impl Brokers {
    fn stream(&self) -> String {
        let Self { name, replicas, conf, container, is_apart } = self;
        let lines = conf.unwrap_or_default().replace(' ', "\n    ");
        let command = if conf.is_some() { "sh, mqbroker, -c, /conf/broker.conf" } else { "sh, mqbroker" };
        let rule = if *is_apart {
            "      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: \
             kubernetes.io/hostname, labelSelector: {matchLabels: {app: mq}}}]}}\n"
        } else {
            ""
        };
        format!(
            "---
apiVersion: v1
kind: ConfigMap
metadata: {{name: {name}}}
data:
  broker.conf: |
    deleteWhen=04
    {lines}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: {name}}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: mq, set: {name}}}}}
  template:
    metadata: {{labels: {{app: mq, set: {name}}}}}
    spec:
{rule}      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [{command}]
        volumeMounts: [{{name: conf, mountPath: /conf}}, {{name: data, mountPath: /home/rocketmq/store}}]
{container}      volumes: [{{name: conf, configMap: {{name: {name}}}}}]
  volumeClaimTemplates: [{{metadata: {{name: data}}}}]
"
        )
    }
}

#[test]
fn masters_of_their_own_take_the_messages_of_one_another() {
    use Messages::{Lost, Wait};
    use Sending::{GoesOn, Stops};
    let one = |name, replicas, conf| Brokers { name, replicas, conf, ..BROKERS }.stream();
    let two = one("a", "1", Some("brokerName=a")) + &one("b", "1", Some("brokerName=b"));
    for (stream, loss, sending, messages, left) in [
        (BROKERS.stream(), Loss::OneNode, GoesOn, Lost, &[(0, 1), (1, 1)][..]),
        (BROKERS.stream(), Loss::TwoNodes, Stops, Lost, &[(0, 1)]),
        (BROKERS.stream(), named(&["node1"]), GoesOn, Lost, &[(0, 1), (1, 1)]),
        (BROKERS.stream(), named(&["b-1"]), GoesOn, Wait, &[(1, 1), (0, 1)]),
        (BROKERS.stream(), named(&["b-1", "node1"]), Stops, Lost, &[(0, 1), (0, 1)]),
        (Brokers { replicas: "3", ..BROKERS }.stream(), Loss::TwoNodes, GoesOn, Lost, &[(0, 1), (1, 1)]),
        (Brokers { is_apart: false, ..BROKERS }.stream(), Loss::OneNode, Stops, Lost, &[(0, 1)]),
        (one("b", "2", Some("brokerRole=ASYNC_MASTER")), Loss::OneNode, GoesOn, Lost, &[(0, 1), (1, 1)]),
        (two.clone(), Loss::OneNode, GoesOn, Lost, &[(0, 1), (1, 1)]),
        (two, named(&["nobody-0"]), GoesOn, Lost, &[(0, 1), (1, 1)]),
        (one("b", "1", None), Loss::OneNode, Stops, Lost, &[(0, 1)]),
        // A number in quotes is one; three brokers with one file are one broker three times.
        (one("b", "'2'", None), Loss::OneNode, GoesOn, Lost, &[(0, 1), (1, 1)]),
        (one("b", "'3'", Some("brokerName=a")), Loss::OneNode, Stops, Lost, &[(2, 3)]),
        (one("b", "2", None), named(&["other-pod-0"]), GoesOn, Lost, &[(0, 1), (1, 1)]),
    ] {
        assert_eq!(without(&stream, &loss), Ok((sending, messages, left.to_vec())), "without {loss:?}: {stream}");
    }
}

#[test]
fn a_group_can_be_in_several_stateful_sets_in_any_order() {
    use Messages::Kept;
    use Sending::{GoesOn, Stops};
    let one = |name, conf| Brokers { name, replicas: "1", conf: Some(conf), ..BROKERS }.stream();
    let (master, replica) = (
        one("m", "brokerName=a brokerRole=SYNC_MASTER brokerId=0 inSyncReplicas=2"),
        one("r", "brokerName=a brokerRole=SLAVE brokerId=1"),
    );
    for stream in [format!("{master}{replica}"), format!("{replica}{master}")] {
        assert_eq!(without(&stream, &named(&["m-0"])), Ok((Stops, Kept, vec![(1, 2)])), "{stream}");
        assert_eq!(without(&stream, &Loss::OneNode), Ok((Stops, Kept, vec![(1, 2)])), "{stream}");
    }
    let loose = stream_of("m", "brokerName=a brokerId=0") + &stream_of("r", "brokerName=a brokerId=1 brokerRole=SLAVE");
    assert_eq!(without(&loose, &named(&["r-0"])), Ok((GoesOn, Kept, vec![(1, 2)])));
}

fn stream_of(name: &'static str, conf: &'static str) -> String {
    Brokers { name, replicas: "1", conf: Some(conf), ..BROKERS }.stream()
}

/// A script names the groups of each Pod; only the role of a whole StatefulSet stands in the manifest.
fn by_script(name: &'static str, replicas: &'static str, told: &str) -> String {
    let stream =
        Brokers { name, replicas, conf: Some("brokerClusterName=c flushDiskType=ASYNC_FLUSH"), ..BROKERS }.stream();
    let stream = stream.replace("[sh, mqbroker, -c, /conf/broker.conf]", "[sh, /start.sh]");
    // One ConfigMap for all of them.
    stream.replace("configMap: {name: r}", "configMap: {name: m}").replace(
        "        volumeMounts:",
        &format!("        ports: [{{containerPort: 10911}}]\n        env: [{told}]\n        volumeMounts:"),
    )
}

#[test]
fn groups_that_a_script_names_are_those_of_their_ids() {
    use Messages::Wait;
    use Sending::{GoesOn, Stops};
    let told = |id, role| {
        format!("{{name: ROCKETMQ_CONF_brokerId, value: '{id}'}}, {{name: ROCKETMQ_CONF_brokerRole, value: {role}}}")
    };
    let both = |count| by_script("m", count, &told(0, "ASYNC_MASTER")) + &by_script("r", count, &told(1, "SLAVE"));
    assert_eq!(without(&both("1"), &named(&["m-0"])), Ok((Stops, Wait, vec![(1, 2)])));
    assert_eq!(without(&both("2"), &named(&["m-0"])), Ok((GoesOn, Wait, vec![(1, 2), (2, 2)])));
    let silent = by_script("m", "2", "");
    let why = without(&silent, &Loss::OneNode).unwrap_err();
    assert!(why.contains("the config file with `brokerName` is not known: its command starts no program"), "{why}");
}

#[test]
fn the_operator_says_what_it_makes() {
    use Messages::{Lost, Wait};
    use Sending::{GoesOn, Stops};
    let of = |spec: &str| {
        format!("apiVersion: rocketmq.apache.org/v1alpha1\nkind: Broker\nmetadata: {{name: b}}\nspec: {{{spec}}}\n")
    };
    for (spec, loss, want) in [
        ("size: 1, replicaPerGroup: 0, storageMode: EmptyDir", Loss::OneNode, (Stops, Lost, vec![(0, 1)])),
        ("size: 1, replicaPerGroup: 1, storageMode: EmptyDir", named(&["b-0-master-0"]), (Stops, Lost, vec![(1, 2)])),
        ("size: 2, storageMode: StorageClass", named(&["b-1-master-0"]), (GoesOn, Wait, vec![(1, 1), (0, 1)])),
    ] {
        assert_eq!(without(&of(spec), &loss), Ok(want), "{spec}");
    }
}

#[test]
fn what_is_in_no_volume_is_lost() {
    let stored = Brokers { replicas: "1", ..BROKERS }.stream();
    let lost = |stream: &str| without(stream, &named(&["b-0"])).map(|(_, messages, _)| messages);
    let away = stored.replace("mountPath: /home/rocketmq/store", "mountPath: /data");
    assert_eq!(lost(&stored), Ok(Messages::Wait));
    assert_eq!(lost(&away), Ok(Messages::Lost));
    // The file of the image says nothing of /data, whatever is mounted elsewhere.
    let unread = Brokers { replicas: "1", conf: Some("storePathRootDir=/data"), ..BROKERS }.stream();
    let unread = unread.replace("/home/rocketmq/store", "/data").replace("-c, /conf/", "-c, ../conf/");
    assert_eq!(lost(&unread), Ok(Messages::Lost));
    // A copy of the official image has its home.
    let copy = away.replace("apache/rocketmq:5.3.0", "registry.example/mq/rocketmq:5.3.0");
    let known = copy.replace("[sh, mqbroker]", "[sh, /home/rocketmq/rocketmq-5.3.0/bin/mqbroker]");
    assert_eq!(lost(&known), Ok(Messages::Lost));
    assert!(lost(&copy).unwrap_err().contains("`storePathRootDir` does not say where its messages lie"));
}
