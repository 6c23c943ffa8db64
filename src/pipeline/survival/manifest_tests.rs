//! Failure outcomes for brokers in third-party manifests.

use super::*;
use crate::diagnostic::Message;
use crate::survival::{Messages, Sending};

/// The effect on producers, the effect on messages, and a `(remaining, total)` broker count per group outcome.
type OutcomeSummary = (Sending, Messages, Vec<(u32, u32)>);

/// Returns what `failure` does to the brokers in `manifests`, or the message and notes of the first diagnostic.
fn outcome_of(manifests: &str, failure: &Failure) -> Result<OutcomeSummary, String> {
    let mut sources = Sources::default();
    let file = sources.add("all.yaml", manifests);
    let report =
        assessments(&sources, &[Input::File(file)], &RequestedRelease::default(), std::slice::from_ref(failure));
    let Some(outcome) = report.value.map(|all| all[0].outcome().clone()) else {
        let error = report.diagnostics.iter().next().unwrap();
        return Err(format!(
            "{}: {}",
            error.message,
            error.notes.iter().map(Message::as_str).collect::<Vec<_>>().join(", ")
        ));
    };
    let remaining_and_total = outcome.groups.iter().map(|group| (group.left, group.brokers)).collect();
    Ok((outcome.sending, outcome.messages, remaining_and_total))
}

/// Returns the failure of the nodes or Pods with these names.
fn named_failure(names: &[&str]) -> Failure {
    Failure::Named(names.iter().map(|name| (*name).to_owned()).collect())
}

/// A broker StatefulSet that stores its messages in a PVC, with optional Pod anti-affinity.
struct BrokerFixture {
    name: &'static str,
    replicas: &'static str,
    /// The lines of `broker.conf`, separated by spaces; `None` if the command names no config file.
    conf: Option<&'static str>,
    /// Extra YAML lines for the container.
    container: &'static str,
    has_anti_affinity: bool,
}

const DEFAULT_BROKERS: BrokerFixture =
    BrokerFixture { name: "b", replicas: "2", conf: None, container: "", has_anti_affinity: true };

