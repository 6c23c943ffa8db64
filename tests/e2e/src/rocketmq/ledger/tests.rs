//! Tests of message reconciliation and gap measurement.

use std::collections::BTreeMap;

use super::gaps::{Fault, Gap, find_longest_gap, longest_gap_per_fault};
use super::reconciliation::Reconciliation;
use super::*;

fn position_at(queue: u32, offset: u64) -> QueuePosition {
    QueuePosition { broker: "b".to_owned(), queue, offset }
}

/// Returns a message of broker group `b` that was acknowledged at `1000 + offset` ms.
fn acked_message(id: &str, queue: u32, offset: u64) -> AckedMessage {
    AckedMessage { id: id.to_owned(), position: position_at(queue, offset), at: 1000 + offset }
}

fn read_message(queue: u32, offset: u64, id: &str) -> ReadMessage {
    ReadMessage { position: position_at(queue, offset), id: id.to_owned() }
}

/// Returns the minimum offsets of a topic from which nothing was deleted.
fn empty_min_offsets() -> BTreeMap<(String, u32), u64> {
    BTreeMap::new()
}

#[test]
fn matching_lists_have_no_discrepancy() {
    let reconciliation = Reconciliation::new(
        &[acked_message("x", 0, 0), acked_message("y", 1, 0)],
        &[read_message(1, 0, "y"), read_message(0, 0, "x")],
        &empty_min_offsets(),
    );
    assert_eq!(reconciliation, Reconciliation { acknowledged: 2, read: 2, ..Reconciliation::default() });
}

#[test]
fn a_message_that_cannot_be_read_is_lost() {
    let reconciliation = Reconciliation::new(
        &[acked_message("x", 0, 0), acked_message("y", 0, 1)],
        &[read_message(0, 0, "x")],
        &empty_min_offsets(),
    );
    assert_eq!(reconciliation.lost, [acked_message("y", 0, 1)]);
    let text = reconciliation.describe_lost();
    assert!(text.starts_with("1 of 2 acknowledged messages cannot be read"), "{text}");
    assert!(text.contains("y at b queue 0 offset 1, acknowledged at 1001"), "{text}");
}

#[test]
fn a_message_below_the_minimum_offset_counts_as_deleted() {
    // Queue 0 of broker group `b` starts at offset 2. Neither `x` (offset 1) nor `y` (offset 2) is read back.
    let min_offsets = BTreeMap::from([(("b".to_owned(), 0), 2)]);
    let reconciliation = Reconciliation::new(&[acked_message("x", 0, 1), acked_message("y", 0, 2)], &[], &min_offsets);
    assert_eq!(
        (reconciliation.deleted, reconciliation.lost),
        (vec![acked_message("x", 0, 1)], vec![acked_message("y", 0, 2)])
    );
}

#[test]
fn duplicate_and_unacknowledged_reads_are_not_losses() {
    // `x` is stored twice, at offsets 0 and 1. `z` is stored, but was never acknowledged.
    let read_back = [read_message(0, 0, "x"), read_message(0, 1, "x"), read_message(0, 2, "z")];
    let reconciliation = Reconciliation::new(&[acked_message("x", 0, 0)], &read_back, &empty_min_offsets());
    assert_eq!(
        reconciliation,
        Reconciliation { acknowledged: 1, read: 2, read_again: 1, unacknowledged: 1, ..Reconciliation::default() }
    );
}

#[test]
fn a_duplicate_position_is_detected_without_a_loss() {
    // Both messages are acknowledged at offset 7 of queue 0, but `y` is stored at offset 8.
    let sent = [acked_message("x", 0, 7), acked_message("y", 0, 7)];
    let reconciliation =
        Reconciliation::new(&sent, &[read_message(0, 7, "x"), read_message(0, 8, "y")], &empty_min_offsets());
    assert_eq!(
        reconciliation.duplicate_positions,
        BTreeMap::from([(position_at(0, 7), vec!["x".to_owned(), "y".to_owned()])])
    );
    assert_eq!((reconciliation.misplaced.len(), reconciliation.lost.len()), (1, 0));
    let text = reconciliation.describe_positions();
    assert!(text.contains("b queue 0 offset 7: x, y") && text.contains("y is not at b queue 0 offset 7"), "{text}");
}

