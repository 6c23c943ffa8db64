//! Mutable tags, incompatible versions and vulnerable versions.

use super::{Rule, SERVERS, Said, Scene, Server};
use crate::analysis::discovery::{Image, Program};
use crate::analysis::lint::checks;
use crate::analysis::lint::code::{FLOATING_TAG, VERSIONS_APART};
use crate::cluster::{Fact, Role};
use crate::diagnostic::{Diagnostic, Severity, say};

pub(super) const RULES: &[Rule] =
    &[Rule::Server(Role::ALL, moving), Rule::Server(Role::ALL, apart), Rule::Server(SERVERS, vulnerable)];

fn moving(_: &Scene<'_>, server: &Server<'_>) -> Said {
    floating(server.container.image.as_ref()?)
}

pub(super) fn floating(image: &Fact<Image>) -> Said {
    let help = if image.is_official() { "name a version, such as `apache/rocketmq:5.5.0`" } else { "name a version" };
    (matches!(image.tag.as_deref(), None | Some("latest")) && !image.reference.contains('@'))
        .then(|| image.warning(FLOATING_TAG, "the next start can bring another version: this tag moves").help(help))
}

fn vulnerable(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let image = server.container.image.as_ref()?;
    // The check of the model reports brokers whose tag names a version.
    if server.is_broker() && image.version().is_some() {
        return None;
    }
    let has_broker = server.program().is_some_and(Program::is_broker_with_proxy);
    checks::vulnerable(if has_broker { Role::Broker } else { server.role }, &image.with(image.likely_version()?))
}

fn apart<'a>(scene: &Scene<'a>, server: &Server<'a>) -> Option<Diagnostic> {
    let (image, version) = (server.container.image.as_ref()?, server.version()?);
    let brokers = scene.near(server.namespace(), Role::Broker);
    let of_five = |is_five: bool| {
        brokers.iter().filter_map(|broker| broker.settings.version).find(|broker| broker.is_v5() == is_five)
    };
    let has_proxy = server.role == Role::Proxy || server.program().is_some_and(Program::is_broker_with_proxy);
    let (severity, message) = match server.role {
        Role::Proxy | Role::Broker if !version.is_v5() && image.is_official() && has_proxy => {
            (Severity::Error, say!("the container ends at once: RocketMQ {} has no proxy", version))
        }
        Role::Controller if !version.is_v5() && image.is_official() => {
            (Severity::Error, say!("the container ends at once: RocketMQ {} has no controller", version))
        }
        Role::Proxy if version.is_v5() && of_five(false).is_some() => (
            Severity::Error,
            "no client that speaks gRPC gets messages: brokers of RocketMQ 4 do not know what proxies ask".into(),
        ),
        Role::Console if version.major < 2 && image.name.contains("dashboard") && of_five(true).is_some() => (
            Severity::Warning,
            say!("dashboard {} knows no brokers of RocketMQ 5: some of its pages stay empty", version),
        ),
        Role::NameServer if image.is_official() => (
            Severity::Warning,
            say!(
                "name servers of RocketMQ {} and brokers of {} were never made for each other",
                version,
                of_five(!version.is_v5())?
            ),
        ),
        _ => return None,
    };
    let help = match server.role {
        Role::Console => "take dashboard 2.1.0 or later",
        _ if has_proxy || server.role == Role::Controller => "take RocketMQ 5 for all servers",
        _ => "take the version of the brokers",
    };
    Some(image.finding(severity, VERSIONS_APART, message).help(help))
}
