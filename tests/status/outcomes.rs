//! The four questions, and the checks that compare facts with each other.

use rmq::CheckState::{Failed, Passed, Unknown};
use rmq::Health;
use serde_json::{Value, json};

use crate::{
    MASTER, REPLICA, REPLICA_ADDRESS, add_failure, assert_check, assess, healthy, mutated, seconds_ago, set_stat,
};

fn current() -> Value {
    mutated(&healthy(), |snapshot| snapshot["revision"] = 1.into())
}

fn behind(seconds: i64, consumed: i64) -> Value {
    mutated(&current(), |snapshot| {
        snapshot["consumerGroups"][0]["queues"][0]["oldestUnconsumed"] = seconds_ago(snapshot, seconds).into();
        snapshot["consumerGroups"][0]["flow"] = json!({"produced": 100, "retried": 0, "consumed": consumed});
    })
}

#[test]
fn an_older_snapshot_stays_healthy_but_names_its_open_question() {
    let [old, new] = [healthy(), current()].map(|snapshot| assess(&snapshot));
    assert_eq!((old.health, old.answers.consumption), (Health::Healthy, Unknown));
    assert_eq!((new.health, new.answers.consumption), (Health::Healthy, Passed));
}

#[test]
fn a_moving_backlog_is_judged_by_its_age_and_trend() {
    assert_check(&behind(600, 500), 811, Passed, "info[RMQ811]");
    assert_check(&behind(600, 50), 811, Failed, "is 10 min behind");
    assert_check(&behind(50 * 3600, 500), 813, Passed, "warning[RMQ811]");
    assert_check(&behind(70 * 3600, 500), 813, Failed, "near deletion");
    let retries = mutated(&behind(1800, 500), |snapshot| {
        snapshot["consumerGroups"][0]["queues"][0]["topic"] = "%RETRY%shipping".into();
    });
    assert_check(&retries, 812, Failed, "the oldest is 30 min old");
}

#[test]
fn what_an_intended_change_leaves_behind_is_no_fault() {
    let unsubscribed = mutated(&behind(70 * 3600, 0), |snapshot| {
        snapshot["consumerGroups"][0]["queues"][0]["topic"] = "former".into();
        snapshot["consumerGroups"][0]["queues"][0]["hasProgressed"] = false.into();
    });
    let scaled_down = mutated(&current(), |snapshot| {
        snapshot["expectedGroups"] = json!({"rocketmq-broker": 2});
        snapshot["syncStates"][0]["outOfSync"] = json!(["former:10911"]);
        add_failure(snapshot, "former:10911", "dns");
    });
    let retention_raised = mutated(&current(), |snapshot| {
        for broker in [MASTER, REPLICA] {
            set_stat(snapshot, broker, "commitLogMinOffset", "1000000000");
            set_stat(snapshot, broker, "commitLogMaxOffset", "9000000000");
        }
    });
    for snapshot in [&unsubscribed, &scaled_down, &retention_raised] {
        let status = assess(snapshot);
        assert_eq!((status.health, status.findings.iter().count()), (Health::Healthy, 1), "{status:?}");
    }
    assert_check(
        &mutated(&scaled_down, |snapshot| snapshot["expectedGroups"]["rocketmq-broker"] = 3.into()),
        803,
        Failed,
        "`former`",
    );
}

#[test]
fn a_master_that_withholds_messages_is_reported() {
    let undispatched = |bytes| mutated(&current(), |snapshot| set_stat(snapshot, MASTER, "dispatchBehindBytes", bytes));
    assert_check(&undispatched("511"), 814, Passed, "Healthy");
    assert_check(&undispatched("3221225472"), 814, Failed, "has not dispatched 3.0 GiB");
    let late = mutated(&current(), |snapshot| {
        set_stat(snapshot, MASTER, "timerReadBehind", "600");
        set_stat(snapshot, MASTER, "timerCongestNum", "5");
    });
    assert_check(&late, 814, Failed, "10 min late");
}

#[test]
fn contradictions_are_findings() {
    for (pointer, value, expected) in [
        ("/time", json!(seconds_ago(&healthy(), 600)), "the clocks differ"),
        ("/syncStates/0/master", json!(REPLICA_ADDRESS), "the controllers elected `127.0.0.1:29901`"),
        ("/brokers/1/ha/replicas/0/inSync", json!(false), "counts fewer replicas"),
        ("/brokers/1/laterStats/bootTimestamp", json!("1"), "restarted during the snapshot"),
        ("/brokers/1/cluster", json!("Other"), "several clusters"),
    ] {
        let snapshot = mutated(&current(), |snapshot| *snapshot.pointer_mut(pointer).unwrap() = value);
        assert_check(&snapshot, 816, Failed, expected);
        assert_eq!(assess(&snapshot).answers.replication, Unknown);
    }
}

#[test]
fn a_missing_epoch_is_unknown_unless_the_collector_is_too_old_to_read_it() {
    let collected_by = |revision: u64| mutated(&healthy(), |snapshot| snapshot["revision"] = revision.into());
    assert_check(&collected_by(2), 816, Passed, "Healthy");
    assert_check(&collected_by(3), 816, Unknown, "these masters did not report their epoch");
    assert_ne!(assess(&collected_by(3)).health, Health::Healthy);
}

#[test]
fn the_master_must_be_in_the_latest_epoch() {
    for (controllers, master, replica, state, expected) in [
        (4, 4, 4, Passed, "Healthy"),
        (4, 4, 3, Passed, "Healthy"),
        (5, 4, 4, Failed, "is master in epoch 4, but the controllers are in epoch 5"),
        (1, 4, 4, Failed, "the controllers are in epoch 1"),
        (4, 4, 5, Failed, "is in a later epoch than its master"),
    ] {
        let snapshot = mutated(&healthy(), |snapshot| {
            snapshot["syncStates"][0]["masterEpoch"] = json!(controllers);
            snapshot["brokers"][MASTER]["epoch"] = json!(master);
            snapshot["brokers"][REPLICA]["epoch"] = json!(replica);
        });
        assert_check(&snapshot, 816, state, expected);
    }
}
