//! A Java process that needs more memory than its container may have: the kernel kills it under load.
//!
//! Sources:
//! - apache/rocketmq-operator#19 and apache/rocketmq-operator#84, brokers that were killed this way.
//! - Kubernetes documentation, "Resource Management for Pods and Containers".

use super::Check;
use super::memory::{least, limit, mebibytes, need};
use crate::cluster::model::{Container, Model};
use crate::diagnostic::{Diagnostics, Severity, say};

pub(super) const CHECK: Check = Check::of_model(306, "heap-above-limit", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for Container { name, memory, .. } in &model.containers {
        let Some(jvm) = &memory.jvm else { continue };
        let Some(limit) = limit(&memory.resources).filter(|limit| limit.value < need(jvm)) else { continue };
        let sum = if jvm.direct.is_some() { "heap, direct memory and" } else { "heap and" };
        let (severity, message) = if *limit < least(jvm) {
            (Severity::Error, say!("the Java process of `{}` needs more memory than its limit", name))
        } else {
            (Severity::Warning, say!("the Java process of `{}` can need more memory than its limit", name))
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
