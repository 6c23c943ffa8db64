//! Address blocks in CIDR notation.

use std::net::IpAddr;
use std::ops::RangeInclusive;

use ipnet::IpNet;

/// An IPv4 or IPv6 address block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cidr(IpNet);

impl Cidr {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (address, prefix) = text.split_once('/')?;
        // Kubernetes rejects a sign or a leading zero, which Rust accepts.
        let length = prefix.parse::<u8>().ok().filter(|length| length.to_string() == prefix)?;
        IpNet::new(address.parse().ok()?, length).ok().map(Self)
    }

    pub(crate) fn is_ipv4(self) -> bool {
        self.0.addr().is_ipv4()
    }

    pub(crate) fn range(self) -> RangeInclusive<u128> {
        let number = |address| match address {
            IpAddr::V4(address) => u128::from(address.to_bits()),
            IpAddr::V6(address) => address.to_bits(),
        };
        number(self.0.network())..=number(self.0.broadcast())
    }

    /// Returns true if the address is not the first of its block, as in `10.0.0.1/24`.
    pub(crate) fn has_host_bits(self) -> bool {
        self.0.addr() != self.0.network()
    }

    pub(crate) fn contains(self, other: Self) -> bool {
        self.0.contains(&other.0)
    }

    /// Returns true for a block with at least half of all addresses. Two halves are a common way to write "anywhere".
    pub(crate) fn is_unrestricted(self) -> bool {
        self.0.prefix_len() <= 1
    }
}
