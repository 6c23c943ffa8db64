//! Reports fields that contradict each other. Each error names both.

use std::collections::BTreeMap;

use super::{RequestedRelease, ResolveInput};
use crate::cluster::config::{MIXED_TOPICS_KEY, SHARED_LIMITS};
use crate::cluster::{Cluster, Fact, Metrics};
use crate::diagnostic::{Diagnostic, Diagnostics, Edit, Message, code, msg};
use crate::rocketmq::keys::ConfigFile;
use crate::rocketmq::ports;
use crate::values::ServiceType;

/// Returns the error for a field that `other` contradicts.
pub(super) fn conflict<T>(fact: &Fact<T>, other: &str, reason: impl Into<Message>) -> Diagnostic {
    let reason: Message = reason.into();
    fact.error(code::CONTRADICTION, msg!("`{}` conflicts with `{}`: {}", fact.field, other, reason))
}

pub(super) fn check(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.shares_name_servers() {
        check_shared_name_servers(cluster, diagnostics);
    }
    check_name_server_config(cluster, diagnostics);
    check_proxies(cluster, diagnostics);
    let mixed = input.values.topics.iter().position(|topic| topic.is_mixed);
    if let Some(index) = mixed.filter(|_| cluster.has_mixed_topic()) {
        let field = input.field_fact(&format!("topics[{index}].type"), ());
        let reason = msg!("the brokers reject mixed topics");
        if cluster.keys.table.broker_key(MIXED_TOPICS_KEY).is_none() {
            diagnostics.push(conflict(&field, "version", reason).help(msg!("set `{}`", Edit::set("version", "5.5.0"))));
        } else if cluster.brokers.config_switch(MIXED_TOPICS_KEY) == Some(false) {
            diagnostics
                .push(conflict(&field, "broker.config.enableMixedMessageType", reason).help("remove one of them"));
        }
    }
}

fn check_shared_name_servers(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let replicas = &cluster.name_servers.replicas;
    if cluster.name_servers.joined.is_empty() {
        let error =
            replicas.error(code::CONTRADICTION, "`namesrv.replicas` is 0, and `namesrv.join` lists no name server");
        return diagnostics
            .push(error.help("list the shared name servers in `namesrv.join`, or set `namesrv.replicas: 3`"));
    }
    if cluster.has_embedded_controllers() {
        let error = conflict(replicas, "controller.placement", msg!("the controllers would have no Pods"));
        diagnostics.push(error.help(msg!("set `{}`", Edit::set("controller.placement", "own"))));
    }
    let note = "name servers merge the routes of brokers and clusters that have the same name";
    if cluster.release.name == RequestedRelease::DEFAULT_NAME {
        let error =
            replicas.error(code::CONTRADICTION, "`namesrv.replicas: 0` needs a release name other than the default");
        diagnostics.push(
            error
                .note(note)
                .help("choose a name that no other cluster on these name servers has, as in `rmq render billing`"),
        );
    }
    if cluster.cluster_name == "DefaultCluster" {
        let error =
            replicas.error(code::CONTRADICTION, "`namesrv.replicas: 0` needs a `clusterName` other than the default");
        diagnostics.push(error.note(note).help("set a `clusterName` that no other cluster on these name servers has"));
    }
}

fn check_name_server_config(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let mut of_controllers = BTreeMap::new();
    if let Some(controllers) = cluster.controllers.as_ref().filter(|_| cluster.has_embedded_controllers()) {
        of_controllers.extend(controllers.config.iter().map(|setting| (setting.key.as_str(), &setting.value)));
    }
    for entry in cluster.config_entries(ConfigFile::NameServer) {
        if *entry.key == "kvConfigPath" && cluster.values.namesrv.persistence.enabled {
            let error = conflict(&entry.value, "namesrv.persistence", msg!("both say where the KV config is stored"));
            diagnostics.push(error.help("remove one of them"));
        }
        if let Some(other) = of_controllers.get(entry.key.as_str()).filter(|other| other.value != *entry.value) {
            let error = conflict(&entry.value, &other.field, msg!("embedded controllers read the name servers' file"));
            diagnostics.push(error.help("remove one of them"));
        }
    }
}

fn check_proxies(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let Some(proxies) = &cluster.proxies else { return };
    for limit in SHARED_LIMITS {
        // A proxy reads zero or less as no limit, which leaves the check to the brokers.
        if let Some(entry) = cluster.config_entry(ConfigFile::Proxy, limit.proxy_key)
            && let Some(allowed) = limit.of_brokers(cluster)
            && entry.value.parse::<u64>().is_ok_and(|value| value > allowed)
        {
            let field = format!("broker.config.{}", limit.broker_key);
            let error = conflict(&entry.value, &field, msg!("the brokers' limit is lower"));
            diagnostics.push(error.help(msg!("set only `{}`, which also applies to the proxies", field)));
        }
    }
    let port = &proxies.remoting_port;
    let is_metrics_port = matches!(cluster.metrics, Metrics::Brokers(metrics) if metrics == **port);
    if *proxies.service != ServiceType::NodePort
        && port.location.is_some()
        && (**port == ports::PROXY_GRPC || is_metrics_port)
    {
        let error = port
            .error(code::CONTRADICTION, "`proxy.remotingPort` must differ from the gRPC port and from `metrics.port`");
        diagnostics.push(error.help(msg!("set `{}`", Edit::set("proxy.remotingPort", 8080))));
    }
}
