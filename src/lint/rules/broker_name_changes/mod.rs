//! A broker in a Deployment without `brokerName`: the name defaults to the Pod name, which changes at each restart.

use super::{LintContext, Rule, Server, Suppression, broker_in_deployment};
use crate::diagnostic::{Code, Diagnostic};
use crate::k8s::view::WorkloadKind;

pub(crate) const CODE: Code = Code { number: 334, name: "broker-name-changes" };

/// This rule lists no checks, because the `broker-in-deployment` rule calls `check_broker_name`.
pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[],
    suppresses: &[Suppression::InFile(broker_in_deployment::CODE)],
};

/// Reports a broker in a Deployment that has a persistent store but no `brokerName`. The `broker-in-deployment` rule
/// calls this function, and prefers this finding to its own.
pub(super) fn check_broker_name(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let uses_pod_name = server.config.lacks_key("brokerName")
        && server.program().is_some()
        && !server.has_custom_scripts()
        && server.is_kind(WorkloadKind::Deployment)
        && server.pod.get("hostname").is_none()
        && !server.workload.is_on_host_network;
    let message =
        "`brokerName` is unset and defaults to the Pod name: it changes at each restart, orphaning the old queues";
    let help = "set `brokerName` in a config file, and pass that file with `-c`";
    let has_persistent_store = || {
        let store = context.inventory.store_volume(server.component);
        matches!(store, Ok((_, Some(volume))) if volume.source.is_persistent())
    };
    (uses_pod_name && has_persistent_store())
        .then(|| Diagnostic::warning(CODE, message).at(server.command_location()).help(help))
}
