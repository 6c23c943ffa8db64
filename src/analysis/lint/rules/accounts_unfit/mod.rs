//! ACL on a RocketMQ version whose brokers cannot authenticate to each other.
//!
//! Sources:
//! - RocketMQ 4.9.7, `broker/.../out/BrokerOuterAPI.java`: requests carry no credentials.
//! - RocketMQ 5.5.0, `broker/.../out/BrokerOuterAPI.java`, `newAclRPCHook`: requests are signed as the internal user.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::rocketmq::Version;

pub(crate) const CODE: Code = Code { number: 408, name: "accounts-unfit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model_check: Some(ModelCheck::Values(check_values, "an ACL file does not record which tool created it")),
    manifest_checks: &[],
    suppresses: &[],
};

/// The first version whose brokers sign their requests to each other.
const MIN_ACL_VERSION: Version = Version::new(5, 3, 0);

/// Reports `acl` in the values if the RocketMQ version is too old for brokers to authenticate to each other.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.version.value < MIN_ACL_VERSION
        && let Some(acl) = cluster.acl.as_ref()
    {
        diagnostics.push(
            acl.error(
                CODE,
                msg!("`acl` requires RocketMQ {} or later, but the version is {}", MIN_ACL_VERSION, *cluster.version),
            )
            .note(
                "in earlier versions, a broker with ACL rejects the other brokers in its group, so topics are \
                     missing after a failover",
            )
            .note("on 4.9.7, ACL 1.0 also lets every user read all passwords")
            .help("set `version: 5.5.0`, or restrict access with `networkPolicy.clients` instead"),
        );
    }
}
