//! Decides which scalars a Kubernetes type accepts.
//!
//! The rules follow `sigs.k8s.io/json` and the `UnmarshalJSON` methods of the types.

use crate::yaml::{Value, from_base64};

/// Returns whether a field of this type accepts the value, or `None` if the type is not a scalar.
pub(super) fn type_accepts_value(type_name: &str, value: &Value) -> Option<bool> {
    let is_string = matches!(value, Value::String(_));
    let is_int32 = || as_integer(value).is_some_and(|number| i32::try_from(number).is_ok());
    Some(match type_name {
        "boolean" => matches!(value, Value::Bool(_)),
        "bytes" => matches!(value, Value::String(text) if from_base64(text).is_some()),
        "int32" => is_int32(),
        "int64" => as_integer(value).is_some(),
        "int-or-string" => is_string || is_int32(),
        "quantity" => is_string || matches!(value, Value::Int(_) | Value::Uint(_) | Value::Float(_)),
        "string" => is_string,
        "time" => matches!(value, Value::String(text) if is_rfc3339_time(text)),
        _ => return None,
    })
}

/// Returns the value as an integer. `30.0` and `1e3` count as integers, because Kubernetes converts YAML to JSON before
/// it validates the types.
fn as_integer(value: &Value) -> Option<i64> {
    match value {
        Value::Int(number) => Some(*number),
        // 9.2e18 is just below `i64::MAX`.
        #[expect(clippy::cast_possible_truncation, reason = "the value is an integer within the range of `i64`")]
        Value::Float(number) if number.fract() == 0.0 && number.abs() < 9.2e18 => Some(*number as i64),
        _ => None,
    }
}

/// Returns true for an RFC 3339 timestamp that Go's `time.Parse` accepts.
fn is_rfc3339_time(text: &str) -> bool {
    if !text.is_ascii() {
        return false;
    }
    let Some((date, rest)) = text.split_once('T') else { return false };
    let Some((clock, rest)) = rest.split_at_checked("HH:MM:SS".len()) else { return false };
    let is_clock = parse_two_digit_numbers(clock, ':').is_some_and(|[h, m, s]| h < 24 && m < 60 && s < 60);
    is_date(date) && is_clock && is_utc_offset(strip_fraction(rest))
}

/// Removes leading fractional seconds: a `.` or `,` and at least one digit.
fn strip_fraction(text: &str) -> &str {
    let Some(after_separator) = text.strip_prefix(['.', ',']) else { return text };
    let after_digits = after_separator.trim_start_matches(|ch: char| ch.is_ascii_digit());
    let has_digits = after_digits.len() < after_separator.len();
    if has_digits { after_digits } else { text }
}

/// Returns true for `Z`, `+HH:MM` or `-HH:MM`.
fn is_utc_offset(text: &str) -> bool {
    let Some(offset) = text.strip_prefix(['+', '-']) else { return text == "Z" };
    parse_two_digit_numbers(offset, ':').is_some_and(|[hours, minutes]| hours < 24 && minutes < 60)
}

/// Returns true for a valid calendar date in the form `YYYY-MM-DD`.
fn is_date(text: &str) -> bool {
    let Some((year, rest)) = text.split_at_checked("YYYY".len()) else { return false };
    let Some(year) = parse_digits(year) else { return false };
    let Some(month_and_day) = rest.strip_prefix('-') else { return false };
    let Some([month, day]) = parse_two_digit_numbers::<2>(month_and_day, '-') else { return false };
    let is_leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    let days = match month {
        2 => 28 + u32::from(is_leap),
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    };
    (1..=12).contains(&month) && (1..=days).contains(&day)
}

/// Parses exactly `COUNT` two-digit numbers.
fn parse_two_digit_numbers<const COUNT: usize>(text: &str, separator: char) -> Option<[u32; COUNT]> {
    let parsed: Option<Vec<u32>> =
        text.split(separator).map(|part| if part.len() == 2 { parse_digits(part) } else { None }).collect();
    parsed?.try_into().ok()
}

/// Parses a number that consists only of digits. Unlike `str::parse`, rejects a leading `+`.
fn parse_digits(text: &str) -> Option<u32> {
    if text.bytes().all(|byte| byte.is_ascii_digit()) { text.parse().ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base64_validation_matches_go() {
        for (text, want) in [
            ("", true),
            ("YQ==", true),
            ("YWI=\n", true),
            ("YWJj\nYWJj", true),
            ("YQ", false),
            ("YQ=", false),
            ("=", false),
            ("Y===", false),
            ("Y=Q=", false),
            ("a-b_", false),
            ("pässword", false),
        ] {
            assert_eq!(type_accepts_value("bytes", &text.into()), Some(want), "{text:?}");
        }
    }

    #[test]
    fn timestamps_follow_rfc_3339() {
        for (text, want) in [
            ("2026-01-02T03:04:05Z", true),
            ("2026-01-02T03:04:05.123456+08:00", true),
            ("2026-01-02 03:04:05Z", false),
            ("2026-01-02T03:04:05", false),
            ("2026-01-02T03:04Z", false),
            ("2026-13-02T03:04:05Z", false),
            ("2026-01-02T03:04:05+08:00[Asia/Shanghai]", false),
            ("2026-01-02", false),
            ("2024-02-29T23:59:59-11:30", true),
            ("2026-02-29T00:00:00Z", false),
            ("2000-02-29T00:00:00Z", true),
            ("1900-02-29T00:00:00Z", false),
            ("2026-04-31T00:00:00Z", false),
            ("2026-01-00T00:00:00Z", false),
            ("2026-00-01T00:00:00Z", false),
            ("2026-01-02T24:00:00Z", false),
            ("2026-01-02T23:60:00Z", false),
            ("2026-01-02T23:59:60Z", false),
            ("2026-01-02T03:04:05.Z", false),
            ("2026-01-02T03:04:05.1", false),
            ("2026-01-02T03:04:05+8:00", false),
            ("2026-01-02T03:04:05+08:00:00", false),
            ("2026-01-02T3:04:05Z", false),
            ("2026-01-02T03:04:中Z", false),
            ("+026-01-02T03:04:05Z", false),
            ("", false),
        ] {
            assert_eq!(is_rfc3339_time(text), want, "{text:?}");
        }
    }

    #[test]
    fn integers_may_have_an_exponent_or_a_zero_fraction() {
        for (value, want) in [
            (Value::Float(30.0), Some(30)),
            (Value::Float(1e3), Some(1000)),
            (Value::Float(-2.0), Some(-2)),
            (Value::Float(0.5), None),
            (Value::Float(1e19), None),
            (Value::Uint(u64::MAX), None),
            (Value::from("1"), None),
        ] {
            assert_eq!(as_integer(&value), want, "{value:?}");
        }
    }
}
