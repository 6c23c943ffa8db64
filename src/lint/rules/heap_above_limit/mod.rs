//! A JVM that needs more memory than its container's limit, so it is `OOMKilled` under load.
//!
//! Sources:
//! - apache/rocketmq-operator#19 and apache/rocketmq-operator#84, brokers that were killed this way.
//! - Kubernetes documentation, "Resource Management for Pods and Containers".

use super::{Check, LintContext, ModelCheck, Rule, Server, ServerConfig};
use crate::cluster::agent::{JVM_OVERHEAD_MIB, MIN_HEAP_MIB};
use crate::cluster::memory::{expected_usage, memory_limit, minimum_usage};
use crate::cluster::model::{Container, Model};
use crate::cluster::{Cluster, Metrics, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, Message, Severity, msg};
use crate::k8s::size::{MIB, format_mebibytes};
use crate::lint::settings::Completeness;
use crate::lint::shared::harmful_setting::{V5, version_may_be_at_least};
use crate::lint::shared::{BROKER_ROLES, per_pod_configs};

pub(crate) const CODE: Code = Code { number: 306, name: "heap-above-limit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Both(check_model, check_values)),
    manifest_checks: &[Check::Server(BROKER_ROLES, check_transient_store_pool)],
    suppresses: &[],
};

/// Reports a memory limit below the JVM's needs: an error below its minimum usage, and a warning below its expected
/// usage. `model.source.select_message` uses its first text if the input is values, and its second for manifests.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    diagnostics.extend(model.containers.iter().filter_map(check_topics_job).collect());
    for Container { name, memory, .. } in &model.containers {
        let Some(jvm) = &memory.jvm else { continue };
        let Some(limit) = memory_limit(&memory.resources).filter(|limit| limit.value < expected_usage(jvm)) else {
            continue;
        };
        let counted_areas = if jvm.direct.is_some() { "heap, direct memory and" } else { "heap and" };
        // The message names the container only if the input is a values file. In manifests, the location identifies the
        // container, and omitting the name lets the report group identical messages.
        let (severity, message) = if *limit < minimum_usage(jvm) {
            let for_values = msg!("the `{}` JVM needs more memory than its container's limit", name);
            let for_manifests = "the JVM needs more memory than its container's limit";
            (Severity::Error, model.source.select_message(for_values, for_manifests))
        } else {
            let for_values = msg!("the `{}` JVM may need more memory than its container's limit", name);
            let for_manifests = "the JVM may need more memory than its container's limit";
            (Severity::Warning, model.source.select_message(for_values, for_manifests))
        };
        diagnostics.push(
            jvm.heap
                .finding(severity, CODE, message)
                .label(limit.location, msg!("the limit is {}", format_mebibytes(*limit)))
                .note(msg!(
                    "{} JVM overhead total {}, but the limit is {}; a container that reaches its limit is OOMKilled",
                    counted_areas,
                    format_mebibytes(expected_usage(jvm)),
                    format_mebibytes(*limit)
                ))
                .help(model.source.select_message(
                    msg!("raise `{}` or lower `{}.jvm.heap`", limit.field, name),
                    "raise the container's memory limit, or lower `-Xmx`",
                )),
        );
    }
}

/// Reports a limit that is too low for the JVM in the coordinator sidecar or in an init container.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let runs_mqadmin =
        matches!(cluster.metrics, Metrics::Exporter(_)) || (cluster.proxies.is_some() && !cluster.has_agent());
    let runs_join = cluster.has_agent() && !cluster.name_servers.joined.is_empty();
    diagnostics.extend(check_pool_in_values(cluster).into_iter().collect());
    for (has_jvm, resources, required) in [
        (cluster.has_coordinator(), &cluster.brokers.coordinator_resources, 96 * MIB),
        (runs_mqadmin || runs_join, &cluster.init_resources, if runs_mqadmin { 256 * MIB } else { 96 * MIB }),
    ] {
        if let Some(limit) = resources.limits.get("memory").filter(|limit| has_jvm && limit.units() < required) {
            let help = msg!("set `{}` or more", Edit::set(&limit.field, format_mebibytes(required)));
            diagnostics.push(limit.warning(CODE, "the JVM may need more memory than its container's limit").help(help));
        }
    }
}

