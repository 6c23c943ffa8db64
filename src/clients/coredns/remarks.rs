//! Checks a cluster's DNS names for pitfalls, using only the values.

use super::Strategy;
use crate::cluster::reach::Access;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// Public suffixes, under which anyone can register names.
const PUBLIC_SUFFIXES: [&str; 24] = [
    "app", "cloud", "cn", "co", "co.uk", "com", "com.au", "com.br", "com.cn", "com.hk", "com.sg", "com.tw", "de",
    "dev", "eu", "fr", "in", "info", "io", "net", "net.cn", "org", "org.cn", "uk",
];

/// Checks `external.domain`, the domain of the advertised DNS names. The commands that configure the cluster DNS print
/// these diagnostics.
pub(crate) fn check_names(access: &Access, strategy: Strategy) -> Diagnostics {
    let domain = &access.external.domain;
    let diagnostics = if domain.is_empty() { Some(no_domain_info(access)) } else { check_domain(access, strategy) };
    diagnostics.into_iter().collect()
}

/// Returns the diagnostics of [`check_names`]. If none is an error, adds a reminder that `NodeLocal DNSCache` must
/// also resolve the names.
pub(crate) fn with_node_local(access: &Access, strategy: Strategy) -> Diagnostics {
    let mut diagnostics = check_names(access, strategy);
    if !diagnostics.has_errors() {
        diagnostics.push(node_local(access, "merge"));
    }
    diagnostics
}

/// General notes for a user who is about to change the cluster DNS.
pub const POST_CHANGE_NOTES: &str = "\
After you apply the change:
  With the reload plugin, CoreDNS picks it up within two minutes; no restart is needed.
  A failed lookup stays cached for up to 30 s in CoreDNS, and for 10 s in the JVM.
  Pods with hostNetwork: true use CoreDNS only with dnsPolicy: ClusterFirstWithHostNet.
";

/// Returns a reminder that `NodeLocal DNSCache` must also resolve the advertised names.
///
/// `subcommand` is the `rmq coredns` subcommand to suggest in the help text.
pub(crate) fn node_local(access: &Access, subcommand: &str) -> Diagnostic {
    let message = msg!(
        "NodeLocal DNSCache would not forward the RocketMQ names to CoreDNS, because they are outside `{}`",
        access.cluster_domain
    );
    let help = msg!("if you use NodeLocal DNSCache, configure it too: `rmq coredns {} --nodelocaldns`", subcommand);
    Diagnostic::info(code::NODE_LOCAL_BYPASS, message).help(help)
}

/// Reports a domain that conflicts with the cluster domain, ends in `.local`, or is a public suffix.
fn check_domain(access: &Access, strategy: Strategy) -> Option<Diagnostic> {
    let (domain, cluster_domain) = (&access.external.domain, access.cluster_domain.as_str());
    if is_within_domain(domain, cluster_domain) {
        let message = msg!(
            "domain `{}` is inside the cluster domain `{}`, which CoreDNS uses for Services",
            **domain,
            cluster_domain
        );
        let help = "use a domain outside the cluster domain; Service names already resolve without configuration";
        return Some(domain.error(code::SERVICES_SHADOWED, message).help(help));
    }
    if strategy == Strategy::Zone && is_within_domain(cluster_domain, domain) {
        let message = msg!("a zone for `{}` would shadow the Service names in `{}`", **domain, cluster_domain);
        let help = "use a more specific domain, or another strategy";
        return Some(domain.error(code::SERVICES_SHADOWED, message).help(help));
    }
    let top_level_domain = domain.rsplit('.').next().unwrap_or_default();
    if top_level_domain.eq_ignore_ascii_case("local") {
        let message = msg!(
            "`{}` ends in `.local`, which many hosts resolve with multicast DNS (mDNS) instead of a DNS server",
            **domain
        );
        let help = "use `.internal`, which is reserved for private use; mDNS affects macOS and desktops, but not \
             Alpine or most container images";
        return Some(domain.warning(code::FOREIGN_DOMAIN, message).help(help));
    }
    if PUBLIC_SUFFIXES.iter().any(|public| domain.eq_ignore_ascii_case(public)) {
        let message = msg!(
            "`{}` is a public suffix: anyone who registers a broker's name there can receive external clients' \
             connections",
            **domain
        );
        let help = "use a domain that you own, such as `mq.example.com`";
        return Some(domain.warning(code::FOREIGN_DOMAIN, message).help(help));
    }
    None
}

/// Returns true if `domain` equals `parent` or is a subdomain of it.
fn is_within_domain(domain: &str, parent: &str) -> bool {
    let (domain, parent) = (domain.to_ascii_lowercase(), parent.to_ascii_lowercase());
    domain.strip_suffix(&parent).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

/// Returns the info finding for an empty `external.domain`: a Service can shadow an advertised name without a domain.
fn no_domain_info(access: &Access) -> Diagnostic {
    let message = "single-label names resolve in the client's namespace first: a Service with the same name there \
         takes precedence";
    let help = "set `external.domain` if other namespaces have Services with the same names";
    access.external.advertise.info(code::SINGLE_LABEL, message).help(help)
}
