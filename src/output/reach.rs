//! Formats the connection requirements of a client as text or JSON.

use super::{json, one_line};
use crate::clients::connectivity::{AllowedSource, Answer};
use crate::cluster::reach::{Connection, Name, Position, Reach, Resolver, Verdict};
use crate::i18n::{Language, Localized};

/// Returns text that says whether a client in one position can connect, why, and what it needs in order to connect.
pub fn answer_text(answer: &Answer, language: Language) -> String {
    let separator = Localized(", ", "、").text(language);
    let sources: Vec<String> = answer.only_from.iter().map(|source| source_label(source, language)).collect();
    let only_from = Localized("works only from {}", "仅以下来源可以连接：{}")
        .format(language, &[&one_line(&sources.join(separator))]);
    let restriction = if sources.is_empty() { None } else { Some(only_from.as_str()) };
    let mut text = verdict_lines(&answer.reach, restriction, language);
    for source in &answer.proxies_only_from {
        let line = Localized("  Through the proxies only: {}.\n", "  只能经由 Proxy 连接：{}。\n");
        text += &line.format(language, &[&one_line(&source_label(source, language))]);
    }
    text.extend(answer.extra_note.map(|extra_note| SENTENCE_TEMPLATE.format(language, &[extra_note.text(language)])));
    if !answer.objects.is_empty() {
        let line = if answer.is_partial {
            Localized("  Only some Pods are affected. See {}.\n", "  只影响部分 Pod。相关对象：{}。\n")
        } else {
            Localized("  See {}.\n", "  相关对象：{}。\n")
        };
        text += &line.format(language, &[&one_line(&answer.objects.join(separator))]);
    }
    text + &format_requirements(&answer.reach, language)
}

/// Describes the clients that are allowed to connect: a CIDR, or namespace and Pod selectors.
fn source_label(source: &AllowedSource, language: Language) -> String {
    match source {
        AllowedSource::Cidr { cidr, except } if except.is_empty() => cidr.clone(),
        AllowedSource::Cidr { cidr, except } => {
            Localized("{} (except {})", "{}（{} 除外）").format(language, &[cidr, &except.join(", ")])
        }
        AllowedSource::Pods { namespaces: Some(namespaces), pods: Some(pods) } => {
            Localized("namespaces matching `{}` (Pods matching `{}`)", "匹配 `{}` 的命名空间中匹配 `{}` 的 Pod")
                .format(language, &[namespaces, pods])
        }
        AllowedSource::Pods { namespaces: Some(namespaces), pods: None } => {
            Localized("namespaces matching `{}`", "匹配 `{}` 的命名空间").format(language, &[namespaces])
        }
        AllowedSource::Pods { namespaces: None, pods } => {
            Localized("Pods matching `{}`", "匹配 `{}` 的 Pod").format(language, &[pods.as_deref().unwrap_or_default()])
        }
    }
}

/// Formats the verdict, its reason and the suggested fix. `restriction`, if given, replaces the verdict.
fn verdict_lines(reach: &Reach, restriction: Option<&str>, language: Language) -> String {
    let verdict =
        if reach.is_unsure { Localized("may work", "不确定能否连接") } else { verdict_label(reach.verdict) };
    let verdict = restriction.unwrap_or(verdict.text(language));
    let mut text =
        Localized("{}: {}\n", "{}：{}\n").format(language, &[position_label(reach.position).text(language), verdict]);
    text += &SENTENCE_TEMPLATE.format(language, &[Localized(reach.reason, reach.reason_zh).text(language)]);
    let remedy = reach.remedy.zip(reach.remedy_zh).map(|(english, chinese)| Localized(english, chinese).text(language));
    text.extend(remedy.map(|remedy| SENTENCE_TEMPLATE.format(language, &[remedy])));
    text
}

/// Lists what a client needs: name server addresses, DNS names, TCP connections and gRPC endpoints.
fn format_requirements(reach: &Reach, language: Language) -> String {
    let servers = Some(reach.name_servers.join(";")).filter(|servers| !servers.is_empty());
    let (names, connections) = (reach.names.iter(), reach.connections.iter().map(format_connection));
    let mut text = format_section(NAME_SERVERS_HEADING.text(language), servers.into_iter());
    text += &format_section(DNS_NAMES_HEADING.text(language), names.map(|name| dns_name_line(name, language)));
    text += &format_section(CONNECTIONS_HEADING.text(language), connections);
    text + &format_section(GRPC_HEADING.text(language), reach.grpc.iter().map(format_connection))
}

/// Formats a sentence as an indented line that ends with a full stop.
const SENTENCE_TEMPLATE: Localized = Localized("  {}.\n", "  {}。\n");
const NAME_SERVERS_HEADING: Localized =
    Localized("Name server addresses for the client:", "提供给客户端的 NameServer 地址：");
const DNS_NAMES_HEADING: Localized = Localized("Names that the client must resolve:", "客户端须能解析的名称：");
const CONNECTIONS_HEADING: Localized = Localized("TCP connections to allow:", "需要放行的 TCP 连接：");
const GRPC_HEADING: Localized = Localized("gRPC endpoints:", "使用 gRPC 的客户端连接：");

fn position_label(position: Position) -> Localized {
    match position {
        Position::SameNamespace => Localized("Clients in the same namespace", "同一命名空间的客户端"),
        Position::OtherNamespace => Localized("Clients in other namespaces", "其他命名空间的客户端"),
        Position::OtherCluster => Localized("Clients in another Kubernetes cluster", "其他 Kubernetes 集群的客户端"),
        Position::Outside => Localized("External clients", "集群外的客户端"),
    }
}

fn verdict_label(verdict: Verdict) -> Localized {
    match verdict {
        Verdict::Works => Localized("works", "可以连接"),
        Verdict::WorksWithNames => Localized("works once the names resolve", "名称能解析后即可连接"),
        Verdict::Fails => Localized("cannot connect", "无法连接"),
    }
}

/// Returns a title followed by indented lines, or an empty string if there are no lines.
fn format_section(title: &str, lines: impl Iterator<Item = String>) -> String {
    let lines: String = lines.flat_map(|line| ["  ".to_owned(), one_line(&line), "\n".to_owned()]).collect();
    if lines.is_empty() { lines } else { format!("\n{title}\n{lines}") }
}

/// Formats a DNS name as `name -> target`, followed by the resolver that must resolve it.
fn dns_name_line(name: &Name, language: Language) -> String {
    let template = match name.by {
        Resolver::ClusterDns => {
            Localized("{} -> {}, via cluster DNS (no setup needed)", "{} -> {}，由集群 DNS 解析，无需配置")
        }
        Resolver::ToldClusterDns => {
            Localized("{} -> {}, via cluster DNS (setup required)", "{} -> {}，由集群 DNS 解析，须先配置")
        }
        Resolver::HostsFile => Localized(
            "{} -> {}, via the client's hosts file or DNS (setup required)",
            "{} -> {}，由客户端机器的 hosts 文件或 DNS 解析，须先配置",
        ),
        Resolver::NetworkDns => Localized("{} -> {}, via the network's DNS", "{} -> {}，由所在网络的 DNS 解析"),
    };
    template.format(language, &[&name.name, &name.leads_to])
}

fn format_connection(connection: &Connection) -> String {
    format!("{}:{} ({})", connection.host, connection.port, connection.pod)
}

/// Returns the fields of [`Reach`] as JSON, plus `onlyFrom`, `objects` and `isPartial` where they apply.
pub fn answer_json(answer: &Answer) -> String {
    json::document(answer)
}
