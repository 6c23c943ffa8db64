//! Numbers as Go's `strconv` and `encoding/json` read and print them.

use super::Value;

/// Parses a number as Kubernetes does. Returns `None` if the text is not a number.
///
/// Underscores are ignored and a leading zero means octal. Invalid octal, such as `089`, may still parse as a float.
pub(super) fn parse(text: &str) -> Option<Value> {
    let digits = text.replace('_', "");
    parse_int(&digits).or_else(|| parse_float(&digits).map(Value::Float)).or_else(|| parse_signed_binary(&digits))
}

/// Converts an integral float to an integer as Kubernetes does, through its JSON representation.
pub(super) fn float_to_int(float: f64) -> Option<i64> {
    format_json_float(float).parse().ok()
}

/// Parses a float. Rust's grammar matches that of Kubernetes except for `inf` and `nan`. Overflow yields `None`.
fn parse_float(text: &str) -> Option<f64> {
    text.parse().ok().filter(|float: &f64| float.is_finite())
}

/// Parses a number that starts with a dot. In such a number, `_` is allowed only between two digits.
pub(super) fn parse_leading_dot(text: &str) -> Option<f64> {
    let bytes = text.as_bytes();
    let has_digit = |index: usize| bytes.get(index).is_some_and(u8::is_ascii_digit);
    for (underscore, _) in text.match_indices('_') {
        let is_between_digits = has_digit(underscore.saturating_sub(1)) && has_digit(underscore + 1);
        if !is_between_digits {
            return None;
        }
    }
    parse_float(&text.replace('_', ""))
}

/// Parses an integer with an optional sign. As in Go, a number above `i64::MAX` is an integer only if it has no sign.
fn parse_int(text: &str) -> Option<Value> {
    if let Some(digits) = text.strip_prefix('-') {
        let magnitude = parse_unsigned(digits)?;
        return 0i64.checked_sub_unsigned(magnitude).map(Value::Int);
    }
    let magnitude = parse_unsigned(text.strip_prefix('+').unwrap_or(text))?;
    match i64::try_from(magnitude) {
        Ok(int) => Some(Value::Int(int)),
        Err(_) if text.starts_with('+') => None,
        Err(_) => Some(Value::Uint(magnitude)),
    }
}

/// Parses an unsigned integer. `0x` means hexadecimal, `0b` binary, and `0o` or a leading `0` octal.
fn parse_unsigned(text: &str) -> Option<u64> {
    let (radix, digits) = match text.as_bytes() {
        [b'0', b'x' | b'X', _, ..] => (16, text.get(2..)?),
        [b'0', b'b' | b'B', _, ..] => (2, text.get(2..)?),
        [b'0', b'o' | b'O', _, ..] => (8, text.get(2..)?),
        [b'0', _, ..] => (8, text.get(1..)?),
        _ => (10, text),
    };
    // `from_str_radix` would accept a `+` after the prefix.
    let is_alphanumeric = digits.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if !is_alphanumeric {
        return None;
    }
    u64::from_str_radix(digits, radix).ok()
}

/// Parses `0b-101`, which Go reads as -5 because it allows a sign after `0b`.
fn parse_signed_binary(text: &str) -> Option<Value> {
    i64::from_str_radix(text.strip_prefix("0b")?, 2).ok().map(Value::Int)
}

/// Formats a float as `encoding/json` does: in decimal notation from 1e-6 to 1e21, otherwise with an exponent.
pub(super) fn format_json_float(float: f64) -> String {
    let magnitude = float.abs();
    if magnitude != 0.0 && !(1e-6..1e21).contains(&magnitude) {
        let min_exponent_digits = 1;
        return format_go_exponent(&format!("{float:e}"), min_exponent_digits);
    }
    float.to_string()
}

/// Formats a float that is a mapping key, as Go's `strconv.FormatFloat(float, 'g', -1, 32)` does.
#[expect(clippy::cast_possible_truncation, reason = "Go prints keys with the precision of 32 bits")]
pub(super) fn format_float_key(float: f64) -> String {
    let single = float as f32;
    if single.is_nan() {
        return ".nan".to_owned();
    }
    if single.is_infinite() {
        let infinity = if single > 0.0 { ".inf" } else { "-.inf" };
        return infinity.to_owned();
    }
    let scientific = format!("{single:e}");
    let exponent: i32 = scientific.split_once('e').and_then(|(_, digits)| digits.parse().ok()).unwrap_or(0);
    // Go uses an exponent of at least two digits for numbers below 1e-4, and from 1e6 on.
    if (-4..6).contains(&exponent) { single.to_string() } else { format_go_exponent(&scientific, 2) }
}

/// Formats the exponent of a number such as `1e21` as Go does: with a sign and at least `width` digits.
fn format_go_exponent(scientific: &str, width: usize) -> String {
    let (mantissa, exponent) = scientific.split_once('e').unwrap_or((scientific, "0"));
    let (sign, digits) = exponent.strip_prefix('-').map_or(('+', exponent), |digits| ('-', digits));
    format!("{mantissa}e{sign}{digits:0>width$}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn float_formatting_matches_go() {
        for (float, want) in [
            (1.5, "1.5"),
            (1e20, "100000000000000000000"),
            (1e21, "1e+21"),
            (1.25e-7, "1.25e-7"),
            (0.000_001, "0.000001"),
            (-1e300, "-1e+300"),
        ] {
            assert_eq!(format_json_float(float), want);
        }
    }

    #[test]
    fn number_parsing_matches_go() {
        for (text, want) in [
            ("0_7", Some(Value::Int(7))),
            // The sign may follow the binary prefix.
            ("0b-101", Some(Value::Int(-5))),
            // An unsigned integer cannot have a `+`, so this is parsed as a float.
            ("+18446744073709551615", Some(Value::Float(18_446_744_073_709_551_615.0))),
            ("18446744073709551615", Some(Value::Uint(u64::MAX))),
            ("-9223372036854775808", Some(Value::Int(i64::MIN))),
            ("-", None),
            ("0x", None),
            ("1e309", None),
        ] {
            assert_eq!(parse(text), want, "{text}");
        }
    }
}
