//! `coredns merge` is reversible and keeps the existing directives.

use rmq::cluster::reach::Access;
use support::corefile::{check_merge_properties, cluster_access};

/// Checks that merging into this Corefile is idempotent and reversible.
pub fn check(text: &str) {
    thread_local!(static CLUSTERS: [Access; 2] = [cluster_access("one", "mq.example"), cluster_access("other", "mq2.example")]);
    CLUSTERS.with(|[first, second]| check_merge_properties([first, second], text));
}
