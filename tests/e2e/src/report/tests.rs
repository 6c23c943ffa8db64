//! Tests of assertions and report formatting.

use anyhow::bail;

use super::measured::{ContainerStop, FaultImpact};
use super::*;

#[test]
fn assertion_names_round_trip() {
    for assertion in Assertion::ALL {
        assert_eq!(assertion.name().parse::<Assertion>().unwrap(), *assertion);
        assert_eq!(serde_json::to_value(assertion).unwrap(), assertion.name());
        let is_kebab = assertion.name().chars().all(|c| c.is_ascii_lowercase() || c == '-');
        assert!(is_kebab, "{assertion}");
    }
    assert!("nothing".parse::<Assertion>().is_err());
}

#[test]
fn added_context_preserves_the_failed_assertion() {
    let lost = Assertion::NothingLost.check(false, || "3 of 5".to_owned());
    let error = lost.context("after the second kill").unwrap_err();
    assert_eq!(AssertionFailure::assertion_of(&error), Some(Assertion::NothingLost));
    let wrapped = Assertion::Gap.label_error::<()>(Err(error)).unwrap_err();
    assert_eq!(AssertionFailure::assertion_of(&wrapped), Some(Assertion::NothingLost));
    assert_eq!(format!("{wrapped:#}"), "after the second kill: nothing-lost: 3 of 5");
}

#[test]
fn a_plain_error_is_attributed_to_the_assertion() {
    let result: Result<()> = Err(anyhow::anyhow!("refused").context("the leader"));
    let error = Assertion::OneMaster.label_error(result).unwrap_err();
    assert_eq!(AssertionFailure::assertion_of(&error), Some(Assertion::OneMaster));
    assert_eq!(error.to_string(), "one-leader: the leader: refused");
}

/// Returns a report of three scenarios: one passes, one fails an assertion, and one fails with a plain error.
fn sample_report() -> Report {
    let mut report = Report::default();
    report.run_and_record("failover", |measured| {
        measured.boot = Some(Seconds(12.345));
        measured.acknowledged = Some(1000);
        measured.lost = Some(0);
        measured.faults.push(FaultImpact { name: "kill -9 of broker-0".to_owned(), gap: Seconds(7.25) });
        measured.record_memory("broker-0", 200);
        measured.record_memory("broker-0", 180);
        Ok(())
    });
    report.run_and_record("stop", |measured| {
        let (container, signal) = ("broker-0/broker".to_owned(), "SIGTERM".to_owned());
        measured.stops.push(ContainerStop {
            container,
            signal,
            exit_code: 137,
            took: Seconds(60.0),
            has_abort_file: Some(true),
        });
        Assertion::CleanStop.check(false, || "it did not end\nby itself".to_owned())
    });
    report.run_and_record("broken", |_| bail!("no such file"));
    for scenario in &mut report.scenarios {
        scenario.took = scenario.took.map(|_| Seconds(90.0));
    }
    report
}

#[test]
fn text_report_has_a_table_and_details() {
    let expected = "\
scenario  outcome              boot  leader  msg/s  acked  read  lost  twice  gap    took
failover  passed             12.3 s       -      -   1000     -     0      -    -  90.0 s
stop      FAILED clean-stop       -       -      -      -     -     -      -    -  90.0 s
broken    FAILED                  -       -      -      -     -     -      -    -  90.0 s

failover
  fault      kill -9 of broker-0: nothing acknowledged for 7.2 s
  memory     broker-0 200 MiB

stop
  failed     clean-stop: it did not end
             by itself
  stop       broker-0/broker: SIGTERM, exit code 137 after 60.0 s, leaves an abort file

broken
  failed     no such file
";
    assert_eq!(sample_report().to_string(), expected);
    assert!(!sample_report().all_passed());
}

#[test]
fn json_report_omits_unmeasured_values() {
    let json = serde_json::to_value(sample_report()).unwrap();
    let scenarios = &json["scenarios"];
    // The first sample scenario passes, the second fails an assertion, and the third fails with a plain error.
    assert_eq!(scenarios[0]["outcome"], "passed");
    assert_eq!(scenarios[0]["measured"]["boot"], 12.345);
    assert_eq!(scenarios[0]["measured"].get("read"), None);
    assert_eq!(scenarios[1]["assertion"], "clean-stop");
    assert_eq!(scenarios[2]["assertion"], serde_json::Value::Null);
}
