//! Assesses changes to the addresses that servers connect to or advertise.

use std::collections::BTreeSet;
use std::net::IpAddr;

use crate::diagnostic::msg;
use crate::k8s::dns;
use crate::k8s::dns::ServiceDnsName;
use crate::plan::comparison::Comparison;
use crate::plan::side::Side;
use crate::plan::verdict::{NOT_ASSESSED, Verdict, harmful, harmless_if, unknown};
use crate::plan::{Effect, Severity};
use crate::rocketmq::lists;

/// Returns true if the host in `address` names a Service in the manifests, or a Pod that such a Service selects.
fn is_in_manifests(side: &Side<'_>, address: &str) -> bool {
    // The Service name is the first label of `SERVICE.NAMESPACE`, or the second label of `POD.SERVICE`.
    lists::host(address).split('.').take(2).any(|name| side.has_object("Service", name))
}

/// Returns the effect of a changed cluster domain in `.svc` host names; `None` if the domain is unchanged.
pub(super) fn assess_domain_change(old: &str, new: &str) -> Option<Verdict> {
    let old_domain = cluster_domain(old)?;
    let new_domain = cluster_domain(new)?;
    if old_domain == new_domain {
        return None;
    }
    let message = msg!(
        "Servers use the DNS domain `{}` instead of `{}`, and cannot reach each other unless the cluster DNS serves \
         both",
        new_domain,
        old_domain
    );
    Some(harmful(Severity::Outage, message))
}

/// Returns the domain after `.svc.` in the first in-cluster name of an address list, such as `cluster.local`.
fn cluster_domain(addresses: &str) -> Option<&str> {
    lists::addresses(addresses).find_map(|address| ServiceDnsName::qualified(lists::host(address))?.domain)
}

/// Assesses a changed list of name servers. `values` is `[old, new]`.
pub(in crate::plan) fn assess_name_server_list(comparison: &Comparison<'_>, values: &[Option<String>; 2]) -> Verdict {
    let [Some(old), Some(new)] = values else { return NOT_ASSESSED };
    if let Some(verdict) = assess_domain_change(old, new) {
        return verdict;
    }
    let (old, new) = (lists::addresses(old).collect::<BTreeSet<_>>(), lists::addresses(new).collect::<BTreeSet<_>>());
    let drops_external = old.difference(&new).any(|address| !is_in_manifests(comparison.old, address));
    let adds_external = new.difference(&old).any(|address| !is_in_manifests(comparison.new, address));
    let has_common_address = !old.is_disjoint(&new);
    if !has_common_address && (drops_external || adds_external || new.is_empty()) {
        harmful(
            Severity::Outage,
            msg!("All name server addresses change: clients of the old name servers can no longer find these brokers"),
        )
    } else if drops_external {
        harmful(
            Severity::Clients,
            msg!(
                "Brokers no longer register with some name servers, so clients of those name servers cannot find them"
            ),
        )
    } else if adds_external {
        let message = msg!("Brokers register with additional name servers, whose clients start to use these brokers");
        Effect::new(Severity::Minor, message).with_guide("move.md").into()
    } else {
        // The `routing` module reports the name server addresses that stop working.
        harmless_if(has_common_address, "the list still includes this cluster's name servers")
    }
}

/// Assesses a changed `controllerAddr`, the semicolon-separated list of controllers that a broker connects to.
pub(super) fn assess_controller_list(comparison: &Comparison<'_>, old: &str, new: &str) -> Verdict {
    if let Some(verdict) = assess_domain_change(old, new) {
        return verdict;
    }
    let (old, new) = (lists::addresses(old).collect::<BTreeSet<_>>(), lists::addresses(new).collect::<BTreeSet<_>>());
    if old.is_disjoint(&new) {
        return Effect::new(
            Severity::Outage,
            msg!("Brokers switch to different controllers, which lack their metadata and reject them"),
        )
        .with_guide("move.md")
        .into();
    }
    harmless_if(
        new.difference(&old).all(|address| is_in_manifests(comparison.new, address)),
        "the list still includes this cluster's controllers",
    )
}

/// Assesses a changed `brokerIP1`.
pub(super) fn assess_advertised_host(old: &str, new: &str) -> Verdict {
    if let Some(verdict) = assess_domain_change(old, new) {
        return verdict;
    }
    let [was_cluster_dns_name, is_cluster_dns_name] = [old, new].map(dns::is_cluster_name);
    if is_cluster_dns_name && was_cluster_dns_name {
        unknown(msg!("the new name must resolve to the same Pod"))
    } else if is_cluster_dns_name {
        harmful(
            Severity::Outage,
            msg!("Brokers advertise names that only the cluster DNS resolves, so external clients cannot connect"),
        )
    } else if new.trim().parse::<IpAddr>().is_ok() {
        harmful(
            Severity::Clients,
            msg!("Brokers advertise different addresses, which every client and broker must be able to reach"),
        )
    } else {
        let message = msg!("Brokers advertise different names: clients cannot connect until these names resolve");
        let help = msg!("Add the entries from `rmq coredns` and `rmq hosts` first");
        Effect::new(Severity::Outage, message).help(help).into()
    }
}
