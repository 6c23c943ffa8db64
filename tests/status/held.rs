//! The checks that read the reports of the agent's cleaners.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use serde_json::{Value, json};

use crate::{
    MASTER, REPLICA, assert_check, assess, healthy, mutated, push, report, seconds_ago, set_stat, with_equal_queues,
};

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

/// Like `with_cleaner`, for a master that reports every field. `fields` gets the snapshot's time.
fn with_report(fields: impl Fn(i64) -> Value) -> Value {
    with_cleaner(|report, now| {
        let empty = json!({
            "holds": [], "idle": [], "idleCount": 0, "releases": [], "rejected": [], "slowed": [], "waitingSince": 0,
            "stranded": [], "otherPercent": 1,
        });
        for members in [empty, fields(now)] {
            report.as_object_mut().unwrap().extend(members.as_object().unwrap().clone());
        }
    })
}

fn hold(kind: &str, group: &str, state: &str, percent: u64) -> Value {
    json!({"kind": kind, "group": group, "topic": "orders", "percent": percent, "storedAt": 0, "state": state})
}

fn with_disk(snapshot: &Value, ratio: &str) -> Value {
    mutated(snapshot, |snapshot| set_stat(snapshot, MASTER, "commitLogDiskRatio", ratio))
}

/// Adds a consumer group without clients. `queue` has the fields that differ from a backlog of an hour.
fn with_stopped_group(snapshot: &Value, name: &str, queue: &Value) -> Value {
    let mut lagging = json!({
        "topic": "orders", "brokerGroup": snapshot["brokers"][MASTER]["group"], "queue": 0, "lag": 9,
        "oldestUnconsumed": seconds_ago(snapshot, 3600), "hasProgressed": false,
    });
    lagging.as_object_mut().unwrap().extend(queue.as_object().unwrap().clone());
    let group = json!({"name": name, "lag": 9, "clients": [], "queues": [lagging]});
    mutated(snapshot, |snapshot| push(&mut snapshot["consumerGroups"], group))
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
    assert_check(&with_hold("delayed", "", 70), 819, Failed, "they are delivered when they are due");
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

#[test]
fn a_complete_report_without_problems_answers_every_question() {
    let snapshot = with_report(|_| json!({}));
    assert_eq!(assess(&snapshot).findings.iter().count(), 0);
    assert!(report(&snapshot).starts_with("Healthy: all applicable checks passed.\n"), "{}", report(&snapshot));
    let older = with_cleaner(|_, _| ());
    assert_check(&older, 820, NotApplicable, "cannot answer every question");
    assert_check(&older, 821, NotApplicable, "do not report rejected consumer groups");
}

#[test]
fn each_kind_and_state_of_a_hold_has_its_own_next_step() {
    // The last column says whether `release` can end the hold.
    for (kind, group, state, expected, has_release) in [
        ("unread", "billing", "", "add consumers or threads", false),
        ("unread", "billing", "absent", "start the group's consumers", true),
        ("unread", "billing", "retrying", "repair the consumers", false),
        ("unread", "billing", "broadcast", "start the clustering consumers", true),
        ("unread", "123", "uncommitted", "add `- \"123\"` to `transientGroups`", true),
        ("unacknowledged", "billing", "stalled", "give up the stalled queues", true),
        ("unread", "billing", "of a later agent", "let the group read them", true),
        ("broadcast", "billing", "", "repair or stop the broadcast consumer", false),
        ("dead-letter", "billing", "", "read them, or discard them", true),
        ("timer", "", "", "stay until they are due", false),
        ("transactional", "", "", "start its producer", false),
    ] {
        let snapshot = with_report(|_| json!({"holds": [hold(kind, group, state, 60)]}));
        assert_check(&snapshot, 819, Failed, expected);
        assert_eq!(report(&snapshot).contains("run.sh release"), has_release, "{kind} {state}");
        let is_behind = !group.is_empty() && kind != "dead-letter";
        assert_eq!(assess(&snapshot).answers.consumption, if is_behind { Failed } else { Passed }, "{kind} {state}");
    }
    let small = |state: &'static str| with_report(|_| json!({"holds": [hold("unread", "billing", state, 1)]}));
    assert_check(&small("broadcast"), 819, Failed, "only broadcast consumers");
    assert_check(&small("uncommitted"), 819, Passed, "do not commit");
}

#[test]
fn a_group_without_a_consumer_for_a_day_is_a_warning_whatever_its_share() {
    let idle = |name: &str, hours: i64| {
        with_report(
            |now| json!({"idle": [{"group": name, "since": now - hours * 3_600_000, "messages": 0}], "idleCount": 3}),
        )
    };
    assert_check(&idle("old", 23), 819, Passed, "Healthy");
    for expected in ["`old` holds the log, and has had no consumer for 24 h", "release old '*'", "only 1 of its 3"] {
        assert_check(&idle("old", 24), 819, Failed, expected);
    }
    let connected = healthy()["consumerGroups"][0]["name"].clone();
    assert_check(&idle(connected.as_str().unwrap(), 24), 819, Passed, "Healthy");
}

#[test]
fn a_suggested_pattern_matches_several_stopped_groups_and_no_running_one() {
    for (stopped, running, pattern) in [
        (&["anonymous_a", "anonymous_b", "anonymous_c"][..], "billing", Some("anonymous_*")),
        (&["app-pod-x1", "app-pod-y2", "app-pod-z3"], "app-main", Some("app-pod-*")),
        (&["worker1", "worker2", "worker3"], "billing", Some("worker*")),
        (&["app-a", "app-b", "app-c"], "app-main", None),
        (&["app-a", "app-b"], "billing", None),
        (&["audit", "auth", "autumn"], "billing", None),
    ] {
        let moving = hold("unread", running, "", 1);
        let as_idle = with_report(|now| {
            let idle = stopped.iter().map(|name| json!({"group": name, "since": now - 90_000_000, "messages": 2}));
            json!({"idle": idle.collect::<Vec<_>>(), "holds": [moving]})
        });
        let holds: Vec<_> =
            stopped.iter().map(|name| hold("unread", name, "absent", 60)).chain([moving.clone()]).collect();
        for text in [report(&as_idle), report(&with_report(|_| json!({"holds": holds})))] {
            let suggested = text.split_once("release '").map(|(_, rest)| rest.split_once('\'').unwrap().0);
            assert_eq!(suggested, pattern, "{text}");
        }
        assert_eq!(assess(&as_idle).findings.iter().count(), if pattern.is_some() { 1 } else { stopped.len() });
    }
}

#[test]
fn every_release_is_shown_and_an_automatic_one_is_a_warning() {
    for (cause, state) in [
        ("command", Passed),
        ("deleted", Passed),
        ("transient", Passed),
        ("unsubscribed", Failed),
        ("abandoned", Failed),
        ("of a later agent", Failed),
    ] {
        let snapshot = with_report(
            |now| json!({"releases": [{"time": now - 600_000, "group": "a", "topic": "b", "messages": 1275, "cause": cause}]}),
        );
        assert_check(&snapshot, 820, state, "messages given up: 1275");
        assert_check(&snapshot, 820, state, "10 min ago: ");
    }
}

#[test]
fn a_rejected_group_comes_with_the_line_to_add() {
    let rejected = |name: &str| with_report(|now| json!({"rejected": [{"group": name, "time": now}]}));
    assert_check(
        &rejected("billing"),
        821,
        Failed,
        "add `- name: billing` to `groups` in the values, or `- billing` to",
    );
    assert_check(&rejected("%a"), 821, Failed, "`- name: \"%a\"`");
    assert_eq!(assess(&rejected("billing")).answers.consumption, Failed);
    assert!(!report(&rejected("*")).contains("transientGroups"));
}

#[test]
fn consumers_never_keep_up_while_retries_are_stuck() {
    let older = with_cleaner(|report, _| {
        report["rejection"] = "The disk of rocketmq-broker-1 is 98% full".into();
        report["holds"] = json!([{"kind": "delayed", "group": "", "topic": "", "percent": 120, "storedAt": 0}]);
    });
    let version_4 = mutated(&older, |snapshot| set_stat(snapshot, MASTER, "brokerVersionDesc", "V4_9_7"));
    let waiting = with_report(|now| json!({"waitingSince": now - 5000, "holds": [hold("delayed", "", "", 99)]}));
    let slowed = with_report(|_| json!({"slowed": ["a"], "holds": [hold("delayed", "", "", 60)]}));
    let stranded = with_report(|_| json!({"stranded": [{"group": "a", "topic": "%RETRY%a+b", "messages": 7}]}));
    let retries = |queue: Value| {
        mutated(&with_stopped_group(&with_cleaner(|_, _| ()), "a", &queue), |snapshot| {
            let group = snapshot["consumerGroups"].as_array_mut().unwrap().last_mut().unwrap();
            group["hasUnregisteredConsumer"] = true.into();
            group["queues"][0]["topic"] = "%RETRY%a".into();
        })
    };
    for (snapshot, number, state, expected) in [
        (with_disk(&older, "0.98"), 814, Failed, "does not recover by itself"),
        (with_disk(&version_4, "0.91"), 814, Failed, "delivers no retries"),
        (with_disk(&with_equal_queues(&healthy()), "0.91"), 814, Unknown, "may block their retries"),
        (waiting, 814, Failed, "waiting for room for 5 s"),
        (slowed, 812, Failed, "repair the consumers of `a`"),
        (stranded, 812, Failed, "release a %RETRY%a+b"),
        (retries(json!({})), 810, Failed, "is stalled"),
        (retries(json!({"hasProgressed": true})), 812, Failed, "waiting retries: 9"),
        (retries(json!({"hasProgressed": true, "oldestUnconsumed": null})), 812, Unknown, "unknown age"),
    ] {
        assert_check(&snapshot, number, state, expected);
        assert_eq!(assess(&snapshot).answers.consumption, state, "{expected}");
        let text = report(&snapshot);
        assert!(!text.contains("they are delivered when") && !text.contains("let the consumers catch up"), "{text}");
    }
    assert_check(&with_disk(&older, "0.91"), 814, Passed, "they are delivered when they are due");
    assert_check(&with_disk(&with_report(|_| json!({})), "0.98"), 814, Passed, "98% full");
}

#[test]
fn a_full_volume_names_what_fills_it() {
    for (other_percent, holds, expected) in [
        (80, json!([hold("unread", "a", "", 400)]), "help: remove other data"),
        (60, json!([]), "help: remove other data"),
        (50, json!([hold("unread", "a", "", 100)]), "help: let the consumers catch up"),
        (2, json!([hold("timer", "", "", 100)]), "help: timer messages fill the volume"),
        (2, json!([hold("dead-letter", "a", "", 100)]), "help: dead letters fill the volume"),
    ] {
        let snapshot = with_report(|_| json!({"rejection": "full", "otherPercent": other_percent, "holds": holds}));
        assert_check(&with_disk(&snapshot, "0.86"), 819, Failed, expected);
    }
    let accepting = with_disk(&with_report(|_| json!({"otherPercent": 84})), "0.87");
    assert_check(&accepting, 819, Failed, "data other than the commit log takes 84%");
    assert_check(&accepting, 806, Failed, "Degraded: producers can send");
}

#[test]
fn a_group_that_holds_nothing_is_no_problem() {
    let (complete, older) = (with_report(|_| json!({})), with_cleaner(|_, _| ()));
    let holding = with_report(|_| json!({"holds": [hold("unread", "a", "absent", 1)]}));
    let truncated = with_report(|_| json!({"holds": vec![hold("unread", "b", "", 1); 20]}));
    for (snapshot, name, state) in [
        (&complete, "a", Passed),
        (&older, "rmq-sample-app", Passed),
        (&older, "a", Failed),
        (&holding, "a", Failed),
        (&truncated, "a", Failed),
    ] {
        assert_check(&with_stopped_group(snapshot, name, &json!({})), 808, state, "");
        assert_check(&with_stopped_group(snapshot, name, &json!({"hasExpired": true})), 813, state, "");
    }
}

#[test]
fn a_full_disk_endangers_unread_messages_only_if_the_broker_deletes_them() {
    let answer = |snapshot: &Value| {
        let report = report(snapshot);
        assert!(report.contains("[RMQ806]"), "{report}");
        let line = report.lines().find_map(|line| line.strip_prefix("Are unread messages safe from deletion?"));
        line.unwrap().trim().to_owned()
    };
    let rejecting = with_disk(&with_report(|_| json!({"rejection": "the disk is full"})), "0.86");
    assert_check(&rejecting, 806, Failed, "Unavailable: producers cannot send.");
    assert_eq!(answer(&rejecting), "yes");
    assert_eq!(answer(&with_disk(&with_report(|_| json!({})), "0.82")), "yes");
    let unread = mutated(&rejecting, |snapshot| crate::fail_broker(snapshot, REPLICA, "denied"));
    assert_eq!(answer(&unread), "unknown");

    for ratio in ["0.82", "0.92"] {
        assert_eq!(answer(&with_disk(&with_equal_queues(&healthy()), ratio)), "no");
    }
    let never_deleting = mutated(&with_disk(&with_equal_queues(&healthy()), "0.92"), |snapshot| {
        snapshot["brokers"][MASTER]["config"]["cleanFileForciblyEnable"] = "false".into();
    });
    assert_eq!(answer(&never_deleting), "yes");
}
