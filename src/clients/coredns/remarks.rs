//! Checks a cluster's DNS names for pitfalls, using only the values.

use super::Strategy;
use crate::cluster::reach::Access;
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};

/// Public suffixes, under which anyone can register names.
const PUBLIC_SUFFIXES: [&str; 24] = [
    "app", "cloud", "cn", "co", "co.uk", "com", "com.au", "com.br", "com.cn", "com.hk", "com.sg", "com.tw", "de",
    "dev", "eu", "fr", "in", "info", "io", "net", "net.cn", "org", "org.cn", "uk",
];

/// Returns diagnostics about a cluster's names, for the commands that configure the cluster DNS.
pub fn check_names(access: &Access, strategy: Strategy) -> Diagnostics {
    let domain = &access.external.domain;
    let diagnostics = if domain.is_empty() { Some(no_domain_info(access)) } else { check_domain(access, strategy) };
    diagnostics.into_iter().collect()
}

/// Like [`check_names`], but also adds the `NodeLocal DNSCache` reminder from [`node_local`] if there is no error.
pub fn with_node_local(access: &Access, strategy: Strategy) -> Diagnostics {
    let mut diagnostics = check_names(access, strategy);
    if !diagnostics.has_errors() {
        diagnostics.push(node_local(access, "merge"));
    }
    diagnostics
}

/// General notes for a user who is about to change the cluster DNS.
pub const POST_CHANGE_NOTES: &str = "\
Afterwards:
  CoreDNS with the plugin reload reads it within two minutes; no restart is needed.
  A name that was asked for before stays unknown for up to 30 s in CoreDNS, and for 10 s in a Java program.
  Pods with hostNetwork: true ask CoreDNS only with dnsPolicy: ClusterFirstWithHostNet.
";

/// Returns a reminder that `NodeLocal DNSCache` must also resolve the advertised names.
///
/// `subcommand` is the `rmq coredns` subcommand to suggest in the help text.
pub fn node_local(access: &Access, subcommand: &str) -> Diagnostic {
    let message = msg!(
        "NodeLocal DNSCache would not ask CoreDNS for these names, as they lie outside of `{}`",
        access.cluster_domain
    );
    let help = msg!(
        "if the nodes run it, add the names to its configuration too: `rmq coredns {} --nodelocaldns`",
        subcommand
    );
    Diagnostic::info(code::NODE_LOCAL_BYPASS, message).help(help)
}

fn check_domain(access: &Access, strategy: Strategy) -> Option<Diagnostic> {
    let (domain, cluster_domain) = (&access.external.domain, access.cluster_domain.as_str());
    if is_within_domain(domain, cluster_domain) {
        let message =
            msg!("the domain `{}` lies in `{}`, where CoreDNS knows the names of Services", **domain, cluster_domain);
        let help = "choose a domain outside of it; Services have their names without anybody's help";
        return Some(domain.error(code::SERVICES_SHADOWED, message).help(help));
    }
    if strategy == Strategy::Zone && is_within_domain(cluster_domain, domain) {
        let message =
            msg!("a zone for `{}` would take the names of Services, which end in `{}`", **domain, cluster_domain);
        let help = "choose a longer domain, or another strategy";
        return Some(domain.error(code::SERVICES_SHADOWED, message).help(help));
    }
    let last = domain.rsplit('.').next().unwrap_or_default();
    if last.eq_ignore_ascii_case("local") {
        let message = msg!(
            "`{}` ends in `.local`, which many machines ask of their neighbours (mDNS) and of no DNS server",
            **domain
        );
        let help =
            "Pods of Alpine and of most images do not, macOS and desktops do; `.internal` is free for private names";
        return Some(domain.warning(code::FOREIGN_DOMAIN, message).help(help));
    }
    if PUBLIC_SUFFIXES.iter().any(|public| domain.eq_ignore_ascii_case(public)) {
        let message = msg!(
            "the domain `{}` is everybody's: whoever registers the name of a broker there gets it outside",
            **domain
        );
        let help = "choose a domain of your own, as `mq.example.com`";
        return Some(domain.warning(code::FOREIGN_DOMAIN, message).help(help));
    }
    None
}

/// Returns true if `domain` equals `parent` or is a subdomain of it.
fn is_within_domain(domain: &str, parent: &str) -> bool {
    let (domain, parent) = (domain.to_ascii_lowercase(), parent.to_ascii_lowercase());
    domain.strip_suffix(&parent).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

fn no_domain_info(access: &Access) -> Diagnostic {
    let message =
        "names of one label are looked for in the namespace of the client first: a Service of the same name there wins";
    let help = "set `external.domain` if other namespaces have Services with such names";
    access.external.advertise.info(code::SINGLE_LABEL, message).help(help)
}
