//! A broker, controller or name server that asks to join a service mesh.
//!
//! Sources:
//! - Istio documentation, "Health Checking of Istio Services": the sidecar accepts connections on every port.
//! - linkerd/linkerd2, issue 7777.

use std::collections::BTreeSet;

use super::{Check, LintContext, ModelCheck, Rule, Server};
use crate::cluster::{Cluster, Role};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, msg};
use crate::k8s::mesh;
use crate::yaml::string_map;

pub(crate) const CODE: Code = Code { number: 343, name: "server-in-mesh" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "the model has no Pod labels or annotations")),
    manifest_checks: &[Check::Server(&[Role::Broker, Role::Controller, Role::NameServer], check_server)],
    suppresses: &[],
};

const HELP: &str = "keep brokers, controllers and name servers out of the mesh; see docs/platform.md";

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let mut fields = BTreeSet::new();
    let servers =
        cluster.processes().filter(|it| matches!(it.role, Role::Broker | Role::Controller | Role::NameServer));
    // Several servers can inherit one top-level field.
    for request in servers.filter_map(|server| server.mesh_request.as_ref()).filter(|it| fields.insert(&it.field)) {
        diagnostics.push(request.warning(CODE, message(request.value)).help(HELP));
    }
}

fn check_server(_: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let metadata = server.object.get_path(&["spec", "template", "metadata"]).or(server.object.get("metadata"))?;
    let labels = metadata.get("labels");
    let annotations = metadata.get("annotations");
    let key = mesh::injection_request(&string_map(labels), &string_map(annotations))?;

    let value = labels.into_iter().chain(annotations).find_map(|map| map.get(key))?;
    Some(Diagnostic::warning(CODE, message(key)).at(value.location).help(HELP))
}

fn message(key: &str) -> Message {
    msg!("`{}` adds a server to a service mesh, which hides failed connections and delays failovers", key)
}
