//! The checks of consumer groups.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use rmq::Health;
use serde_json::{Value, json};

use crate::{MASTER, assert_check, assess, healthy, mutated, push, remove, report, seconds_ago};

// The numbers of the checks, as in their `RMQ` codes.
const LAG_WITHOUT_CONSUMER: u16 = 808;
const DUPLICATE_CLIENT_ID: u16 = 809;
const CONSUMER_STALLED: u16 = 810;

/// Returns a copy of `snapshot` with one change to its first consumer group.
fn with_changed_group(snapshot: &Value, change: impl FnOnce(&mut Value)) -> Value {
    mutated(snapshot, |snapshot| change(&mut snapshot["consumerGroups"][0]))
}

/// Returns the healthy cluster with one queue whose offset did not move, and whose oldest message has this age.
fn stalled_for_seconds(seconds: i64) -> Value {
    let time = seconds_ago(&healthy(), seconds);
    with_changed_group(&healthy(), |group| {
        let queue = &mut group["queues"][0];
        queue["oldestUnconsumed"] = time.into();
        queue["lastConsumed"] = (time - 1000).into();
        queue["hasProgressed"] = false.into();
    })
}

fn without_clients(snapshot: &Value) -> Value {
    with_changed_group(snapshot, |group| group["clients"] = json!([]))
}

#[test]
fn old_lag_without_a_connected_consumer_is_reported() {
    let abandoned = without_clients(&stalled_for_seconds(2460));
    assert_check(&abandoned, LAG_WITHOUT_CONSUMER, Failed, "the oldest unconsumed message is 41 min old");
    assert_check(&stalled_for_seconds(2460), LAG_WITHOUT_CONSUMER, Passed, "");
    assert_check(&without_clients(&stalled_for_seconds(20)), LAG_WITHOUT_CONSUMER, Passed, "info[RMQ808]");
    assert_check(
        &without_clients(&healthy()),
        LAG_WITHOUT_CONSUMER,
        NotApplicable,
        "without a connection to the brokers",
    );
    assert_check(
        &with_changed_group(&abandoned, |group| remove(group, "lag")),
        LAG_WITHOUT_CONSUMER,
        Unknown,
        "`shipping`",
    );
}

#[test]
fn the_lag_of_a_sample_clients_group_is_ignored() {
    let abandoned = without_clients(&stalled_for_seconds(2460));
    let sample = with_changed_group(&abandoned, |group| group["name"] = "rmq-sample-app".into());
    assert!(!crate::report(&sample).contains("rmq-sample-app"));
}

#[test]
fn a_duplicate_client_id_on_one_broker_group_is_reported() {
    // Give the second client the ID of the first.
    let same_id = with_changed_group(&healthy(), |group| group["clients"][1]["id"] = "127.0.0.1@ship-1".into());
    assert_check(&same_id, DUPLICATE_CLIENT_ID, Failed, "2 clients with the ID `127.0.0.1@ship-1`");
    let stalled =
        with_changed_group(&stalled_for_seconds(600), |group| group["clients"][1]["id"] = "127.0.0.1@ship-1".into());
    assert_check(&stalled, CONSUMER_STALLED, Failed, "help: first give each client of this group its own ID");
    let on_two_groups = with_changed_group(&same_id, |group| group["clients"][1]["brokerGroup"] = "other".into());
    assert_check(&on_two_groups, DUPLICATE_CLIENT_ID, Passed, "");
}

#[test]
fn a_queue_is_stalled_if_its_messages_are_old_and_its_offset_does_not_move() {
    assert_check(
        &stalled_for_seconds(2460),
        CONSUMER_STALLED,
        Failed,
        "queue 0 of topic `orders` on `rocketmq-broker` has waited 41 min",
    );
    assert_check(&stalled_for_seconds(2460), CONSUMER_STALLED, Failed, "assigned to client `127.0.0.1@ship-1`");
    assert_check(&stalled_for_seconds(5), CONSUMER_STALLED, Passed, "Healthy");
    // The broker's clock is an hour ahead.
    assert_check(&stalled_for_seconds(-3600), CONSUMER_STALLED, Passed, "the clocks differ");
    let progressing =
        with_changed_group(&stalled_for_seconds(3600), |group| group["queues"][0]["hasProgressed"] = true.into());
    assert_check(&progressing, CONSUMER_STALLED, Passed, "RMQ811");
    for key in ["oldestUnconsumed", "hasProgressed"] {
        let missing = with_changed_group(&stalled_for_seconds(3600), |group| remove(&mut group["queues"][0], key));
        assert_check(
            &missing,
            CONSUMER_STALLED,
            Unknown,
            "the progress of these consumer groups is unknown: `shipping`",
        );
    }
}

