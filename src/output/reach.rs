//! What a client needs where it runs, as text and as JSON.

use super::json;
use crate::cluster::reach::{Connection, Name, Position, Reach, Resolver, Verdict};
use crate::settings::{Language, Said};

/// Returns the answer for one position as lines for people.
pub fn text(reach: &Reach, language: Language) -> String {
    let sentence = Said("  {}.\n", "  {}。\n");
    let verdict =
        if reach.is_unsure { Said("may work", "不确定能否连接") } else { verdict(reach.verdict) }.text(language);
    let mut text = Said("{}: {}\n", "{}：{}\n").with(language, &[whose(reach.position).text(language), verdict]);
    text += &sentence.with(language, &[language.pick(reach.reason, reach.reason_zh)]);
    let remedy = reach.remedy.zip(reach.remedy_zh).map(|(english, chinese)| language.pick(english, chinese));
    text.extend(remedy.map(|remedy| sentence.with(language, &[remedy])));
    let servers = Some(reach.name_servers.join(";")).filter(|servers| !servers.is_empty());
    let (names, connections) = (reach.names.iter(), reach.connections.iter().map(connection));
    text += &section(SERVERS.text(language), servers.into_iter());
    text += &section(NAMES.text(language), names.map(|one| name(one, language)));
    text += &section(CONNECTIONS.text(language), connections);
    text + &section(GRPC.text(language), reach.grpc.iter().map(connection))
}

const SERVERS: Said = Said("Name servers to give to the client:", "提供给客户端的 NameServer 地址：");
const NAMES: Said = Said("Names that must resolve there:", "客户端须能解析的名称：");
const CONNECTIONS: Said = Said("TCP connections that must be let through:", "需要放行的 TCP 连接：");
const GRPC: Said = Said("Clients that speak gRPC connect to:", "使用 gRPC 的客户端连接：");

fn whose(position: Position) -> Said {
    match position {
        Position::SameNamespace => Said("Clients in the same namespace", "同一命名空间的客户端"),
        Position::OtherNamespace => Said("Clients in other namespaces", "其他命名空间的客户端"),
        Position::OtherCluster => Said("Clients in another Kubernetes cluster", "其他 Kubernetes 集群的客户端"),
        Position::Outside => Said("Clients outside", "集群外的客户端"),
    }
}

fn verdict(verdict: Verdict) -> Said {
    match verdict {
        Verdict::Works => Said("works", "可以连接"),
        Verdict::WorksWithNames => Said("works once the names resolve", "名称能解析后即可连接"),
        Verdict::Fails => Said("cannot work", "无法连接"),
    }
}

fn section(title: &str, lines: impl Iterator<Item = String>) -> String {
    let lines: String = lines.flat_map(|line| ["  ".to_owned(), line, "\n".to_owned()]).collect();
    if lines.is_empty() { lines } else { format!("\n{title}\n{lines}") }
}

fn name(name: &Name, language: Language) -> String {
    let by = match name.by {
        Resolver::ClusterDns => Said("{} -> {}, by the cluster DNS, as it is", "{} -> {}，由集群 DNS 解析，无需配置"),
        Resolver::ToldClusterDns => {
            Said("{} -> {}, by the cluster DNS, once it is told", "{} -> {}，由集群 DNS 解析，须先配置")
        }
        Resolver::HostsFile => Said(
            "{} -> {}, by the hosts file of the machine, or its DNS, once it is told",
            "{} -> {}，由客户端机器的 hosts 文件或 DNS 解析，须先配置",
        ),
        Resolver::NetworkDns => Said("{} -> {}, by the DNS of the network", "{} -> {}，由所在网络的 DNS 解析"),
    };
    by.with(language, &[&name.name, &name.leads_to])
}

fn connection(connection: &Connection) -> String {
    format!("{}:{} ({})", connection.host, connection.port, connection.pod)
}

/// Returns the answer for one position as JSON, with the fields of [`Reach`].
pub fn json(reach: &Reach) -> String {
    json::document(reach)
}
