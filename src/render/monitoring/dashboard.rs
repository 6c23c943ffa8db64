//! The Grafana dashboard.

use serde_json::{Value, json};

use super::{Series, alerts};
use crate::cluster::Cluster;
use crate::k8s::digest;

/// The visualization of a panel.
#[derive(Clone, Copy)]
enum Look {
    /// The current value.
    Number,
    /// A graph with one line per series.
    Lines,
}

struct Panel {
    title: &'static str,
    title_zh: &'static str,
    look: Look,
    unit: &'static str,
    query: String,
    /// Grafana's `legendFormat`.
    legend: &'static str,
}

/// The number of columns in Grafana's grid.
const WIDTH: usize = 24;

/// Returns the dashboard as JSON.
pub(in crate::render) fn text(cluster: &Cluster) -> String {
    let release = &cluster.release;
    let name = format!("{}/{}", release.namespace, release.name);
    let datasource = json!({"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"});
    let dashboard = json!({
        "uid": format!("rmq-{}", digest::hex(name.as_bytes())),
        "title": format!("RocketMQ {name}"),
        "tags": ["rocketmq"],
        "schemaVersion": 39,
        "editable": true,
        "refresh": "30s",
        "time": {"from": "now-3h", "to": "now"},
        "templating": {"list": [datasource]},
        "panels": panels(cluster).iter().enumerate().map(|(number, one)| panel(number, one)).collect::<Vec<_>>(),
    });
    format!("{dashboard:#}\n")
}

/// Lays out a panel: one row of four stat panels, then two graphs per row.
fn panel(number: usize, panel: &Panel) -> Value {
    let (kind, width, height, x, y) = match panel.look {
        Look::Number => ("stat", WIDTH / 4, 4, number % 4 * (WIDTH / 4), 0),
        Look::Lines => {
            let number = number.saturating_sub(4);
            ("timeseries", WIDTH / 2, 8, number % 2 * (WIDTH / 2), 4 + number / 2 * 8)
        }
    };
    json!({
        "id": number + 1,
        "type": kind,
        "title": format!("{} / {}", panel.title, panel.title_zh),
        "gridPos": {"h": height, "w": width, "x": x, "y": y},
        "datasource": {"type": "prometheus", "uid": "${datasource}"},
        "fieldConfig": {"defaults": {"unit": panel.unit, "min": 0}, "overrides": []},
        "targets": [{"refId": "A", "expr": panel.query, "legendFormat": panel.legend}],
    })
}

fn panels(cluster: &Cluster) -> Vec<Panel> {
    let series = Series::of(cluster);
    let mut panels = numbers(&series);
    panels.extend(messages(&series));
    panels.extend(servers(&series));
    let disk = alerts::disk_usage(cluster);
    panels.extend(disk.map(|query| line("Disk used", "磁盘使用率", "percentunit", query, "{{persistentvolumeclaim}}")));
    panels
}

fn line(title: &'static str, title_zh: &'static str, unit: &'static str, query: String, legend: &'static str) -> Panel {
    Panel { title, title_zh, look: Look::Lines, unit, query, legend }
}

/// Returns the queries for messages produced and consumed per second.
fn flows(series: &Series) -> [String; 2] {
    ["in", "out"].map(|way| series.rate(&format!("rocketmq_messages_{way}_total"), "is_system=\"false\""))
}

fn numbers(series: &Series) -> Vec<Panel> {
    let number = |title, title_zh, unit, query| Panel { title, title_zh, look: Look::Number, unit, query, legend: "" };
    let [sent, read] = flows(series);
    let complete = series.answering("container=\"broker\", ready=\"true\"");
    vec![
        number("Masters", "主节点", "none", format!("count({})", series.masters(""))),
        number("Brokers with all messages", "数据完整的 Broker", "none", complete),
        number("Messages taken", "写入消息", "cps", format!("sum({sent})")),
        number("Messages handed out", "投递消息", "cps", format!("sum({read})")),
    ]
}

fn messages(series: &Series) -> Vec<Panel> {
    let [sent, read] = flows(series).map(|flow| format!("({flow})"));
    let sent = format!("topk(10, sum by (topic) {sent})");
    let read = format!("topk(10, sum by (consumer_group) {read})");
    let waiting = |name| {
        let waiting = series.one(name, "is_system=\"false\"");
        format!("max by (consumer_group, topic) ({waiting} and on (pod) ({}))", series.masters(""))
    };
    let (oldest, count) =
        (waiting("rocketmq_consumer_lag_latency_milliseconds"), waiting("rocketmq_consumer_lag_messages"));
    let reader = "{{consumer_group}} {{topic}}";
    vec![
        line("Taken, by topic", "写入，按主题", "cps", sent, "{{topic}}"),
        line("Handed out, by consumer group", "投递，按消费组", "cps", read, "{{consumer_group}}"),
        line("How long the oldest message waits", "最早未消费消息的等待时间", "ms", oldest, reader),
        line("Messages that wait", "未消费的消息数", "short", count, reader),
    ]
}

fn servers(series: &Series) -> Vec<Panel> {
    let answers =
        |suffix: &str| series.rate(&format!("rocketmq_rpc_latency_milliseconds_{suffix}"), "request_code=~\"send_.*\"");
    let results = format!("sum by (response_code) ({})", answers("count"));
    let time = format!("histogram_quantile(0.99, sum by (le, node_id) ({}))", answers("bucket"));
    let queued = format!("max by (processor) ({})", series.one("rocketmq_processor_watermark", ""));
    let [producers, consumers] =
        ["producer", "consumer"].map(|kind| series.one(&format!("rocketmq_{kind}_connections"), ""));
    let clients = format!("sum by (language) ({producers} or {consumers})");
    vec![
        line("Answers to producers", "对生产者的应答", "cps", results, "{{response_code}}"),
        line("Time to take a message, 99 of 100", "写入耗时，第 99 百分位", "ms", time, "{{node_id}}"),
        line("Requests in queues", "排队的请求", "short", queued, "{{processor}}"),
        line("Connected clients", "已连接的客户端", "short", clients, "{{language}}"),
    ]
}
