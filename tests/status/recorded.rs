//! Unchanged snapshots of real clusters.

use rmq::Health;

use crate::{assess, read, recorded, report, with_equal_queues};

/// The expected findings, each as its code number and a part of its message.
type Findings = &'static [(u16, &'static str)];

/// The findings for the faulty consumer groups: a duplicate client ID (809), stalled consumption or inconsistent
/// subscriptions (810), and lag without a consumer (808).
const FAULTY_CONSUMERS: Findings =
    &[(809, "`twins`"), (810, "`billing`"), (810, "`blocked`"), (810, "`twins`"), (808, "`abandoned`")];

/// Each snapshot with its verdict and its findings.
const CASES: &[(&str, Health, Findings)] = &[
    ("healthy-controller-5.5.0", Health::Healthy, &[]),
    ("healthy-every-consumer", Health::Healthy, &[]),
    ("healthy-4.9.7", Health::Healthy, &[]),
    ("healthy-dledger-4.9.7", Health::Healthy, &[]),
    ("master-killed-4.9.7", Health::Problem, &[(801, "has no master")]),
    ("faulty-consumers-4.9.7", Health::Problem, FAULTY_CONSUMERS),
    ("no-brokers", Health::Problem, &[(801, "no broker is registered")]),
    ("master-killed", Health::Problem, &[(803, "`127.0.0.1:29911` does not respond")]),
    ("wrong-password", Health::Unknown, &[]),
    ("tls-required", Health::Unknown, &[]),
    ("faulty-consumers-5.5.0", Health::Problem, FAULTY_CONSUMERS),
];

#[test]
fn real_snapshots_give_exactly_the_expected_findings() {
    for (name, health, expected) in CASES {
        let (status, report) = (assess(&recorded(name)), report(&recorded(name)));
        assert_eq!((status.health, status.findings.iter().count()), (*health, expected.len()), "{name}:\n{report}");
        for (finding, (number, text)) in status.findings.iter().zip(*expected) {
            assert!(finding.code.number == *number && finding.message.contains(text), "{name}:\n{report}");
        }
    }
}

#[test]
fn producers_are_not_reported_as_working_while_the_master_awaits_a_frozen_replica() {
    let verdict = |name| report(&recorded(name)).lines().next().unwrap().to_owned();
    assert!(verdict("replica-and-client-frozen").starts_with("Degraded: producers may be affected."));
    assert_eq!(verdict("master-killed"), "Degraded: producers can send, but one more broker failure stops them.");
}

#[test]
fn real_incidents_get_their_verdict_and_cause() {
    for (name, verdict, number) in [
        ("grpc-consumer-stuck", "Degraded: producers can send. One consumer group has a problem.", 810),
        ("messages-failing", "Degraded: producers can send. One consumer group has a problem.", 812),
        ("master-on-empty-volume", "A master has lost messages: keep its replica's volume.", 803),
        ("slow-consumer-near-deletion", "Unconsumed messages are at risk of deletion.", 813),
        ("disk-hung", "Unavailable: producers cannot send.", 801),
        ("proxy-down", "Degraded: producers may be affected.", 815),
    ] {
        let (status, report) = (assess(&recorded(name)), report(&recorded(name)));
        assert_eq!(status.health, Health::Problem, "{name}");
        assert!(report.lines().next().unwrap().ends_with(verdict), "{name}:\n{report}");
        assert_eq!(status.findings.iter().next().unwrap().code.number, number, "{name}:\n{report}");
    }
}

#[test]
fn the_manual_shows_real_output() {
    for page in ["docs/status.md", "docs/zh/status.md"] {
        let text = read(page);
        let examples: Vec<&str> = text.split("<!-- status: ").skip(1).collect();
        assert_eq!(examples.len(), 2, "{page}");
        for example in examples {
            let (name, rest) = example.split_once(" -->\n```text\n").unwrap();
            assert_eq!(rest.split_once("```").unwrap().0, report(&with_equal_queues(&recorded(name))), "{page}");
        }
    }
}
