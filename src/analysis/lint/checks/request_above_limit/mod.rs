//! A request above its limit: the API server refuses the Pod.
//!
//! Sources:
//! - Kubernetes documentation, "Resource Management for Pods and Containers".

use super::Check;
use crate::cluster::model::Model;
use crate::diagnostic::{Diagnostics, say};

pub(super) const CHECK: Check = Check::of_model(308, "request-above-limit", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for resources in model.containers.iter().map(|container| &container.memory.resources) {
        for (name, request) in &resources.requests {
            let Some(limit) = resources.limits.get(name).filter(|it| it.milli() < request.milli()) else { continue };
            let message = say!("the {} request {} is above the {} limit {}", name, request.value, name, limit.value);
            diagnostics.push(
                request
                    .error(CHECK.code, message)
                    .label(limit.location, "the limit")
                    .note("the API server refuses every Pod with such a container")
                    .help(say!("lower `{}` or raise `{}`", request.field, limit.field)),
            );
        }
    }
}
