//! Addresses and domains.

use std::net::{Ipv4Addr, Ipv6Addr};

use super::{Format, FormatError, check_dns_name, require};
use crate::k8s::cidr::Cidr;

/// The address of a node: IPv4 or a DNS name.
pub(crate) const ADDRESS: Format = Format {
    expected: "an IPv4 address or a DNS name",
    help: "use an IPv4 address such as `192.168.1.176`, or a lower-case DNS name",
    pattern: Some("^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"),
    check: check_address,
};

/// The `HOST:PORT` address of a RocketMQ server.
pub(crate) const SERVER_ADDRESS: Format = Format {
    expected: "a `HOST:PORT` address",
    help: "use `HOST:PORT`, such as `192.168.1.10:9876`, with one server per list item",
    pattern: Some("^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?:[0-9]{1,5}$"),
    check: check_server_address,
};

/// A DNS domain.
pub(crate) const DOMAIN: Format = Format {
    expected: "a DNS domain",
    help: "use lower-case letters, digits, `-` and `.`, such as `rmq.example.com`",
    pattern: Some("^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"),
    check: check_domain,
};

/// The domain of the Kubernetes cluster.
pub(crate) const CLUSTER_DOMAIN: Format = Format {
    help: "use the kubelet's cluster domain, such as `cluster.local`, without leading or trailing dots",
    ..DOMAIN
};

/// An IP address range in CIDR notation.
pub(crate) const CIDR: Format = Format {
    expected: "a CIDR range",
    help: "use CIDR notation, such as `203.0.113.0/24`",
    pattern: Some("^[0-9a-fA-F.:]+/[0-9]{1,3}$"),
    check: check_cidr,
};

/// Validates a CIDR. The API server rejects one with host bits set, such as `10.0.0.1/24`.
fn check_cidr(text: &str) -> Result<(), FormatError> {
    if Cidr::parse(text).ok_or(FormatError::Plain)?.has_host_bits() {
        return Err(FormatError::Because("use the network address of the range: all host bits must be 0"));
    }
    Ok(())
}

/// Accepts an IPv4 address or a DNS name that other machines can connect to. Rejects loopback addresses, `0.0.0.0`,
/// `localhost` and IPv6.
fn check_address(text: &str) -> Result<(), FormatError> {
    let ipv4 = text.parse::<Ipv4Addr>().ok();
    let is_local = text == "localhost" || ipv4.is_some_and(|address| address.is_loopback() || address.is_unspecified());
    if is_local {
        return Err(FormatError::Because(
            "use the address from `kubectl get nodes -o wide`: with this one, each client would connect to its \
             own machine",
        ));
    }
    if ipv4.is_some() {
        return Ok(());
    }
    if text.trim_matches(['[', ']']).parse::<Ipv6Addr>().is_ok() {
        return Err(FormatError::Because("use an IPv4 address or a DNS name: `rmq` does not support IPv6 here"));
    }
    if text.contains([':', '/']) {
        return Err(FormatError::Because("remove the scheme, port and path from the address"));
    }
    let is_malformed_ipv4 = text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    if is_malformed_ipv4 {
        return Err(FormatError::Plain);
    }
    check_dns_name(text)
}

fn check_server_address(text: &str) -> Result<(), FormatError> {
    if text.contains([';', ',']) {
        return Err(FormatError::Because("use a separate list item for each server"));
    }
    if text.contains("://") {
        return Err(FormatError::Because("use `HOST:PORT`, without a scheme such as `http://`"));
    }
    let (host, port) = text.rsplit_once(':').ok_or(FormatError::Because("add the port, usually 9876"))?;
    check_address(host)?;
    require(port.parse::<u16>().is_ok_and(|number| number > 0) && !port.starts_with(['0', '+']))
}

fn check_domain(text: &str) -> Result<(), FormatError> {
    let looks_like_ipv4 = text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    if text.starts_with('.') || text.ends_with('.') {
        return Err(FormatError::Because("remove the leading or trailing dot"));
    }
    require(!looks_like_ipv4)?;
    check_dns_name(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_accepts_ipv4_and_dns_names() {
        for (text, want) in [
            ("192.168.1.176", true),
            ("10.0.0.1", true),
            ("node1", true),
            ("node1.example.com", true),
            ("1node.example.com", true),
            ("999.1.1.1", false),
            ("127.0.0.1", false),
            ("0.0.0.0", false),
            ("localhost", false),
            ("192.168.1", false),
            ("192.168.1.1.1", false),
            ("192.168.01.1", false),
            ("1234", false),
            ("fe80::1", false),
            ("[::1]", false),
            ("::ffff:10.0.0.1", false),
            ("192.168.1.1:30911", false),
            ("http://node1", false),
            ("node_1", false),
            ("Node1", false),
            ("-node", false),
            ("node.", false),
            ("", false),
        ] {
            assert_eq!(ADDRESS.accepts(text), want, "{text}");
        }
    }

    #[test]
    fn an_ipv6_address_is_rejected_with_specific_help() {
        let Err(FormatError::Because(help)) = check_address("fe80::1") else { panic!("accepted") };
        assert!(help.contains("does not support IPv6"), "{help}");
    }

    #[test]
    fn help_mentions_upper_case_and_url_schemes() {
        // `want` is a part of the specific help (`Because`), or `None` if only the general help applies (`Plain`).
        for (format, text, want) in [
            (&SERVER_ADDRESS, "Old-NS.example.com:9876", Some("lower case")),
            (&SERVER_ADDRESS, "http://10.0.0.1:9876", Some("without a scheme such as `http://`")),
            (&SERVER_ADDRESS, "https://mq.example.com", Some("without a scheme such as `http://`")),
            (&SERVER_ADDRESS, "old_ns:9876", None),
            (&ADDRESS, "Node1", Some("lower case")),
            (&DOMAIN, "MQ.example.com", Some("lower case")),
        ] {
            match ((format.check)(text), want) {
                (Err(FormatError::Because(help)), Some(expected)) => assert!(help.contains(expected), "{text}: {help}"),
                (result, want) => assert_eq!((result, want), (Err(FormatError::Plain), None), "{text}"),
            }
        }
    }

    #[test]
    fn cidr_requires_a_network_address() {
        for (text, want) in [
            ("203.0.113.0/24", true),
            ("10.0.0.1/32", true),
            ("0.0.0.0/0", true),
            ("2001:db8::/32", true),
            ("203.0.113.1/24", false),
            ("10.0.0.0/33", false),
            ("10.0.0.0", false),
            ("10.0.0/8", false),
            ("/8", false),
        ] {
            assert_eq!(CIDR.accepts(text), want, "{text}");
        }
    }

    #[test]
    fn domain_accepts_only_dns_names() {
        for (text, want) in [
            ("cluster.local", true),
            ("k8s", true),
            ("rmq.example.com", true),
            ("cluster.local.", false),
            (".local", false),
            ("a..b", false),
            ("10.0.0.1", false),
            ("a b", false),
        ] {
            assert_eq!(DOMAIN.accepts(text), want, "{text}");
        }
    }
}
