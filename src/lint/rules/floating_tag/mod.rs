//! An image with a mutable tag: `latest`, or none.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::{Fact, Role};
use crate::diagnostic::{Code, Diagnostic};
use crate::discovery::{Image, Workload};
use crate::yaml::Node;

pub(crate) const CODE: Code = Code { number: 331, name: "floating-tag" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Workload(check_operator_image), Check::Server(Role::ALL, check_server_image)],
    suppresses: &[],
};

/// Checks the image tag in a custom resource of the RocketMQ Operator.
fn check_operator_image(_: &LintContext<'_>, workload: &Workload, _: &Node) -> Option<Diagnostic> {
    check_tag(workload.operated.as_ref()?.image.as_ref()?)
}

fn check_server_image(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    check_tag(server.container.image.as_ref()?)
}

/// Reports an image whose tag is `latest` or missing, unless a digest (`@sha256:…`) pins it.
fn check_tag(image: &Fact<Image>) -> Option<Diagnostic> {
    let help = if image.is_official() {
        "pin a version, such as `apache/rocketmq:5.5.0`"
    } else {
        "pin the image to a version"
    };
    (matches!(image.tag.as_deref(), None | Some("latest")) && !image.reference.contains('@')).then(|| {
        image.warning(CODE, "the image tag is `latest` or unset: a restart can pull a different version").help(help)
    })
}
