//! The alerts that fire before a broker deletes unconsumed messages.

use super::QueryBuilder;
use super::alerts::{Alert, diagnosis_command, disk_usage_query, kubectl_prefix};
use crate::cluster::Cluster;
use crate::cluster::retention::Retention;
use crate::render::objects::CLAIM_TEMPLATE_NAME;

/// The age of a broker's oldest message.
const OLDEST_MESSAGE_METRIC: &str = "rocketmq_storage_message_reserve_time_milliseconds";

/// A disk counts as filling up from this many percentage points below the usage at which deletion starts.
const FILLING_MARGIN_PERCENT: u64 = 15;

/// Returns the two retention alerts: unconsumed messages are about to be deleted, and the volumes are too small.
pub(super) fn alerts(cluster: &Cluster, queries: &QueryBuilder) -> [Alert; 2] {
    let retention = Retention::new(cluster);
    let oldest = queries.select(OLDEST_MESSAGE_METRIC, "");
    // In a new store, every message is young and the oldest unconsumed message may be the oldest one. Both alerts
    // therefore also require evidence of deletion: the oldest message became younger, or the disk is filling up.
    let mut is_deleting = format!("resets({oldest}[6h]) > 0");
    if let Some(usage) = disk_usage_query(cluster) {
        let usage = usage.replace('\n', " ");
        let filling_percent = retention.limit_percent - FILLING_MARGIN_PERCENT;
        // Volume metrics name only the PVC. These `label_replace` arguments derive the label `pod` from that name.
        let pod_from_pvc = format!("\"pod\", \"$1\", \"persistentvolumeclaim\", \"{CLAIM_TEMPLATE_NAME}-(.*)\"");
        let is_filling_up = format!("label_replace({usage} > 0.{filling_percent}, {pod_from_pvc})");
        is_deleting.push_str("\n  or ");
        is_deleting.push_str(&is_filling_up);
    }
    [
        unconsumed_near_deletion_alert(cluster, queries, &oldest, &is_deleting),
        retention_short_alert(cluster, queries, &oldest, &is_deleting),
    ]
}

/// Alerts when a consumer group's oldest unconsumed message is close to the messages that the next deletion removes.
///
/// `oldest` is the query for the age of each broker's oldest message. `is_deleting` is the query that selects the
/// brokers that delete messages or soon will.
fn unconsumed_near_deletion_alert(cluster: &Cluster, queries: &QueryBuilder, oldest: &str, is_deleting: &str) -> Alert {
    let retention = Retention::new(cluster);
    let retention_ms = retention.seconds() * 1000;
    // One deletion batch removes the oldest part of the store. The alert fires at four fifths of the age from which
    // messages are deleted. Both are percentages of the oldest message's age.
    let deletion_age_percent = 100 - retention.batch_percent();
    let percent = (deletion_age_percent * 4 / 5).max(10);
    let lag = queries.select("rocketmq_consumer_lag_latency_milliseconds", "is_retry=\"false\", is_system=\"false\"");
    Alert {
        name: "RocketMQUnconsumedNearDeletion",
        severity: "critical",
        query: format!(
            "max by (consumer_group, topic) (\n  {lag}\n  > on (pod) group_left () 0.{percent} * max by (pod) \
             (clamp_max({oldest}, {retention_ms}))\n  and on (pod) ({})\n  and on (pod) ({oldest} > {}\n  or \
             {is_deleting})\n) / 1000",
            queries.masters_query(""),
            retention_ms / 100 * percent
        ),
        duration: "1m".to_owned(),
        summary: "Consumer group {{ $labels.consumer_group }} is about to lose messages of topic {{ $labels.topic }}: \
                  the broker will soon delete them unconsumed."
            .to_owned(),
        summary_zh: "消费组 {{ $labels.consumer_group }} 即将丢失主题 {{ $labels.topic }} 的消息：它们尚未消费，很快会被 Broker 删除。"
            .to_owned(),
        group: None,
        command: diagnosis_command(cluster),
    }
}

/// Alerts when a master's volume holds less than half of the configured retention. Unlike the lag-based alert, this
/// one also protects consumer groups that have no connected consumers.
///
/// `oldest` is the query for the age of each broker's oldest message. `is_deleting` is the query that selects the
/// brokers that delete messages or soon will.
fn retention_short_alert(cluster: &Cluster, queries: &QueryBuilder, oldest: &str, is_deleting: &str) -> Alert {
    let retention = Retention::new(cluster);
    let hours = retention.hours;
    Alert {
        name: "RocketMQRetentionShort",
        severity: "warning",
        query: format!(
            "min by (node_id) (\n  {oldest}\n  and on (pod) ({})\n  and on (pod) ({is_deleting})\n) / 1000\n< {}",
            queries.masters_query(""),
            retention.seconds() / 2
        ),
        duration: "1m".to_owned(),
        summary: format!(
            "The volumes of broker group {{{{ $labels.node_id }}}} are too small for the retention of {hours} hours: \
             the oldest message is {{{{ $value | humanizeDuration }}}} old."
        ),
        summary_zh: format!(
            "Broker 组 {{{{ $labels.node_id }}}} 的卷容纳不下 {hours} 小时的保留期：最早的消息只保存了 {{{{ $value | humanizeDuration }}}}。"
        ),
        group: None,
        command: format!("{} get pvc", kubectl_prefix(cluster)),
    }
}
