//! `coredns merge` is reversible and keeps the existing directives.

use rmq::cluster::reach::Access;
use support::corefile::{check_properties, cluster};

/// Checks that merging into this Corefile is idempotent and reversible.
pub fn check(text: &str) {
    thread_local!(static CLUSTERS: [Access; 2] = [cluster("one", "mq.example"), cluster("other", "mq2.example")]);
    CLUSTERS.with(|[first, second]| check_properties([first, second], text));
}
