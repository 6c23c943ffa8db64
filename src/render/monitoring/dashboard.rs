//! The Grafana dashboard.

use serde_json::{Value, json};

use super::{QueryBuilder, alerts};
use crate::cluster::Cluster;
use crate::k8s::digest;

/// The visualization of a panel.
#[derive(Clone, Copy)]
enum PanelKind {
    /// The current value.
    Stat,
    /// A graph with one line per series.
    TimeSeries,
}

struct Panel {
    title: &'static str,
    title_zh: &'static str,
    kind: PanelKind,
    unit: &'static str,
    query: String,
    /// Grafana's `legendFormat`.
    legend: &'static str,
}

/// The number of columns in Grafana's grid.
const GRID_COLUMNS: usize = 24;

/// Returns the dashboard as JSON.
pub(in crate::render) fn to_json(cluster: &Cluster) -> String {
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
        "panels": panels(cluster).iter().enumerate().map(|(index, item)| panel_json(index, item)).collect::<Vec<_>>(),
    });
    format!("{dashboard:#}\n")
}

/// Returns the JSON of the panel at `index`. The grid has one row of four stat panels, then two graphs per row.
fn panel_json(index: usize, panel: &Panel) -> Value {
    const STAT_COUNT: usize = 4;
    const STAT_WIDTH: usize = GRID_COLUMNS / STAT_COUNT;
    const STAT_HEIGHT: usize = 4;
    const GRAPHS_PER_ROW: usize = 2;
    const GRAPH_WIDTH: usize = GRID_COLUMNS / GRAPHS_PER_ROW;
    const GRAPH_HEIGHT: usize = 8;
    let (kind, width, height, x, y) = match panel.kind {
        PanelKind::Stat => ("stat", STAT_WIDTH, STAT_HEIGHT, index % STAT_COUNT * STAT_WIDTH, 0),
        PanelKind::TimeSeries => {
            let graph_index = index.saturating_sub(STAT_COUNT);
            let (row, column) = (graph_index / GRAPHS_PER_ROW, graph_index % GRAPHS_PER_ROW);
            ("timeseries", GRAPH_WIDTH, GRAPH_HEIGHT, column * GRAPH_WIDTH, STAT_HEIGHT + row * GRAPH_HEIGHT)
        }
    };
    json!({
        "id": index + 1,
        "type": kind,
        "title": format!("{} / {}", panel.title, panel.title_zh),
        "gridPos": {"h": height, "w": width, "x": x, "y": y},
        "datasource": {"type": "prometheus", "uid": "${datasource}"},
        "fieldConfig": {"defaults": {"unit": panel.unit, "min": 0}, "overrides": []},
        "targets": [{"refId": "A", "expr": panel.query, "legendFormat": panel.legend}],
    })
}

fn panels(cluster: &Cluster) -> Vec<Panel> {
    let queries = QueryBuilder::new(cluster);
    let mut panels = stat_panels(&queries);
    panels.extend(message_panels(&queries));
    panels.extend(server_panels(&queries));
    let disk = alerts::disk_usage_query(cluster);
    panels.extend(
        disk.map(|query| graph_panel("Disk usage", "磁盘使用率", "percentunit", query, "{{persistentvolumeclaim}}")),
    );
    panels
}

fn graph_panel(
    title: &'static str,
    title_zh: &'static str,
    unit: &'static str,
    query: String,
    legend: &'static str,
) -> Panel {
    Panel { title, title_zh, kind: PanelKind::TimeSeries, unit, query, legend }
}

/// Returns the queries for messages produced and consumed per second.
fn message_rate_queries(queries: &QueryBuilder) -> [String; 2] {
    ["in", "out"].map(|direction| queries.rate(&format!("rocketmq_messages_{direction}_total"), "is_system=\"false\""))
}

fn stat_panels(queries: &QueryBuilder) -> Vec<Panel> {
    let stat = |title, title_zh, unit, query| Panel { title, title_zh, kind: PanelKind::Stat, unit, query, legend: "" };
    let [produced, consumed] = message_rate_queries(queries);
    let in_sync = queries.count_up("container=\"broker\", ready=\"true\"");
    vec![
        stat("Masters", "主 Broker", "none", format!("count({})", queries.masters_query(""))),
        stat("In-sync brokers", "已同步的 Broker", "none", in_sync),
        stat("Messages produced", "生产消息", "cps", format!("sum({produced})")),
        stat("Messages consumed", "消费消息", "cps", format!("sum({consumed})")),
    ]
}

fn message_panels(queries: &QueryBuilder) -> Vec<Panel> {
    let [produce_rate, consume_rate] = message_rate_queries(queries);
    let produced = format!("topk(10, sum by (topic) ({produce_rate}))");
    let consumed = format!("topk(10, sum by (consumer_group) ({consume_rate}))");
    let lag_query = |metric| {
        let lag = queries.select(metric, "is_system=\"false\"");
        format!("max by (consumer_group, topic) ({lag} and on (pod) ({}))", queries.masters_query(""))
    };
    let lag_time = lag_query("rocketmq_consumer_lag_latency_milliseconds");
    let lag_messages = lag_query("rocketmq_consumer_lag_messages");
    let legend = "{{consumer_group}} {{topic}}";
    vec![
        graph_panel("Messages produced, by topic", "生产消息，按主题", "cps", produced, "{{topic}}"),
        graph_panel(
            "Messages consumed, by consumer group",
            "消费消息，按消费组",
            "cps",
            consumed,
            "{{consumer_group}}",
        ),
        graph_panel("Consumer lag (time)", "消费延迟", "ms", lag_time, legend),
        graph_panel("Consumer lag (messages)", "消息堆积量", "short", lag_messages, legend),
    ]
}

fn server_panels(queries: &QueryBuilder) -> Vec<Panel> {
    let response_rate = |suffix: &str| {
        queries.rate(&format!("rocketmq_rpc_latency_milliseconds_{suffix}"), "request_code=~\"send_.*\"")
    };
    let responses_by_code = format!("sum by (response_code) ({})", response_rate("count"));
    let p99_latency = format!("histogram_quantile(0.99, sum by (le, node_id) ({}))", response_rate("bucket"));
    let queued = format!("max by (processor) ({})", queries.select("rocketmq_processor_watermark", ""));
    let [producers, consumers] =
        ["producer", "consumer"].map(|kind| queries.select(&format!("rocketmq_{kind}_connections"), ""));
    let clients = format!("sum by (language) ({producers} or {consumers})");
    vec![
        graph_panel("Send responses, by code", "发送响应，按响应码", "cps", responses_by_code, "{{response_code}}"),
        graph_panel("Send latency, p99", "发送耗时，P99", "ms", p99_latency, "{{node_id}}"),
        graph_panel("Queued requests", "排队的请求", "short", queued, "{{processor}}"),
        graph_panel("Connected clients", "已连接的客户端", "short", clients, "{{language}}"),
    ]
}
