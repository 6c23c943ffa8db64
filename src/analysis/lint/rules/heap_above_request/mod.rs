//! A JVM heap that exceeds its container's memory request.
//!
//! Sources:
//! - Kubernetes documentation, "Node-pressure Eviction".

use super::{ModelCheck, Rule};
use crate::analysis::lint::shared::memory::expected_usage;
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::k8s::size::format_size;

pub(crate) const CODE: Code = Code { number: 341, name: "heap-above-request" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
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
                .note("the Pod may be scheduled on a node without enough memory, and is then evicted first")
                .help(msg!("set `{}: {}` or more", request.field, format_size(expected_usage(jvm)))),
        );
    }
}
