//! Formats sizes in bytes, with binary units.

pub(crate) const MIB: u64 = 1 << 20;
pub(crate) const GIB: u64 = 1 << 30;

/// Formats a size as a Kubernetes quantity, without rounding.
pub(crate) fn format_exact(bytes: u64) -> String {
    if bytes >= MIB && bytes.is_multiple_of(MIB) { format_size(bytes) } else { bytes.to_string() }
}

/// Formats bytes in `Gi` if they are a whole number of GiB, and otherwise like [`format_mebibytes`].
pub(crate) fn format_size(bytes: u64) -> String {
    if bytes > 0 && bytes.is_multiple_of(GIB) { format!("{}Gi", bytes / GIB) } else { format_mebibytes(bytes) }
}

/// Formats bytes in `Mi`, rounded up. Less than 1 MiB is shown in bytes, so that the user notices a missing unit.
pub(crate) fn format_mebibytes(bytes: u64) -> String {
    if bytes < MIB { format!("{bytes} B") } else { format!("{}Mi", bytes.div_ceil(MIB)) }
}

/// A size in the largest unit that keeps the number at or above 1, rounded down to one decimal.
pub(crate) struct Scaled {
    pub(crate) whole: u128,
    pub(crate) tenth: u128,
    pub(crate) unit: &'static str,
}

/// Scales a size for display. Returns `None` below 1 KiB.
pub(crate) fn scale(bytes: u64) -> Option<Scaled> {
    let units = [("Pi", 50), ("Ti", 40), ("Gi", 30), ("Mi", 20), ("Ki", 10)];
    let (unit, exponent) = units.into_iter().find(|(_, exponent)| bytes >> exponent > 0)?;
    let tenths = (u128::from(bytes) * 10) >> exponent;
    Some(Scaled { whole: tenths / 10, tenth: tenths % 10, unit })
}
