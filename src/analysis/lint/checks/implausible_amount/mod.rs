//! A request or limit whose suffix was forgotten.
//!
//! Sources:
//! - Kubernetes documentation, "Resource Management for Pods and Containers", resource units.

use super::Check;
use crate::cluster::model::Model;
use crate::cluster::{Fact, Role};
use crate::diagnostic::{Diagnostics, Sentence, say};
use crate::k8s::Quantity;

pub(super) const CHECK: Check = Check::of_model(313, "implausible-amount", run);

/// No container gets so many processors.
const MOST_PROCESSORS: u64 = 256;
/// No node has so many processors: what asks for them never ran.
const IMPOSSIBLE: u64 = 10_000;
/// No process lives in so few bytes.
const LEAST_MEMORY: u64 = 1 << 20;

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for container in &model.containers {
        let resources = &container.memory.resources;
        let requests = resources.requests.iter().map(|request| (request, true));
        // A limit without a request is the request too.
        let limits = resources.limits.iter().map(|limit| (limit, !resources.requests.contains_key(limit.0)));
        for ((name, amount), is_request) in requests.chain(limits) {
            let Some((meant, help)) = problem(name, amount) else { continue };
            let message = say!("`{}: {}` means {}", name, amount.value, meant);
            // A cluster works without a console, but not without these.
            let is_needed = matches!(container.role, Role::NameServer | Role::Broker | Role::Controller);
            let found = if name == "cpu" && is_request && is_needed && amount.units() > IMPOSSIBLE {
                amount.error(CHECK.code, message).note("no node has so many, so the Pod stays Pending")
            } else {
                amount.warning(CHECK.code, message)
            };
            diagnostics
                .push(found.note("Kubernetes counts processors and bytes unless a suffix says otherwise").help(help));
        }
    }
}

fn problem(name: &str, amount: &Fact<Quantity>) -> Option<(Sentence, Sentence)> {
    let number = amount.units();
    match name {
        "cpu" if number > MOST_PROCESSORS => {
            // `500M` was meant as `500m`.
            let meant = amount.value.as_str().trim_end_matches('M').parse().unwrap_or(number);
            Some((say!("{} processors", number), say!("write `{}m` for thousandths of a processor", meant)))
        }
        "memory" if number < LEAST_MEMORY => {
            Some((say!("{} bytes", number), say!("write a suffix, such as `{}Mi`", number)))
        }
        _ => None,
    }
}
