//! Formats the connection requirements of a client as text or JSON.

use super::{json, one_line};
use crate::clients::connectivity::{AllowedSource, Answer};
use crate::cluster::reach::{Connection, Name, Position, Reach, Resolver, Verdict};
use crate::i18n::{Language, Said};

/// Returns the verdict and the requirements for one client position as text.
pub fn text(reach: &Reach, language: Language) -> String {
    verdict_lines(reach, None, language) + &requirements(reach, language)
}

/// Like [`text`], and adds the allowed traffic sources and the objects that the reason refers to.
pub fn answer_text(answer: &Answer, language: Language) -> String {
    let separator = Said(", ", "、").text(language);
    let sources: Vec<String> = answer.only_from.iter().map(|source| source_label(source, language)).collect();
    let only =
        Said("works only from {}", "仅以下来源可以连接：{}").with(language, &[&one_line(&sources.join(separator))]);
    let mut text = verdict_lines(&answer.reach, Some(only.as_str()).filter(|_| !sources.is_empty()), language);
    text.extend(answer.context.map(|context| SENTENCE.with(language, &[context.text(language)])));
    if !answer.objects.is_empty() {
        let line = if answer.is_partial {
            Said("  Only some Pods are affected. See {}.\n", "  只影响部分 Pod。相关对象：{}。\n")
        } else {
            Said("  See {}.\n", "  相关对象：{}。\n")
        };
        text += &line.with(language, &[&one_line(&answer.objects.join(separator))]);
    }
    text + &requirements(&answer.reach, language)
}

fn source_label(source: &AllowedSource, language: Language) -> String {
    match source {
        AllowedSource::Cidr { cidr, except } if except.is_empty() => cidr.clone(),
        AllowedSource::Cidr { cidr, except } => {
            Said("{} (except {})", "{}（{} 除外）").with(language, &[cidr, &except.join(", ")])
        }
        AllowedSource::Pods { namespaces: Some(namespaces), pods: Some(pods) } => {
            Said("namespaces with `{}` (Pods with `{}`)", "匹配 `{}` 的命名空间中匹配 `{}` 的 Pod")
                .with(language, &[namespaces, pods])
        }
        AllowedSource::Pods { namespaces: Some(namespaces), pods: None } => {
            Said("namespaces with `{}`", "匹配 `{}` 的命名空间").with(language, &[namespaces])
        }
        AllowedSource::Pods { namespaces: None, pods } => {
            Said("Pods with `{}`", "匹配 `{}` 的 Pod").with(language, &[pods.as_deref().unwrap_or_default()])
        }
    }
}

/// Returns the verdict, or `restriction` in its place, with the reason and the remedy.
fn verdict_lines(reach: &Reach, restriction: Option<&str>, language: Language) -> String {
    let verdict =
        if reach.is_unsure { Said("may work", "不确定能否连接") } else { verdict_label(reach.verdict) };
    let verdict = restriction.unwrap_or(verdict.text(language));
    let mut text =
        Said("{}: {}\n", "{}：{}\n").with(language, &[position_label(reach.position).text(language), verdict]);
    text += &SENTENCE.with(language, &[Said(reach.reason, reach.reason_zh).text(language)]);
    let remedy = reach.remedy.zip(reach.remedy_zh).map(|(english, chinese)| Said(english, chinese).text(language));
    text.extend(remedy.map(|remedy| SENTENCE.with(language, &[remedy])));
    text
}

fn requirements(reach: &Reach, language: Language) -> String {
    let servers = Some(reach.name_servers.join(";")).filter(|servers| !servers.is_empty());
    let (names, connections) = (reach.names.iter(), reach.connections.iter().map(connection));
    let mut text = section(SERVERS.text(language), servers.into_iter());
    text += &section(NAMES.text(language), names.map(|name| name_line(name, language)));
    text += &section(CONNECTIONS.text(language), connections);
    text + &section(GRPC.text(language), reach.grpc.iter().map(connection))
}

const SENTENCE: Said = Said("  {}.\n", "  {}。\n");
const SERVERS: Said = Said("Name servers to give to the client:", "提供给客户端的 NameServer 地址：");
const NAMES: Said = Said("Names that must resolve there:", "客户端须能解析的名称：");
const CONNECTIONS: Said = Said("TCP connections that must be let through:", "需要放行的 TCP 连接：");
const GRPC: Said = Said("Clients that speak gRPC connect to:", "使用 gRPC 的客户端连接：");

fn position_label(position: Position) -> Said {
    match position {
        Position::SameNamespace => Said("Clients in the same namespace", "同一命名空间的客户端"),
        Position::OtherNamespace => Said("Clients in other namespaces", "其他命名空间的客户端"),
        Position::OtherCluster => Said("Clients in another Kubernetes cluster", "其他 Kubernetes 集群的客户端"),
        Position::Outside => Said("Clients outside", "集群外的客户端"),
    }
}

fn verdict_label(verdict: Verdict) -> Said {
    match verdict {
        Verdict::Works => Said("works", "可以连接"),
        Verdict::WorksWithNames => Said("works once the names resolve", "名称能解析后即可连接"),
        Verdict::Fails => Said("cannot work", "无法连接"),
    }
}

fn section(title: &str, lines: impl Iterator<Item = String>) -> String {
    let lines: String = lines.flat_map(|line| ["  ".to_owned(), one_line(&line), "\n".to_owned()]).collect();
    if lines.is_empty() { lines } else { format!("\n{title}\n{lines}") }
}

fn name_line(name: &Name, language: Language) -> String {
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

/// Returns the fields of [`Reach`] as JSON.
pub fn json(reach: &Reach) -> String {
    json::document(reach)
}

/// Returns the fields of [`Reach`] as JSON, plus `onlyFrom`, `objects` and `isPartial` where they apply.
pub fn answer_json(answer: &Answer) -> String {
    json::document(answer)
}
