//! Checks that the ResourceQuotas and LimitRanges in the input admit everything that a change creates.

mod demand;
mod usage;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::collector::{EffectCollector, Rank};
use super::comparison::{Comparison, ObjectVersion};
use super::json::{Lookup, milli};
use super::side::{Object, label};
use super::transition::Transition;
use super::verdict::unknown;
use super::{Effect, Severity};
use crate::diagnostic::{Message, msg};
use crate::k8s::admission::{Admission, Quota, Violation, not_evaluated};
use demand::Demands;
use usage::Budget;

/// The policies of one namespace, and what is asked of them.
#[derive(Default)]
struct Namespace<'a> {
    admission: Admission<'a>,
    /// The `status.used` of each quota, by its name.
    used: BTreeMap<&'a str, &'a Value>,
    demands: Demands<'a>,
    /// The objects of the old manifests. They are the least that a quota without a status counts.
    existing: Demands<'a>,
}

type Namespaces<'a> = BTreeMap<Option<&'a String>, Namespace<'a>>;

pub(super) fn assess(comparison: &Comparison<'_>, transition: &Transition<'_>, collector: &mut EffectCollector) {
    let mut namespaces = read_policies(comparison);
    if namespaces.is_empty() {
        return;
    }
    let restarts: BTreeSet<_> = collector.result.restarts.iter().cloned().collect();
    for (old, new) in comparison.objects_to_apply() {
        if !transition.rejected_workloads.contains(&new.place.document)
            && let Some(namespace) = find_namespace(&mut namespaces, old.unwrap_or(new))
        {
            namespace.demands.add(&namespace.admission, comparison, (old, new), &restarts);
        }
    }
    for object in &comparison.old.objects {
        if let Some(namespace) = find_namespace(&mut namespaces, object) {
            namespace.existing.add_existing(&namespace.admission, &ObjectVersion::new(comparison.old, object));
        }
    }
    for namespace in namespaces.values() {
        for (severity, object, violation) in &namespace.demands.violations {
            report_violation(*severity, object, violation, collector);
        }
        for (severity, workload) in &namespace.demands.starved {
            let message =
                msg!("The new Pods can be OOMKilled: a LimitRange's default limit is below what the JVM needs");
            let effect = Effect::new(*severity, message).help(msg!("Set a memory limit that covers the JVM"));
            collector.add(Rank::Direct, workload, effect);
        }
        for workload in &namespace.demands.uncounted {
            let reason = msg!("the input does not show which Pods the quotas and LimitRanges must admit");
            collector.record(workload, String::new(), unknown(reason));
        }
        for quota in &namespace.admission.quotas {
            for (key, hard) in quota.limits() {
                if let Err(reason) = report_shortages(namespace, &Budget { quota: *quota, key }, hard, collector) {
                    collector.record(&policy_label(quota.0), key.to_owned(), unknown(reason));
                }
            }
        }
    }
}

/// Reads the policies that are in force after the change.
fn read_policies<'a>(comparison: &Comparison<'a>) -> Namespaces<'a> {
    let (old, new) = (&comparison.old.status.quotas, &comparison.new.status.quotas);
    let mut namespaces = Namespaces::new();
    for (identity, policy) in old {
        let namespace = namespaces.entry(identity.namespace.as_ref()).or_default();
        if identity.kind == "ResourceQuota" {
            namespace.used.insert(&identity.name, policy.at("status.used"));
        }
        let applied = comparison.new.find_matching_object(identity).and_then(|object| new.get(&object.identity));
        namespace.admission.add(applied.unwrap_or(policy));
    }
    for (identity, policy) in new.iter().filter(|(identity, _)| comparison.old.find_matching_object(identity).is_none())
    {
        namespaces.entry(identity.namespace.as_ref()).or_default().admission.add(policy);
    }
    namespaces
}

/// An omitted namespace, of the object or of the policies, matches any other.
fn find_namespace<'a, 'n>(namespaces: &'n mut Namespaces<'a>, object: &'a Object) -> Option<&'n mut Namespace<'a>> {
    match object.identity.namespace.as_ref() {
        name if namespaces.contains_key(&name) => namespaces.get_mut(&name),
        Some(_) => namespaces.get_mut(&None),
        None => namespaces.values_mut().next(),
    }
}

fn policy_label(policy: &Value) -> String {
    label(policy.text("kind").unwrap_or_default(), policy.text("metadata.name").unwrap_or_default())
}

fn report_violation(severity: Severity, object: &str, violation: &Violation<'_>, collector: &mut EffectCollector) {
    let policy = policy_label(violation.policy);
    if !violation.is_certain {
        return collector.record(object, policy, unknown(violation.reason.clone()));
    }
    let effect = rejection(severity, &msg!("{} is violated: {}", policy, violation.reason));
    let containers = violation.container.iter().map(|name| format!("containers[{name}]")).collect();
    collector.add(Rank::Direct, object, effect.with_changes(containers));
}

/// Reports what does not fit into one key of a quota. The error is the reason why that is unknown.
fn report_shortages(
    namespace: &Namespace<'_>,
    budget: &Budget<'_>,
    hard: Option<u64>,
    collector: &mut EffectCollector,
) -> Result<(), Message> {
    let Budget { quota: Quota(quota), key } = *budget;
    let used =
        namespace.used.get(quota.text("metadata.name").unwrap_or_default()).and_then(|used| milli(used.field(key)));
    let hard = i128::from(hard.ok_or_else(|| not_evaluated(key))?);
    let least_used = used.map_or_else(|| budget.total(&namespace.existing).unwrap_or(0), i128::from);
    let shortages = budget.find_shortages(&namespace.demands, hard - least_used)?;
    for shortage in shortages.iter().filter(|shortage| shortage.is_certain) {
        let effect = rejection(shortage.severity, &msg!("{} has too little `{}` left", policy_label(quota), key));
        collector.add(Rank::Direct, shortage.label, effect);
    }
    let is_reported = shortages.iter().any(|shortage| shortage.is_certain && shortage.severity >= Severity::Outage);
    if !is_reported && shortages.iter().any(|shortage| !shortage.is_certain) {
        return Err(msg!(
            "whether the quota suffices depends on the order of the rollouts, or on objects outside the input"
        ));
    }
    if shortages.is_empty() && used.is_none() && !budget.find_shortages(&namespace.demands, 0)?.is_empty() {
        return Err(msg!("the input does not show how much of this quota the Pods may use"));
    }
    Ok(())
}

fn rejection(severity: Severity, cause: &Message) -> Effect {
    let message = if severity == Severity::Rejected {
        msg!("Kubernetes will reject this: {}", cause)
    } else {
        msg!("The rollout stalls, because new Pods are not created: {}", cause)
    };
    Effect::new(severity, message)
}
