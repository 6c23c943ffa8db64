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
    let is_between_digits = |(index, _): (usize, &str)| has_digit(index.saturating_sub(1)) && has_digit(index + 1);
    text.match_indices('_').all(is_between_digits).then(|| parse_float(&text.replace('_', "")))?
}

fn parse_int(text: &str) -> Option<Value> {
    let magnitude = parse_unsigned(text.strip_prefix(['-', '+']).unwrap_or(text))?;
    match text.chars().next()? {
        '-' => 0i64.checked_sub_unsigned(magnitude).map(Value::Int),
        '+' => i64::try_from(magnitude).ok().map(Value::Int),
        _ => Some(i64::try_from(magnitude).map_or(Value::Uint(magnitude), Value::Int)),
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
    is_alphanumeric.then(|| u64::from_str_radix(digits, radix).ok())?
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
    let scientific = format!("{single:e}");
    let exponent: i32 = scientific.split_once('e').and_then(|(_, digits)| digits.parse().ok()).unwrap_or(0);
    match () {
        () if single.is_nan() => ".nan".to_owned(),
        () if single.is_infinite() => if single > 0.0 { ".inf" } else { "-.inf" }.to_owned(),
        // Go uses an exponent of at least two digits for numbers below 1e-4, and from 1e6 on.
        () if !(-4..6).contains(&exponent) => format_go_exponent(&scientific, 2),
        () => single.to_string(),
    }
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
            ("0b-101", Some(Value::Int(-5))),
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
