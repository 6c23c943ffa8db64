//! kubespray, which regenerates the ConfigMaps from `group_vars` at every run.

use super::object::{document, mapping};
use super::{Distribution, NodeLocal, Order, Printed, node_local, object};
use crate::clients::coredns::{Snippet, Strategy};
use crate::diagnostic::Diagnostics;
use crate::i18n::Said;

pub(super) const DISTRIBUTION: Distribution = Distribution {
    word: "kubespray",
    title: "kubespray",
    best: Strategy::Hosts,
    unfit: &[(Strategy::Zone, "its `coredns_external_zones` can only forward to other DNS servers")],
    node_local: NodeLocal::AnswersHosts,
    print,
};

const PUT: Said = Said(
    "Put it into inventory/CLUSTER/group_vars/k8s_cluster/, beside what you have for the same variables; then:\n  \
     ansible-playbook -i inventory/CLUSTER/inventory.ini -b cluster.yml --tags coredns,nodelocaldns\n\
     Edits of the ConfigMaps would be lost at the next run.",
    "把它放入 inventory/CLUSTER/group_vars/k8s_cluster/，与这些变量已有的内容合并；然后执行：\n  \
     ansible-playbook -i inventory/CLUSTER/inventory.ini -b cluster.yml --tags coredns,nodelocaldns\n\
     直接修改 ConfigMap 的内容会在下次运行时丢失。",
);
const HOSTS: Said = Said(
    "CoreDNS and NodeLocal DNSCache (enable_nodelocaldns) both answer from dns_etchosts.",
    "CoreDNS 和 NodeLocal DNSCache（enable_nodelocaldns）都按 dns_etchosts 应答。",
);
const ASK: Said = Said(
    "nodelocaldns_external_zones makes NodeLocal DNSCache ask CoreDNS for the names.",
    "nodelocaldns_external_zones 让 NodeLocal DNSCache 向 CoreDNS 查询这些名称。",
);

fn print(order: &Order<'_>) -> Result<Printed, Diagnostics> {
    let Snippet { lines, entries, .. } = order.snippet()?;
    let mut comments = vec![order.heading(Said("{}", "{}")), order.say(PUT, &[])];
    let mut variables = Vec::new();
    if order.strategy == Strategy::Hosts {
        comments.push(order.say(HOSTS, &[]));
        variables.push(("dns_etchosts", object::lines(&entries)));
    } else {
        variables.push(("coredns_rewrite_block", object::lines(&lines)));
        if order.has_node_local {
            comments.push(order.say(ASK, &[]));
            let zones = node_local::asked(order.cluster, "{{ skydns_server }}", ":53")?;
            variables.push(("nodelocaldns_external_zones", zones));
        }
    }
    Ok(Printed::under(&comments, &document(mapping(variables))))
}
