//! The Prometheus alerts. Each alert is actionable and has a runbook section in docs/metrics.md.

use super::{QueryBuilder, controller_container, retention};
use crate::cluster::{BrokerGroup, Cluster, Role, naming};
use crate::render::objects::CLAIM_TEMPLATE_NAME;
use crate::render::status_command;
use crate::values::PersistenceType;
use crate::values::schema::format;

/// One alerting rule.
pub(in crate::render) struct Alert {
    pub(in crate::render) name: &'static str,
    /// `critical` if producing or consuming fails now, or would fail after one more fault.
    pub(in crate::render) severity: &'static str,
    pub(in crate::render) query: String,
    /// The rule's `for` duration.
    pub(in crate::render) duration: String,
    pub(in crate::render) summary: String,
    pub(in crate::render) summary_zh: String,
    /// The affected broker group, if the alert is specific to one.
    pub(in crate::render) group: Option<String>,
    /// The command to run first when the alert fires.
    pub(in crate::render) command: String,
}

/// Returns the alerts for a cluster.
pub(in crate::render) fn for_cluster(cluster: &Cluster) -> Vec<Alert> {
    let queries = QueryBuilder::new(cluster);
    let mut alerts = vec![not_scraped_alert(cluster, &queries)];
    for group in &cluster.groups {
        alerts.push(no_master_alert(cluster, &queries, group));
        alerts.extend(replicas_missing_alerts(cluster, &queries, group));
    }
    alerts.push(sends_rejected_alert(cluster, &queries));
    alerts.extend(disk_almost_full_alert(cluster));
    alerts.extend(retention::alerts(cluster, &queries));
    alerts.extend(consumer_lag_alert(cluster, &queries));
    alerts.extend(no_consumers_alert(cluster, &queries));
    alerts.extend(proxies_failing_alert(cluster, &queries));
    alerts.extend(controllers_missing_alert(cluster, &queries));
    alerts
}

/// Alerts when Prometheus has no metrics from the cluster. In that state, the other alerts cannot detect a fault.
fn not_scraped_alert(cluster: &Cluster, queries: &QueryBuilder) -> Alert {
    Alert {
        name: "RocketMQNotScraped",
        severity: "critical",
        query: format!("absent({} == 1)", queries.select("up", "")),
        duration: "5m".to_owned(),
        summary: "Prometheus has no metrics from this RocketMQ cluster: it is down or is not being scraped.".to_owned(),
        summary_zh: "Prometheus 取不到该集群的任何指标：集群已停止，或处于无监控状态。".to_owned(),
        group: None,
        command: pods_command(cluster),
    }
}

/// Alerts when a broker group has no master. The `and on ()` clause silences the alert if nothing is scraped at all.
fn no_master_alert(cluster: &Cluster, queries: &QueryBuilder, group: &BrokerGroup) -> Alert {
    let name = group.broker_name.as_str();
    let masters = queries.masters_query(&format!("node_id=\"{name}\""));
    Alert {
        name: "RocketMQNoMaster",
        severity: "critical",
        query: format!("absent({masters})\nand on () group({})", queries.select("up", "")),
        duration: "1m".to_owned(),
        summary: format!("Broker group {name} has no master: producers cannot send to it."),
        summary_zh: format!("Broker 组 {name} 没有主 Broker：生产者无法向它发送消息。"),
        group: Some(name.to_owned()),
        command: diagnosis_command(cluster),
    }
}

/// Returns the alerts for missing in-sync replicas: critical below two, and a warning below the full replica count.
/// A broker Pod is ready while it is the master or in sync.
fn replicas_missing_alerts(cluster: &Cluster, queries: &QueryBuilder, group: &BrokerGroup) -> Vec<Alert> {
    let (name, replicas) = (group.broker_name.as_str(), *cluster.brokers.replicas);
    let pods_of_group = format!("container=\"broker\", pod=~\"{}-[0-9]+\", ready=\"true\"", group.stateful_set);
    let in_sync = queries.count_up(&pods_of_group);
    let alert = |severity, min: u32, duration: &str, summary: String, summary_zh: String| Alert {
        name: "RocketMQCopyMissing",
        severity,
        query: format!("{in_sync} < {min}\nand on () group({})", queries.select("up", "")),
        duration: duration.to_owned(),
        summary,
        summary_zh,
        group: Some(name.to_owned()),
        command: diagnosis_command(cluster),
    };
    let critical = || {
        let summary =
            format!("Broker group {name} has at most one in-sync replica: messages are lost if that replica fails.");
        alert(
            "critical",
            2,
            "2m",
            summary,
            format!("Broker 组 {name} 最多只剩一个同步副本：该副本再故障就会丢失消息。"),
        )
    };
    let warning = || {
        let summary = format!("Only {{{{ $value }}}} of {replicas} replicas in broker group {name} are in sync.");
        let summary_zh = format!("Broker 组 {name} 的 {replicas} 个副本中只有 {{{{ $value }}}} 个处于同步状态。");
        alert("warning", replicas, "10m", summary, summary_zh)
    };
    match replicas {
        0 | 1 => Vec::new(),
        2 => vec![critical()],
        _ => vec![critical(), warning()],
    }
}

