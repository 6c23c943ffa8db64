//! Checks that RocketMQ will parse a config value as intended.

use std::fmt;

use super::entry::{Choices, Key, KeyType};

/// The reason why RocketMQ would misread a config value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ValueProblem {
    /// Leading or trailing whitespace. RocketMQ keeps it, so numbers and enum values fail to parse.
    OuterBlanks,
    /// A line break or another control character.
    ControlCharacter(char),
    /// Not a boolean: RocketMQ reads it as `false`.
    NotBool,
    /// A boolean that is not lower case: RocketMQ accepts it, but reports it in lower case.
    BoolCase(bool),
    /// Not a Java `int`: RocketMQ keeps the default.
    NotInt,
    /// Not a Java `long`: RocketMQ keeps the default.
    NotLong,
    /// Not a decimal number: RocketMQ keeps the default.
    NotDouble,
    /// Not a value of the enum: RocketMQ keeps the default.
    NotOneOf(Choices),
    /// Not a valid list of hours for `deleteWhen`: RocketMQ deletes no messages, even when the disk is full.
    NotHours,
    /// The retention, `fileReservedTime`, is zero or negative.
    KeepsNothing,
}

impl fmt::Display for ValueProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OuterBlanks => write!(f, "expected no leading or trailing whitespace"),
            Self::ControlCharacter(ch) => write!(f, "expected one line of text, found the character {ch:?}"),
            Self::NotBool => write!(f, "expected `true` or `false`"),
            Self::BoolCase(value) => write!(f, "expected `{value}` in lower case"),
            Self::NotInt => write!(f, "expected an integer from {} to {}", i32::MIN, i32::MAX),
            Self::NotLong => write!(f, "expected an integer from {} to {}", i64::MIN, i64::MAX),
            Self::NotDouble => write!(f, "expected a decimal number"),
            Self::NotOneOf(choices) => {
                let names: Vec<String> = choices.names().map(|name| format!("`{name}`")).collect();
                write!(f, "expected one of {}", names.join(", "))
            }
            Self::NotHours => write!(f, "expected hours from 0 to 23, separated by `;`"),
            Self::KeepsNothing => write!(f, "expected a positive integer"),
        }
    }
}

/// Checks that RocketMQ parses a value as intended. RocketMQ's parser, `MixAll.properties2Object`, never reports errors
/// (4.9.3 `common/.../MixAll.java:317`).
///
/// Surrounding whitespace is rejected for every type: 4.9.3 to 5.1.4 keep it, and later versions trim only strings.
///
/// # Errors
///
/// Returns the first reason why RocketMQ would misread the value.
pub(crate) fn check_value(key: &Key, text: &str) -> Result<(), ValueProblem> {
    if let Some(ch) = text.chars().find(|character| character.is_control()) {
        return Err(ValueProblem::ControlCharacter(ch));
    }
    if text.trim() != text {
        return Err(ValueProblem::OuterBlanks);
    }
    let require = |is_valid: bool, problem| if is_valid { Ok(()) } else { Err(problem) };
    match key.kind {
        KeyType::String if key.name == "deleteWhen" => require(is_valid_hour_list(text), ValueProblem::NotHours),
        KeyType::String => Ok(()),
        KeyType::Bool => check_bool(text),
        KeyType::Int => match text.parse::<i32>() {
            Ok(hours) if key.name == "fileReservedTime" && hours <= 0 => Err(ValueProblem::KeepsNothing),
            Ok(_) => Ok(()),
            Err(_) => Err(ValueProblem::NotInt),
        },
        KeyType::Long => require(text.parse::<i64>().is_ok(), ValueProblem::NotLong),
        KeyType::Double => require(is_decimal(text), ValueProblem::NotDouble),
        KeyType::Enum(choices) => require(choices.iter().any(|choice| choice == text), ValueProblem::NotOneOf(choices)),
    }
}