#[test]
fn equal_offsets_in_different_queues_are_not_duplicates() {
    let reconciliation =
        Reconciliation::new(&[acked_message("x", 0, 7), acked_message("y", 1, 7)], &[], &empty_min_offsets());
    assert!(reconciliation.duplicate_positions.is_empty());
}

#[test]
fn longest_gap_includes_the_tail_but_not_the_startup() {
    // Each case is (acknowledgement times, producer start, producer stop, longest gap), in milliseconds.
    let cases: [(&[u64], u64, u64, Gap); 5] = [
        (&[100, 110, 150, 160], 0, 165, Gap { begin: 110, end: 150 }),
        (&[160, 100, 150], 0, 165, Gap { begin: 100, end: 150 }),
        (&[100, 110], 0, 200, Gap { begin: 110, end: 200 }),
        (&[], 30, 90, Gap { begin: 30, end: 90 }),
        (&[5, 50, 95], 40, 90, Gap { begin: 50, end: 90 }),
    ];
    for (times, started, stopped, expected) in cases {
        assert_eq!(find_longest_gap(times, started, stopped), expected, "{times:?}");
    }
}

fn faults_at(times: &[u64]) -> Vec<Fault> {
    times.iter().map(|at| Fault { name: at.to_string(), injected_at_ms: *at }).collect()
}

#[test]
fn each_fault_gets_its_own_gap() {
    let ack_times_ms = [0, 40, 100, 110, 150, 160, 170];
    let (started_ms, stopped_ms) = (0, 175);
    // The longest gap, from 40 to 100, precedes all faults. The one from 110 to 150 belongs to the preceding fault.
    let gaps = longest_gap_per_fault(&ack_times_ms, started_ms, stopped_ms, &faults_at(&[105, 155]));
    assert_eq!(gaps, [Gap { begin: 110, end: 150 }, Gap { begin: 150, end: 160 }]);
}

#[test]
fn gap_is_attributed_to_every_fault_during_it() {
    let (ack_times_ms, started_ms, stopped_ms) = ([0, 90], 0, 95);
    let gaps = longest_gap_per_fault(&ack_times_ms, started_ms, stopped_ms, &faults_at(&[10, 20]));
    assert_eq!(gaps, [Gap { begin: 0, end: 90 }, Gap { begin: 0, end: 90 }]);
}

#[test]
fn gap_of_an_ongoing_outage_ends_when_the_producer_stops() {
    let (ack_times_ms, started_ms, stopped_ms) = ([0, 10], 0, 500);
    let gaps = longest_gap_per_fault(&ack_times_ms, started_ms, stopped_ms, &faults_at(&[10]));
    assert_eq!(gaps, [Gap { begin: 10, end: 500 }]);
}

#[test]
fn parsers_ignore_an_incomplete_last_line_and_reject_a_malformed_line() {
    let dir = std::env::temp_dir().join(format!("rmq-ledger-{}", std::process::id()));
    std::fs::create_dir_all(&dir).unwrap();
    let (journal, read_file) = (dir.join("journal"), dir.join("drain"));
    // A journal line is `ID BROKER QUEUE OFFSET TIME`. A line of read messages is `BROKER QUEUE OFFSET ID`.
    std::fs::write(&journal, "x\tb\t0\t1\t1001\ny\tb\t1").unwrap();
    std::fs::write(&read_file, "b\t0\t1\tx\n").unwrap();
    assert_eq!(parse_acked_messages(&journal).unwrap(), [acked_message("x", 0, 1)]);
    assert_eq!(parse_read_messages(&read_file).unwrap(), [read_message(0, 1, "x")]);
    std::fs::write(&read_file, "x\n").unwrap();
    let sent = [acked_message("x", 0, 1), acked_message("y", 0, 2)];
    assert_eq!(never_received_ids(&sent, &read_file).unwrap(), ["y"]);
    std::fs::write(&read_file, "b\tzero\t1\tx\n").unwrap();
    let error = parse_read_messages(&read_file).unwrap_err().to_string();
    assert!(error.ends_with("has the line: b\tzero\t1\tx"), "{error}");
    std::fs::remove_dir_all(&dir).unwrap();
}
