//! The ConfigMap `coredns-custom`. A managed Corefile imports its `*.override` keys into the server block `.:53`, and
//! its `*.server` keys at the top level.

use super::object::{config_map, document, lines};
use super::{CORE_DNS, Distribution, NodeLocal, Order, Printed};
use crate::clients::coredns::Strategy;
use crate::diagnostic::Diagnostics;
use crate::i18n::Said;

/// k3s, which regenerates the Corefile whenever a server starts.
pub(super) const K3S: Distribution = Distribution {
    word: "k3s",
    title: "k3s",
    best: Strategy::Zone,
    unfit: &[(Strategy::Hosts, "its server block `.:53` has a hosts block, and CoreDNS takes only one")],
    node_local: NodeLocal::Bypasses,
    print: |order| print(order, &[RELOAD]),
};

/// Azure Kubernetes Service: the Corefile is managed.
pub(super) const AKS: Distribution = Distribution {
    word: "aks",
    title: "AKS",
    best: Strategy::Zone,
    unfit: &[],
    node_local: NodeLocal::AsksCoreDns(Said(
        "LocalDNS, `kubeDNSOverrides`: the zone `.` is forwarded to ClusterCoreDNS unless you changed it",
        "LocalDNS 的 `kubeDNSOverrides`：除非你修改过，zone `.` 会转发给 ClusterCoreDNS",
    )),
    print: |order| print(order, if order.strategy == Strategy::Hosts { &[RESTART, PRIVATE] } else { &[RESTART] }),
};

const RELOAD: Said =
    Said("CoreDNS reads it within two minutes, without a restart.", "CoreDNS 会在两分钟内读取，无需重启。");
const RESTART: Said = Said(
    "Then: kubectl -n kube-system rollout restart deployment coredns",
    "然后：kubectl -n kube-system rollout restart deployment coredns",
);
const PRIVATE: Said = Said(
    "Private clusters have a hosts block already, and CoreDNS takes only one: there, `--strategy zone`.",
    "私有集群已有 hosts 块，而 CoreDNS 只接受一个：此时请用 `--strategy zone`。",
);

/// Returns the ConfigMap. Server-side apply preserves keys that other managers own.
fn print(order: &Order<'_>, remarks: &[Said]) -> Result<Printed, Diagnostics> {
    let ending = match order.strategy {
        Strategy::Zone => "server",
        Strategy::Hosts | Strategy::Rewrite => "override",
    };
    let key = order.key(ending);

    let patch = format!(
        "kubectl -n kube-system patch configmap coredns-custom --type=json -p '[{{\"op\":\"remove\",\"path\":\"/data/{key}\"}}]'"
    );
    let take_out = order.say(Said("Take out: {}", "删除：{}"), &[&patch]);
    let mut comments = vec![order.heading(CORE_DNS), order.apply(), take_out];
    comments.extend(remarks.iter().map(|remark| order.say(*remark, &[])));
    comments.extend(order.node_local()?);
    Ok(Printed::under(&comments, &document(config_map("coredns-custom", &key, lines(&order.snippet()?.lines)))))
}
