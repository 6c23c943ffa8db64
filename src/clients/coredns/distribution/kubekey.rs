//! DNS settings for `KubeKey`, which generates the DNS ConfigMaps from the `dns:` section of its cluster file.

use super::object::{list, mapping, to_yaml_document};
use super::{Context, Distribution, DnsConfig, NodeLocalDnsMode, node_local, object};
use crate::clients::coredns::{Snippet, Strategy};
use crate::diagnostic::Diagnostics;
use crate::i18n::Localized;
use crate::yaml::Value;

pub(super) const DISTRIBUTION: Distribution = Distribution {
    word: "kubekey",
    title: "KubeKey",
    default_strategy: Strategy::Hosts,
    unsupported_strategies: &[(Strategy::Zone, "its `externalZones` can only forward to other DNS servers")],
    node_local: NodeLocalDnsMode::ServesHosts,
    generate,
};

const USAGE_NOTE: Localized = Localized(
    "Add this under `spec:` in the KubeKey 3.1 Cluster file before `kk create cluster`. On a running cluster,\nuse \
     `rmq coredns merge` to add the same lines to its Corefiles.",
    "执行 `kk create cluster` 之前，把它放到 KubeKey 3.1 的 Cluster 文件的 `spec:` 之下。\n\
     集群已在运行时，用 `rmq coredns merge` 把同样的行加入它的 Corefile。",
);
const HOSTS_NOTE: Localized = Localized(
    "CoreDNS and NodeLocal DNSCache both serve the entries in dnsEtcHosts.\nKubeKey 4.0 uses two lists instead; \
     NodeLocal DNSCache serves the entries only if both are set:",
    "CoreDNS 和 NodeLocal DNSCache 都按 dnsEtcHosts 应答。\n\
     KubeKey 4.0 为此有两个列表，两个都填写时 NodeLocal DNSCache 才会应答：",
);
const REWRITE_NOTE: Localized = Localized(
    "KubeKey 4.0 has no rewriteBlock. Add each line to additional_configs of the zone `.:53` \
     in\ndns.coredns.zone_configs, and set the other keys of zone_configs in the file too.",
    "KubeKey 4.0 没有 rewriteBlock：每一行写成 dns.coredns.zone_configs 中 zone `.:53` 的 additional_configs 的一项，\n\
     此时 zone_configs 的其他键也必须写在文件中。",
);
const PLACEHOLDER_NOTE: Localized = Localized(
    "Replace COREDNS with the output of `kubectl -n kube-system get service coredns -o jsonpath='{.spec.clusterIP}'`.",
    "把 COREDNS 替换为 `kubectl -n kube-system get service coredns -o jsonpath='{.spec.clusterIP}'` 的输出。",
);

/// Returns the `dns:` section of the `KubeKey` cluster file, preceded by instructions.
fn generate(context: &Context<'_>) -> Result<DnsConfig, Diagnostics> {
    let Snippet { lines, entries, .. } = context.snippet()?;
    // The heading names only the distribution, because the output is not specific to CoreDNS.
    let mut comments = vec![context.heading(Localized("{}", "{}")), context.localized_comment(USAGE_NOTE, &[])];
    let mut fields = Vec::new();
    if context.strategy == Strategy::Hosts {
        comments.push(context.localized_comment(HOSTS_NOTE, &[]));
        comments.extend(kubekey_4_example(&entries));
        fields.push(("dnsEtcHosts", object::multiline_string(&entries)));
    } else {
        comments.push(context.localized_comment(REWRITE_NOTE, &[]));
        fields.push(("coredns", mapping([("rewriteBlock", object::multiline_string(&lines))])));
        if context.has_node_local_dns {
            comments.push(context.localized_comment(PLACEHOLDER_NOTE, &[]));
            fields.push((
                "nodelocaldns",
                mapping([("externalZones", node_local::external_zones(context.access, "COREDNS", "")?)]),
            ));
        }
    }
    Ok(DnsConfig::with_comments(&comments, &to_yaml_document(mapping([("dns", mapping(fields))]))))
}

/// Returns the indented YAML lines that configure the hosts entries in `KubeKey` 4.
fn kubekey_4_example(entries: &[String]) -> Vec<String> {
    let lines = || list(entries.iter().map(|entry| Value::from(entry.as_str())));
    let section = mapping([("dns_etc_hosts", lines()), ("coredns", mapping([("dns_etc_hosts", lines())]))]);
    to_yaml_document(mapping([("dns", section)])).lines().map(|line| format!("  {line}")).collect()
}
