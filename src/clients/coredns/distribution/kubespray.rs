//! DNS settings for kubespray, which regenerates the DNS ConfigMaps from `group_vars` at every run.

use super::object::{mapping, to_yaml_document};
use super::{Context, Distribution, DnsConfig, NodeLocalDnsMode, node_local, object};
use crate::clients::coredns::{Snippet, Strategy};
use crate::diagnostic::Diagnostics;
use crate::i18n::Localized;

pub(super) const DISTRIBUTION: Distribution = Distribution {
    word: "kubespray",
    title: "kubespray",
    default_strategy: Strategy::Hosts,
    unsupported_strategies: &[(Strategy::Zone, "its `coredns_external_zones` can only forward to other DNS servers")],
    node_local: NodeLocalDnsMode::ServesHosts,
    generate,
};

const USAGE_NOTE: Localized = Localized(
    "Add this to inventory/CLUSTER/group_vars/k8s_cluster/, merged with any existing values of these variables. Then \
     run:\n  ansible-playbook -i inventory/CLUSTER/inventory.ini -b cluster.yml --tags coredns,nodelocaldns\nDo not \
     edit the ConfigMaps: the next run overwrites them.",
    "把它放入 inventory/CLUSTER/group_vars/k8s_cluster/，与这些变量已有的内容合并；然后执行：\n  \
     ansible-playbook -i inventory/CLUSTER/inventory.ini -b cluster.yml --tags coredns,nodelocaldns\n\
     直接修改 ConfigMap 的内容会在下次运行时丢失。",
);
const HOSTS_NOTE: Localized = Localized(
    "CoreDNS and NodeLocal DNSCache (enable_nodelocaldns) both serve the entries in dns_etchosts.",
    "CoreDNS 和 NodeLocal DNSCache（enable_nodelocaldns）都按 dns_etchosts 应答。",
);
const FORWARDING_NOTE: Localized = Localized(
    "nodelocaldns_external_zones makes NodeLocal DNSCache forward these names to CoreDNS.",
    "nodelocaldns_external_zones 让 NodeLocal DNSCache 向 CoreDNS 查询这些名称。",
);

/// Returns the Ansible variables for kubespray's `group_vars`, preceded by instructions.
fn generate(context: &Context<'_>) -> Result<DnsConfig, Diagnostics> {
    let Snippet { lines, entries, .. } = context.snippet()?;
    // The heading names only the distribution, because the output is not specific to CoreDNS.
    let mut comments = vec![context.heading(Localized("{}", "{}")), context.localized_comment(USAGE_NOTE, &[])];
    let mut variables = Vec::new();
    if context.strategy == Strategy::Hosts {
        comments.push(context.localized_comment(HOSTS_NOTE, &[]));
        variables.push(("dns_etchosts", object::multiline_string(&entries)));
    } else {
        variables.push(("coredns_rewrite_block", object::multiline_string(&lines)));
        if context.has_node_local_dns {
            comments.push(context.localized_comment(FORWARDING_NOTE, &[]));
            let zones = node_local::external_zones(context.access, "{{ skydns_server }}", ":53")?;
            variables.push(("nodelocaldns_external_zones", zones));
        }
    }
    Ok(DnsConfig::with_comments(&comments, &to_yaml_document(mapping(variables))))
}
