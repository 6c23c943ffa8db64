//! A config value that RocketMQ cannot parse. RocketMQ silently keeps the default, or reads the value as `false`.
//!
//! Sources:
//! - RocketMQ 4.9.3, `common/.../MixAll.java`, line 351: an exception while a value is set is swallowed.
//! - RocketMQ 5.5.0, `common/.../UtilAll.java`, `isItTimeToDo`: a non-numeric hour aborts every cleanup run.
//! - apache/rocketmq#1609, a port with a trailing space.
//! - apache/rocketmq#10708, a `fileReservedTime` that stayed at 72.

use super::{ModelCheck, Rule};
use crate::cluster::Fact;
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, Severity, msg};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{Key, ValueProblem, check_value};

pub(crate) const CODE: Code = Code { number: 303, name: "broker-value-type" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

/// Checks the value of each known config key, for the brokers whose config and list of valid keys are both known.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        let (Ok(keys), Ok(config)) = (&brokers.keys, &brokers.config) else { continue };
        for entry in config {
            if let Some(key) = keys.table.broker_key(&entry.key)
                && let Some(finding) = check_config_value(&key, &entry.value, Some(keys.table.version()))
            {
                diagnostics.push(finding);
            }
        }
    }
}

/// Reports a config value that RocketMQ misparses. If the version is unknown, reports only values that every version
/// misparses.
///
/// The `unknown-broker-key` rule also calls this function. It passes known keys from config files that are not part of
/// the cluster model.
pub(super) fn check_config_value(key: &Key, value: &Fact<String>, version: Option<Version>) -> Option<Diagnostic> {
    let is_trimmed = key.is_string_or_enum() && version.is_none_or(Version::trims_text_values);
    let problem = check_value(key, if is_trimmed { value.trim() } else { value }).err()?;
    let (severity, message) = match problem {
        ValueProblem::BoolCase(flag) => {
            (Severity::Warning, msg!("the value of `{}` is not in lower case: expected `{}`", key.name, flag))
        }
        _ => (Severity::Error, msg!("`{}` has an invalid value: {}", key.name, describe_expected_value(problem))),
    };
    Some(value.finding(severity, CODE, message).note(describe_consequence(problem)).help(help_for_problem(problem)))
}

/// Returns an "expected ..." phrase that describes what a valid value looks like.
pub(crate) fn describe_expected_value(problem: ValueProblem) -> Message {
    match problem {
        ValueProblem::OuterBlanks => "expected no leading or trailing whitespace".into(),
        ValueProblem::ControlCharacter(ch) => {
            msg!("expected one line of text, found the character {}", format!("{ch:?}"))
        }
        ValueProblem::NotBool => "expected `true` or `false`".into(),
        ValueProblem::BoolCase(value) => msg!("expected `{}` in lower case", value),
        ValueProblem::NotInt => msg!("expected an integer from {} to {}", i32::MIN, i32::MAX),
        ValueProblem::NotLong => msg!("expected an integer from {} to {}", i64::MIN, i64::MAX),
        ValueProblem::NotDouble => "expected a decimal number".into(),
        ValueProblem::NotOneOf(choices) => {
            let quoted: Vec<String> = choices.names().map(|choice| format!("`{choice}`")).collect();
            msg!("expected one of {}", quoted.join(", "))
        }
        ValueProblem::NotHours => "expected hours from 0 to 23, separated by `;`".into(),
        // A retention time of zero or less.
        ValueProblem::KeepsNothing => "expected a positive integer".into(),
    }
}

fn describe_consequence(problem: ValueProblem) -> &'static str {
    match problem {
        ValueProblem::BoolCase(_) => "RocketMQ accepts this value, but tools display it in lower case",
        ValueProblem::NotBool => "RocketMQ silently reads this value as `false`",
        ValueProblem::ControlCharacter(_) => "config files have one key and value per line",
        ValueProblem::OuterBlanks => "RocketMQ silently treats the whitespace as part of the value",
        ValueProblem::NotInt | ValueProblem::NotLong | ValueProblem::NotDouble | ValueProblem::NotOneOf(_) => {
            "RocketMQ silently uses the default instead"
        }
        ValueProblem::NotHours => "RocketMQ would keep expired messages until the disk is full",
        ValueProblem::KeepsNothing => "RocketMQ would delete all but the newest messages, consumed or not",
    }
}

fn help_for_problem(problem: ValueProblem) -> &'static str {
    match problem {
        ValueProblem::BoolCase(_) | ValueProblem::NotBool => "use `true` or `false`",
        ValueProblem::ControlCharacter(_) => "put the value on one line",
        ValueProblem::OuterBlanks => "remove the whitespace",
        ValueProblem::NotInt | ValueProblem::NotLong | ValueProblem::NotDouble => {
            "use a plain number, without a unit or comment"
        }
        ValueProblem::NotOneOf(_) => "use one of the listed values",
        ValueProblem::NotHours => "use a value such as `04`, or `04;16` for twice a day",
        ValueProblem::KeepsNothing => "set the retention in hours, such as `72`",
    }
}
