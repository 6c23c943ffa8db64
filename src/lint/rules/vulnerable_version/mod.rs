//! A RocketMQ version that allows remote code execution.
//!
//! Sources:
//! - Apache security advisory CVE-2023-33246: name servers, brokers and controllers; fixed in 4.9.6 and 5.1.1.
//! - Apache security advisory CVE-2023-37582: name servers; fixed in 4.9.7 and 5.1.2.

use super::{Check, LintContext, ModelCheck, Rule, Server};
use crate::cluster::model::{Model, ModelSource};
use crate::cluster::{Fact, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, msg};
use crate::discovery::{Program, Workload};
use crate::lint::shared::SERVER_ROLES;
use crate::rocketmq::Version;
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 708, name: "vulnerable-version" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[Check::Workload(check_operator_image), Check::Server(SERVER_ROLES, check_server_image)],
    suppresses: &[],
};

/// Reports vulnerable broker versions. If the input is a values file, the name servers run the same version, so their
/// CVEs apply too.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let role = if model.source == ModelSource::Values { Role::NameServer } else { Role::Broker };
    let versions = model.brokers.iter().filter_map(|brokers| brokers.version.as_ref().ok());
    diagnostics.extend(versions.filter_map(|version| check_version(role, version)).collect());
}

/// Returns a finding if a known CVE affects servers of this role and version.
fn check_version(role: Role, version: &Fact<Version>) -> Option<Diagnostic> {
    // The versions that fix CVE-2023-33246 and CVE-2023-37582, in that order.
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
    let message = msg!("any client that reaches RocketMQ {} can run commands in its Pod ({})", **version, advisories);
    let help = msg!("upgrade to RocketMQ {} or later; until then, allow only trusted clients to connect", second_fix);
    Some(version.warning(CODE, message).help(help))
}

/// Reports a vulnerable image in a custom resource of the RocketMQ Operator (`workload.operated`).
fn check_operator_image(_: &LintContext<'_>, workload: &Workload, _: &Node) -> Option<Diagnostic> {
    let managed = workload.operated.as_ref()?;
    let image = managed.image.as_ref()?;
    check_version(managed.role, &image.with(image.likely_version()?))
}

/// Reports a server whose image probably contains a vulnerable RocketMQ version.
fn check_server_image(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let image = server.container.image.as_ref()?;
    // `check_model` reports brokers whose tag names a version.
    if server.is_broker() && image.version().is_some() {
        return None;
    }
    let has_broker = server.program().is_some_and(Program::is_broker_with_proxy);
    check_version(if has_broker { Role::Broker } else { server.role }, &image.with(image.likely_version()?))
}
