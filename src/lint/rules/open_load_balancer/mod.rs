//! A load balancer through which any address can use a server without credentials.

use super::{Check, LintContext, ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostic, Diagnostics, msg};
use crate::lint::shared::exposure::{self, Entrance, OpenPort, OpenServer};

pub(crate) const CODE: Code = Code { number: 710, name: "open-load-balancer" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "a separate check reads the Services in manifests")),
    manifest_checks: &[Check::Global(check_manifests)],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let field = "external.loadBalancer.sourceRanges";
    diagnostics.extend(exposure::in_values(cluster).iter().filter_map(|port| finding(port, field)).collect());
}

fn check_manifests(context: &LintContext<'_>, findings: &mut Vec<Diagnostic>) {
    findings
        .extend(exposure::in_manifests(context).iter().filter_map(|port| finding(port, "loadBalancerSourceRanges")));
}

fn finding(port: &OpenPort, ranges_field: &str) -> Option<Diagnostic> {
    if matches!(port.entrance, Entrance::Ingress | Entrance::Route) {
        return Some(port.field.warning(CODE, port.message()).help(msg!("enable ACL on the proxies")));
    }
    if port.entrance != Entrance::PublicLoadBalancer {
        return None;
    }
    let help = if port.server == OpenServer::NameServer {
        msg!("list your clients' networks in `{}`, or expose only proxies", ranges_field)
    } else {
        msg!("enable ACL, or list your clients' networks in `{}`", ranges_field)
    };
    Some(port.field.warning(CODE, port.message()).help(help))
}
