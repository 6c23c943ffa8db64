//! Summarises the collector's failed requests.

use std::collections::BTreeMap;

use super::FailedRequests;
use super::format::printable;
use super::snapshot::Snapshot;
use crate::diagnostic::redact::{TextKind, hide};
use crate::diagnostic::{Message, msg};

/// Groups the failed requests by server and cause. Leaves out requests that a server's version does not have.
pub(super) fn group(snapshot: &Snapshot) -> Vec<FailedRequests> {
    let mut groups = BTreeMap::new();
    for failure in snapshot.failures.iter().filter(|failure| failure.kind != "unsupported") {
        let group = groups.entry((&failure.address, &failure.kind)).or_insert_with(|| FailedRequests {
            address: printable(&failure.address),
            kind: printable(&failure.kind),
            count: 0,
            request: printable(&failure.request),
            detail: hide(&printable(&failure.detail), TextKind::Value),
        });
        group.count = group.count.saturating_add(failure.count.unwrap_or(1).max(1));
    }
    groups.into_values().collect()
}

/// Returns true if a request failed for this reason.
pub(super) fn has_kind(snapshot: &Snapshot, kind: &str) -> bool {
    snapshot.failures.iter().any(|failure| failure.kind == kind)
}

/// Returns advice for the failures that the user can avoid by running the collector differently.
pub(super) fn hints(snapshot: &Snapshot) -> Vec<Message> {
    let are_all_brokers_silent =
        !snapshot.brokers.is_empty() && snapshot.brokers.iter().all(|broker| !broker.responded);
    let has_routes = snapshot.name_servers.iter().any(|server| server.groups.is_some());
    let hints = [
        has_kind(snapshot, "denied").then(|| {
            msg!("the credentials are missing or wrong: set `RMQ_ACCESS_KEY` and `RMQ_SECRET_KEY` for the collector")
        }),
        has_kind(snapshot, "tls")
            .then(|| msg!("the TLS settings differ: pass `--tls` if the servers require TLS, and otherwise omit it")),
        (!has_routes).then(|| msg!("check that the name servers are running, and check their addresses (`--namesrv`)")),
        (are_all_brokers_silent && !has_kind(snapshot, "denied"))
            .then(|| msg!("check that the brokers are running, and that the collector can reach their addresses")),
        has_kind(snapshot, "skipped").then(|| msg!("the collector reached its time or size limit: run it again")),
    ];
    hints.into_iter().flatten().collect()
}