fn check_bool(text: &str) -> Result<(), ValueProblem> {
    match text {
        "true" | "false" => Ok(()),
        _ if text.eq_ignore_ascii_case("true") => Err(ValueProblem::BoolCase(true)),
        _ if text.eq_ignore_ascii_case("false") => Err(ValueProblem::BoolCase(false)),
        _ => Err(ValueProblem::NotBool),
    }
}

/// Returns true for a `;`-separated list of hours from 0 to 23, as `UtilAll.isItTimeToDo` expects. An unparsable hour
/// aborts every cleanup run.
fn is_valid_hour_list(text: &str) -> bool {
    text.trim_end_matches(';').split(';').all(|hour| hour.parse::<u8>().is_ok_and(|hour| hour < 24))
}

fn is_decimal(text: &str) -> bool {
    let is_numeric_char = |byte: u8| byte.is_ascii_digit() || matches!(byte, b'+' | b'-' | b'.' | b'e' | b'E');
    text.bytes().all(is_numeric_char) && text.parse::<f64>().is_ok_and(f64::is_finite)
}

#[cfg(test)]
mod tests {
    use super::super::super::Version;
    use super::super::for_version;
    use super::*;

    fn check_broker_value(name: &str, text: &str) -> Result<(), ValueProblem> {
        let table = for_version(Version::new(5, 5, 0)).table().unwrap();
        check_value(&table.broker_key(name).unwrap(), text)
    }

    #[test]
    fn values_that_java_parses_are_accepted() {
        for (name, text) in [
            ("listenPort", "10911"),
            ("listenPort", "+10911"),
            ("listenPort", "-1"),
            ("fileReservedTime", "72"),
            ("autoCreateTopicEnable", "false"),
            ("flushDiskType", "ASYNC_FLUSH"),
            ("metricsExporterType", "PROM"),
            ("metricsExporterType", "2"),
            ("brokerName", ""),
            ("deleteWhen", "04"),
            ("deleteWhen", "4;16;"),
            ("maxErrorRateOfBloomFilter", "20"),
        ] {
            assert_eq!(check_broker_value(name, text), Ok(()), "{name}={text}");
        }
    }

    #[test]
    fn values_that_rocketmq_misreads_are_rejected() {
        for (name, text, want) in [
            ("listenPort", "10911 ", ValueProblem::OuterBlanks),
            ("listenPort", "2147483648", ValueProblem::NotInt),
            ("listenPort", "", ValueProblem::NotInt),
            ("listenPort", "10_911", ValueProblem::NotInt),
            ("brokerId", "1L", ValueProblem::NotLong),
            ("autoCreateTopicEnable", "flase", ValueProblem::NotBool),
            ("autoCreateTopicEnable", "yes", ValueProblem::NotBool),
            ("autoCreateTopicEnable", "True", ValueProblem::BoolCase(true)),
            ("brokerName", "a\nb", ValueProblem::ControlCharacter('\n')),
            ("brokerName", " a", ValueProblem::OuterBlanks),
            ("deleteWhen", "4am", ValueProblem::NotHours),
            ("deleteWhen", "04; 16", ValueProblem::NotHours),
            ("deleteWhen", "25", ValueProblem::NotHours),
            ("fileReservedTime", "0", ValueProblem::KeepsNothing),
        ] {
            assert_eq!(check_broker_value(name, text), Err(want), "{name}={text}");
        }
        let problem = check_broker_value("flushDiskType", "async_flush").unwrap_err().to_string();
        assert_eq!(problem, "expected one of `SYNC_FLUSH`, `ASYNC_FLUSH`");
    }

    #[test]
    fn numeric_enum_aliases_are_not_suggested() {
        let problem = check_broker_value("metricsExporterType", "PROMETHEUS").unwrap_err().to_string();
        assert_eq!(problem, "expected one of `DISABLE`, `OTLP_GRPC`, `PROM`, `LOG`");
    }
}
