//! Reads JVM options from a command line or an environment variable.

/// Returns the size in bytes of the last occurrence of a JVM option, such as `-Xmx4g`.
pub(crate) fn java_size(text: &str, option: &str) -> Option<u64> {
    let (_, value) = text.rsplit_once(option)?;
    let digits = value.len() - value.trim_start_matches(|c: char| c.is_ascii_digit()).len();
    let (number, unit) = value.split_at_checked(digits)?;
    let shift = match unit.bytes().next().map(|unit| unit.to_ascii_lowercase()) {
        Some(b'k') => 10,
        Some(b'm') => 20,
        Some(b'g') => 30,
        Some(b't') => 40,
        _ => 0,
    };
    number.parse::<u64>().ok()?.checked_mul(1 << shift)
}

/// Returns the last value of a system property. `prefix` is the end of its name, followed by `=`.
pub(crate) fn property<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    let (_, rest) = text.rsplit_once(prefix)?;
    // The value may be quoted, and the text may be JSON.
    rest.trim_start_matches(['"', '\'', '\\']).split([' ', '"', '\'', '\n', '\\']).next()
}

/// Returns true for an option such as `-XX:+UseG1GC`. The JVM does not start with two of them.
pub(crate) fn selects_collector(option: &str) -> bool {
    option.starts_with("-XX:+Use") && option.ends_with("GC")
}
