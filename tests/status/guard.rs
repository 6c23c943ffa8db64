//! The check of the replication guard and of the agent's other repairs.

use rmq::CheckState::{Failed, NotApplicable, Passed, Unknown};
use rmq::Health;
use serde_json::Value;

use crate::{MASTER, REPLICA, assert_check, assess, fail_broker, healthy, mutated, recorded, with_equal_queues};

/// Returns a snapshot whose master has a complete guard. `keys` are the values of the replica's two guard keys.
fn with_guard(keys: &[&str]) -> Value {
    mutated(&with_equal_queues(&healthy()), |snapshot| {
        for (broker, values) in [(MASTER, &["true", "true"][..]), (REPLICA, keys)] {
            for (key, value) in ["rmqReplicationGuard", "rmqReplicationGuardComplete"].into_iter().zip(values) {
                snapshot["brokers"][broker]["config"][key] = (*value).into();
            }
        }
    })
}

#[test]
fn each_failure_names_its_broker_and_cause_but_blocks_no_producer() {
    assert_check(&with_guard(&["true", "true"]), 817, Passed, "Healthy: all applicable checks passed.\n");
    for (keys, expected) in [
        (&["expected"][..], "registers no transaction check listener"),
        (&["failed", "false"], "cannot install the replication guard"),
        (&["true", "false"], "broker `127.0.0.1:29901` has an incomplete replication guard"),
    ] {
        let snapshot = with_guard(keys);
        assert_check(&snapshot, 817, Failed, expected);
        assert_check(&snapshot, 817, Failed, "Degraded: producers can send. The replication guard does not protect");
    }
}

#[test]
fn a_broker_that_declares_no_guard_is_no_fault() {
    let without_agent = mutated(&healthy(), |snapshot| snapshot["revision"] = 2.into());
    assert_check(&without_agent, 817, NotApplicable, "these brokers declare no replication guard");
    assert_check(&recorded("healthy-4.9.7"), 817, NotApplicable, "only `controller` mode has a replication guard");
    assert_check(&with_guard(&["true"]), 817, Passed, "reports no partial failure: `127.0.0.1:29901`");
}

#[test]
fn an_uncollected_guard_is_neither_present_nor_missing() {
    let older = mutated(&healthy(), |snapshot| snapshot["revision"] = 1.into());
    assert_check(&older, 817, NotApplicable, "does not say whether the replication guard runs");
    assert_check(&older, 817, NotApplicable, "This older snapshot cannot answer every question.");
    assert_eq!(assess(&older).health, Health::Healthy);
    let denied = mutated(&with_guard(&["true", "true"]), |snapshot| fail_broker(snapshot, REPLICA, "denied"));
    assert_check(&denied, 817, Unknown, "RMQ817: these brokers did not report their config");
}

/// Returns a snapshot in which every broker has these config keys.
fn with_keys(recording: &str, keys: &[(&str, &str)]) -> Value {
    mutated(&with_equal_queues(&recorded(recording)), |snapshot| {
        for broker in snapshot["brokers"].as_array_mut().unwrap() {
            for (key, value) in keys {
                broker["config"][key] = (*value).into();
            }
        }
    })
}

#[test]
fn missing_repairs_are_reported_in_every_mode() {
    for recording in ["healthy-controller-5.5.0", "healthy-4.9.7", "healthy-every-consumer"] {
        let with_missing = |repairs| with_keys(recording, &[("rmqMissingRepairs", repairs)]);
        assert_check(&with_missing("none"), 817, Passed, "Can producers send?");
        assert_check(&with_missing("EarlyPulls,B"), 817, Failed, "runs without these repairs: `EarlyPulls,B`");
        assert_check(&with_missing(""), 817, Unknown, "an empty list of missing repairs");
    }
    let half_upgraded = mutated(&with_keys("healthy-every-consumer", &[]), |snapshot| {
        snapshot["brokers"][0]["config"]["rmqMissingRepairs"] = "none".into();
    });
    assert_check(&half_upgraded, 817, Passed, "no agent, or one that lists no repairs");
}

#[test]
fn a_complete_list_of_repairs_does_not_hide_a_guard_that_is_switched_off() {
    let with_state =
        |state| with_keys("healthy-controller-5.5.0", &[("rmqMissingRepairs", "none"), ("rmqReplicationGuard", state)]);
    assert_check(&with_state("false"), 817, Failed, "remove `rmqReplicationGuard=false`");
    assert_check(&with_state("true"), 817, Passed, "Healthy: all applicable checks passed.\n");
    assert!(!crate::report(&with_state("true")).contains("RMQ817"));
}

#[test]
fn the_current_collector_still_shows_the_failure_of_an_older_agent() {
    let keys = [("rmqReplicationGuard", "true"), ("rmqReplicationGuardComplete", "false")];
    assert_check(&with_keys("healthy-controller-5.5.0", &keys), 817, Failed, "an incomplete replication guard");
}
