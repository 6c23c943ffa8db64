//! Memory of the Java processes.

use crate::cluster::{Fact, Jvm, Resources};

/// Returns the memory limit in bytes, if there is one.
pub(super) fn limit(resources: &Resources) -> Option<Fact<u64>> {
    resources.limits.get("memory").map(|limit| limit.with(limit.units()))
}

/// What Java takes at the least beside a heap and direct memory that are full.
///
/// A name server with 128 MiB of heap, all of it touched, the serial collector and Java 17: 67 MiB on RocketMQ 4.9.7,
/// 93 MiB on 5.5.0.
const LEAST_OVERHEAD: u64 = 64 << 20;

/// Returns what a process surely takes once heap and direct memory are full, in bytes.
pub(super) fn least(jvm: &Jvm) -> u64 {
    memory(jvm).saturating_add(LEAST_OVERHEAD)
}

/// Returns what a process needs in bytes: heap, direct memory, and for Java itself a fifth of both, at least 64 MiB.
pub(super) fn need(jvm: &Jvm) -> u64 {
    let memory = memory(jvm);
    memory.saturating_add((memory / 5).max(LEAST_OVERHEAD))
}

fn memory(jvm: &Jvm) -> u64 {
    jvm.heap.saturating_add(jvm.direct.as_ref().map_or(0, |direct| direct.value))
}

/// Returns an amount as people write it.
pub(super) fn size(bytes: u64) -> String {
    if bytes > 0 && bytes.is_multiple_of(1 << 30) { format!("{}Gi", bytes >> 30) } else { mebibytes(bytes) }
}

/// Rounds up to whole MiB. Less than one is told in bytes: somebody has forgotten the suffix, and must see that.
pub(super) fn mebibytes(bytes: u64) -> String {
    if bytes < 1 << 20 { format!("{bytes} B") } else { format!("{}Mi", bytes.div_ceil(1 << 20)) }
}
