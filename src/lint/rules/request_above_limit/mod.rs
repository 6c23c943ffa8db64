//! A resource request above its limit: the API server rejects the Pod.
//!
//! Sources:
//! - Kubernetes documentation, "Resource Management for Pods and Containers".

use super::{ModelCheck, Rule};
use crate::cluster::model::Model;
use crate::cluster::{Cluster, Resources};
use crate::diagnostic::{Code, Diagnostics, msg};

pub(crate) const CODE: Code = Code { number: 308, name: "request-above-limit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Both(check_model, check_values)),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    check(&model.containers.iter().map(|container| &container.memory.resources).collect::<Vec<_>>(), diagnostics);
}

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    check(&cluster.helper_resources().collect::<Vec<_>>(), diagnostics);
}

fn check(containers: &[&Resources], diagnostics: &mut Diagnostics) {
    for resources in containers {
        for (name, request) in &resources.requests {
            let Some(limit) = resources.limits.get(name).filter(|limit| limit.milli() < request.milli()) else {
                continue;
            };
            let message = msg!("the {} request {} exceeds the {} limit {}", name, request.value, name, limit.value);
            diagnostics.push(
                request
                    .error(CODE, message)
                    .label(limit.location, "the limit")
                    .note("the API server rejects Pods with this container")
                    .help(msg!("lower `{}` or raise `{}`", request.field, limit.field)),
            );
        }
    }
}