/// Alerts when over 5% of send responses are server-side errors. Client errors, such as an unknown topic, are ignored.
///
/// The `flush_…` and `slave_…` response codes count as errors. They mean that a message was stored, but not flushed or
/// replicated as configured.
fn sends_rejected_alert(cluster: &Cluster, queries: &QueryBuilder) -> Alert {
    let responses = "rocketmq_rpc_latency_milliseconds_count";
    let error_matchers = "request_code=~\"send_.*\", response_code=~\"system_error|system_busy|service_not_available|\
                   flush_slave_timeout|slave_not_available|flush_disk_timeout\"";
    let rejected = queries.rate(responses, error_matchers);
    let sent = queries.rate(responses, "request_code=~\"send_.*\"");
    Alert {
        name: "RocketMQSendsRefused",
        severity: "critical",
        query: format!("sum by (node_id) ({rejected})\n/ sum by (node_id) ({sent})\n> 0.05"),
        duration: "2m".to_owned(),
        summary: "Broker group {{ $labels.node_id }} rejects or fails to acknowledge {{ $value | humanizePercentage \
             }} of send requests."
            .to_owned(),
        summary_zh: "Broker 组 {{ $labels.node_id }} 拒绝或未能确认 {{ $value | humanizePercentage }} 的发送请求。"
            .to_owned(),
        group: None,
        command: status_command(cluster, "rmq").unwrap_or_else(|| logs_command(cluster)),
    }
}

/// The `(default, minimum, maximum)` of `diskSpaceWarningLevelRatio`: the disk usage in percent at which a broker
/// rejects messages. RocketMQ clamps the key to this range (see `store/.../DefaultMessageStore.java`).
const DISK_FULL_PERCENT_BOUNDS: (u32, u32, u32) = (90, 35, 90);

/// The disk alert fires this many percentage points below the broker's disk usage limit.
const ALERT_MARGIN_PERCENT: u32 = 5;

