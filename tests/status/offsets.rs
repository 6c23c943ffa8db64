//! The check of queue offsets.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use rmq::Health;
use serde_json::{Value, json};

use crate::{
    MASTER, MASTER_ADDRESS, REPLICA, REPLICA_ADDRESS, assert_check, assess, fail_broker, healthy, mutated, recorded,
    remove, with_equal_queues,
};

const INCOMPLETE: &str = "RMQ818: the collector did not compare every queue of these replicas: `127.0.0.1:29901`";

/// Returns a snapshot in which the replica has restarted the first `count` queues of a topic.
fn restarted(count: u64) -> Value {
    let queue = |id| {
        let next = json!({MASTER_ADDRESS: 100, REPLICA_ADDRESS: 0});
        json!({"topic": "%DLQ%billing", "queue": id, "nextOffsets": next, "diverged": [REPLICA_ADDRESS]})
    };
    mutated(&with_equal_queues(&healthy()), |snapshot| {
        snapshot["brokers"][MASTER]["queueComparison"]["queues"] = (0..count).rev().map(queue).collect();
    })
}

#[test]
fn equal_queues_pass_in_every_mode() {
    for name in ["healthy-controller-5.5.0", "healthy-every-consumer", "healthy-4.9.7", "healthy-dledger-4.9.7"] {
        let snapshot = with_equal_queues(&recorded(name));
        assert_check(&snapshot, 818, Passed, "Is every message replicated?             yes");
    }
}

#[test]
fn the_finding_names_each_offset_and_the_repair() {
    let expected = "\
error[RMQ818]: the brokers of group `rocketmq-broker` disagree on queue offsets: after a failover, consumers can skip \
acknowledged messages
 |
 = note: next offset in queue 0 of topic `%DLQ%billing`: `127.0.0.1:29901` 0, `127.0.0.1:29911` 100
 = help: repair them before skipped messages expire: docs/guides/recover.md#repair-queue-offsets
";
    assert_check(&restarted(1), 818, Failed, expected);
    assert_check(&restarted(1), 818, Failed, "Degraded: producers can send. Queue offsets differ between brokers.\n");
    assert_eq!(assess(&restarted(1)).answers.replication, Failed);
}

#[test]
fn a_group_gets_one_finding_with_its_first_queues() {
    let status = assess(&restarted(100));
    let notes: Vec<_> = status.findings.iter().flat_map(|finding| &finding.notes).collect();
    assert_eq!(notes.len(), 6);
    assert!(notes[4].contains("queue 4 of") && notes[5].ends_with("in the snapshot: 95"), "{notes:?}");
}

#[test]
fn a_replica_that_may_still_catch_up_is_unknown() {
    let excluded = mutated(&restarted(1), |snapshot| {
        snapshot["syncStates"][0]["inSync"] = json!([MASTER_ADDRESS]);
        snapshot["syncStates"][0]["outOfSync"] = json!([REPLICA_ADDRESS]);
    });
    let disconnected = mutated(&restarted(1), |snapshot| snapshot["brokers"][MASTER]["ha"]["replicas"] = json!([]));
    let down = mutated(&restarted(0), |snapshot| fail_broker(snapshot, REPLICA, "timeout"));
    for snapshot in [excluded, disconnected, down] {
        assert_check(&snapshot, 818, Unknown, "RMQ818: these replicas are not known to be in sync: `127.0.0.1:29901`");
    }
}

#[test]
fn an_incomplete_comparison_is_unknown_but_keeps_its_findings() {
    let incomplete = |count| {
        mutated(&restarted(count), |snapshot| snapshot["brokers"][MASTER]["queueComparison"]["compared"] = json!([]))
    };
    assert_eq!(
        [restarted(0), incomplete(0)].map(|snapshot| assess(&snapshot).health),
        [Health::Healthy, Health::Unknown]
    );
    assert_check(&incomplete(0), 818, Unknown, INCOMPLETE);
    assert_check(&incomplete(1), 818, Failed, INCOMPLETE);
    let absent = mutated(&restarted(0), |snapshot| remove(&mut snapshot["brokers"][MASTER], "queueComparison"));
    assert_check(&absent, 818, Unknown, INCOMPLETE);
}

#[test]
fn an_older_snapshot_leaves_the_question_open() {
    let older = mutated(&healthy(), |snapshot| snapshot["revision"] = 2.into());
    assert_check(&older, 818, NotApplicable, "RMQ818: this older snapshot does not compare queue offsets");
    let status = assess(&older);
    assert_eq!((status.health, status.answers.replication), (Health::Healthy, Unknown));
}

#[test]
fn a_single_broker_has_nothing_to_compare() {
    let single = mutated(&restarted(0), |snapshot| {
        snapshot["brokers"].as_array_mut().unwrap().remove(REPLICA);
        snapshot["syncStates"][0]["inSync"] = json!([MASTER_ADDRESS]);
        for server in snapshot["nameServers"].as_array_mut().unwrap() {
            server["groups"][0]["brokers"] = json!({"0": MASTER_ADDRESS});
        }
    });
    assert_check(&single, 818, NotApplicable, "these broker groups have no registered replica");
}
