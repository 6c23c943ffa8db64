//! A `HorizontalPodAutoscaler` that targets brokers, controllers or name servers.

use super::{Check, LintContext, Rule, Server};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic};
use crate::lint::shared::SERVER_ROLES;

pub(crate) const CODE: Code = Code { number: 317, name: "scaled-by-load" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Server(SERVER_ROLES, check_autoscaler)],
    suppresses: &[],
};

/// Reports a `HorizontalPodAutoscaler` that targets name servers, controllers or brokers.
fn check_autoscaler(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let message = match server.role {
        Role::NameServer => {
            "a HorizontalPodAutoscaler targets the name servers: scaling down removes addresses that clients and \
             brokers use"
        }
        Role::Controller => {
            "a HorizontalPodAutoscaler targets the controllers: new Pods are not Raft peers, and scaling down can \
             lose the quorum"
        }
        Role::Broker => {
            "a HorizontalPodAutoscaler targets the brokers: scaling down makes their unconsumed messages unavailable"
        }
        _ => return None,
    };
    let autoscaler_location = server.workload.scaler?;
    Some(Diagnostic::warning(CODE, message).at(autoscaler_location).help("remove the HorizontalPodAutoscaler"))
}
