//! Generates the ConfigMap `coredns-custom` for k3s and AKS. Their Corefiles import its `*.override` keys into the
//! server block `.:53`, and its `*.server` keys at the top level.

use super::object::{config_map, multiline_string, to_yaml_document};
use super::{COREDNS_HEADING, Context, Distribution, DnsConfig, NodeLocalDnsMode};
use crate::clients::coredns::Strategy;
use crate::diagnostic::Diagnostics;
use crate::i18n::Localized;

/// k3s, which regenerates the Corefile whenever a server starts.
pub(super) const K3S: Distribution = Distribution {
    word: "k3s",
    title: "k3s",
    default_strategy: Strategy::Zone,
    unsupported_strategies: &[(
        Strategy::Hosts,
        "its `.:53` server block already has a `hosts` block, and CoreDNS allows only one",
    )],
    node_local: NodeLocalDnsMode::Bypasses,
    generate: |context| generate(context, &[RELOAD_NOTE]),
};

/// Azure Kubernetes Service: the Corefile is managed.
pub(super) const AKS: Distribution = Distribution {
    word: "aks",
    title: "AKS",
    default_strategy: Strategy::Zone,
    unsupported_strategies: &[],
    node_local: NodeLocalDnsMode::ForwardsToCoreDns(Localized(
        "in the `kubeDNSOverrides` of LocalDNS, the zone `.` is forwarded to ClusterCoreDNS by default",
        "LocalDNS 的 `kubeDNSOverrides`：除非你修改过，zone `.` 会转发给 ClusterCoreDNS",
    )),
    generate: |context| {
        generate(
            context,
            if context.strategy == Strategy::Hosts { &[RESTART_NOTE, PRIVATE_CLUSTER_NOTE] } else { &[RESTART_NOTE] },
        )
    },
};

const RELOAD_NOTE: Localized = Localized(
    "CoreDNS reloads the change within two minutes; no restart is needed.",
    "CoreDNS 会在两分钟内读取，无需重启。",
);
const RESTART_NOTE: Localized = Localized(
    "Then: kubectl -n kube-system rollout restart deployment coredns",
    "然后：kubectl -n kube-system rollout restart deployment coredns",
);
const PRIVATE_CLUSTER_NOTE: Localized = Localized(
    "On a private cluster, use `--strategy zone`: it already has a hosts block, and CoreDNS allows only one.",
    "私有集群已有 hosts 块，而 CoreDNS 只接受一个：此时请用 `--strategy zone`。",
);

/// Returns the ConfigMap `coredns-custom`. Server-side apply preserves keys that other field managers own.
fn generate(context: &Context<'_>, notes: &[Localized]) -> Result<DnsConfig, Diagnostics> {
    // The Corefile imports `*.server` keys as server blocks, and `*.override` keys into its default server block.
    let extension = match context.strategy {
        Strategy::Zone => "server",
        Strategy::Hosts | Strategy::Rewrite => "override",
    };
    let key = context.config_map_key(extension);

    let patch = format!(
        "kubectl -n kube-system patch configmap coredns-custom --type=json -p \
         '[{{\"op\":\"remove\",\"path\":\"/data/{key}\"}}]'"
    );
    let remove_comment = context.localized_comment(Localized("Remove: {}", "删除：{}"), &[&patch]);
    let mut comments = vec![context.heading(COREDNS_HEADING), context.apply_comment(), remove_comment];
    comments.extend(notes.iter().map(|note| context.localized_comment(*note, &[])));
    comments.extend(context.node_local_instructions()?);
    Ok(DnsConfig::with_comments(
        &comments,
        &to_yaml_document(config_map("coredns-custom", &key, multiline_string(&context.snippet()?.lines))),
    ))
}
