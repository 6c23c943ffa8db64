//! Checks that the ResourceQuotas and LimitRanges in the input admit the new Pods.

use std::collections::BTreeMap;

use serde_json::Value;

use super::Severity;
use super::collector::EffectCollector;
use super::comparison::Comparison;
use super::json::{Lookup, milli};
use super::side::{Side, label};
use super::state::RESOURCES;
use super::verdict::{Verdict, harmful, unknown};
use crate::diagnostic::msg;

/// A workload's manifest and its number of Pods.
type Replicas = (Value, u32);

/// Returns a container's request or limit, in thousandths. A request defaults to the limit.
fn container_amount(container: &Value, bound: &str, resource: &str) -> Option<u64> {
    let resources = container.at("resources");
    milli(resources.field(bound).field(resource)).or_else(|| milli(resources.at("limits").field(resource)))
}

/// Returns a Pod's effective request or limit, in thousandths. Ordinary init containers run one at a time.
pub(super) fn pod_amount(pod: &Value, bound: &str, resource: &str) -> u64 {
    let (mut running, mut initializing) = (0_u64, 0);
    for list in ["containers", "initContainers"] {
        for container in pod.items(list) {
            let amount = container_amount(container, bound, resource).unwrap_or(0);
            if list == "containers" || container.at("restartPolicy") == "Always" {
                running = running.saturating_add(amount);
            } else {
                initializing = initializing.max(amount);
            }
        }
    }
    running.max(initializing)
}

pub(super) fn assess(comparison: &Comparison<'_>, collector: &mut EffectCollector) {
    let mut quotas = BTreeMap::new();
    quotas.extend(comparison.old.status.quotas.iter().chain(&comparison.new.status.quotas));
    if quotas.is_empty() {
        return;
    }
    let has_defaults = quotas.keys().any(|identity| identity.kind == "LimitRange");
    let sides = [comparison.old, comparison.new].map(workloads_by_namespace);
    for (identity, quota) in quotas {
        let [old, new] = sides.each_ref().map(|side| {
            let any = || side.values().next().filter(|_| identity.namespace.is_none());
            side.get(&identity.namespace.as_ref())
                .or_else(|| side.get(&None))
                .or_else(any)
                .map_or(&[][..], Vec::as_slice)
        });
        let object = label(&identity.kind, &identity.name);
        for range in quota.items("spec.limits") {
            if violations(range, new) > violations(range, old) {
                let message = msg!("The rollout stalls: a LimitRange rejects the resources of the new Pods");
                collector.record(&object, String::new(), harmful(Severity::Stop, message));
            }
        }
        let live = comparison.old.status.quotas.get(identity).unwrap_or(quota);
        for (key, _) in quota.at("spec.hard").as_object().into_iter().flatten() {
            if !has_defaults && !lacks_amount(old, key) && lacks_amount(new, key) {
                let message = msg!("The rollout stalls: a ResourceQuota requires this resource of every container");
                collector.record(&object, key.clone(), harmful(Severity::Stop, message));
            } else if let Some(verdict) =
                assess_usage(quota, key, milli(live.at("status.used").field(key)), [usage(old, key), usage(new, key)])
            {
                collector.record(&object, key.clone(), verdict);
            }
        }
    }
}

fn workloads_by_namespace<'a>(side: &'a Side<'_>) -> BTreeMap<Option<&'a String>, Vec<Replicas>> {
    let mut workloads: BTreeMap<_, Vec<Replicas>> = BTreeMap::new();
    for object in &side.objects {
        if let Some(workload) = side.workload(object) {
            workloads.entry(object.identity.namespace.as_ref()).or_default().push((object.value(), workload.count()));
        }
    }
    workloads
}

fn assess_usage(quota: &Value, key: &str, used: Option<u64>, [old, new]: [u64; 2]) -> Option<Verdict> {
    let increase = new.checked_sub(old).filter(|increase| *increase > 0)?;
    let is_exceeded = used.unwrap_or(old).saturating_add(increase) > milli(quota.at("spec.hard").field(key))?;
    let has_scope = !quota.items("spec.scopes").is_empty() || !quota.at("spec.scopeSelector").is_null();
    if is_exceeded && !has_scope {
        let message =
            msg!("The rollout stalls: the new Pods exceed a ResourceQuota, so a deleted Pod is not recreated");
        return Some(harmful(Severity::Stop, message));
    }
    (is_exceeded || used.is_none())
        .then(|| unknown(msg!("the input does not show how much of this quota the Pods may use")))
}

/// Returns how much of the quota `key` the workloads use, in thousandths.
fn usage(workloads: &[Replicas], key: &str) -> u64 {
    let (bound, resource) = key.split_once('.').unwrap_or(("requests", key));
    let mut total: u64 = 0;
    for (workload, replicas) in workloads {
        let claims = workload.items("spec.volumeClaimTemplates").iter();
        let per_pod = match resource.trim_start_matches("count/") {
            "pods" => 1000,
            "persistentvolumeclaims" => claims.map(|_| 1000).sum(),
            "storage" => claims
                .filter_map(|claim| milli(claim.at("spec.resources.requests.storage")))
                .fold(0, u64::saturating_add),
            _ => pod_amount(workload.pod_spec(), bound, resource),
        };
        total = total.saturating_add(per_pod.saturating_mul((*replicas).into()));
    }
    total
}

fn containers(workloads: &[Replicas]) -> impl Iterator<Item = &Value> {
    workloads
        .iter()
        .flat_map(|(workload, _)| ["containers", "initContainers"].map(|list| workload.pod_spec().items(list)))
        .flatten()
}

fn lacks_amount(workloads: &[Replicas], key: &str) -> bool {
    let (bound, resource) = key.split_once('.').unwrap_or(("requests", key));
    matches!(resource, "cpu" | "memory")
        && containers(workloads).any(|container| container_amount(container, bound, resource).is_none())
}

/// Counts the requests and limits outside one entry of a LimitRange.
fn violations(range: &Value, workloads: &[Replicas]) -> usize {
    let mut count = 0;
    for resource in RESOURCES {
        let allowed = milli(range.at("min").field(resource)).unwrap_or(0)
            ..=milli(range.at("max").field(resource)).unwrap_or(u64::MAX);
        for bound in ["requests", "limits"] {
            let amounts: Vec<u64> = match range.text("type") {
                Some("Container") => {
                    containers(workloads).filter_map(|container| container_amount(container, bound, resource)).collect()
                }
                Some("Pod") => {
                    workloads.iter().map(|(workload, _)| pod_amount(workload.pod_spec(), bound, resource)).collect()
                }
                _ => Vec::new(),
            };
            count += amounts.iter().filter(|amount| **amount > 0 && !allowed.contains(amount)).count();
        }
    }
    count
}
