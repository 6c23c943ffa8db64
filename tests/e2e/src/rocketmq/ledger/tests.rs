//! Tests of message reconciliation and gap measurement.

use std::collections::BTreeMap;

use super::gaps::{Fault, Gap, gaps, longest};
use super::reconciliation::Reconciliation;
use super::*;

fn at(queue: u32, offset: u64) -> Position {
    Position { broker: "b".to_owned(), queue, offset }
}

fn sent(id: &str, queue: u32, offset: u64) -> Acknowledged {
    Acknowledged { id: id.to_owned(), position: at(queue, offset), at: 1000 + offset }
}

fn read(queue: u32, offset: u64, id: &str) -> Read {
    Read { position: at(queue, offset), id: id.to_owned() }
}

/// Returns the minimum offsets of a topic from which nothing was deleted.
fn no_deletions() -> BTreeMap<(String, u32), u64> {
    BTreeMap::new()
}

#[test]
fn matching_lists_have_no_discrepancy() {
    let reconciliation =
        Reconciliation::new(&[sent("x", 0, 0), sent("y", 1, 0)], &[read(1, 0, "y"), read(0, 0, "x")], &no_deletions());
    assert_eq!(reconciliation, Reconciliation { acknowledged: 2, read: 2, ..Reconciliation::default() });
}

#[test]
fn a_message_that_cannot_be_read_is_lost() {
    let reconciliation = Reconciliation::new(&[sent("x", 0, 0), sent("y", 0, 1)], &[read(0, 0, "x")], &no_deletions());
    assert_eq!(reconciliation.lost, [sent("y", 0, 1)]);
    let text = reconciliation.describe_lost();
    assert!(text.starts_with("1 of 2 acknowledged messages cannot be read"), "{text}");
    assert!(text.contains("y at b queue 0 offset 1, acknowledged at 1001"), "{text}");
}

#[test]
fn a_message_below_the_minimum_offset_counts_as_deleted() {
    let first = BTreeMap::from([(("b".to_owned(), 0), 2)]);
    let reconciliation = Reconciliation::new(&[sent("x", 0, 1), sent("y", 0, 2)], &[], &first);
    assert_eq!((reconciliation.deleted, reconciliation.lost), (vec![sent("x", 0, 1)], vec![sent("y", 0, 2)]));
}

#[test]
fn a_message_may_be_read_again_or_unacknowledged() {
    let drained = [read(0, 0, "x"), read(0, 1, "x"), read(0, 2, "z")];
    let reconciliation = Reconciliation::new(&[sent("x", 0, 0)], &drained, &no_deletions());
    assert_eq!(
        reconciliation,
        Reconciliation { acknowledged: 1, read: 2, read_again: 1, unacknowledged: 1, ..Reconciliation::default() }
    );
}

#[test]
fn a_duplicate_position_is_detected_without_a_loss() {
    let sent = [sent("x", 0, 7), sent("y", 0, 7)];
    let reconciliation = Reconciliation::new(&sent, &[read(0, 7, "x"), read(0, 8, "y")], &no_deletions());
    assert_eq!(reconciliation.duplicate_positions, BTreeMap::from([(at(0, 7), vec!["x".to_owned(), "y".to_owned()])]));
    assert_eq!((reconciliation.misplaced.len(), reconciliation.lost.len()), (1, 0));
    let text = reconciliation.describe_positions();
    assert!(text.contains("b queue 0 offset 7: x, y") && text.contains("y is not at b queue 0 offset 7"), "{text}");
}

#[test]
fn the_same_offset_in_two_queues_is_two_positions() {
    let reconciliation = Reconciliation::new(&[sent("x", 0, 7), sent("y", 1, 7)], &[], &no_deletions());
    assert!(reconciliation.duplicate_positions.is_empty());
}

#[test]
fn the_longest_gap_is_between_acknowledgements_or_before_the_end() {
    let cases: [(&[u64], u64, u64, Gap); 5] = [
        (&[100, 110, 150, 160], 0, 165, Gap { begin: 110, end: 150 }),
        (&[160, 100, 150], 0, 165, Gap { begin: 100, end: 150 }),
        (&[100, 110], 0, 200, Gap { begin: 110, end: 200 }),
        (&[], 30, 90, Gap { begin: 30, end: 90 }),
        (&[5, 50, 95], 40, 90, Gap { begin: 50, end: 90 }),
    ];
    for (times, started, stopped, want) in cases {
        assert_eq!(longest(times, started, stopped), want, "{times:?}");
    }
}

fn faults(times: &[u64]) -> Vec<Fault> {
    times.iter().map(|at| Fault { name: at.to_string(), at: *at }).collect()
}

#[test]
fn each_fault_gets_its_own_gap() {
    let times = [0, 40, 100, 110, 150, 160, 170];
    // The first gap, of 60 ms, precedes all faults.
    let found = gaps(&times, 0, 175, &faults(&[105, 155]));
    assert_eq!(found, [Gap { begin: 110, end: 150 }, Gap { begin: 150, end: 160 }]);
}

#[test]
fn a_gap_belongs_to_every_fault_in_it() {
    let found = gaps(&[0, 90], 0, 95, &faults(&[10, 20]));
    assert_eq!(found, [Gap { begin: 0, end: 90 }, Gap { begin: 0, end: 90 }]);
}

#[test]
fn an_ongoing_outage_is_a_gap_until_the_end() {
    assert_eq!(gaps(&[0, 10], 0, 500, &faults(&[10])), [Gap { begin: 10, end: 500 }]);
}

#[test]
fn an_incomplete_last_line_is_ignored() {
    let dir = std::env::temp_dir().join(format!("rmq-ledger-{}", std::process::id()));
    std::fs::create_dir_all(&dir).unwrap();
    let (journal, drain) = (dir.join("journal"), dir.join("drain"));
    std::fs::write(&journal, "x\tb\t0\t1\t1001\ny\tb\t1").unwrap();
    std::fs::write(&drain, "b\t0\t1\tx\n").unwrap();
    assert_eq!(acknowledged(&journal).unwrap(), [sent("x", 0, 1)]);
    assert_eq!(drained(&drain).unwrap(), [read(0, 1, "x")]);
    std::fs::write(&drain, "x\n").unwrap();
    let sent = [sent("x", 0, 1), sent("y", 0, 2)];
    assert_eq!(never_received(&sent, &drain).unwrap(), ["y"]);
    std::fs::write(&drain, "b\tzero\t1\tx\n").unwrap();
    let error = drained(&drain).unwrap_err().to_string();
    assert!(error.ends_with("has the line: b\tzero\t1\tx"), "{error}");
    std::fs::remove_dir_all(&dir).unwrap();
}
