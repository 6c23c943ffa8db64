//! Names of time zones.

use super::{Format, FormatError};

/// A time zone ID that Java recognizes.
///
/// **Invariant:** `timezones.txt` lists only IDs that the JVM of every RocketMQ image supports. It omits IDs added
/// after 2018, and ambiguous three-letter IDs that Java may resolve to a different zone than the user intends.
pub(crate) const TIMEZONE: Format = Format {
    expected: "a time zone that Java supports",
    help: "use a tz database name, such as `UTC` or `Asia/Shanghai`",
    pattern: Some("^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$"),
    check: check_timezone,
};

fn check_timezone(text: &str) -> Result<(), FormatError> {
    if include_str!("timezones.txt").lines().any(|name| name == text) {
        return Ok(());
    }
    Err(match text {
        "Asia/Beijing" | "Asia/Peking" | "Asia/Shenzhen" | "Asia/Guangzhou" => {
            FormatError::Because("use `Asia/Shanghai`: Java does not recognize this name and falls back to GMT")
        }
        "Europe/Kyiv" => FormatError::Because("use `Europe/Kiev`: Java in older images supports only that spelling"),
        _ if text.len() == 3 && text.bytes().all(|byte| byte.is_ascii_alphabetic()) => FormatError::Because(
            "use a region and city, such as `Asia/Shanghai`: abbreviations are ambiguous, and Java reads `CST` as \
             Chicago",
        ),
        _ => FormatError::Plain,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_zones_known_to_java_are_accepted() {
        for text in ["UTC", "Asia/Shanghai", "America/Argentina/Buenos_Aires", "Etc/GMT+8", "Singapore", "PRC"] {
            assert!(TIMEZONE.accepts(text), "{text}");
        }
        for text in
            ["", "CST", "ROC", "Asia/Beijing", "Asia/Shangai", "asia/shanghai", "Europe/Kyiv", "+08:00", "Asia/"]
        {
            assert!(!TIMEZONE.accepts(text), "{text}");
        }
    }
}
