//! Kubernetes quantities: `500m`, `2Gi`, `1e3`.
//!
//! The grammar is that of `k8s.io/apimachinery/pkg/api/resource`: a decimal number with a binary suffix, a decimal
//! suffix or an exponent.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A Kubernetes quantity that keeps its original spelling.
///
/// **Invariant:** the text is a valid, non-negative quantity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Quantity {
    text: String,
    /// The amount in thousandths of a unit, rounded up.
    milli: u128,
}

impl Quantity {
    /// Parses a quantity. Returns `None` if the text is invalid or negative.
    ///
    /// The amount is rounded up to milli-units, as Kubernetes does when it stores a quantity.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let milli = parse_milli(text)?;
        Some(Self { text: text.to_owned(), milli })
    }

    /// Returns the quantity as it was written.
    pub(crate) fn as_str(&self) -> &str {
        &self.text
    }

    /// Returns the amount in whole units (bytes, CPUs), rounded up.
    pub(crate) fn units(&self) -> u64 {
        u64::try_from(self.milli.div_ceil(1000)).unwrap_or(u64::MAX)
    }

    /// Returns the amount in milli-units, rounded up.
    pub(crate) fn milli(&self) -> u64 {
        u64::try_from(self.milli).unwrap_or(u64::MAX)
    }
}

impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl From<Quantity> for String {
    fn from(quantity: Quantity) -> Self {
        quantity.text
    }
}

impl TryFrom<String> for Quantity {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        Self::parse(&text).ok_or("not a quantity")
    }
}

/// Parses a quantity into milli-units, saturating on overflow.
/// Returns `None` if the text is invalid, negative or longer than 64 bytes.
fn parse_milli(text: &str) -> Option<u128> {
    let unsigned = text.strip_prefix('+').unwrap_or(text);
    let number_end = unsigned.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(unsigned.len());
    let (number, suffix) = unsigned.split_at_checked(number_end)?;
    let (integer, fraction) = number.split_once('.').unwrap_or((number, ""));
    let no_digit = integer.is_empty() && fraction.is_empty();
    if no_digit || fraction.contains('.') || text.len() > 64 {
        return None;
    }
    let (binary_factor, exponent) = suffix_scale(suffix)?;
    let digits: u128 = format!("{integer}{fraction}").parse().ok()?;
    let decimals = i32::try_from(fraction.len()).ok()?;
    // Adding 3 to the exponent converts units to milli-units.
    Some(scale_by_ten_power(digits.saturating_mul(binary_factor), exponent - decimals + 3))
}

/// Returns the multiplier of a suffix as (binary factor, power of ten): `Ki` is `(1024, 0)` and `k` is `(1, 3)`.
fn suffix_scale(suffix: &str) -> Option<(u128, i32)> {
    let binary = |power: u32| Some((1_u128 << (10 * power), 0));
    match suffix {
        "Ki" => binary(1),
        "Mi" => binary(2),
        "Gi" => binary(3),
        "Ti" => binary(4),
        "Pi" => binary(5),
        "Ei" => binary(6),
        _ => decimal_suffix_exponent(suffix).map(|exponent| (1, exponent)),
    }
}

/// Returns the power of ten of an SI suffix such as `k`, or of an exponent such as `e3`. Returns `None` for any other
/// suffix, and for an exponent with a magnitude above 99.
fn decimal_suffix_exponent(suffix: &str) -> Option<i32> {
    const SUFFIXES: [(&str, i32); 10] =
        [("n", -9), ("u", -6), ("m", -3), ("", 0), ("k", 3), ("M", 6), ("G", 9), ("T", 12), ("P", 15), ("E", 18)];
    if let Some((_, power)) = SUFFIXES.iter().find(|(name, _)| *name == suffix) {
        return Some(*power);
    }
    let exponent = suffix.strip_prefix(['e', 'E'])?;
    let power: i32 = exponent.parse().ok()?;
    (-99..=99).contains(&power).then_some(power)
}

/// Multiplies `digits` by ten to the `power`, rounding up and saturating on overflow.
fn scale_by_ten_power(digits: u128, power: i32) -> u128 {
    match 10_u128.checked_pow(power.unsigned_abs()) {
        Some(factor) if power >= 0 => digits.saturating_mul(factor),
        Some(factor) => digits.div_ceil(factor),
        // The factor itself overflows: a non-zero product saturates, and a non-zero quotient rounds up to 1.
        None if power >= 0 && digits > 0 => u128::MAX,
        None => u128::from(digits > 0),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantities_parse_to_milli_units() {
        for (text, want) in [
            ("500m", Some(500)),
            ("2Gi", Some(2_147_483_648_000)),
            ("1.5Gi", Some(1_610_612_736_000)),
            ("1", Some(1000)),
            ("+1", Some(1000)),
            ("0", Some(0)),
            ("0.1", Some(100)),
            (".5", Some(500)),
            ("5.", Some(5000)),
            ("1k", Some(1_000_000)),
            ("1e3", Some(1_000_000)),
            ("1E3", Some(1_000_000)),
            ("1e-1", Some(100)),
            ("1E", Some(1_000_000_000_000_000_000_000)),
            ("1n", Some(1)),
            ("0.0001", Some(1)),
            ("100u", Some(1)),
            ("", None),
            ("Gi", None),
            (".", None),
            ("1.2.3", None),
            ("-1", None),
            ("1 Gi", None),
            ("1gi", None),
            ("1GB", None),
            ("1K", None),
            ("1KI", None),
            ("1e", None),
            ("1e1e1", None),
            ("０", None),
        ] {
            assert_eq!(parse_milli(text), want, "{text}");
        }
    }

    #[test]
    fn extreme_values_saturate() {
        assert_eq!(Quantity::parse("9e99").map(|q| q.units()), Some(u64::MAX));
        assert_eq!(Quantity::parse("1e-99").map(|q| q.milli()), Some(1));
    }
}
