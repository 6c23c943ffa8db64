//! Accounts that this version of RocketMQ does not keep.
//!
//! Sources:
//! - RocketMQ 4.9.7, `broker/.../out/BrokerOuterAPI.java`: no account is sent.
//! - RocketMQ 5.5.0, `broker/.../out/BrokerOuterAPI.java`, `newAclRPCHook`: the inner account signs.

use super::Check;
use crate::cluster::Cluster;
use crate::diagnostic::{Diagnostics, say};
use crate::rocketmq::Version;

pub(super) const CHECK: Check =
    Check::of_values(408, "accounts-unfit", run, "a file of accounts does not say who made it");

/// The first version whose brokers sign what they ask of each other.
const OLDEST: Version = Version::new(5, 3, 0);

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.version.value < OLDEST
        && let Some(acl) = cluster.acl.as_ref()
    {
        diagnostics.push(
            acl.error(CHECK.code, say!("`acl` needs RocketMQ {} or later, and this is {}", OLDEST, *cluster.version))
                .note("before, a broker with accounts refuses the other brokers of its group: after a failover topics are missing")
                .help("set `version: 5.5.0`, or take `acl.enabled` out"),
        );
    }
}
