//! Checks that the Nodes and PVCs in the input can run the new Pods of a workload.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::diagnostic::{Message, msg};
use crate::discovery::{Labels, Selector, Workload, includes};
use crate::k8s::admission::Pod;
use crate::plan::Severity;
use crate::plan::comparison::{Comparison, ObjectVersion};
use crate::plan::json::{Lookup, milli, parse_labels, parse_selector};
use crate::plan::state::{LiveNode, RESOURCES, Status};
use crate::plan::verdict::{Verdict, harmful, unknown};

const CLAIM: &str = "PersistentVolumeClaim";

/// Returns a verdict if a new or restarted Pod can stay Pending.
pub(super) fn assess(comparison: &Comparison<'_>, resource: &ObjectVersion<'_>) -> Option<Verdict> {
    assess_claims(comparison, resource).or_else(|| assess_nodes(comparison, resource))
}

/// Returns `None` unless the live objects list PVCs, and the Pod mounts one that is neither there nor applied.
fn assess_claims(comparison: &Comparison<'_>, resource: &ObjectVersion<'_>) -> Option<Verdict> {
    let (old, namespace) = (comparison.old, resource.object.identity.namespace.as_ref());
    if !old.is_live || !old.kinds.contains(CLAIM) {
        return None;
    }
    let volumes = resource.value.pod_spec().items("volumes");
    let templates = resource.value.items("spec.volumeClaimTemplates");
    // A claim template replaces the volume with its name.
    let missing = volumes
        .iter()
        .filter(|volume| !templates.iter().any(|template| template.at("metadata.name") == volume.at("name")))
        .filter_map(|volume| volume.text("persistentVolumeClaim.claimName"))
        .find(|name| !old.status.has_claim(namespace, name) && !comparison.new.has_object(CLAIM, name))?;
    Some(harmful(Severity::Outage, msg!("The rollout stalls with a Pending Pod: its PVC `{}` does not exist", missing)))
}

/// Returns `None` if the input has no Nodes.
fn assess_nodes(comparison: &Comparison<'_>, resource: &ObjectVersion<'_>) -> Option<Verdict> {
    let (status, workload) = (&comparison.old.status, resource.workload()?);
    let live =
        comparison.old.find_matching_object(&workload.identity).and_then(|object| comparison.old.workload(object));
    let unfit = unfit_nodes(status, resource.value.pod_spec(), live);
    let (first_node, first_cause) = unfit.first_key_value()?;
    let inventory = &resource.side.inventory;
    let pinned = (0..workload.pods()).find_map(|ordinal| unfit.get_key_value(inventory.node_of(workload, ordinal)?));
    if let Some((node, cause)) = pinned {
        return Some(harmful(
            Severity::Outage,
            msg!("The rollout stalls with a Pending Pod: its required node `{}` {}", node, cause),
        ));
    }
    let needed = if workload.has_anti_affinity(workload) { workload.count() as usize } else { 1 };
    let fit = status.nodes.len() - unfit.len();
    if fit < needed {
        let message = msg!(
            "The rollout stalls with a Pending Pod: {} of {} required nodes are suitable. For example, `{}` {}",
            fit,
            needed,
            first_node,
            first_cause
        );
        return Some(harmful(Severity::Outage, message));
    }
    let live = live.filter(|_| resource.components().any(|component| inventory.needs_persistent_store(component)))?;
    let (node, cause) =
        (0..live.pods()).find_map(|ordinal| unfit.get_key_value(status.pod(live, ordinal)?.node.as_deref()?))?;
    Some(unknown(msg!(
        "node `{}` {}, so its Pod stays Pending if its volume is bound to that node or zone",
        node,
        cause
    )))
}

/// Returns the nodes that cannot run `pod`, each with the cause. The Pods of `replaced` release their resources.
fn unfit_nodes<'a>(status: &'a Status, pod: &Value, replaced: Option<&Workload>) -> BTreeMap<&'a str, Message> {
    let amounts = Pod::new(pod);
    let requests = RESOURCES.map(|resource| amounts.request(resource));
    let required_labels = parse_labels(pod.at("nodeSelector"));
    let terms = affinity_terms(pod);
    let mut released = BTreeMap::new();
    if let Some(workload) = replaced {
        let pods = (0..workload.pods()).filter_map(|ordinal| status.pod(workload, ordinal));
        released.extend(pods.filter_map(|pod| Some((pod.node.as_ref()?, pod.requests))));
    }
    let mut unfit = BTreeMap::new();
    for (name, node) in &status.nodes {
        // Only the Pods of a StatefulSet are identified, so only their share can be subtracted.
        let requested = status.requested.get(name).filter(|_| replaced.is_none_or(Workload::is_stateful));
        let mut needed = requests;
        for ((need, all), own) in needed
            .iter_mut()
            .zip(requested.copied().unwrap_or_default())
            .zip(released.get(name).copied().unwrap_or_default())
        {
            *need = need.saturating_add(all.saturating_sub(own));
        }
        if let Some(cause) = why_unfit(node, pod, is_selected(node, &required_labels, &terms), needed) {
            unfit.insert(name.as_str(), cause);
        }
    }
    unfit
}

/// Returns true if the input has Nodes, and the Pod's selector and node affinity match each of them.
pub(super) fn selects_all_nodes(status: &Status, pod: &Value) -> bool {
    let required_labels = parse_labels(pod.at("nodeSelector"));
    let terms = affinity_terms(pod);
    status.has_nodes() && status.nodes.values().all(|node| is_selected(node, &required_labels, &terms))
}

fn is_selected(node: &LiveNode, required_labels: &Labels, terms: &[Selector]) -> bool {
    includes(&node.labels, required_labels) && (terms.is_empty() || terms.iter().any(|term| term.matches(&node.labels)))
}

fn affinity_terms(pod: &Value) -> Vec<Selector> {
    let mut selectors = Vec::new();
    for term in pod.items("affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms") {
        let expressions = [term.items("matchExpressions"), term.items("matchFields")].concat();
        selectors.push(parse_selector(&json!({"matchExpressions": expressions})));
    }
    selectors
}

fn why_unfit(node: &LiveNode, pod: &Value, is_selected: bool, needed: [u64; 3]) -> Option<Message> {
    if node.status.is_cordoned {
        return Some(msg!("is cordoned"));
    }
    if !node.status.is_ready {
        return Some(msg!("is not ready"));
    }
    if !is_selected {
        return Some(msg!("lacks the required labels"));
    }
    let mut taints = node.taints.iter().filter(|taint| taint.at("effect") != "PreferNoSchedule");
    if taints.any(|taint| !pod.items("tolerations").iter().any(|toleration| tolerates(toleration, taint))) {
        return Some(msg!("has a taint that the Pods do not tolerate"));
    }
    let (resource, _) = RESOURCES.into_iter().zip(needed).find(|(resource, amount)| {
        milli(node.allocatable.field(resource)).is_some_and(|capacity| capacity < *amount)
    })?;
    Some(msg!("has too little free `{}`", resource))
}

fn tolerates(toleration: &Value, taint: &Value) -> bool {
    let has_value = toleration.at("operator") == "Exists"
        || toleration.text("value").unwrap_or("") == taint.text("value").unwrap_or("");
    has_value
        && ["key", "effect"]
            .iter()
            .all(|field| toleration.text(field).is_none_or(|text| text.is_empty() || taint.at(field) == text))
}
