//! A port through which any host on the nodes' network can use a server without credentials.

use super::{Check, LintContext, ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostic, Diagnostics};
use crate::lint::shared::exposure::{self, Entrance, OpenPort, OpenServer};

pub(crate) const CODE: Code = Code { number: 711, name: "open-node-port" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "a separate check reads the Services in manifests")),
    manifest_checks: &[Check::Global(check_manifests)],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    diagnostics.extend(exposure::in_values(cluster).iter().filter_map(finding).collect());
}

fn check_manifests(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    findings.extend(exposure::in_manifests(context).iter().filter_map(finding));
}

fn finding(port: &OpenPort) -> Option<Diagnostic> {
    if matches!(port.entrance, Entrance::PublicLoadBalancer | Entrance::Ingress | Entrance::Route) {
        return None;
    }
    let help = if port.server == OpenServer::NameServer {
        "restrict these ports with a firewall, or expose only proxies"
    } else {
        "enable ACL, or restrict these ports with a firewall"
    };
    Some(port.field.info(CODE, port.message()).help(help))
}
