//! Output for users of a cluster: the address table, sample clients, hosts file entries and CoreDNS configuration.

pub mod addresses;
pub mod code;
pub mod connectivity;
pub mod coredns;
pub mod hosts;
pub(crate) mod managed_block;
