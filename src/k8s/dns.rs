//! The names of the cluster DNS: `[POD.]SERVICE[.NAMESPACE[.svc[.DOMAIN]]]`.

use std::net::IpAddr;

/// The DNS name of a Service or of a StatefulSet Pod.
#[derive(Clone, Copy)]
pub(crate) struct ServiceDnsName<'a> {
    pub(crate) pod: Option<&'a str>,
    pub(crate) service: &'a str,
    pub(crate) namespace: Option<&'a str>,
    pub(crate) domain: Option<&'a str>,
}

impl<'a> ServiceDnsName<'a> {
    /// Parses a name that has the label `svc`.
    pub(crate) fn qualified(host: &'a str) -> Option<Self> {
        let host = host.trim().trim_end_matches('.');
        let (pod, service, namespace) = match *host.splitn(5, '.').collect::<Vec<_>>() {
            [service, namespace, "svc", ..] => (None, service, namespace),
            [pod, service, namespace, "svc", ..] => (Some(pod), service, namespace),
            _ => return None,
        };
        let labels = if pod.is_some() { 4 } else { 3 };
        Some(Self { pod, service, namespace: Some(namespace), domain: host.splitn(labels + 1, '.').nth(labels) })
    }

    /// Returns the possible meanings of a name without the label `svc`. It may also be an external name.
    pub(crate) fn short_forms(host: &'a str) -> Vec<Self> {
        let name = |pod, service, namespace| Self { pod, service, namespace, domain: None };
        match *host.splitn(4, '.').collect::<Vec<_>>() {
            [service] => vec![name(None, service, None)],
            [first, second] => vec![name(Some(first), second, None), name(None, first, Some(second))],
            [pod, service, namespace] => vec![name(Some(pod), service, Some(namespace))],
            _ => Vec::new(),
        }
    }
}

/// Returns true if only the cluster DNS can resolve `HOST` or `HOST:PORT`, even if the name is malformed.
pub(crate) fn is_cluster_name(address: &str) -> bool {
    let host = address
        .rsplit_once(':')
        .filter(|(_, port)| !port.contains('.'))
        .map_or(address, |(host, _)| host)
        .trim()
        .trim_end_matches('.');
    ServiceDnsName::qualified(host).is_some()
        || [".svc", ".svc.cluster.local"].iter().any(|suffix| host.ends_with(suffix))
}

pub(crate) fn is_dns_label(text: &str) -> bool {
    text.len() <= 63 && has_dns_label_syntax(text)
}

pub(crate) fn is_dns_subdomain(text: &str) -> bool {
    text.len() <= 253 && text.split('.').all(has_dns_label_syntax)
}

/// Returns true if `text` has the syntax of a DNS label, whatever its length.
fn has_dns_label_syntax(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    !text.is_empty() && text.bytes().all(is_allowed) && !text.starts_with('-') && !text.ends_with('-')
}

/// Returns true for `localhost`, a loopback address, or an unspecified address such as `0.0.0.0`. A client that
/// connects to any of them reaches its own host.
pub(crate) fn is_loopback(host: &str) -> bool {
    let host = host.trim_matches(['[', ']']);
    host.eq_ignore_ascii_case("localhost")
        || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback() || address.is_unspecified())
}