/// Returns the query for each broker's disk usage, computed as RocketMQ computes it.
///
/// Returns `None` for `hostPath` and `emptyDir` volumes, because the kubelet reports volume metrics only for PVCs.
pub(super) fn disk_usage_query(cluster: &Cluster) -> Option<String> {
    let has_pvcs = matches!(cluster.brokers.persistence.r#type, PersistenceType::Claim | PersistenceType::Local);
    if !has_pvcs {
        return None;
    }
    let pod_pattern = format!("{}(-g[0-9]+)?-[0-9]+", naming::broker_group(&cluster.release.name, 0));
    let mut pvc_pattern = naming::claim(CLAIM_TEMPLATE_NAME, &pod_pattern);
    for claim in cluster.resolved().existing_claims.values() {
        pvc_pattern.extend(["|", &claim.replace('.', "[.]")]);
    }
    let matchers = format!("namespace=\"{}\", persistentvolumeclaim=~\"{pvc_pattern}\"", cluster.release.namespace);
    let bytes = |kind: &str| format!("kubelet_volume_stats_{kind}_bytes{{{matchers}}}");
    let (used, free) = (bytes("used"), bytes("available"));
    Some(format!("{used}\n/ ({used} + {free})"))
}

fn disk_almost_full_alert(cluster: &Cluster) -> Option<Alert> {
    let (default, min, max) = DISK_FULL_PERCENT_BOUNDS;
    let full_percent =
        cluster.brokers.config_number("diskSpaceWarningLevelRatio").map_or(default, |ratio| ratio.clamp(min, max));
    let broker = naming::pod(&naming::broker_group(&cluster.release.name, 0), 0);
    let directory = cluster.groups.first().map_or("/", |group| &group.store_path);
    disk_usage_query(cluster).map(|usage| Alert {
        name: "RocketMQDiskAlmostFull",
        severity: "critical",
        query: format!("{usage}\n> 0.{:02}", full_percent.saturating_sub(ALERT_MARGIN_PERCENT)),
        duration: "5m".to_owned(),
        summary: format!(
            "PVC {{{{ $labels.persistentvolumeclaim }}}} is {{{{ $value | humanizePercentage }}}} full: the broker \
             rejects messages at {full_percent}%."
        ),
        summary_zh: format!(
            "{{{{ $labels.persistentvolumeclaim }}}} 已用 {{{{ $value | humanizePercentage }}}}：达到 {full_percent}% 时 Broker 不再接收消息。"
        ),
        group: None,
        command: format!("{} exec {broker} -- df -h {directory}", kubectl_prefix(cluster)),
    })
}

/// Alerts on consumer lag that lasts five minutes. The delay lets a new consumer group catch up on old messages.
fn consumer_lag_alert(cluster: &Cluster, queries: &QueryBuilder) -> Option<Alert> {
    let delay = &cluster.monitoring.alerts.consumer_delay;
    let lag = queries.select("rocketmq_consumer_lag_latency_milliseconds", "is_retry=\"false\", is_system=\"false\"");
    let seconds = format::seconds(delay)?;
    Some(Alert {
        name: "RocketMQConsumersBehind",
        severity: "critical",
        query: format!(
            "max by (consumer_group, topic) (\n  {lag}\n  and on (pod) ({})\n) / 1000\n> {seconds}",
            queries.masters_query("")
        ),
        duration: "5m".to_owned(),
        summary: "Consumer group {{ $labels.consumer_group }} is lagging on topic {{ $labels.topic }}: the oldest \
             unconsumed message is {{ $value | humanizeDuration }} old.".to_owned(),
        summary_zh: "消费组 {{ $labels.consumer_group }} 在主题 {{ $labels.topic }} 上有消息堆积，最早的未消费消息已等待 {{ $value | humanizeDuration }}。".to_owned(),
        group: None,
        command: diagnosis_command(cluster),
    })
}

/// Alerts when a consumer group loses all its consumers. Its series then disappear, so the lag alert cannot fire.
/// Short-lived consumers, such as tests, do not trigger this alert.
fn no_consumers_alert(cluster: &Cluster, queries: &QueryBuilder) -> Option<Alert> {
    let delay = &cluster.monitoring.alerts.consumer_delay;
    let lag = queries.select("rocketmq_consumer_lag_messages", "is_system=\"false\"");
    let interval = format::seconds(&cluster.monitoring.pod_monitor.interval)?;
    let delay_seconds = format::seconds(delay)?;
    // A consumer group counts if its series existed for longer than `delay`. The alert looks back one hour further.
    let scrapes = delay_seconds / interval;
    let lookback_seconds = delay_seconds.saturating_add(3600);
    Some(Alert {
        name: "RocketMQConsumersGone",
        severity: "critical",
        query: format!(
            "max by (consumer_group, topic) (count_over_time({lag}[{lookback_seconds}s])) > {scrapes}\nunless on \
             (consumer_group, topic) {lag}"
        ),
        duration: delay.clone(),
        summary: "Consumer group {{ $labels.consumer_group }} has no connected consumers: it is not consuming topic \
             {{ $labels.topic }}."
            .to_owned(),
        summary_zh: "消费组 {{ $labels.consumer_group }} 没有在线的消费者：已停止消费主题 {{ $labels.topic }}。"
            .to_owned(),
        group: None,
        command: diagnosis_command(cluster),
    })
}

/// Alerts on unready proxies. A proxy is ready while it can return topic routes.
fn proxies_failing_alert(cluster: &Cluster, queries: &QueryBuilder) -> Option<Alert> {
    let replicas = *cluster.proxies.as_ref()?.replicas;
    let ready = queries.count_up("container=\"proxy\", ready=\"true\"");
    Some(Alert {
        name: "RocketMQProxyFailing",
        severity: "critical",
        query: format!("{ready} < {replicas}\nand on () group({})", queries.select("up", "")),
        duration: "5m".to_owned(),
        summary: format!(
            "Only {{{{ $value }}}} of {replicas} proxies are ready; the others are down or cannot find a broker."
        ),
        summary_zh: format!("{replicas} 个 Proxy 中只有 {{{{ $value }}}} 个可用，其余已停止或找不到 Broker。"),
        group: None,
        command: pods_command(cluster),
    })
}

/// Alerts when a controller is down. The `and on ()` clause silences the alert if nothing is scraped at all.
fn controllers_missing_alert(cluster: &Cluster, queries: &QueryBuilder) -> Option<Alert> {
    let replicas = *cluster.controllers.as_ref()?.replicas;
    let running = queries.count_up(&format!("container=\"{}\"", controller_container(cluster)));
    Some(Alert {
        name: "RocketMQControllerMissing",
        severity: "warning",
        query: format!("{running} < {replicas}\nand on () group({})", queries.select("up", "")),
        duration: "10m".to_owned(),
        summary: format!(
            "Only {{{{ $value }}}} of {replicas} controllers are up: without a quorum, no new master can be elected."
        ),
        summary_zh: format!("{replicas} 个控制器中只有 {{{{ $value }}}} 个在线：失去多数派后无法选出新的主 Broker。"),
        group: None,
        command: diagnosis_command(cluster),
    })
}

pub(super) fn kubectl_prefix(cluster: &Cluster) -> String {
    format!("kubectl -n {}", cluster.release.namespace)
}

fn pods_command(cluster: &Cluster) -> String {
    format!("{} get pods -o wide -l app.kubernetes.io/instance={}", kubectl_prefix(cluster), cluster.release.name)
}

fn logs_command(cluster: &Cluster) -> String {
    let labels = format!(
        "app.kubernetes.io/instance={},app.kubernetes.io/component={}",
        cluster.release.name,
        Role::Broker.label()
    );
    format!("{} logs --tail=50 --prefix -l {labels}", kubectl_prefix(cluster))
}

/// Returns the command that runs `rmq status`. Without a toolbox, returns the command that lists the Pods.
pub(super) fn diagnosis_command(cluster: &Cluster) -> String {
    status_command(cluster, "rmq").unwrap_or_else(|| pods_command(cluster))
}
