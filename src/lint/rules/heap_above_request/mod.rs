//! A JVM heap that exceeds its container's memory request.
//!
//! Sources:
//! - Kubernetes documentation, "Node-pressure Eviction".

use super::{ModelCheck, Rule};
use crate::cluster::memory::{MIN_JVM_OVERHEAD_BYTES, expected_usage};
use crate::cluster::{Cluster, Process, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, msg};
use crate::k8s::size::format_size;
use crate::render::generated_heap_mib;

pub(crate) const CODE: Code = Code { number: 341, name: "heap-above-request" };

const EVICTION_NOTE: &str = "the Pod may be scheduled on a node without enough memory, and is then evicted first";

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "only values have a default request")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    for process in cluster.processes() {
        let (Some(jvm), resources) = (&process.memory.jvm, &process.memory.resources) else { continue };
        let Some(request) = resources.requests.get("memory").filter(|request| request.units() < *jvm.heap) else {
            continue;
        };
        // `heap-above-limit` reports this first, and the suggested request would exceed the limit.
        if resources.limits.get("memory").is_some_and(|limit| limit.units() < expected_usage(jvm)) {
            continue;
        }
        let message = msg!(
            "`{}` is {}, but the container requests only {}",
            jvm.heap.field,
            format_size(*jvm.heap),
            request.value
        );
        let finding =
            if jvm.heap.location.is_some() { jvm.heap.warning(CODE, message) } else { request.warning(CODE, message) };
        diagnostics.push(
            finding
                .note(EVICTION_NOTE)
                .help(msg!("set `{}` or more", Edit::set(&request.field, format_size(expected_usage(jvm))))),
        );
    }
}

/// The stricter check of `rmq lint --production`: the request must cover the heap and the JVM itself, also for
/// RocketMQ Dashboard and the exporter. The findings have a path, but no location.
pub(crate) fn check_for_production(process: &Process) -> Option<Diagnostic> {
    let resources = &process.memory.resources;
    let limit = resources.limits.get("memory").map(|limit| limit.units()).filter(|limit| *limit > 0);
    let (heap, advised) = match &process.memory.jvm {
        Some(jvm) => (*jvm.heap, expected_usage(jvm)),
        None if matches!(process.role, Role::Console | Role::Exporter) => {
            let heap = generated_heap_mib(process)? << 20;
            (heap, limit.unwrap_or(heap + heap / 2))
        }
        None => return None,
    };
    // Without a request, Kubernetes uses the limit.
    let request = resources.requests.get("memory").map(|request| request.units()).or(limit).unwrap_or(0);
    if request >= heap.saturating_add(MIN_JVM_OVERHEAD_BYTES) {
        return None;
    }
    let field = format!("{}.resources.requests.memory", process.role.section());
    let message = msg!("`{}` does not cover a JVM with a heap of {}", field, format_size(heap));
    let advice = msg!(
        "set `{}` or more",
        Edit::set(&field, format_size(advised.max(heap.saturating_add(MIN_JVM_OVERHEAD_BYTES))))
    );
    Some(Diagnostic::error(CODE, message).path(field).note(EVICTION_NOTE).help(advice))
}
