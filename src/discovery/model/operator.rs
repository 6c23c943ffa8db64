//! The model of brokers that the RocketMQ operator manages.

use crate::cluster::model::{Brokers, PodGroup, WriteQuorum};
use crate::diagnostic::Message;
use crate::discovery::{MAX_PODS, OperatorManaged, Workload};
use crate::values::{Exposure, Mode, PersistenceType};

/// Returns the brokers of a `Broker` resource. The operator adds no anti-affinity by default.
pub(super) fn build_brokers(workload: &Workload, managed: &OperatorManaged) -> Brokers {
    let unknown_reason = || Message::from("the RocketMQ operator generates it");
    let pod_group = |group| {
        let pods = managed.pods(&workload.identity.name, group);
        PodGroup { name: format!("{}-{group}", workload.identity.name), pods, ..PodGroup::default() }
    };
    let has_slaves = managed.replicas > 0;
    // The number of brokers that store an acknowledged message: a synchronous master waits for one slave.
    let holders = if has_slaves && managed.is_synchronous { 2 } else { 1 };
    let uses_pvc = managed.store.value == PersistenceType::Claim;
    Brokers {
        label: workload.identity.to_string(),
        version: Err(unknown_reason()),
        keys: Err(unknown_reason()),
        config: Err(unknown_reason()),
        mode: Ok(if has_slaves { Mode::Replicated } else { Mode::Standalone }),
        replicas: Err(unknown_reason()),
        anti_affinity: Err(unknown_reason()),
        store: Ok(managed.store.clone()),
        misplaced: None,
        claim_size: if uses_pvc { workload.volumes.first().and_then(|volume| volume.claim_size.clone()) } else { None },
        layout: None,
        advertised: Err(unknown_reason()),
        exposure: Exposure::Inside,
        pod_groups: (0..managed.groups.min(MAX_PODS)).map(pod_group).collect(),
        unknown_reason: None,
        acknowledged: Ok(WriteQuorum { needs: 1, holders }),
    }
}
