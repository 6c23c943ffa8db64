//! A RocketMQ version that runs commands for any client that reaches its ports.
//!
//! Sources:
//! - Apache security advisory CVE-2023-33246: name servers, brokers and controllers; fixed in 4.9.6 and 5.1.1.
//! - Apache security advisory CVE-2023-37582: name servers; fixed in 4.9.7 and 5.1.2.

use super::Check;
use crate::cluster::model::{Model, Road};
use crate::cluster::{Fact, Role};
use crate::diagnostic::{Diagnostic, Diagnostics, say};
use crate::rocketmq::Version;

pub(super) const CHECK: Check = Check::of_model(708, "vulnerable-version", run);

/// The model has only the version of the brokers. In values, that is also the version of the name servers.
fn run(model: &Model, diagnostics: &mut Diagnostics) {
    let role = if model.road == Road::Values { Role::NameServer } else { Role::Broker };
    let versions = model.brokers.iter().filter_map(|brokers| brokers.version.as_ref().ok());
    diagnostics.extend(versions.filter_map(|version| finding(role, version)).collect());
}

/// Returns the finding for a server of this version, if it is affected.
pub(crate) fn finding(role: Role, version: &Fact<Version>) -> Option<Diagnostic> {
    let (first_fix, second_fix) = match version.major {
        4 => (Version::new(4, 9, 6), Version::new(4, 9, 7)),
        5 => (Version::new(5, 1, 1), Version::new(5, 1, 2)),
        _ => return None,
    };
    let advisories = match role {
        Role::NameServer if **version < first_fix => "CVE-2023-33246, CVE-2023-37582",
        Role::NameServer if **version < second_fix => "CVE-2023-37582",
        Role::Broker | Role::Controller if **version < first_fix => "CVE-2023-33246",
        _ => return None,
    };
    let message = say!("any client that reaches RocketMQ {} can run commands in its Pod ({})", **version, advisories);
    let help = say!("upgrade to RocketMQ {} or later; until then, allow only trusted clients to connect", second_fix);
    Some(version.warning(CHECK.code, message).help(help))
}