impl BrokerFixture {
    fn to_yaml(&self) -> String {
        let Self { name, replicas, conf, container, has_anti_affinity } = self;
        let lines = conf.unwrap_or_default().replace(' ', "\n    ");
        let command = if conf.is_some() { "sh, mqbroker, -c, /conf/broker.conf" } else { "sh, mqbroker" };
        let rule = if *has_anti_affinity {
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
fn producers_continue_only_if_an_independent_master_remains() {
    use Messages::{Lost, Wait};
    use Sending::{GoesOn, Stops};
    let brokers = |name, replicas, conf| BrokerFixture { name, replicas, conf, ..DEFAULT_BROKERS }.to_yaml();
    let two_masters = brokers("a", "1", Some("brokerName=a")) + &brokers("b", "1", Some("brokerName=b"));
    // `Wait` means that messages are unavailable until recovery. The last column lists the `(remaining, total)`
    // brokers of each group outcome.
    for (manifests, failure, sending, messages, remaining) in [
        (DEFAULT_BROKERS.to_yaml(), Failure::OneNode, GoesOn, Lost, &[(0, 1), (1, 1)][..]),
        (DEFAULT_BROKERS.to_yaml(), Failure::TwoNodes, Stops, Lost, &[(0, 1)]),
        (DEFAULT_BROKERS.to_yaml(), named_failure(&["node1"]), GoesOn, Lost, &[(0, 1), (1, 1)]),
        (DEFAULT_BROKERS.to_yaml(), named_failure(&["b-1"]), GoesOn, Wait, &[(1, 1), (0, 1)]),
        (DEFAULT_BROKERS.to_yaml(), named_failure(&["b-1", "node1"]), Stops, Lost, &[(0, 1), (0, 1)]),
        (
            BrokerFixture { replicas: "3", ..DEFAULT_BROKERS }.to_yaml(),
            Failure::TwoNodes,
            GoesOn,
            Lost,
            &[(0, 1), (1, 1)],
        ),
        (
            BrokerFixture { has_anti_affinity: false, ..DEFAULT_BROKERS }.to_yaml(),
            Failure::OneNode,
            Stops,
            Lost,
            &[(0, 1)],
        ),
        (brokers("b", "2", Some("brokerRole=ASYNC_MASTER")), Failure::OneNode, GoesOn, Lost, &[(0, 1), (1, 1)]),
        (two_masters.clone(), Failure::OneNode, GoesOn, Lost, &[(0, 1), (1, 1)]),
        (two_masters, named_failure(&["nobody-0"]), GoesOn, Lost, &[(0, 1), (1, 1)]),
        (brokers("b", "1", None), Failure::OneNode, Stops, Lost, &[(0, 1)]),
        // A quoted `replicas` is accepted. Three Pods that share one config file register as the same broker.
        (brokers("b", "'2'", None), Failure::OneNode, GoesOn, Lost, &[(0, 1), (1, 1)]),
        (brokers("b", "'3'", Some("brokerName=a")), Failure::OneNode, Stops, Lost, &[(2, 3)]),
        (brokers("b", "2", None), named_failure(&["other-pod-0"]), GoesOn, Lost, &[(0, 1), (1, 1)]),
    ] {
        assert_eq!(
            outcome_of(&manifests, &failure),
            Ok((sending, messages, remaining.to_vec())),
            "without {failure:?}: {manifests}"
        );
    }
}

#[test]
fn broker_group_can_span_stateful_sets_in_any_order() {
    use Messages::Kept;
    use Sending::{GoesOn, Stops};
    let master = single_broker_yaml("m", "brokerName=a brokerRole=SYNC_MASTER brokerId=0 inSyncReplicas=2");
    let replica = single_broker_yaml("r", "brokerName=a brokerRole=SLAVE brokerId=1");
    // Each result is the effect on producers, the effect on messages, and the group's `(remaining, total)` brokers.
    for manifests in [format!("{master}{replica}"), format!("{replica}{master}")] {
        assert_eq!(outcome_of(&manifests, &named_failure(&["m-0"])), Ok((Stops, Kept, vec![(1, 2)])), "{manifests}");
        assert_eq!(outcome_of(&manifests, &Failure::OneNode), Ok((Stops, Kept, vec![(1, 2)])), "{manifests}");
    }
    let asynchronous = single_broker_yaml("m", "brokerName=a brokerId=0")
        + &single_broker_yaml("r", "brokerName=a brokerId=1 brokerRole=SLAVE");
    assert_eq!(outcome_of(&asynchronous, &named_failure(&["r-0"])), Ok((GoesOn, Kept, vec![(1, 2)])));
}

fn single_broker_yaml(name: &'static str, conf: &'static str) -> String {
    BrokerFixture { name, replicas: "1", conf: Some(conf), ..DEFAULT_BROKERS }.to_yaml()
}

/// Returns a broker StatefulSet whose start script sets `brokerName`, so the manifest does not reveal that name.
fn script_named_brokers_yaml(name: &'static str, replicas: &'static str, env: &str) -> String {
    let manifests = BrokerFixture {
        name,
        replicas,
        conf: Some("brokerClusterName=c flushDiskType=ASYNC_FLUSH"),
        ..DEFAULT_BROKERS
    }
    .to_yaml();
    let manifests = manifests.replace("[sh, mqbroker, -c, /conf/broker.conf]", "[sh, /start.sh]");
    // All StatefulSets share one ConfigMap.
    manifests.replace("configMap: {name: r}", "configMap: {name: m}").replace(
        "        volumeMounts:",
        &format!("        ports: [{{containerPort: 10911}}]\n        env: [{env}]\n        volumeMounts:"),
    )
}

#[test]
fn brokers_named_by_a_script_are_grouped_by_broker_id() {
    use Messages::Wait;
    use Sending::{GoesOn, Stops};
    let env = |id, role| {
        format!("{{name: ROCKETMQ_CONF_brokerId, value: '{id}'}}, {{name: ROCKETMQ_CONF_brokerRole, value: {role}}}")
    };
    let masters_and_slaves = |count| {
        script_named_brokers_yaml("m", count, &env(0, "ASYNC_MASTER"))
            + &script_named_brokers_yaml("r", count, &env(1, "SLAVE"))
    };
    // Each result says whether producers continue, that messages are unavailable until recovery (`Wait`), and lists the
    // `(remaining, total)` brokers of each group outcome.
    assert_eq!(outcome_of(&masters_and_slaves("1"), &named_failure(&["m-0"])), Ok((Stops, Wait, vec![(1, 2)])));
    assert_eq!(
        outcome_of(&masters_and_slaves("2"), &named_failure(&["m-0"])),
        Ok((GoesOn, Wait, vec![(1, 2), (2, 2)]))
    );
    let without_env = script_named_brokers_yaml("m", "2", "");
    let why = outcome_of(&without_env, &Failure::OneNode).unwrap_err();
    let expected = "the config file that sets `brokerName` is unknown: the container command starts no recognized \
                    RocketMQ program";
    assert!(why.contains(expected), "{why}");
}

#[test]
fn operator_resources_are_assessed_from_their_spec() {
    use Messages::{Lost, Wait};
    use Sending::{GoesOn, Stops};
    let resource = |spec: &str| {
        format!("apiVersion: rocketmq.apache.org/v1alpha1\nkind: Broker\nmetadata: {{name: b}}\nspec: {{{spec}}}\n")
    };
    // `want` is the effect on producers, the effect on messages, and the `(remaining, total)` brokers per group.
    for (spec, failure, want) in [
        ("size: 1, replicaPerGroup: 0, storageMode: EmptyDir", Failure::OneNode, (Stops, Lost, vec![(0, 1)])),
        (
            "size: 1, replicaPerGroup: 1, storageMode: EmptyDir",
            named_failure(&["b-0-master-0"]),
            (Stops, Lost, vec![(1, 2)]),
        ),
        ("size: 2, storageMode: StorageClass", named_failure(&["b-1-master-0"]), (GoesOn, Wait, vec![(1, 1), (0, 1)])),
    ] {
        assert_eq!(outcome_of(&resource(spec), &failure), Ok(want), "{spec}");
    }
}

#[test]
fn messages_are_lost_if_store_is_not_on_a_volume() {
    let on_volume = BrokerFixture { replicas: "1", ..DEFAULT_BROKERS }.to_yaml();
    let messages_after_failure =
        |manifests: &str| outcome_of(manifests, &named_failure(&["b-0"])).map(|(_, messages, _)| messages);
    let misplaced = on_volume.replace("mountPath: /home/rocketmq/store", "mountPath: /data");
    // `Wait` means that the messages are unavailable until the Pod recovers, but are not lost.
    assert_eq!(messages_after_failure(&on_volume), Ok(Messages::Wait));
    assert_eq!(messages_after_failure(&misplaced), Ok(Messages::Lost));
    // With the relative path `../conf/`, the broker does not read the mounted config file.
    // It therefore does not store its messages in /data.
    let config_ignored =
        BrokerFixture { replicas: "1", conf: Some("storePathRootDir=/data"), ..DEFAULT_BROKERS }.to_yaml();
    let config_ignored = config_ignored.replace("/home/rocketmq/store", "/data").replace("-c, /conf/", "-c, ../conf/");
    assert_eq!(messages_after_failure(&config_ignored), Ok(Messages::Lost));
    // A mirror of the official image has the same home directory.
    let mirrored = misplaced.replace("apache/rocketmq:5.3.0", "registry.example/mq/rocketmq:5.3.0");
    let with_home_path = mirrored.replace("[sh, mqbroker]", "[sh, /home/rocketmq/rocketmq-5.3.0/bin/mqbroker]");
    assert_eq!(messages_after_failure(&with_home_path), Ok(Messages::Lost));
    assert!(
        messages_after_failure(&mirrored).unwrap_err().contains("`storePathRootDir` does not determine the store path")
    );
}