/// Like [`check_transient_store_pool`]. Every group has a broker that allocates the pool.
fn check_pool_in_values(cluster: &Cluster) -> Option<Diagnostic> {
    let entry = cluster.brokers.config_entry("transientStorePoolEnable")?;
    let is_skipped = !cluster.version.is_v5() && cluster.broker_setting("flushDiskType") == Some("SYNC_FLUSH");
    if !entry.value.eq_ignore_ascii_case("true") || is_skipped {
        return None;
    }

    let mut pool_bytes = 1_u64;
    for key in ["transientStorePoolSize", "mappedFileSizeCommitLog"] {
        pool_bytes = pool_bytes.saturating_mul(cluster.broker_setting(key)?.parse().ok()?);
    }
    let direct_bytes = cluster.brokers.process.memory.jvm.as_ref()?.direct.as_ref()?.value;
    let help = msg!(
        "remove `transientStorePoolEnable`, or raise `broker.jvm.direct` above {} MiB, and the memory limit to match",
        pool_bytes.div_ceil(MIB)
    );
    (direct_bytes < pool_bytes).then(|| entry.value.error(CODE, describe_pool(pool_bytes, direct_bytes)).help(help))
}

fn describe_pool(pool_bytes: u64, direct_bytes: u64) -> Message {
    msg!(
        "the broker exits at startup: `transientStorePoolEnable` needs {} MiB of direct memory, but the JVM allows {} MiB",
        pool_bytes.div_ceil(MIB),
        direct_bytes / MIB
    )
}

/// Reports a memory limit that is too low for the Job that creates topics. `rmq` derives the Job's heap size from the
/// limit, but never goes below a minimum.
fn check_topics_job(Container { name, memory, .. }: &Container) -> Option<Diagnostic> {
    if name != Role::Topics.section() {
        return None;
    }
    let required = (JVM_OVERHEAD_MIB + MIN_HEAP_MIB) * MIB;
    let limit = memory_limit(&memory.resources).filter(|limit| limit.value < required)?;
    let message = msg!("the topics Job runs a JVM that needs {}, so it can be OOMKilled", format_mebibytes(required));
    Some(limit.warning(CODE, message).help(msg!("raise `{}` to 128Mi, or remove it", limit.field)))
}

/// Reports a transient store pool that exceeds the JVM's direct memory. The pool holds `transientStorePoolSize`
/// buffers, each the size of a commit log file.
fn check_transient_store_pool(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let direct_bytes = server.container.memory.jvm.as_ref()?.direct.as_ref()?.value;
    let check_config = |file: &ServerConfig| {
        let enabling_entry = file.enabled_entry("transientStorePoolEnable")?;
        if !allocates_transient_pool(file) {
            return None;
        }
        let number = |key, default| file.value_or(key, default)?.parse::<u64>().ok();
        // RocketMQ defaults to five buffers of 1 GiB each.
        let buffer_count = number("transientStorePoolSize", "5")?;
        let buffer_bytes = number("mappedFileSizeCommitLog", "1073741824")?;
        let pool_bytes = buffer_count.saturating_mul(buffer_bytes);
        if direct_bytes >= pool_bytes {
            return None;
        }
        let mebibytes = pool_bytes.div_ceil(MIB);
        let message = describe_pool(pool_bytes, direct_bytes);
        let help = msg!(
            "remove `transientStorePoolEnable`, or raise `-XX:MaxDirectMemorySize` above {} MiB, and the memory limit \
             to match",
            mebibytes
        );
        Some(enabling_entry.value.error(CODE, message).help(help))
    };
    if server.config.completeness == Completeness::PerPod {
        per_pod_configs(context, server).find_map(|file| check_config(&file))
    } else {
        check_config(&server.config)
    }
}

/// Returns true if the broker allocates the transient store pool when the pool is enabled. A broker with the fixed role
/// `SLAVE` allocates no pool, and neither does a 4.x broker with `SYNC_FLUSH`.
/// Source: `isTransientStorePoolEnable` in RocketMQ 4.9.7, 5.0.0 and 5.1.0.
fn allocates_transient_pool(config: &ServerConfig) -> bool {
    let is_static_slave = config.value("brokerRole") == Some("SLAVE") && !config.is_on("enableControllerMode");
    !is_static_slave && (version_may_be_at_least(config, V5) || config.value("flushDiskType") != Some("SYNC_FLUSH"))
}
