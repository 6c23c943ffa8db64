//! The check of what holds the log.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use serde_json::{Value, json};

use crate::{MASTER, REPLICA, assert_check, healthy, mutated, with_equal_queues};

/// Returns a snapshot of brokers with the agent's cleaner. `edit` gets the master's report and the snapshot's time.
fn with_cleaner(edit: impl Fn(&mut Value, i64)) -> Value {
    mutated(&with_equal_queues(&healthy()), |snapshot| {
        let now = snapshot["time"].as_i64().unwrap();
        for broker in [MASTER, REPLICA] {
            let mut report = json!({"pod": "rocketmq-broker-1", "namespace": "mq", "checkedAt": now});
            if broker == MASTER {
                edit(&mut report, now);
            }
            let config = &mut snapshot["brokers"][broker]["config"];
            config["fileReservedTime"] = "876000".into();
            config["cleanFileForciblyEnable"] = "false".into();
            config["rmqReservedHours"] = "72".into();
            config["rmqRetention"] = report.to_string().into();
        }
    })
}

fn with_hold(kind: &str, group: &str, percent: u64) -> Value {
    with_cleaner(|report, now| {
        let stored_at = now - 5 * 3_600_000;
        report["holds"] =
            json!([{"kind": kind, "group": group, "topic": "orders", "percent": percent, "storedAt": stored_at}]);
    })
}

#[test]
fn a_backlog_is_shown_with_its_age_and_the_command_that_releases_it() {
    assert_check(&with_cleaner(|_, _| ()), 819, Passed, "(retention: 72 h)");
    assert_check(&with_hold("unread", "billing", 49), 819, Passed, "`billing` in topic `orders` hold 49% of the room");
    for expected in [
        "the oldest was stored 5 h ago",
        "kubectl -n mq exec rocketmq-broker-1 -c broker -- bash /opt/rmq-agent/run.sh release 'a|b' orders",
    ] {
        assert_check(&with_hold("unread", "a|b", 50), 819, Failed, expected);
    }
    assert_check(&with_hold("delayed", "", 70), 819, Failed, "wait until they are delivered");
}

#[test]
fn rejected_sends_make_the_cluster_unavailable() {
    let snapshot = with_cleaner(|report, _| report["rejection"] = "The disk of rocketmq-broker-1 is 85% full".into());
    assert_check(&snapshot, 819, Failed, "Unavailable");
    assert_check(&snapshot, 819, Failed, "The disk of rocketmq-broker-1 is 85% full");
}

#[test]
fn an_old_transaction_is_a_warning() {
    let since = |minutes: i64| with_cleaner(|report, now| report["transactionSince"] = (now - minutes * 60_000).into());
    assert_check(&since(59), 819, Passed, "Healthy");
    assert_check(&since(61), 819, Failed, "has been open for 61 min");
}

#[test]
fn a_cleaner_that_is_hung_absent_or_unreadable_is_never_fine() {
    let hung = with_cleaner(|report, now| report["checkedAt"] = (now - 120_000).into());
    assert_check(&hung, 819, Failed, "does not work: no message is deleted");
    let working = with_cleaner(|_, _| ());
    let absent = mutated(&working, |snapshot| {
        snapshot["brokers"][REPLICA]["config"].as_object_mut().unwrap().remove("rmqRetention");
    });
    assert_check(&absent, 819, Failed, "the cleaner of broker `127.0.0.1:29901` does not work");
    let unreadable = mutated(&working, |snapshot| snapshot["brokers"][MASTER]["config"]["rmqRetention"] = "{".into());
    assert_check(&unreadable, 819, Unknown, "unreadable report");
    assert_check(&healthy(), 819, NotApplicable, "delete messages regardless of consumers");
}
