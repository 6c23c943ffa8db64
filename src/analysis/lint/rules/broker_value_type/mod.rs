//! A config value that RocketMQ cannot parse: it silently keeps the default, or reads `false`.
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

pub(super) const RULE: Rule =
    Rule { code: CODE, model: Some(ModelCheck::Model(check_model)), manifests: &[], suppresses: &[] };

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let known =
        model.brokers.iter().filter_map(|brokers| Some((brokers.keys.as_ref().ok()?, brokers.config.as_ref().ok()?)));
    for (keys, entry) in known.flat_map(|(keys, config)| config.iter().map(move |entry| (keys, entry))) {
        let finding = keys
            .table
            .broker_key(&entry.key)
            .and_then(|key| check_config_value(&key, &entry.value, Some(keys.table.version())));
        diagnostics.extend(finding.into_iter().collect());
    }
}

/// Reports a config value that RocketMQ misparses. If the version is unknown, reports only values that every version
/// misparses.
///
/// The `unknown-broker-key` rule also calls this, for known keys in config files that the cluster model does not cover.
pub(super) fn check_config_value(key: &Key, value: &Fact<String>, version: Option<Version>) -> Option<Diagnostic> {
    let is_trimmed = key.is_string_or_enum() && version.is_none_or(Version::trims_text_values);
    let problem = check_value(key, if is_trimmed { value.trim() } else { value }).err()?;
    let severity = if matches!(problem, ValueProblem::BoolCase(_)) { Severity::Warning } else { Severity::Error };
    let message = msg!("`{}` is not read as it is written: {}", key.name, describe_expected_value(problem));
    Some(value.finding(severity, CODE, message).note(describe_consequence(problem)).help(help_for_problem(problem)))
}

/// Returns an "expected ..." phrase that describes what a valid value looks like.
pub(crate) fn describe_expected_value(problem: ValueProblem) -> Message {
    match problem {
        ValueProblem::OuterBlanks => "expected no blank at either end".into(),
        ValueProblem::ControlCharacter(ch) => {
            msg!("expected one line of text, found the character {}", format!("{ch:?}"))
        }
        ValueProblem::NotBool => "expected `true` or `false`".into(),
        ValueProblem::BoolCase(value) => msg!("expected `{}` in lower case", value),
        ValueProblem::NotInt => msg!("expected a whole number from {} to {}", i32::MIN, i32::MAX),
        ValueProblem::NotLong => msg!("expected a whole number from {} to {}", i64::MIN, i64::MAX),
        ValueProblem::NotDouble => "expected a decimal number".into(),
        ValueProblem::NotOneOf(choices) => {
            let quoted: Vec<String> = choices.names().map(|choice| format!("`{choice}`")).collect();
            msg!("expected one of {}", quoted.join(", "))
        }
        ValueProblem::NotHours => "expected hours from 0 to 23, with `;` between them".into(),
        ValueProblem::KeepsNothing => "expected a whole number from 1".into(),
    }
}

fn describe_consequence(problem: ValueProblem) -> &'static str {
    match problem {
        ValueProblem::BoolCase(_) => "RocketMQ reads it, but every tool shows it in lower case",
        ValueProblem::NotBool => "RocketMQ reads it as `false`, without a word in its log",
        ValueProblem::ControlCharacter(_) => "a config file has one key and value in each line",
        ValueProblem::OuterBlanks => "RocketMQ takes the blanks for a part of the value, without a word in its log",
        ValueProblem::NotInt | ValueProblem::NotLong | ValueProblem::NotDouble | ValueProblem::NotOneOf(_) => {
            "RocketMQ keeps the default, without a word in its log"
        }
        ValueProblem::NotHours => "RocketMQ then keeps old messages until the disk is full",
        ValueProblem::KeepsNothing => "RocketMQ then deletes all messages but the newest, read or not",
    }
}

fn help_for_problem(problem: ValueProblem) -> &'static str {
    match problem {
        ValueProblem::BoolCase(_) | ValueProblem::NotBool => "write `true` or `false`",
        ValueProblem::ControlCharacter(_) => "write it in one line",
        ValueProblem::OuterBlanks => "take the blanks out",
        ValueProblem::NotInt | ValueProblem::NotLong | ValueProblem::NotDouble => {
            "write the number alone, without a unit or a comment"
        }
        ValueProblem::NotOneOf(_) => "write one of these words",
        ValueProblem::NotHours => "write for example `04`, or `04;16` for twice a day",
        ValueProblem::KeepsNothing => "write for how many hours messages are kept, such as `72`",
    }
}
