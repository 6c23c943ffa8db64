//! A broker whose memory limit leaves no room for the page cache, so it reads every message from disk.
//!
//! Sources:
//! - Kubernetes documentation, "Resource Management for Pods and Containers".

use super::{ModelCheck, Rule};
use crate::cluster::Role;
use crate::cluster::memory::{expected_usage, memory_limit};
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::k8s::size::format_mebibytes;

pub(crate) const CODE: Code = Code { number: 307, name: "page-cache-starved" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports a broker whose JVM leaves less than a fifth of the memory limit for the page cache.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for container in model.containers.iter().filter(|container| container.role == Role::Broker) {
        let Some((limit, jvm)) = memory_limit(&container.memory.resources).zip(container.memory.jvm.as_ref()) else {
            continue;
        };
        let required = expected_usage(jvm);
        // `heap-above-limit` reports a limit that is too low for the JVM itself.
        if *limit < required || *limit - required >= *limit / 5 {
            continue;
        }
        // With this limit, the JVM uses four fifths.
        let recommended_limit = required / 4 * 5;
        let input_kind = model.source;
        let message = input_kind.select_message(
            msg!("the memory limit of `{}` leaves little room for the page cache", container.name),
            "the broker's memory limit leaves little room for the page cache",
        );
        diagnostics.push(
            limit
                .warning(CODE, message)
                .note(msg!(
                    "the JVM uses {} of {}; message reads and writes use the page cache, which counts against \
                     the same limit",
                    format_mebibytes(required),
                    format_mebibytes(*limit)
                ))
                .help(msg!("set `{}` to {} or more", limit.field, format_mebibytes(recommended_limit))),
        );
    }
}
