//! A resource request or limit that probably lacks its unit suffix.
//!
//! Sources:
//! - Kubernetes documentation, "Resource Management for Pods and Containers", resource units.

use super::{ModelCheck, Rule};
use crate::cluster::model::Model;
use crate::cluster::{Fact, Role};
use crate::diagnostic::{Code, Diagnostics, Message, msg};
use crate::k8s::Quantity;

pub(crate) const CODE: Code = Code { number: 313, name: "implausible-amount" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model_check: Some(ModelCheck::Model(check_model)), manifest_checks: &[], suppresses: &[] };

/// A larger CPU request or limit was probably meant as millicores.
const MAX_PLAUSIBLE_CPUS: u64 = 256;

/// No node has more CPUs than this, so a Pod with a larger request can never be scheduled.
const MAX_SCHEDULABLE_CPUS: u64 = 10_000;

/// A smaller memory request or limit probably lacks a suffix such as `Mi`.
const MIN_PLAUSIBLE_MEMORY_BYTES: u64 = 1 << 20;

/// Reports each CPU or memory amount that probably lacks its unit suffix.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for container in &model.containers {
        let resources = &container.memory.resources;
        let requests = resources.requests.iter().map(|(name, amount)| (name, amount, true));
        // Without a request, the limit is also the request.
        let limits =
            resources.limits.iter().map(|(name, amount)| (name, amount, !resources.requests.contains_key(name)));
        for (name, amount, is_request) in requests.chain(limits) {
            let Some((meaning, help)) = describe_implausible_amount(name, amount) else { continue };
            let message = msg!("`{}: {}` means {}", name, amount.value, meaning);
            // A cluster works without the dashboard, but not without these roles.
            let is_essential = matches!(container.role, Role::NameServer | Role::Broker | Role::Controller);
            let finding = if name == "cpu" && is_request && is_essential && amount.units() > MAX_SCHEDULABLE_CPUS {
                amount.error(CODE, message).note("no node has this many CPUs, so the Pod stays Pending")
            } else {
                amount.warning(CODE, message)
            };
            diagnostics
                .push(finding.note("without a suffix, Kubernetes reads CPU as cores and memory as bytes").help(help));
        }
    }
}

/// Returns two messages for an implausible amount: how Kubernetes reads the amount, and how to fix it.
/// `name` is the resource, such as `cpu`.
fn describe_implausible_amount(name: &str, amount: &Fact<Quantity>) -> Option<(Message, Message)> {
    let number = amount.units();
    match name {
        "cpu" if number > MAX_PLAUSIBLE_CPUS => {
            // `500M` is a typo for `500m`.
            let millicores = amount.value.as_str().trim_end_matches('M').parse().unwrap_or(number);
            Some((msg!("{} CPU cores", number), msg!("use `{}m` for millicores", millicores)))
        }
        "memory" if number < MIN_PLAUSIBLE_MEMORY_BYTES => {
            Some((msg!("{} bytes", number), msg!("add a unit suffix, such as `{}Mi`", number)))
        }
        _ => None,
    }
}
