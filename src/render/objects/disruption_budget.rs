//! The PodDisruptionBudget of each component, and which unready Pods a node drain may evict.

use minijinja::context;

use super::metadata::{Metadata, selector, string_map_subtree};
use super::{Object, object};
use crate::cluster::{Cluster, Role};
use crate::render::Component;
use crate::render::subtree::subtree;
use crate::values::PersistenceType;

/// Returns the PodDisruptionBudget of a component. `unhealthyPodEvictionPolicy` is omitted if it is Kubernetes'
/// default, so that existing objects do not change.
pub(super) fn build(cluster: &Cluster, component: Component, name: String) -> Object {
    let policy = if can_always_evict_unready(cluster, component) { "AlwaysAllow" } else { "" };
    let extra_context =
        context! { selector => string_map_subtree(selector(cluster, component)), unhealthy_pods => subtree(policy) };
    object("disruption-budget.yaml.j2", Metadata::new(cluster, component, name), extra_context)
}

/// Returns true if evicting an unready Pod loses nothing that the PodDisruptionBudget protects.
///
/// By default, an unready Pod blocks a drain unless all other Pods are ready. If the unready Pod is the component's
/// only Pod, it always blocks the drain.
fn can_always_evict_unready(cluster: &Cluster, component: Component) -> bool {
    // An unready controller is not part of the quorum, so evicting it is safe as long as its Raft log is on a PVC.
    let has_pvcs = matches!(cluster.brokers.persistence.r#type, PersistenceType::Claim | PersistenceType::Local);
    match component {
        // An unready replica may be catching up, or may hold the only copy of the latest messages. Under load, all
        // replicas may also be unready at once. A single-replica group has nothing to protect: its broker can be
        // evicted even when ready.
        Component::Broker(_) => *cluster.brokers.replicas == 1,
        Component::Part(Role::Controller) => has_pvcs,
        Component::Part(Role::NameServer) if cluster.has_embedded_controllers() => has_pvcs,
        // Name servers and proxies are stateless.
        Component::Part(_) | Component::Shared => true,
    }
}
