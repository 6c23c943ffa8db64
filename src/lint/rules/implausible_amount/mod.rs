//! A resource request or limit that probably lacks its unit suffix.
//!
//! Sources:
//! - Kubernetes documentation, "Resource Management for Pods and Containers", resource units.

use super::{ModelCheck, Rule};
use crate::cluster::model::Model;
use crate::cluster::{Cluster, Fact, Resources, Role};
use crate::diagnostic::{Code, Diagnostics, Message, msg};
use crate::k8s::Quantity;

pub(crate) const CODE: Code = Code { number: 313, name: "implausible-amount" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Both(check_model, check_values)),
    manifest_checks: &[],
    suppresses: &[],
};

/// A larger CPU request or limit was probably meant as millicores.
const MAX_PLAUSIBLE_CPUS: u64 = 256;

/// No node has more CPUs than this, so a Pod with a larger request can never be scheduled.
const MAX_SCHEDULABLE_CPUS: u64 = 10_000;

/// A smaller amount of memory probably lacks a suffix such as `Mi`.
const MIN_PLAUSIBLE_MEMORY_BYTES: u64 = 1 << 20;

/// The container runtime itself needs this much to start a process. Docker rejects a lower limit.
const MIN_MEMORY_LIMIT_BYTES: u64 = 6 << 20;

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for container in &model.containers {
        // A cluster works without the dashboard, but not without these roles.
        let is_essential = matches!(container.role, Role::NameServer | Role::Broker | Role::Controller);
        check(&container.memory.resources, is_essential, diagnostics);
    }
}

/// Checks the containers that run no server.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let of_users = cluster.processes().flat_map(|process| &process.user_container_resources);
    for resources in cluster.helper_resources().chain(of_users) {
        check(resources, false, diagnostics);
    }
}

/// Reports each CPU or memory amount that probably has the wrong unit.
fn check(resources: &Resources, is_essential: bool, diagnostics: &mut Diagnostics) {
    let requests = resources.requests.iter().map(|(name, amount)| (name, amount, true));
    // Without a request, the limit is also the request.
    let limits = resources.limits.iter().map(|(name, amount)| (name, amount, !resources.requests.contains_key(name)));
    for (name, amount, is_request) in requests.chain(limits) {
        let Some((meaning, help)) = describe_implausible_amount(name, amount) else { continue };
        let message = msg!("`{}: {}` means {}", name, amount.value, meaning);
        let finding = if name == "cpu" && is_request && is_essential && amount.units() > MAX_SCHEDULABLE_CPUS {
            amount.error(CODE, message).note("no node has this many CPUs, so the Pod stays Pending")
        } else {
            amount.warning(CODE, message)
        };
        diagnostics
            .push(finding.note("without a suffix, Kubernetes reads CPU as cores and memory as bytes").help(help));
    }
    if let Some(limit) = resources.limits.get("memory")
        && (MIN_PLAUSIBLE_MEMORY_BYTES..MIN_MEMORY_LIMIT_BYTES).contains(&limit.units())
    {
        let message = msg!("a memory limit of {} is too small to start any container", limit.value);
        diagnostics.push(limit.warning(CODE, message).help(msg!("use `{}`", format!("{}Gi", limit.units() >> 20))));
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
        "memory" if number < MIN_PLAUSIBLE_MEMORY_BYTES && amount.value.as_str().ends_with('m') => {
            let thousandths = amount.milli();
            Some((msg!("{} thousandths of a byte", thousandths), msg!("use `{}`", format!("{thousandths}Mi"))))
        }
        "memory" if number < MIN_PLAUSIBLE_MEMORY_BYTES => {
            Some((msg!("{} bytes", number), msg!("add a unit suffix, such as `{}Mi`", number)))
        }
        _ => None,
    }
}
