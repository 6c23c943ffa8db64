//! A broker without room for the page cache reads every message from disk.
//!
//! Sources:
//! - Kubernetes documentation, "Resource Management for Pods and Containers".

use super::Check;
use super::memory::{limit, mebibytes, need};
use crate::cluster::Role;
use crate::cluster::model::Model;
use crate::diagnostic::{Diagnostics, say};

pub(super) const CHECK: Check = Check::of_model(307, "page-cache-starved", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for container in model.containers.iter().filter(|container| container.role == Role::Broker) {
        let Some((limit, jvm)) = limit(&container.memory.resources).zip(container.memory.jvm.as_ref()) else {
            continue;
        };
        let need = need(jvm);
        if *limit < need || *limit - need >= *limit / 5 {
            continue;
        }
        let message = model.road.sentence(
            say!("the memory limit of `{}` leaves little room for the page cache", container.name),
            "the memory limit of the broker leaves little room for the page cache",
        );
        diagnostics.push(
            limit
                .warning(CHECK.code, message)
                .note(say!("Java takes {} of {}; messages are read and written through the page cache, which counts against the same limit", mebibytes(need), mebibytes(*limit)))
                .help(say!("set `{}` to {} or more", limit.field, mebibytes(need / 4 * 5))),
        );
    }
}
