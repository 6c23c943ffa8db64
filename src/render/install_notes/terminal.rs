//! Formats the installation steps for a terminal, followed by the addresses for clients.

use super::{EVERY_NODE, Phase, Step, after, before, step};
use crate::cluster::reach::{Access, Position};
use crate::cluster::{Advertised, Cluster, Role};
use crate::i18n::{Language, Localized};
use crate::rocketmq::lists;
use crate::values::Mode;

/// The commands that render and apply the manifests, matching how the user invoked `rmq`.
#[derive(Clone, Debug)]
pub struct ApplyCommands {
    /// The command that prints the manifests.
    pub(crate) render: String,
    /// The command that applies the manifests.
    pub(crate) apply: String,
}

impl ApplyCommands {
    /// Returns the commands for manifests that are piped to kubectl.
    pub fn piped(render: impl Into<String>) -> Self {
        let render = render.into();
        Self { apply: format!("{render} | kubectl apply --server-side -f -"), render }
    }
}

/// Returns the numbered steps with their commands, and the addresses for clients.
pub(crate) fn next_steps(cluster: &Cluster, invocation: &ApplyCommands, language: Language) -> String {
    let access = Access::from(cluster);
    // Before Kubernetes 1.37, a rolling update stops a broker even if another broker is already down.
    let apply = Localized(
        "Apply the manifests and wait for the brokers. To update a running cluster, first wait until all brokers are \
         ready",
        "部署，并等待 Broker 就绪。更新运行中的集群时，部署之前也要先等它们就绪",
    );
    let commands = format!("{}\n{}", invocation.apply, after::rollout_status_commands(cluster));
    let tool_steps = [
        step(Phase::Apply, apply, &[], commands),
        after::toolbox_smoke_test_step(cluster).unwrap_or_else(|| {
            after::smoke_test_step(cluster, &format!("{} --only smoke-test | kubectl create -f -", invocation.render))
        }),
    ];
    let mut steps = before::prerequisite_steps(cluster);
    // The render command starts with the program, such as `rmq` or a path to it.
    let program = invocation.render.split_once(" render").map_or("rmq", |(program, _)| program);
    steps.extend(tool_steps.into_iter().chain(after::status_step(cluster, program)));
    steps.extend(after::load_balancer_address_step(cluster).into_iter().chain(after::first_use_steps(cluster)));
    let mut text = cluster_summary(cluster, language);
    for (index, step) in steps.iter().enumerate() {
        text.push_str(&format_numbered_step(index + 1, step, language));
    }
    text.push_str(&client_address_lines(cluster, &access, language));
    text
}

/// Formats a step as a numbered description with indented commands. Translates the "every node" label before a command.
fn format_numbered_step(number: usize, step: &Step, language: Language) -> String {
    let mut lines = String::new();
    for line in step.text.lines() {
        lines.push_str("\n   ");
        match line.strip_prefix(EVERY_NODE.text(Language::English)) {
            Some(command) => lines.extend([EVERY_NODE.text(language), command]),
            None => lines.push_str(line),
        }
    }
    let colon = if lines.is_empty() { "" } else { Localized(":", "：").text(language) };
    format!("\n{number}. {}{colon}{lines}\n", language.pick(&step.about, &step.about_zh))
}

fn cluster_summary(cluster: &Cluster, language: Language) -> String {
    let broker_count = cluster.groups.iter().map(|group| group.members.len()).sum::<usize>().to_string();
    let description = match *cluster.mode {
        Mode::Controller | Mode::Replicated => {
            Localized("{} brokers in {} replicated group(s)", "{} 个 Broker（{} 组，有副本）")
        }
        Mode::Dledger => Localized("{} brokers in {} Raft group(s)", "{} 个 Broker（{} 个 Raft 组）"),
        Mode::Standalone => Localized("{} broker(s) without replication", "{} 个 Broker（无副本）"),
    };
    let brokers = description.format(language, &[&broker_count, &cluster.groups.len().to_string()]);
    let servers = lists::addresses(&cluster.name_servers.address_list).count().to_string();
    let summary = Localized(
        "RocketMQ {}: {}, {} name server(s), Kubernetes namespace {}\n",
        "RocketMQ {}：{}，{} 个 NameServer，命名空间 {}\n",
    );
    summary.format(language, &[&cluster.version.to_string(), &brokers, &servers, &cluster.release.namespace])
}

/// Returns the line with the gRPC endpoints, if there are any.
fn grpc_address_line(access: &Access, language: Language) -> Option<String> {
    // For gRPC clients, the field `name_servers` holds the proxy endpoints.
    let internal_endpoints = access.reach_by_grpc(Position::SameNamespace).name_servers;
    let external_endpoints = access.reach_by_grpc(Position::Outside).name_servers;
    let internal_endpoint = internal_endpoints.first()?;
    let external_suffix = match external_endpoints.first() {
        Some(endpoint) => Localized(", external: {}", "，集群外：{}").format(language, &[endpoint]),
        None => String::new(),
    };
    let line = Localized("gRPC clients: {}{}\n", "gRPC 客户端：{}{}\n");
    Some(line.format(language, &[internal_endpoint, &external_suffix]))
}

/// Returns the lines that list the addresses for in-cluster and external clients, and any names that must resolve.
fn client_address_lines(cluster: &Cluster, access: &Access, language: Language) -> String {
    let inside = Localized("\nIn-cluster clients: {}\n", "\n集群内的客户端：{}\n");
    let mut text = inside.format(language, &[&cluster.name_servers.address_list]);
    text.extend(grpc_address_line(access, language));
    let outside = |role| {
        access
            .endpoints
            .iter()
            .filter(move |endpoint| endpoint.role == role)
            .filter_map(|endpoint| endpoint.outside.as_ref())
    };
    let mut servers: Vec<String> =
        outside(Role::NameServer).map(|server| format!("{}:{}", server.address, server.port)).collect();
    servers.dedup();
    if servers.is_empty() {
        return text;
    }
    text += &Localized("External clients: {}\n", "集群外的客户端：{}\n").format(language, &[&servers.join(";")]);
    if *cluster.external.advertise == Advertised::Name {
        let heading = Localized(
            "External clients and clients in other namespaces must be able to resolve these names:\n",
            "集群外和其他命名空间的客户端须能解析以下名称：\n",
        );
        text.push_str(heading.text(language));
        text.extend(outside(Role::Broker).map(|broker| format!("   {} {}\n", broker.address, broker.host())));
        let strategy = match cluster.dns_strategy.as_str() {
            "" => String::new(),
            strategy => Localized(" (dns.strategy: {})", "（dns.strategy: {}）").format(language, &[strategy]),
        };
        let hint = Localized(
            "For external machines, use `rmq hosts`; for the cluster DNS, use `rmq coredns custom` or `rmq coredns \
             merge`{}.\n",
            "集群外的机器请用 `rmq hosts` 生成 hosts 文件的内容；集群 DNS 请用 `rmq coredns custom` 或 `rmq coredns merge` 配置{}。\n",
        );
        text += &hint.format(language, &[&strategy]);
    }
    text
}