#[test]
fn different_subscriptions_within_a_consumer_group_are_reported() {
    let filters = |first: &str, second: &str| {
        with_changed_group(&healthy(), |group| {
            group["clients"][0]["subscriptions"]["orders"] = first.into();
            group["clients"][1]["subscriptions"]["orders"] = second.into();
        })
    };
    assert_check(
        &filters("*", "paid"),
        CONSUMER_STALLED,
        Failed,
        "client `127.0.0.1@ship-2` subscribes to `orders (paid)`",
    );
    assert_check(&filters("paid || sent", "sent||paid"), CONSUMER_STALLED, Passed, "");
    let silent = with_changed_group(&healthy(), |group| remove(&mut group["clients"][0], "subscriptions"));
    assert_check(&silent, CONSUMER_STALLED, Unknown, "did not report their subscriptions");
    let alone = with_changed_group(&silent, |group| group["clients"].as_array_mut().unwrap().truncate(1));
    assert_check(&alone, CONSUMER_STALLED, Passed, "");
}

#[test]
fn pop_and_grpc_consumers_can_stall() {
    let changes = [
        ("consumeType", json!("CONSUME_POP"), stalled_for_seconds(3600)),
        ("hasUnregisteredConsumer", json!(true), without_clients(&stalled_for_seconds(3600))),
    ];
    for (key, value, snapshot) in changes {
        let snapshot = with_changed_group(&snapshot, |group| group[key] = value);
        assert_check(&snapshot, CONSUMER_STALLED, Failed, "check the proxies");
    }
}

#[test]
fn missing_consumer_facts_are_unknown_but_do_not_hide_a_problem() {
    let incomplete =
        |snapshot| mutated(snapshot, |changed| changed["brokers"][MASTER]["hasConsumerStats"] = false.into());
    let (healthy, stalled) = (healthy(), stalled_for_seconds(3600));
    let no_clients = with_changed_group(&healthy, |group| remove(group, "clients"));
    for snapshot in [incomplete(&healthy), no_clients, mutated(&healthy, |changed| remove(changed, "consumerGroups"))] {
        assert_eq!(assess(&snapshot).health, Health::Unknown);
        for number in [LAG_WITHOUT_CONSUMER, DUPLICATE_CLIENT_ID, CONSUMER_STALLED] {
            assert_check(&snapshot, number, Unknown, "Could not be checked:");
        }
    }
    assert_eq!(assess(&incomplete(&stalled)).health, Health::Problem);
}

#[test]
fn names_cannot_control_the_terminal_or_the_shell() {
    let hostile = mutated(&stalled_for_seconds(3600), |snapshot| {
        snapshot["consumerGroups"][0]["name"] = "a\u{1b}[2J\n`$(reboot)'\u{202e}".into();
        snapshot["brokers"][MASTER]["group"] = "b\u{1b}]0;title\u{7}".into();
        push(&mut snapshot["failures"], json!({"address": "\u{9b}", "kind": "\r", "detail": "x".repeat(100_000)}));
    });
    let report = report(&hostile);
    // U+202E reverses the text direction. The report replaces it, backticks and all control characters.
    assert!(!report.replace('\n', "").contains(char::is_control));
    assert!(!report.contains('\u{202e}'));
    assert!(report.contains("-g 'a?[2J?'\\''$(reboot)'\\''?' -s`"), "{report}");
    assert!(report.len() < 5000, "{}", report.len());
}

#[test]
fn two_consumers_that_own_the_same_queue_are_reported() {
    let mut snapshot = healthy();
    let clients = &mut snapshot["consumerGroups"][0]["clients"];
    clients[1]["queues"] = clients[0]["queues"].clone();
    assert_check(&snapshot, 809, Failed, "read the same queue");
}
