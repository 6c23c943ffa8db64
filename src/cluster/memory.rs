//! Memory requirements of JVMs.

use super::{Fact, Jvm, Resources};
use crate::k8s::size::MIB;

/// Returns the memory limit in bytes, if there is one.
pub(crate) fn memory_limit(resources: &Resources) -> Option<Fact<u64>> {
    resources.limits.get("memory").map(|limit| limit.with(limit.units()))
}

/// The minimum memory, in bytes, that a JVM uses in addition to heap and direct memory.
///
/// Measured on a name server with a fully touched 128 MiB heap, the serial collector and Java 17: 67 MiB on RocketMQ
/// 4.9.7, 93 MiB on 5.5.0.
pub(crate) const MIN_JVM_OVERHEAD_BYTES: u64 = 64 << 20;

/// Returns the bytes that a JVM certainly uses once heap and direct memory are full.
pub(crate) fn minimum_usage(jvm: &Jvm) -> u64 {
    heap_and_direct_bytes(jvm).saturating_add(MIN_JVM_OVERHEAD_BYTES)
}

/// Returns the bytes that a JVM needs: heap and direct memory, plus an overhead. The overhead is 20 %, but at least 64
/// MiB.
pub(crate) fn expected_usage(jvm: &Jvm) -> u64 {
    let memory = heap_and_direct_bytes(jvm);
    memory.saturating_add((memory / 5).max(MIN_JVM_OVERHEAD_BYTES))
}

/// The least overhead that a default request covers. It exceeds the measurements of [`MIN_JVM_OVERHEAD_BYTES`].
const REQUESTED_OVERHEAD_BYTES: u64 = 128 << 20;

/// Returns the bytes to request for a JVM if the values set no request. A request must not exceed the limit.
pub(super) fn default_request(jvm: &Jvm, resources: &Resources) -> u64 {
    let needed = expected_usage(jvm).max(heap_and_direct_bytes(jvm).saturating_add(REQUESTED_OVERHEAD_BYTES));
    let whole_mebibytes = needed.div_ceil(MIB).saturating_mul(MIB);
    memory_limit(resources).map_or(whole_mebibytes, |limit| whole_mebibytes.min(limit.value))
}

fn heap_and_direct_bytes(jvm: &Jvm) -> u64 {
    jvm.heap.saturating_add(jvm.direct.as_ref().map_or(0, |direct| direct.value))
}
