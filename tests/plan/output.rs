//! The formats of a plan, and the command's exit codes.

use rmq::i18n::Language;
use rmq::output;

use crate::{assess, plan_text};

#[test]
fn markdown_marks_an_unassessed_change_with_a_question_mark() {
    let patch = "{target: {kind: Service, component: console}, merge: {spec: {trafficDistribution: PreferClose}}}";
    let result = assess("{}", &format!("patches: [{patch}]"));
    let expected = "❓ **1 change is not assessed: its effect is unknown.**\n\n- Not assessed:\n  ```text\n  \
                    Service rocketmq-console\n    + trafficDistribution\n  ```\n";
    assert_eq!(output::plan::markdown(&result, Language::English), expected);
}

#[test]
fn free_form_values_that_may_hold_secrets_are_never_printed() {
    let values = |secret: &str| {
        format!(
            "broker: {{configUnchecked: {{audit: {secret}}}, extraEnv: [{{name: A, value: {secret}}}], podAnnotations: {{b: {secret}}}, jvm: {{options: [-Dc={secret}]}}}}"
        )
    };
    let result = assess(&values("hunter2"), &values("correct-horse"));
    for text in [plan_text(&result), output::plan::markdown(&result, Language::English), output::plan::json(&result)] {
        assert!(["audit", "env[A]", "annotations.b", "args[-Dc]"].iter().all(|name| text.contains(name)), "{text}");
        assert!(!text.contains("hunter2") && !text.contains("horse"), "{text}");
    }
}

#[test]
#[cfg(feature = "cli")]
fn fail_on_unknown_fails_only_for_changes_that_are_not_assessed() {
    let directory = env!("CARGO_TARGET_TMPDIR");
    let exit_code = |values: &str, flags: &[&str]| {
        let new = format!("{directory}/plan-new.yaml");
        std::fs::write(&new, values).unwrap();
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_rmq"));
        command.args(["plan", "examples/minimal.yaml", &new]).args(flags).output().unwrap().status.code()
    };
    let (unassessed, restart_only) = ("broker: {extraEnv: [{name: A, value: b}]}", "timezone: Asia/Shanghai");
    assert_eq!(exit_code(unassessed, &["--fail-on", "outage"]), Some(0));
    assert_eq!(exit_code(unassessed, &["--fail-on-unknown"]), Some(1));
    assert_eq!(exit_code(restart_only, &["--fail-on", "outage", "--fail-on-unknown"]), Some(0));
    assert_eq!(exit_code(restart_only, &["--fail-on", "restart"]), Some(1));
    // The restart that `restart_only` causes reaches the first group of levels, but not the second.
    for (levels, expected) in [("minor orphaned", 1), ("outage rejected unreadable", 0)] {
        for level in levels.split(' ') {
            assert_eq!(exit_code(restart_only, &["--fail-on", level]), Some(expected), "{level}");
        }
    }
}
