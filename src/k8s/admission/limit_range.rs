//! The defaults and the bounds of LimitRanges.

use std::collections::BTreeMap;

use serde_json::Value;

use super::pod::{Bound, Pod};
use super::{Violation, entries};
use crate::diagnostic::{Message, msg};
use crate::k8s::json::{Lookup, milli, scalar_to_string};

/// The fields of one entry in `spec.limits`.
const FIELDS: [&str; 6] = ["type", "min", "max", "default", "defaultRequest", "maxLimitRequestRatio"];

/// The fields that give a container's default, from the lowest precedence to the highest.
const LIMIT_SOURCES: &[&str] = &["max", "default"];
const REQUEST_SOURCES: &[&str] = &["min", "max", "default", "defaultRequest"];

/// A default amount, and the LimitRange that sets it.
#[derive(Clone, Copy)]
struct DefaultAmount<'a> {
    range: &'a Value,
    amount: u64,
    /// True if another LimitRange has another amount. Kubernetes does not define which one applies.
    is_ambiguous: bool,
}

fn defaults<'a>(ranges: &[&'a Value], sources: &[&str]) -> BTreeMap<&'a String, DefaultAmount<'a>> {
    let mut defaults = BTreeMap::new();
    for range in ranges {
        let mut amounts = BTreeMap::new();
        for entry in range.items("spec.limits").iter().filter(|entry| entry.at("type") == "Container") {
            for source in sources {
                amounts.extend(entries(entry.field(source)).filter_map(|(name, amount)| Some((name, milli(amount)?))));
            }
        }
        for (resource, amount) in amounts {
            let default = defaults.entry(resource).or_insert(DefaultAmount { range, amount, is_ambiguous: false });
            default.is_ambiguous |= default.amount != amount;
        }
    }
    defaults
}

/// Fills in the amounts that containers omit. Returns the defaults that are ambiguous or make the Pod invalid.
pub(super) fn apply_defaults<'a>(ranges: &[&'a Value], pod: &mut Pod) -> Vec<Violation<'a>> {
    let (requests, limits) = (defaults(ranges, REQUEST_SOURCES), defaults(ranges, LIMIT_SOURCES));
    let mut violations = Vec::new();
    for container in &mut pod.containers {
        for (resource, default) in &requests {
            if !container.requests.contains_key(*resource) {
                container.requests.insert((*resource).clone(), default.amount);
                violations.extend(default.is_ambiguous.then(|| Violation::unknown(default.range, "defaultRequest")));
            }
        }
        for (resource, default) in &limits {
            if container.limits.contains_key(*resource) {
                continue;
            }
            container.limits.insert((*resource).clone(), default.amount);
            if default.is_ambiguous || !matches!(resource.as_str(), "cpu" | "memory" | "ephemeral-storage") {
                violations.push(Violation::unknown(default.range, &format!("default.{resource}")));
            } else if container.amount(Bound::Request, resource) > Some(default.amount) {
                let reason = msg!("`requests.{}` exceeds the default limit", resource);
                violations.push(Violation::certain(default.range, Some(&container.name), reason));
            }
        }
    }
    violations
}

pub(super) fn check_pod<'a>(range: &'a Value, pod: &Pod, violations: &mut Vec<Violation<'a>>) {
    for entry in range.items("spec.limits") {
        if let Some((field, _)) = entries(entry).find(|(field, _)| !FIELDS.contains(&field.as_str())) {
            violations.push(Violation::unknown(range, field));
        }
        match entry.text("type").unwrap_or_default() {
            "Container" => {
                for container in &pod.containers {
                    let reason = find_broken_bound(entry, &|bound, resource| container.amount(bound, resource));
                    violations.extend(reason.map(|reason| Violation::certain(range, Some(&container.name), reason)));
                }
            }
            "Pod" => {
                let reason = find_broken_bound(entry, &|bound, resource| pod.total(bound, resource));
                violations.extend(reason.map(|reason| Violation::certain(range, None, msg!("in total, {}", reason))));
            }
            "PersistentVolumeClaim" => {}
            other => violations.push(Violation::unknown(range, other)),
        }
    }
}

pub(super) fn check_claim<'a>(range: &'a Value, claim: &Value, violations: &mut Vec<Violation<'a>>) {
    for entry in range.items("spec.limits").iter().filter(|entry| entry.at("type") == "PersistentVolumeClaim") {
        let request = milli(claim.at("spec.resources.requests.storage"));
        let (min, max) = (entry.at("min.storage"), entry.at("max.storage"));
        if request < milli(min) {
            violations.push(Violation::certain(range, None, too_low("requests.storage", min)));
        } else if milli(max).is_some_and(|max| request > Some(max)) {
            violations.push(Violation::certain(range, None, too_high("requests.storage", max)));
        }
    }
}

/// Returns the first bound of a LimitRange entry that the amounts break.
fn find_broken_bound(entry: &Value, amount: &dyn Fn(Bound, &str) -> Option<u64>) -> Option<Message> {
    for (resource, min) in entries(entry.at("min")) {
        if amount(Bound::Request, resource) < milli(min) {
            return Some(too_low(&format!("requests.{resource}"), min));
        }
        if amount(Bound::Limit, resource).is_some_and(|limit| Some(limit) < milli(min)) {
            return Some(too_low(&format!("limits.{resource}"), min));
        }
    }
    for (resource, max) in entries(entry.at("max")) {
        if amount(Bound::Limit, resource).is_none_or(|limit| Some(limit) > milli(max)) {
            return Some(too_high(&format!("limits.{resource}"), max));
        }
        if amount(Bound::Request, resource) > milli(max) {
            return Some(too_high(&format!("requests.{resource}"), max));
        }
    }
    for (resource, ratio) in entries(entry.at("maxLimitRequestRatio")) {
        let [request, limit] =
            [Bound::Request, Bound::Limit].map(|bound| u128::from(amount(bound, resource).unwrap_or(0)));
        if request == 0 || limit == 0 || limit * 1000 > request * u128::from(milli(ratio).unwrap_or(0)) {
            let ratio = scalar_to_string(ratio).unwrap_or_default();
            return Some(msg!("`limits.{}` must be set to at most {} times the request", resource, ratio));
        }
    }
    None
}

fn too_low(field: &str, min: &Value) -> Message {
    msg!("`{}` must be set to at least {}", field, scalar_to_string(min).unwrap_or_default())
}

fn too_high(field: &str, max: &Value) -> Message {
    msg!("`{}` must be set to at most {}", field, scalar_to_string(max).unwrap_or_default())
}
