//! `rmq status`, on snapshots of real clusters (`tests/data/status/`) and on small mutations of them.

#![cfg(feature = "cli")]
#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

mod agreement;
mod brokers;
mod cli;
mod consumers;
mod fields;
mod guard;
mod held;
mod input;
mod offsets;
mod outcomes;
mod recorded;
mod servers;

use std::path::Path;

use rmq::output::text::Colour;
use rmq::{CheckState, Language, Sources, Status, output, pipeline};
use serde_json::{Value, json};
use support::chinese::{assert_translated, is_chinese};

/// The master's address in the `healthy()` snapshot.
const MASTER_ADDRESS: &str = "127.0.0.1:29911";
/// The replica's address in the `healthy()` snapshot.
const REPLICA_ADDRESS: &str = "127.0.0.1:29901";
/// The master's index in the `brokers` list of the `healthy()` snapshot.
const MASTER: usize = 1;
/// The replica's index in the `brokers` list of the `healthy()` snapshot.
const REPLICA: usize = 0;

fn read(path: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()
}

fn recorded_text(name: &str) -> String {
    read(&format!("tests/data/status/{name}.json"))
}

/// Returns a snapshot that was recorded on a real cluster.
fn recorded(name: &str) -> Value {
    serde_json::from_str(&recorded_text(name)).unwrap()
}

/// Returns the snapshot of a busy cluster with one controller, two brokers and one consumer group.
fn healthy() -> Value {
    recorded("healthy-controller-5.5.0")
}

/// Adds the facts of revision 4 to an older recording of one group: equal queues, and the master's epoch.
fn with_equal_queues(snapshot: &Value) -> Value {
    mutated(snapshot, |snapshot| {
        snapshot["revision"] = 4.into();
        let epoch = snapshot.pointer("/syncStates/0/masterEpoch").cloned();
        let brokers = snapshot["brokers"].as_array_mut().unwrap();
        let (masters, replicas): (Vec<_>, Vec<_>) =
            brokers.iter_mut().partition(|broker| broker.get("hasConsumerStats").is_some());
        let compared: Vec<_> = replicas.iter().map(|replica| &replica["address"]).collect();
        for master in masters {
            master["queueComparison"] = json!({"compared": compared, "queues": []});
            master["epoch"] = json!(epoch);
        }
    })
}

/// Assesses a snapshot, and asserts that its findings have a next step and that its report is translated.
fn assess(snapshot: &Value) -> Status {
    let mut sources = Sources::new();
    let file = sources.add("snapshot.json", snapshot.to_string());
    let status = pipeline::status(&sources, file, &[]).value.unwrap();
    for finding in status.findings.iter() {
        assert_translated(finding);
        assert!(finding.help.is_some(), "{}", finding.message);
    }
    let chinese = output::status::text(&status, Language::Chinese, Colour::Off);
    let verdict = chinese.lines().next().unwrap();
    assert!(!verdict.is_ascii() && is_chinese(verdict), "{verdict}");
    status
}

fn report(snapshot: &Value) -> String {
    output::status::text(&assess(snapshot), Language::English, Colour::Off)
}

/// Asserts the state of the check with this number, and that the report contains `expected`.
#[track_caller]
fn assert_check(snapshot: &Value, number: u16, state: CheckState, expected: &str) {
    let (status, report) = (assess(snapshot), report(snapshot));
    let check = status.checks.iter().find(|check| check.code.number == number).unwrap();
    assert_eq!(check.state, state, "{report}");
    assert!(report.contains(expected), "{report}");
}

/// Returns a copy of `snapshot` with one change.
fn mutated(snapshot: &Value, change: impl FnOnce(&mut Value)) -> Value {
    let mut changed = snapshot.clone();
    change(&mut changed);
    changed
}

fn push(list: &mut Value, item: Value) {
    list.as_array_mut().unwrap().push(item);
}

fn remove(object: &mut Value, key: &str) {
    object.as_object_mut().unwrap().remove(key).unwrap();
}

/// Sets a broker's statistic in both of the snapshot's samples. `broker` is an index into its `brokers` list.
fn set_stat(snapshot: &mut Value, broker: usize, key: &str, value: &str) {
    for sample in ["stats", "laterStats"] {
        snapshot["brokers"][broker][sample][key] = value.into();
    }
}

/// Records in the snapshot that a request to `address` failed. `kind` is the cause, such as `timeout`.
fn add_failure(snapshot: &mut Value, address: &str, kind: &str) {
    push(&mut snapshot["failures"], json!({"address": address, "request": "GET_BROKER_CONFIG", "kind": kind}));
}

/// Removes everything that a broker reported, as if its requests had failed with the cause `kind`.
/// A broker that denies access still counts as having responded.
fn fail_broker(snapshot: &mut Value, broker: usize, kind: &str) {
    let address = snapshot["brokers"][broker]["address"].as_str().unwrap().to_owned();
    snapshot["brokers"][broker] =
        json!({"address": address, "group": "rocketmq-broker", "responded": kind == "denied"});
    add_failure(snapshot, &address, kind);
}

/// Returns the store time of a message that is `seconds` old.
fn seconds_ago(snapshot: &Value, seconds: i64) -> i64 {
    snapshot["time"].as_i64().unwrap() - seconds * 1000
}
