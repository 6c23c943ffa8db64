//! Classifies the scalars of an ACL file: whether RocketMQ may convert their type, and whether they are safe to print.

use crate::import::item::{Content, Item};
use crate::yaml;

/// Returns true if some RocketMQ versions may change the text of this scalar when they read it.
///
/// Up to 5.1.0, RocketMQ lets `SnakeYAML` resolve each unquoted scalar by the rules of YAML 1.1. It then converts the
/// result back to a string: `01234567` becomes `342391`. From 5.1.1, RocketMQ keeps the text.
///
/// The number patterns differ between `SnakeYAML` versions, so this function matches the patterns of all versions.
pub(super) fn is_implicitly_typed(item: &Item) -> bool {
    let Content::Plain(text) = &item.content else { return false };
    let digits = text.strip_prefix('-').unwrap_or(text);
    // A canonical integer, `true` and `false` convert back to the same text. `SnakeYAML` reads `y` and `n` as strings.
    let is_canonical_integer = text == "0" || (!digits.starts_with('0') && consists_of(digits, "0123456789"));
    let is_bool_alias =
        text.len() > 1 && yaml::parse_bool(text).is_some() && !matches!(text.as_str(), "true" | "false");
    !is_canonical_integer && (is_bool_alias || is_number(text) || is_date(text))
}

fn consists_of(text: &str, chars: &str) -> bool {
    !text.is_empty() && text.chars().all(|ch| chars.contains(ch))
}

/// Returns true if YAML 1.1 may read the text as a number: hexadecimal, binary, octal, decimal, base 60 or float.
fn is_number(text: &str) -> bool {
    let text = text.strip_prefix(['-', '+']).unwrap_or(text);
    if let Some(digits) = text.strip_prefix("0x") {
        return consists_of(digits, "0123456789abcdefABCDEF_");
    }
    if let Some(digits) = text.strip_prefix("0b") {
        return consists_of(digits, "01_");
    }
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    consists_of(mantissa, "0123456789_:.")
        && mantissa.matches('.').count() <= 1
        && consists_of(exponent.strip_prefix(['-', '+']).unwrap_or(exponent), "0123456789")
}

/// Returns true if the text starts like a YAML 1.1 timestamp, such as `2024-1-31`.
fn is_date(text: &str) -> bool {
    let date = text.split(['T', 't', ' ']).next().unwrap_or_default();
    let lengths: Vec<usize> = date.split('-').map(str::len).collect();
    consists_of(date, "0123456789-") && matches!(lengths[..], [4, 1 | 2, 1 | 2])
}

/// Returns the item's text for a warning if it is an IP allowlist pattern.
/// Otherwise returns only the item's location, because the text may be a password.
pub(super) fn ip_pattern_or_location(item: &Item) -> String {
    let is_pattern = |text: &&str| {
        let is_ipv4 = consists_of(text, "0123456789.*,-{}/ ") && text.matches('.').count() >= 3;
        let is_ipv6 = consists_of(text, "0123456789abcdefABCDEF:*,-{}/ ") && text.matches(':').count() >= 2;
        *text == "*" || is_ipv4 || is_ipv6
    };
    item.text().filter(is_pattern).map_or_else(|| item.location.to_string(), str::to_owned)
}
