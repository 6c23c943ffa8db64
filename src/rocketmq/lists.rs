//! The semicolon-separated lists of addresses (`HOST:PORT`) and Raft peers (`ID-HOST:PORT`) in config files.
//!
//! Sources: `MQClientAPIImpl.updateNameServerAddressList` in RocketMQ 5.5.0, and `MemberState` in DLedger 0.3.

/// Returns the entries as Java's `split(";")` does: only trailing empty entries are dropped.
pub(crate) fn entries(list: &str) -> impl Iterator<Item = &str> + Clone {
    list.trim_end_matches(';').split(';').map(str::trim)
}

/// Returns the entries that are not blank.
pub(crate) fn addresses(list: &str) -> impl Iterator<Item = &str> + Clone {
    entries(list).filter(|entry| !entry.is_empty())
}

/// Returns the ID and the address of each peer. Skips entries without an ID.
pub(crate) fn peers(list: &str) -> impl Iterator<Item = (&str, &str)> {
    entries(list).filter_map(|peer| peer.split_once('-'))
}

/// Returns the port of the peer `id`, or of the first peer.
pub(crate) fn peer_port(list: &str, id: Option<&str>) -> Option<u16> {
    let (_, address) = peers(list).find(|(listed, _)| id.is_none_or(|id| id.trim() == *listed))?;
    address.rsplit_once(':')?.1.parse().ok()
}

/// Returns an address without its port.
pub(crate) fn host(address: &str) -> &str {
    address.split_once(':').map_or(address, |(host, _)| host)
}
