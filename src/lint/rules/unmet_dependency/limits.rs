//! Checks sizes, times and words in broker.conf against what they depend on. Also reports options for mutual TLS.
//!
//! Sources, in RocketMQ 5.5.0: `NettyDecoder`, `MessageExtEncoder`, `TransactionalMessageServiceImpl.needSkip`,
//! `BrokerMetricsManager.splitKeyValue`, `StoreType.fromString`, `PermName` and `TlsHelper`.

use super::CODE;
use crate::cluster::{Cluster, Role};
use crate::diagnostic::{Diagnostic, Diagnostics, msg};
use crate::k8s::size::{MIB, format_mebibytes};

const FRAME_OPTION: &str = "-Dcom.rocketmq.remoting.frameMaxLength";
const DEFAULT_FRAME_BYTES: u64 = 16 * MIB;

/// The keys for which RocketMQ silently uses its default unless the value is one of these words, in any case.
const WORDS: [(&str, &str); 6] = [
    ("storeType", "default defaultRocksDB"),
    ("combineAssignOffsetCQType", "default defaultRocksDB"),
    ("combineCQPreferCQType", "default defaultRocksDB"),
    ("configManagerVersion", "v1 v2"),
    ("metricsExportOtelMemoryMode", "IMMUTABLE_DATA REUSABLE_DATA"),
    ("brokerPermission", "0 1 2 3 4 5 6 7"),
];

pub(super) fn check(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let findings = [
        check_message_size(cluster),
        check_send_buffers(cluster),
        check_transactions(cluster),
        check_metrics_label(cluster),
        check_mutual_tls(cluster),
    ];
    diagnostics.extend(findings.into_iter().flatten().collect());

    let double_write = cluster.broker_setting("rocksdbCQDoubleWriteEnable");
    let writes_both_queues = double_write.is_some_and(|value| value.trim().eq_ignore_ascii_case("true"));
    for (key, words) in WORDS {
        if let Some(entry) = cluster.brokers.config_entry(key)
            && !words.split(' ').any(|word| word.eq_ignore_ascii_case(entry.value.trim()))
        {
            let message = msg!("RocketMQ does not know this value of `{}`", key);
            // `CombineConsumeQueueStore` has no default, and the broker exits.
            let stops_broker = key == "combineCQPreferCQType" && writes_both_queues;
            let finding =
                if stops_broker { entry.value.error(CODE, message) } else { entry.value.warning(CODE, message) };
            diagnostics.push(finding.help(msg!("use {}", words.replace(' ', ", "))));
        }
    }
}

fn number(cluster: &Cluster, key: &str) -> Option<u64> {
    cluster.broker_setting(key)?.trim().parse().ok()
}

fn check_message_size(cluster: &Cluster) -> Option<Diagnostic> {
    let size = number(cluster, "maxMessageSize")?;
    let own_entry = cluster.brokers.config_entry("maxMessageSize");
    if size >= number(cluster, "mappedFileSizeCommitLog")? {
        let entry = cluster.brokers.config_entry("mappedFileSizeCommitLog").or(own_entry)?;
        let warning = entry.value.warning(CODE, "a message of `maxMessageSize` does not fit into a commit log file");
        return Some(warning.help("lower `maxMessageSize`, or raise `mappedFileSizeCommitLog` before you install"));
    }

    let has_larger_frames =
        cluster.brokers.process.user_jvm_options().flatten().any(|text| text.contains(FRAME_OPTION));
    if size <= DEFAULT_FRAME_BYTES || has_larger_frames {
        return None;
    }
    let warning =
        own_entry?.value.warning(CODE, "a message above 16 MiB closes its connection, despite `maxMessageSize`");
    Some(warning.help(msg!("lower it, or set `{}` in the brokers, the proxies and every client", FRAME_OPTION)))
}

/// Each send thread has a direct buffer for the largest message.
fn check_send_buffers(cluster: &Cluster) -> Option<Diagnostic> {
    let threads = cluster.brokers.config_entry("sendMessageThreadPoolNums");
    let entry = threads.or(cluster.brokers.config_entry("maxMessageSize"))?;
    let count = cluster.brokers.config_number("sendMessageThreadPoolNums").unwrap_or(1);
    let required = number(cluster, "maxMessageSize")?.saturating_mul(count.into());
    let direct = cluster.brokers.process.memory.jvm.as_ref()?.direct.as_ref()?;
    if required < direct.value {
        return None;
    }

    let message = msg!("the send threads need {} of direct memory, so sends fail", format_mebibytes(required));
    Some(entry.value.warning(CODE, message).help("lower this value, or raise `broker.jvm.direct`"))
}

fn check_transactions(cluster: &Cluster) -> Option<Diagnostic> {
    let hours = number(cluster, "fileReservedTime").filter(|_| !cluster.keeps_unconsumed())?;
    let retention_ms = hours.saturating_mul(3_600_000);
    let mut entries = ["transactionTimeOut", "transactionCheckInterval"]
        .into_iter()
        .filter(|key| number(cluster, key).is_some_and(|delay| delay >= retention_ms && retention_ms > 0));
    let entry = cluster.brokers.config_entry(entries.next()?)?;
    let warning = entry.value.warning(CODE, "an open transaction is discarded before its first check is due");
    Some(warning.help("use milliseconds, and stay well below `fileReservedTime`"))
}

fn check_metrics_label(cluster: &Cluster) -> Option<Diagnostic> {
    let entry = cluster.brokers.config_entry("metricsLabel").filter(|entry| !entry.value.is_empty())?;
    let is_valid = entry.value.split(',').all(|pair| pair.split(':').count() == 2);
    let warning = entry.value.warning(CODE, msg!("RocketMQ does not know this value of `{}`", "metricsLabel"));
    (!is_valid).then(|| warning.help(msg!("use {}", "NAME:VALUE,NAME:VALUE")))
}

fn check_mutual_tls(cluster: &Cluster) -> Option<Diagnostic> {
    cluster.tls.as_ref()?;
    let process = cluster.processes().find(|process| {
        let mut options = process.user_jvm_options().flatten();
        process.role != Role::Console && options.any(|text| text.contains("-Dtls.server.need.client.auth=require"))
    })?;

    let options = process.memory.jvm.iter().flat_map(|jvm| &jvm.options);
    let mut located = options.zip(&process.jvm_option_locations);
    let location = located.find(|(option, _)| option.contains("need.client.auth")).and_then(|(_, location)| *location);
    let message =
        "`rmq` does not support mutual TLS: its components have no client certificate, so servers reject them";
    let warning = Diagnostic::warning(CODE, message).at(location).path(process.role.section());
    Some(warning.help("remove the option, and authenticate clients as ACL users; see docs/accounts.md"))
}
