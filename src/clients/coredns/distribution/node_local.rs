//! The additional configuration for `NodeLocal DNSCache`.

use super::{Context, NodeLocalDnsMode, stock};
use crate::clients::coredns::PORT;
use crate::clients::coredns::snippet::{forwarding_block, zones};
use crate::cluster::reach::Access;
use crate::diagnostic::Diagnostics;
use crate::i18n::Localized;
use crate::yaml::{Value, list, mapping};

const NO_CHANGE_NOTE: Localized = Localized(
    "NodeLocal DNSCache needs no change: on this distribution it forwards all queries to CoreDNS\n({}).",
    "NodeLocal DNSCache 无需另外配置：这里它会向 CoreDNS 查询所有名称\n（{}）。",
);
const FORWARDING_NOTE: Localized = Localized(
    "NodeLocal DNSCache forwards only names in {} to CoreDNS. To forward the RocketMQ names too, run:",
    "NodeLocal DNSCache 只向 CoreDNS 查询 {} 中的名称。以下命令让它也查询这些名称：",
);
const SERVER_BLOCK_NOTE: Localized = Localized(
    "The command adds this server block; the cache replaces the upper-case placeholders with addresses:",
    "该命令会加入以下 server block；其中的大写占位符会在 Pod 中替换为地址：",
);

impl Context<'_> {
    /// Returns instructions for the upstream `NodeLocal DNSCache` manifest, if the cluster uses the cache.
    pub(super) fn node_local_instructions(&self) -> Result<Vec<String>, Diagnostics> {
        if !self.has_node_local_dns {
            return Ok(Vec::new());
        }
        if let NodeLocalDnsMode::ForwardsToCoreDns(source) = self.node_local {
            return Ok(vec![String::new(), self.localized_comment(NO_CHANGE_NOTE, &[source.text(self.language)])]);
        }
        // NodeLocal DNSCache replaces these placeholders with its listen addresses and the address of CoreDNS.
        let lines = forwarding_block(self.access, PORT, "__PILLAR__LOCAL__DNS__", "__PILLAR__CLUSTER__DNS__")?;
        let mut comments = vec![String::new(), self.localized_comment(FORWARDING_NOTE, &[&self.access.cluster_domain])];
        comments.extend(stock::edit_commands(self, "node-local-dns", " --nodelocaldns"));
        comments.push(self.localized_comment(SERVER_BLOCK_NOTE, &[]));
        comments.extend(lines.iter().map(|line| format!("  {line}")));
        Ok(comments)
    }
}

/// Returns the list of external zones for kubespray and `KubeKey`. It forwards queries for the advertised DNS names to
/// `server`. `port_suffix` is appended to each zone name.
pub(super) fn external_zones(access: &Access, server: &str, port_suffix: &str) -> Result<Value, Diagnostics> {
    let zones = list(zones(access)?.into_iter().map(|zone| Value::from(zone + port_suffix)));
    let servers = list([Value::from(server)]);
    let cache_seconds = Value::from(30_i64);
    Ok(list([mapping([("zones", zones), ("nameservers", servers), ("cache", cache_seconds)])]))
}
