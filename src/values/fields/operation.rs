//! Metrics, logs, the toolbox and the smoke test.

use super::common::{COMMON, LABELS_KIND, PROBES_FIELD, SPRING_BOOT_RESOURCES, Workload};
use crate::k8s::Quantity;
use crate::values::schema::{Kind, format};
use crate::values::{LogFormat, StringMap};

section! {
    /// Prometheus metrics.
    Metrics;
    "enabled" enabled: bool = Kind::Switch(true),
        "Whether to expose Prometheus metrics. RocketMQ 4.9 also requires `exporter.image`.",
        "是否提供指标。4.9 还须设置 `exporter.image`。";
    "port" port: u16 = Kind::port(5557),
        "The metrics port of each Pod.",
        "每个 Pod 提供指标的端口。";
    "exporter" exporter: Exporter = Kind::Section(&[Exporter::FIELDS, SPRING_BOOT_RESOURCES, PROBES_FIELD, COMMON]),
        "The metrics exporter for RocketMQ 4.9. One instance serves the whole cluster.",
        "用于 4.9 的 exporter，整个集群一个。";
    "podMonitor" pod_monitor: PodMonitor = Kind::Section(&[PodMonitor::FIELDS]),
        "A PodMonitor for the Prometheus Operator.",
        "PodMonitor：Prometheus Operator 据此抓取各 Pod 的指标。";
    "alerts" alerts: Alerts = Kind::Section(&[Alerts::FIELDS]),
        "A PrometheusRule with alerting rules. See docs/metrics.md for the runbooks.",
        "包含告警的 PrometheusRule；每条告警的处理办法见 docs/zh/metrics.md。";
    "dashboard" dashboard: Dashboard = Kind::Section(&[Dashboard::FIELDS]),
        "A ConfigMap with a Grafana dashboard.",
        "包含 Grafana 仪表盘的 ConfigMap。";
}

section! {
    /// The settings of the `PodMonitor`, through which Prometheus discovers the Pods to scrape.
    PodMonitor;
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether to create the PodMonitor.",
        "是否生成 PodMonitor。";
    "interval" interval: String = Kind::text("30s", &format::INTERVAL),
        "The Prometheus scrape interval.",
        "Prometheus 抓取每个 Pod 的间隔。";
    "labels" labels: StringMap = LABELS_KIND,
        "Labels that your Prometheus uses to select the PodMonitor, such as `release: kube-prometheus-stack`.",
        "供 Prometheus 选中它的标签，例如 `release: kube-prometheus-stack`。";
}

section! {
    /// The Prometheus alerting rules.
    Alerts;
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether to create this object. Requires `metrics.podMonitor.enabled`.",
        "是否生成该对象。需要启用 `metrics.podMonitor.enabled`。";
    "consumerDelay" consumer_delay: String = Kind::text("10m", &format::DURATION),
        "How long a message may remain unconsumed before the consumer lag alert fires.",
        "消息等待消费超过多久才告警。";
    "labels" labels: StringMap = LABELS_KIND,
        "Labels that your Prometheus uses to select the PrometheusRule.",
        "供 Prometheus 选中它的标签。";
}

section! {
    /// The Grafana dashboard.
    Dashboard;
    "enabled" enabled: bool = Kind::Switch(false),
        "Whether to create this object. Requires `metrics.podMonitor.enabled`.",
        "是否生成该对象。需要启用 `metrics.podMonitor.enabled`。";
    "labels" labels: StringMap = LABELS_KIND,
        "Labels that Grafana uses to discover the dashboard ConfigMap. `grafana_dashboard: \"1\"` is always set.",
        "供 Grafana 选中它的标签。`grafana_dashboard: \"1\"` 始终存在。";
}

section! {
    /// The Prometheus exporter for RocketMQ 4.9.x, which has no built-in metrics.
    Exporter { #[serde(flatten)] workload: Workload };
    "image" image: String = Kind::optional_text(&format::IMAGE),
        "The exporter image. There is no default, because `rmq` is not tested with one.",
        "exporter 的镜像。没有默认值，因为 `rmq` 未用任何 exporter 镜像测试过。";
}

section! {
    /// Logs of name servers and brokers.
    Logs;
    "stdout" stdout: bool = Kind::Switch(true),
        "Whether to also log to stdout, for `kubectl logs` and log collectors.",
        "是否同时输出到 `kubectl logs` 和日志采集器。";
    "sizeLimit" size_limit: Quantity = Kind::Amount { default: "2Gi", format: &format::SIZE },
        "The size limit of the log volume. Log files use at most half, because Kubernetes evicts a Pod that exceeds \
         the limit.",
        "日志卷的大小。日志最多占用一半，因为卷写满时 Kubernetes 会驱逐 Pod。";
    "level" level: String =
        Kind::Choice { default: "INFO", words: &["DEBUG", "INFO", "WARN", "ERROR", "debug", "info", "warn", "error"] },
        "The lowest level that is logged. The agent's few lines are always logged.",
        "记录日志的最低级别。agent 的少量日志始终记录。";
    "format" format: LogFormat = Kind::Choice { default: "text", words: LogFormat::NAMES },
        "The log format. With `json`, each event is one line, including its stack trace. See docs/platform.md.",
        "日志格式。取 `json` 时，每个事件连同堆栈只占一行。见 docs/zh/platform.md。";
}

impl Logs {
    pub(crate) fn is_json(&self) -> bool {
        self.format == LogFormat::Json
    }
}

section! {
    /// The Deployment in which users run `mqadmin`.
    Toolbox { #[serde(flatten)] workload: Workload };
    "enabled" enabled: bool = Kind::Switch(true),
        "Whether to deploy the toolbox Pod for `mqadmin`.",
        "是否部署工具箱。";
}

section! {
    /// The Job that sends and receives a message.
    SmokeTest { #[serde(flatten)] workload: Workload };
    "timeout" timeout: u32 = Kind::count(120, 10, 3600),
        "The smoke test timeout in seconds, including the image pull.",
        "超过多少秒即失败，包括拉取镜像的时间。";
}
