//! The table of default ports in docs/addresses.md, computed from a cluster of each `external.type`.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use rmq::cluster::reach::Access;
use rmq::cluster::{Listener, RequestedRelease, Role};
use rmq::diagnostic::source::Sources;
use rmq::i18n::Language;
use rmq::pipeline;
use rmq::values::Input;

const START: &str = "<!-- ports -->\n";
const END: &str = "<!-- /ports -->";

/// Each `external.type`, with the `proxy.service` that goes with it.
const COLUMNS: [(&str, &str); 4] =
    [("none", "ClusterIP"), ("nodePort", "NodePort"), ("loadBalancer", "LoadBalancer"), ("hostNetwork", "NodePort")];

const CLIENTS: [&str; 2] = ["clients", "客户端"];
const SERVERS: [&str; 2] = ["RocketMQ's Pods, and their nodes", "RocketMQ 的 Pod 及其节点"];

/// Each row's role and kind of port, its English and Chinese label, and the source to allow.
const ROWS: [(Role, Listener, [&str; 2], [&str; 2]); 9] = [
    (Role::NameServer, Listener::Main, ["name servers", "NameServer"], CLIENTS),
    (Role::Broker, Listener::Main, ["brokers", "Broker"], CLIENTS),
    (Role::Broker, Listener::Vip, ["topic sync between brokers", "Broker 之间同步主题"], SERVERS),
    (Role::Broker, Listener::Replication, ["replication", "主从复制"], SERVERS),
    (Role::Controller, Listener::Main, ["controllers", "控制器"], SERVERS),
    (Role::Proxy, Listener::Grpc, ["proxies, gRPC", "Proxy：gRPC"], CLIENTS),
    (Role::Proxy, Listener::Main, ["proxies, remoting", "Proxy：remoting"], CLIENTS),
    (Role::Console, Listener::Main, ["RocketMQ Dashboard", "RocketMQ Dashboard"], ["administrators", "管理员"]),
    (Role::Exporter, Listener::Main, ["metrics", "指标"], ["Prometheus", "Prometheus"]),
];

type Ports = BTreeMap<(Role, Listener), BTreeSet<u32>>;

/// Returns `page` with a current table between its markers.
pub fn update_page(page: &str, language: Language) -> Result<String> {
    let (before, rest) = page.split_once(START).context("the page has no port table")?;
    let (_, after) = rest.split_once(END).context("the port table has no end")?;
    let mut lines = vec![vec![language.pick("port", "端口").to_owned()]];
    lines.extend(ROWS.map(|(_, _, [english, chinese], _)| vec![language.pick(english, chinese).to_owned()]));
    for (exposure, service) in COLUMNS {
        let ports = ports_of(exposure, service)?;
        lines[0].push(format!("`{exposure}`"));
        for (line, (role, listener, ..)) in lines[1..].iter_mut().zip(ROWS) {
            let numbers = ports.get(&(role, listener)).with_context(|| format!("no {listener:?} of {role:?}"))?;
            line.push(numbers.iter().map(u32::to_string).collect::<Vec<_>>().join(language.pick(", ", "、")));
        }
    }
    lines[0].push(language.pick("allow from", "放行的来源").to_owned());
    for (line, (.., [english, chinese])) in lines[1..].iter_mut().zip(ROWS) {
        line.push(language.pick(english, chinese).to_owned());
    }
    let mut rows: Vec<String> = lines.iter().map(|cells| format!("| {} |\n", cells.join(" | "))).collect();
    rows.insert(1, format!("{}|\n", "|---".repeat(COLUMNS.len() + 2)));
    Ok(format!("{before}{START}{}{END}{after}", rows.concat()))
}

/// Returns the ports that are used inside and outside the Kubernetes cluster.
fn ports_of(exposure: &str, service: &str) -> Result<Ports> {
    let nodes = [1, 2, 3].map(|node| format!("{{name: node{node}, address: 192.0.2.{node}}}")).join(", ");
    let values = format!(
        "nodes: [{nodes}]\nexternal: {{type: {exposure}, domain: mq.example}}\n\
         broker: {{persistence: {{type: local}}}}\nproxy: {{enabled: true, service: {service}}}\n\
         console: {{auth: {{existingSecret: users}}}}\n"
    );
    let mut sources = Sources::default();
    let input = Input::File(sources.add("values.yaml", values));
    let cluster = pipeline::cluster(&sources, &[input], &RequestedRelease::default()).value;
    let access = Access::from(&cluster.with_context(|| format!("`external.type: {exposure}` does not render"))?);
    let mut ports = Ports::new();
    for endpoint in access.endpoints.iter().chain(&access.services) {
        let listener = if endpoint.is_grpc() { Listener::Grpc } else { Listener::Main };
        let numbers = ports.entry((endpoint.role, listener)).or_default();
        numbers.insert(endpoint.port);
        numbers.extend(endpoint.outside.as_ref().map(|outside| outside.port));
        for (listener, port) in &endpoint.inner {
            ports.entry((endpoint.role, *listener)).or_default().insert(*port);
        }
    }
    Ok(ports)
}
