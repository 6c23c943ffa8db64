//! A Java process that needs more memory than its container may have: the kernel kills it under load.
//!
//! Sources:
//! - apache/rocketmq-operator#19 and apache/rocketmq-operator#84, brokers that were killed this way.
//! - Kubernetes documentation, "Resource Management for Pods and Containers".

use super::Check;
use super::memory::{least, limit, mebibytes, need};
use crate::cluster::Role;
use crate::cluster::agent::{JVM_OVERHEAD_MIB, MIN_HEAP_MIB};
use crate::cluster::model::{Container, Model};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, say};

pub(super) const CHECK: Check = Check::of_model(306, "heap-above-limit", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    diagnostics.extend(model.containers.iter().filter_map(topics_job).collect());
    for Container { name, memory, .. } in &model.containers {
        let Some(jvm) = &memory.jvm else { continue };
        let Some(limit) = limit(&memory.resources).filter(|limit| limit.value < need(jvm)) else { continue };
        let sum = if jvm.direct.is_some() { "heap, direct memory and" } else { "heap and" };
        // In manifests the location identifies the container, and equal messages are grouped in the report.
        let (severity, message) = if *limit < least(jvm) {
            let named = say!("the Java process of `{}` needs more memory than its limit", name);
            (Severity::Error, model.road.sentence(named, "the JVM needs more memory than the limit of its container"))
        } else {
            let named = say!("the Java process of `{}` can need more memory than its limit", name);
            (
                Severity::Warning,
                model.road.sentence(named, "the JVM can need more memory than the limit of its container"),
            )
        };
        diagnostics.push(
            jvm.heap
                .finding(severity, CHECK.code, message)
                .label(limit.location, say!("the limit is {}", mebibytes(*limit)))
                .note(say!("{} what Java itself takes come to {}, the limit is {}; the kernel kills a container that reaches its limit", sum, mebibytes(need(jvm)), mebibytes(*limit)))
                .help(model.road.sentence(
                    say!("raise `{}` or lower `{}.jvm.heap`", limit.field, name),
                    "raise the memory limit of the container, or lower `-Xmx`",
                )),
        );
    }
}

/// `rmq` fits the heap of the topics Job to its limit, as far as it can.
fn topics_job(Container { name, memory, .. }: &Container) -> Option<Diagnostic> {
    let need = (JVM_OVERHEAD_MIB + MIN_HEAP_MIB) << 20;
    let limit = limit(&memory.resources).filter(|limit| name == Role::Topics.section() && limit.value < need)?;
    let message = say!("the topics Job runs a JVM that needs {}, so it can be OOMKilled", mebibytes(need));
    Some(limit.warning(CHECK.code, message).help(say!("raise `{}` to 128Mi, or remove it", limit.field)))
}
