//! Checks whether the RocketMQ Dashboard is exposed outside the Kubernetes cluster.

use crate::cluster::Role;
use crate::lint::context::LintContext;
use crate::lint::server::Server;

pub(crate) const DASHBOARD_ROLES: &[Role] = &[Role::Console];

/// Returns true if an Ingress or a Service makes `server` reachable from outside the Kubernetes cluster.
pub(crate) fn is_exposed(context: &LintContext<'_>, server: &Server<'_>) -> bool {
    context.inventory.services_of(server.workload).any(|service| service.external_exposure().is_some())
        || context.inventory.ingress_to(server.workload).is_some()
}
