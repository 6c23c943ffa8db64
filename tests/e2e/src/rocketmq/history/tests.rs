use super::*;
use crate::report::assertion::AssertionFailure;

/// Returns the assertion that a topic's history fails. Each event is written as `EVENT NUMBER`.
fn verdict(topic: &str, events: &str) -> Option<Assertion> {
    let mut history = History::default();
    for event in events.split(", ") {
        let (event, number) = event.split_once(' ').unwrap();
        history.record(&format!("1\t{event}\t{topic}\t{number}\t0")).unwrap();
    }
    history.stats()[topic].check(topic, 1).err().map(|error| AssertionFailure::assertion_of(&error).unwrap())
}

#[test]
fn an_acknowledged_message_must_be_consumed_or_dead_lettered() {
    let lost = Some(Assertion::NothingLost);
    assert_eq!(verdict("normal", "consumed 1, acknowledged 1, failed 2"), None);
    assert_eq!(verdict("normal", "acknowledged 1, consumed 2"), lost);
    assert_eq!(verdict("normal", "acknowledged 1, rejected 1"), lost);
    assert_eq!(verdict("retried", "acknowledged 1, rejected 1, consumed 1"), None);
    assert_eq!(verdict("dead-lettered", "acknowledged 1, rejected 1, dead-lettered 1"), None);
}

#[test]
fn only_redeliveries_and_failed_sends_may_break_the_order_of_a_key() {
    let sent = "acknowledged 1, acknowledged 2, acknowledged 5, failed 9, acknowledged 13";
    let consumed = |numbers: [u64; 5]| numbers.map(|number| format!("consumed {number}")).join(", ");
    assert_eq!(verdict("ordered", &format!("{sent}, {}, consumed 1", consumed([1, 5, 2, 13, 9]))), None);
    assert_eq!(verdict("ordered", &format!("{sent}, {}", consumed([5, 1, 2, 9, 13]))), Some(Assertion::Order));
}

#[test]
fn a_rolled_back_transaction_must_not_be_delivered() {
    let events = "acknowledged 3, consumed 3, rolled-back 1, acknowledged 1, rolled-back 2";
    assert_eq!(verdict("transactional", events), None);
    assert_eq!(verdict("transactional", &format!("{events}, consumed 2")), Some(Assertion::RolledBack));
}

#[test]
fn a_topic_must_exercise_its_kind() {
    for topic in ["retried", "dead-lettered", "transactional"] {
        assert_eq!(verdict(topic, "acknowledged 1, consumed 1"), Some(Assertion::Coverage), "{topic}");
    }
    assert_eq!(verdict("normal", "started 0, failed 1"), Some(Assertion::Coverage));
}

#[test]
fn the_report_says_when_the_longest_pause_began() {
    let mut history = History::default();
    for (number, second) in [60, 62, 92, 95].into_iter().enumerate() {
        history.record(&format!("{}\tacknowledged\tnormal\t{number}\t0", second * 1000)).unwrap();
    }
    let report = history.stats()["normal"].to_string();
    assert!(report.contains("30000 ms without a send from 00:01:02,"), "{report}");
}

/// Returns a history from events of the form `SECOND EVENT NUMBER`. A message is due when it is acknowledged.
fn timed(topic: &str, events: &[(u64, &str, u64)]) -> History {
    let mut history = History::default();
    history.record(&format!("0\tstarted\t{topic}\t0\t")).unwrap();
    for (second, event, number) in events {
        history.record(&format!("{second}000\t{event}\t{topic}\t{number}\t{second}000")).unwrap();
    }
    history
}

#[test]
fn a_consumer_stalls_only_while_the_cluster_serves() {
    let stall = |topic: &str, events: &[(u64, &str, u64)]| timed(topic, events).stats()[topic].stall_ms / 1000;
    let mut served: Vec<_> = (1..=121).map(|second| (second, "acknowledged", second)).collect();
    served.extend((1..=121).map(|number| (122, "consumed", number)));
    let failure = timed("normal", &served).stats()["normal"].check("normal", 1).unwrap_err();
    assert_eq!(AssertionFailure::assertion_of(&failure), Some(Assertion::Stall));

    assert_eq!(stall("normal", &[(1, "acknowledged", 1), (300, "acknowledged", 2), (301, "consumed", 1)]), 11);
    assert_eq!(stall("normal", &[(1, "consumed", 1), (1, "acknowledged", 1), (300, "consumed", 2)]), 0);
    let after_the_end = [(1, "acknowledged", 1), (2, "stopped", 0), (151, "consumed", 1)];
    assert_eq!(stall("normal", &after_the_end), 150);
    assert_eq!(stall("transactional", &after_the_end), 10);
}

#[test]
fn a_send_that_began_before_an_outage_is_not_written_during_it() {
    let mut history = timed("normal", &[(12, "acknowledged", 1), (41, "acknowledged", 2)]);
    assert_eq!(history.topics_written_during(&(10_000..40_000)).unwrap(), [] as [std::string::String; 0]);
    assert_eq!(history.topics_written_during(&(10_000..42_000)).unwrap(), ["normal"]);
}
