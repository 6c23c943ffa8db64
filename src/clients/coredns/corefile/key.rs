//! The keys of a server block: the zones and ports that it serves.

use super::{ParseError, Token};
use crate::diagnostic::msg;
use crate::k8s::cidr::Cidr;

/// A key of a Corefile server block, such as `example.org:53`: a zone and port that the block serves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Key {
    /// The token, without a trailing comma.
    pub token: Token,
    /// The zone.
    pub zone: Zone,
    /// The port number. CoreDNS checks its range only at startup.
    pub port: String,
    /// The scheme, such as `dns` or `tls`.
    pub transport: &'static str,
}

/// The DNS zone of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Zone {
    /// A lower-case domain with a trailing dot.
    Domain(String),
    /// The reverse lookup zones of a network, given as a CIDR such as `10.0.0.0/8`.
    Reverse(String),
}

/// The schemes that a key may begin with, each with its default port.
const TRANSPORT_DEFAULT_PORTS: [(&str, &str); 7] = [
    ("tls", "853"),
    ("dns", "53"),
    ("quic", "853"),
    ("grpc", "443"),
    ("https3", "443"),
    ("https", "443"),
    ("unix", ""),
];

/// The maximum length of a DNS name.
const MAX_NAME_BYTES: usize = 255;
const MAX_LABEL_BYTES: usize = 63;

impl Key {
    /// Creates a key with placeholder fields, which [`Self::parse_token`] fills in later.
    pub(super) fn unparsed(token: Token) -> Self {
        Self { token, zone: Zone::Domain(String::new()), port: String::new(), transport: "dns" }
    }

    /// Parses the token into transport, zone and port.
    pub(super) fn parse_token(&mut self) -> Result<(), ParseError> {
        let text = self.token.text.as_str();
        let scheme = TRANSPORT_DEFAULT_PORTS.iter().find_map(|(transport, port)| {
            let rest = text.strip_prefix(transport)?.strip_prefix("://")?;
            Some((*transport, *port, rest))
        });
        let (transport, default_port, rest) = scheme.unwrap_or(("dns", "53", text));
        let (host, port) = split_host_port(rest).map_err(|reason| self.invalid_zone_error(reason))?;
        let zone = if is_cidr(host) {
            Zone::Reverse(host.to_owned())
        } else {
            let domain = with_trailing_dot(host);
            // Validate again, because the added dot can make the name too long.
            split_host_port(&domain).map_err(|reason| self.invalid_zone_error(reason))?;
            Zone::Domain(domain.chars().flat_map(char::to_lowercase).collect())
        };
        let port = port.map_or_else(|| default_port.to_owned(), |port| port.to_string());
        (self.zone, self.port, self.transport) = (zone, port, transport);
        Ok(())
    }

    fn invalid_zone_error(&self, reason: &str) -> ParseError {
        let text = &self.token.text;
        let help = "start a server block with its zones, each with an optional port: `.:53 {`";
        let error = ParseError::new(self.token.span, msg!("invalid zone `{}`: {}", text, reason), help);
        ParseError { is_of_variable: self.token.has_variable, ..error }
    }
}

impl Zone {
    /// Returns true if the zone contains `name`, which must be lower-case with a trailing dot.
    pub(crate) fn contains(&self, name: &str) -> bool {
        match self {
            Self::Domain(domain) if domain == "." => true,
            Self::Domain(domain) => {
                name.strip_suffix(domain.as_str()).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
            }
            Self::Reverse(_) => false,
        }
    }
}

/// Splits a key into host and port, and validates the host. The error is the reason why the key is invalid.
fn split_host_port(text: &str) -> Result<(&str, Option<i64>), &'static str> {
    let (host, port) = match text.rsplit_once(':') {
        Some((_, "")) => return Err("the port after the colon is missing"),
        // If the text after the last colon is not a number, the colon is part of the host, as in an IPv6 CIDR.
        Some((host, port)) => port.parse().map_or((text, None), |port| (host, Some(port))),
        None => (text, None),
    };
    if host.len() > MAX_NAME_BYTES {
        return Err("the name is longer than 255 bytes");
    }
    if !is_domain(host) {
        return Err("not a valid domain name");
    }
    let is_ipv6_with_leading_zeros = host.starts_with(':') || (host.starts_with('0') && host.contains(':'));
    if is_cidr(host) && is_ipv6_with_leading_zeros {
        return Err("the IPv6 CIDR starts with zeros");
    }
    Ok((host, port))
}

/// Unlike Kubernetes, CoreDNS accepts leading zeros in the prefix length.
fn is_cidr(text: &str) -> bool {
    let Some((address, length)) = text.split_once('/') else { return false };
    !length.starts_with('+')
        && length.parse::<u8>().is_ok_and(|length| Cidr::parse(&format!("{address}/{length}")).is_some())
}

/// Appends a dot to `name`, unless the name already ends with an unescaped dot.
pub(crate) fn with_trailing_dot(name: &str) -> String {
    let is_qualified = name.strip_suffix('.').is_some_and(|rest| {
        let backslashes = rest.len() - rest.trim_end_matches('\\').len();
        backslashes.is_multiple_of(2)
    });
    if is_qualified { name.to_owned() } else { format!("{name}.") }
}

/// Returns true if CoreDNS accepts this domain name: non-empty labels of at most 63 arbitrary bytes, within the length
/// limit of a DNS name, and not ending in an unfinished escape.
fn is_domain(name: &str) -> bool {
    if name.is_empty() {
        return false;
    }
    let name = with_trailing_dot(name);
    let bytes = name.as_bytes();
    let (mut index, mut label_start, mut name_length) = (0, 0, 0);
    let (mut was_dot, mut is_escaped) = (false, false);
    while let Some(byte) = bytes.get(index) {
        match byte {
            b'\\' => {
                is_escaped = !is_escaped;
                if name_length > MAX_NAME_BYTES {
                    return false;
                }
                // An escape is `\DDD` or `\X`. Either counts as one byte of the label.
                let is_decimal_escape =
                    bytes.get(index + 1..index + 4).is_some_and(|digits| digits.iter().all(u8::is_ascii_digit));
                let skipped = if is_decimal_escape { 3 } else { 1 };
                index += skipped;
                // Move the start too, so that the skipped bytes do not count towards the length of the label.
                label_start += skipped;
                was_dot = false;
            }
            b'.' => {
                is_escaped = false;
                let label_length = index - label_start;
                // A leading dot is valid only in the root domain, `.`.
                let is_empty_label = was_dot || (index == 0 && bytes.len() > 1);
                if is_empty_label || label_length > MAX_LABEL_BYTES {
                    return false;
                }
                // In the DNS wire format, a length byte precedes each label.
                name_length += 1 + label_length;
                if name_length > MAX_NAME_BYTES + 1 {
                    return false;
                }
                (was_dot, label_start) = (true, index + 1);
            }
            _ => (was_dot, is_escaped) = (false, false),
        }
        index += 1;
    }
    !is_escaped
}
