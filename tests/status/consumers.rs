//! The checks of consumer groups.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use rmq::Health;
use serde_json::{Value, json};

use crate::{MASTER, assert_check, assess, healthy, push, remove, report, seconds_ago, with};

fn with_group(snapshot: &Value, change: impl FnOnce(&mut Value)) -> Value {
    with(snapshot, |snapshot| change(&mut snapshot["consumerGroups"][0]))
}

/// Returns the healthy cluster with one queue whose offset did not move, and whose oldest message has this age.
fn waiting(seconds: i64) -> Value {
    let time = seconds_ago(&healthy(), seconds);
    with_group(&healthy(), |group| {
        let queue = &mut group["queues"][0];
        (queue["oldestUnconsumed"], queue["lastConsumed"]) = (time.into(), (time - 1000).into());
        queue["hasProgressed"] = false.into();
    })
}

fn without_clients(snapshot: &Value) -> Value {
    with_group(snapshot, |group| group["clients"] = json!([]))
}

#[test]
fn lag_without_consumer() {
    let abandoned = without_clients(&waiting(2460));
    assert_check(&abandoned, 808, Failed, "the oldest unconsumed message is 41 min old");
    assert_check(&waiting(2460), 808, Passed, "");
    assert_check(&without_clients(&waiting(20)), 808, Passed, "info[RMQ808]");
    assert_check(&without_clients(&healthy()), 808, NotApplicable, "without a connection to the brokers");
    assert_check(&with_group(&abandoned, |group| remove(group, "lag")), 808, Unknown, "`shipping`");
}

#[test]
fn duplicate_client_id() {
    let twins = with_group(&healthy(), |group| group["clients"][1]["id"] = "127.0.0.1@ship-1".into());
    assert_check(&twins, 809, Failed, "2 clients with the ID `127.0.0.1@ship-1`");
    let stalled = with_group(&waiting(600), |group| group["clients"][1]["id"] = "127.0.0.1@ship-1".into());
    assert_check(&stalled, 810, Failed, "help: first give each client of this group its own ID");
    let two_masters = with_group(&twins, |group| group["clients"][1]["brokerGroup"] = "other".into());
    assert_check(&two_masters, 809, Passed, "");
}

#[test]
fn stalled_queue() {
    assert_check(&waiting(2460), 810, Failed, "queue 0 of topic `orders` on `rocketmq-broker` has waited 41 min");
    assert_check(&waiting(2460), 810, Failed, "assigned to client `127.0.0.1@ship-1`");
    assert_check(&waiting(5), 810, Passed, "Healthy");
    // The broker's clock is an hour ahead.
    assert_check(&waiting(-3600), 810, Passed, "Healthy");
    // A consumer that works through a backlog looks the same as a broker whose clock is behind.
    let progressing = with_group(&waiting(3600), |group| group["queues"][0]["hasProgressed"] = true.into());
    assert_check(&progressing, 810, Passed, "Healthy");
    for key in ["oldestUnconsumed", "hasProgressed"] {
        let missing = with_group(&waiting(3600), |group| remove(&mut group["queues"][0], key));
        assert_check(&missing, 810, Unknown, "the progress of these consumer groups is unknown: `shipping`");
    }
}

#[test]
fn subscriptions() {
    let filters = |first: &str, second: &str| {
        with_group(&healthy(), |group| {
            group["clients"][0]["subscriptions"]["orders"] = first.into();
            group["clients"][1]["subscriptions"]["orders"] = second.into();
        })
    };
    assert_check(&filters("*", "paid"), 810, Failed, "client `127.0.0.1@ship-2` subscribes to `orders (paid)`");
    assert_check(&filters("paid || sent", "sent||paid"), 810, Passed, "");
    let silent = with_group(&healthy(), |group| remove(&mut group["clients"][0], "subscriptions"));
    assert_check(&silent, 810, Unknown, "did not report their subscriptions");
    let alone = with_group(&silent, |group| group["clients"].as_array_mut().unwrap().truncate(1));
    assert_check(&alone, 810, Passed, "");
}

#[test]
fn broadcasting_pop_and_grpc_consumers_do_not_affect_the_verdict() {
    let changes = [
        ("messageModel", json!("BROADCASTING"), waiting(3600)),
        ("consumeType", json!("CONSUME_POP"), waiting(3600)),
        ("hasUnregisteredConsumer", json!(true), without_clients(&waiting(3600))),
    ];
    for (key, value, snapshot) in changes {
        let snapshot = with_group(&snapshot, |group| group[key] = value);
        assert_eq!(assess(&snapshot).health, Health::Healthy);
        assert_check(&snapshot, 810, NotApplicable, "RMQ808, RMQ809, RMQ810: ");
    }
}

#[test]
fn missing_consumer_facts_are_unknown_but_do_not_hide_a_problem() {
    let incomplete = |snapshot| with(snapshot, |changed| changed["brokers"][MASTER]["hasConsumerStats"] = false.into());
    let (healthy, stalled) = (healthy(), waiting(3600));
    let no_clients = with_group(&healthy, |group| remove(group, "clients"));
    for snapshot in [incomplete(&healthy), no_clients, with(&healthy, |changed| remove(changed, "consumerGroups"))] {
        assert_eq!(assess(&snapshot).health, Health::Unknown);
        for number in 808..=810 {
            assert_check(&snapshot, number, Unknown, "Could not be checked:");
        }
    }
    assert_eq!(assess(&incomplete(&stalled)).health, Health::Problem);
}

#[test]
fn names_cannot_control_the_terminal_or_the_shell() {
    let hostile = with(&waiting(3600), |snapshot| {
        snapshot["consumerGroups"][0]["name"] = "a\u{1b}[2J\n`$(reboot)'\u{202e}".into();
        snapshot["brokers"][MASTER]["group"] = "b\u{1b}]0;title\u{7}".into();
        push(&mut snapshot["failures"], json!({"address": "\u{9b}", "kind": "\r", "detail": "x".repeat(100_000)}));
    });
    let report = report(&hostile);
    assert!(!report.contains(|character: char| character.is_control() && character != '\n' || character == '\u{202e}'));
    assert!(report.contains("-g 'a\u{fffd}[2J\u{fffd}\u{fffd}$(reboot)'\\''\u{fffd}' -s`"), "{report}");
    assert!(report.len() < 5000, "{}", report.len());
}
