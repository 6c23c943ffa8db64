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
fn an_upgrade_excuses_and_counts_only_the_retries_that_were_pending() {
    let mut history = History::default();
    let record = |history: &mut History, event: &str, number: u64| {
        history.record(&format!("{number}\t{event}\tretried\t{number}\t0")).unwrap();
    };
    for number in 1..=3 {
        record(&mut history, "acknowledged", number);
    }
    record(&mut history, "rejected", 1);
    history.excuse_pending_retries().unwrap();
    record(&mut history, "rejected", 2);
    let stats = &history.stats()["retried"];
    assert_eq!((stats.excused, stats.lost.as_slice()), (1, [2, 3].as_slice()));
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
