//! Components whose versions are incompatible.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic, Severity, msg};
use crate::discovery::Program;

pub(crate) const CODE: Code = Code { number: 332, name: "versions-apart" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(Role::ALL, check_versions)],
    suppresses: &[],
};

/// Reports a server that its image's RocketMQ version does not include, or whose version is incompatible with the
/// brokers in its namespace.
fn check_versions<'a>(context: &LintContext<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let image = server.container.image.as_ref()?;
    let version = server.version()?;
    let brokers = context.servers_in_namespace(server.namespace(), Role::Broker);
    let broker_versions = || brokers.iter().filter_map(|broker| broker.config.version);
    let v4_broker_version = broker_versions().find(|broker| !broker.is_v5());
    let v5_broker_version = broker_versions().find(|broker| broker.is_v5());
    let has_proxy = server.role == Role::Proxy || server.program().is_some_and(Program::is_broker_with_proxy);
    let (severity, message) = match server.role {
        Role::Proxy | Role::Broker if !version.is_v5() && image.is_official() && has_proxy => {
            (Severity::Error, msg!("the container exits at startup: RocketMQ {} has no proxy", version))
        }
        Role::Controller if !version.is_v5() && image.is_official() => {
            (Severity::Error, msg!("the container exits at startup: RocketMQ {} has no controller", version))
        }
        Role::Proxy if version.is_v5() && v4_broker_version.is_some() => (
            Severity::Error,
            "gRPC clients receive no messages: RocketMQ 4 brokers do not support the proxy's requests".into(),
        ),
        Role::Console if version.major < 2 && image.name.contains("dashboard") && v5_broker_version.is_some() => (
            Severity::Warning,
            msg!("RocketMQ Dashboard {} does not support RocketMQ 5 brokers: some pages stay empty", version),
        ),
        Role::NameServer if image.is_official() => {
            let other_major = if version.is_v5() { v4_broker_version? } else { v5_broker_version? };
            let message = msg!(
                "name servers on RocketMQ {} and brokers on {} have different major versions",
                version,
                other_major
            );
            (Severity::Warning, message)
        }
        _ => return None,
    };
    let help = match server.role {
        Role::Console => "use RocketMQ Dashboard 2.1.0 or later",
        _ if has_proxy || server.role == Role::Controller => "use RocketMQ 5 for all components",
        _ => "use the same version as the brokers",
    };
    Some(image.finding(severity, CODE, message).help(help))
}
