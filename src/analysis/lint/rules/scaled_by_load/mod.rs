//! A `HorizontalPodAutoscaler` that targets brokers, controllers or name servers.

use super::{Check, LintContext, Rule, Server};
use crate::analysis::lint::shared::SERVER_ROLES;
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic};

pub(crate) const CODE: Code = Code { number: 317, name: "scaled-by-load" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model: None, manifests: &[Check::Server(SERVER_ROLES, check_autoscaler)], suppresses: &[] };

fn check_autoscaler(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let message = match server.role {
        Role::NameServer => "an autoscaler takes name servers away that clients and brokers have in their lists",
        Role::Controller => {
            "an autoscaler adds controllers that stand in no list of members, and elections end when it takes too many away"
        }
        Role::Broker => "an autoscaler takes brokers away with the messages that nobody has read",
        _ => return None,
    };
    Some(Diagnostic::warning(CODE, message).at(server.workload.scaler?).help("take the autoscaler out"))
}
