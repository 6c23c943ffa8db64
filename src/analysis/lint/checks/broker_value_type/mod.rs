//! A value that RocketMQ cannot parse: it keeps the default, or reads `false`, in silence.
//!
//! Sources:
//! - RocketMQ 4.9.3, `common/.../MixAll.java`, line 351: an exception while a value is set is swallowed.
//! - RocketMQ 5.5.0, `common/.../UtilAll.java`, `isItTimeToDo`: an hour that is no number ends every cleaning run.
//! - apache/rocketmq#1609, a port with a trailing blank.
//! - apache/rocketmq#10708, a `fileReservedTime` that stayed at 72.

use super::Check;
use crate::cluster::Fact;
use crate::cluster::model::Model;
use crate::diagnostic::{Diagnostic, Diagnostics, Sentence, Severity, say};
use crate::rocketmq::Version;
use crate::rocketmq::keys::{Key, ValueProblem, check_value};

pub(super) const CHECK: Check = Check::of_model(303, "broker-value-type", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    let known =
        model.brokers.iter().filter_map(|brokers| Some((brokers.keys.as_ref().ok()?, brokers.config.as_ref().ok()?)));
    for (keys, entry) in known.flat_map(|(keys, config)| config.iter().map(move |entry| (keys, entry))) {
        let misread =
            keys.table.broker_key(&entry.key).and_then(|key| misread(&key, &entry.value, Some(keys.table.version())));
        diagnostics.extend(misread.into_iter().collect());
    }
}

/// Returns what is wrong with the value of a key, if RocketMQ does not read it as it is written; of an unknown version,
/// only what none of them reads.
pub(crate) fn misread(key: &Key, value: &Fact<String>, version: Option<Version>) -> Option<Diagnostic> {
    let is_trimmed = key.is_text() && version.is_none_or(Version::trims_text_values);
    let problem = check_value(key, if is_trimmed { value.trim() } else { value }).err()?;
    let severity = if matches!(problem, ValueProblem::BoolCase(_)) { Severity::Warning } else { Severity::Error };
    let message = say!("`{}` is not read as it is written: {}", key.name, expected(problem));
    Some(value.finding(severity, CHECK.code, message).note(consequence(problem)).help(remedy(problem)))
}

/// Returns what a value should have been, as a clause.
pub(crate) fn expected(problem: ValueProblem) -> Sentence {
    match problem {
        ValueProblem::OuterBlanks => "expected no blank at either end".into(),
        ValueProblem::ControlCharacter(found) => {
            say!("expected one line of text, found the character {}", format!("{found:?}"))
        }
        ValueProblem::NotBool => "expected `true` or `false`".into(),
        ValueProblem::BoolCase(value) => say!("expected `{}` in lower case", value),
        ValueProblem::NotInt => say!("expected a whole number from {} to {}", i32::MIN, i32::MAX),
        ValueProblem::NotLong => say!("expected a whole number from {} to {}", i64::MIN, i64::MAX),
        ValueProblem::NotDouble => "expected a decimal number".into(),
        ValueProblem::NotOneOf(choices) => {
            let words: Vec<String> = choices.words().map(|word| format!("`{word}`")).collect();
            say!("expected one of {}", words.join(", "))
        }
        ValueProblem::NotHours => "expected hours from 0 to 23, with `;` between them".into(),
        ValueProblem::KeepsNothing => "expected a whole number from 1".into(),
    }
}

fn consequence(problem: ValueProblem) -> &'static str {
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

fn remedy(problem: ValueProblem) -> &'static str {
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
