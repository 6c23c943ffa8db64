//! Address blocks in CIDR notation.

use std::net::IpAddr;
use std::ops::RangeInclusive;

/// An IPv4 or IPv6 address block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cidr {
    is_ipv4: bool,
    address: u128,
    host_bits: u32,
}

impl Cidr {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (address, prefix) = text.split_once('/')?;
        let (is_ipv4, address, width) = match address.parse().ok()? {
            IpAddr::V4(address) => (true, u128::from(address.to_bits()), 32_u32),
            IpAddr::V6(address) => (false, address.to_bits(), 128),
        };
        // Kubernetes rejects a sign or a leading zero, which Rust accepts.
        let length = prefix.parse::<u32>().ok().filter(|length| length.to_string() == prefix)?;
        Some(Self { is_ipv4, address, host_bits: width.checked_sub(length)? })
    }

    pub(crate) fn is_ipv4(self) -> bool {
        self.is_ipv4
    }

    pub(crate) fn range(self) -> RangeInclusive<u128> {
        let host_mask = u128::MAX.checked_shr(128 - self.host_bits).unwrap_or(0);
        self.address & !host_mask..=self.address | host_mask
    }

    /// Returns true if the address is not the first of its block, as in `10.0.0.1/24`.
    pub(crate) fn has_host_bits(self) -> bool {
        self.address.trailing_zeros() < self.host_bits
    }

    pub(crate) fn contains(self, other: Self) -> bool {
        let has_same_prefix = (self.address ^ other.address).checked_shr(self.host_bits).unwrap_or(0) == 0;
        self.is_ipv4 == other.is_ipv4 && self.host_bits >= other.host_bits && has_same_prefix
    }

    /// Returns true for a block with at least half of all addresses. Two halves are a common way to write "anywhere".
    pub(crate) fn is_unrestricted(self) -> bool {
        self.host_bits >= if self.is_ipv4 { 31 } else { 127 }
    }
}
