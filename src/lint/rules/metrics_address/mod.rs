//! A metrics exporter that binds to a `brokerIP1` that the Pod does not have.

use super::{Check, LintContext, Rule, Server};
use crate::diagnostic::{Code, Diagnostic};
use crate::k8s::dns;
use crate::k8s::dns::is_loopback;
use crate::lint::shared::BROKER_ROLES;
use crate::lint::shared::harmful_setting::version_may_be_at_least;
use crate::lint::shared::hosts::is_ip_address;
use crate::rocketmq::Version;

pub(crate) const CODE: Code = Code { number: 517, name: "metrics-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(BROKER_ROLES, check_bind_address)],
    suppresses: &[],
};

/// Reports a Prometheus exporter that binds to an external `brokerIP1`, because `metricsPromExporterHost` is unset.
fn check_bind_address(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let file = &server.config;
    // `2` is the numeric form of `PROM`.
    let exporter_type =
        file.get("metricsExporterType").filter(|exporter_type| matches!(exporter_type.value.trim(), "PROM" | "2"))?;
    let address = file.value("brokerIP1")?;
    let may_be_pod_name = address.starts_with(&server.workload.pod_name(0)) || address.contains(['$', '{']);
    let is_external = if is_ip_address(address) {
        !is_loopback(address)
    } else {
        address.contains('.') && !dns::is_cluster_name(address) && !may_be_pod_name
    };
    let message = "the metrics exporter binds to `brokerIP1`, which the Pod does not have: the broker exits at startup";
    let may_have_exporter = version_may_be_at_least(file, Version::new(5, 1, 0));
    let binds_to_broker_ip = file.lacks_key("metricsPromExporterHost");
    (is_external && may_have_exporter && binds_to_broker_ip && !server.workload.is_on_host_network)
        .then(|| exporter_type.value.error(CODE, message).help("add `metricsPromExporterHost=0.0.0.0`"))
}
