//! The model of brokers that the RocketMQ operator manages.

use crate::analysis::discovery::{MAX_PODS, OperatorManaged, Workload};
use crate::cluster::model::{Brokers, PodGroup, WriteQuorum};
use crate::diagnostic::Message;
use crate::values::{Exposure, Mode, PersistenceType};

/// Returns the brokers of a `Broker` resource. The operator adds no anti-affinity by default.
pub(super) fn build_brokers(workload: &Workload, managed: &OperatorManaged) -> Brokers {
    let reason = || Message::from("the RocketMQ operator generates it");
    let pod_group = |group| {
        let pods = managed.pods(&workload.identity.name, group);
        PodGroup { name: format!("{}-{group}", workload.identity.name), pods, ..PodGroup::default() }
    };
    let has_replicas = managed.replicas > 0;
    let holders = if has_replicas && managed.is_synchronous { 2 } else { 1 };
    let is_claim = managed.store.value == PersistenceType::Claim;
    Brokers {
        label: workload.identity.to_string(),
        version: Err(reason()),
        keys: Err(reason()),
        config: Err(reason()),
        mode: Ok(if has_replicas { Mode::Replicated } else { Mode::Standalone }),
        replicas: Err(reason()),
        anti_affinity: Err(reason()),
        store: Ok(managed.store.clone()),
        misplaced: None,
        claim_size: if is_claim { workload.volumes.first().and_then(|claim| claim.claim_size.clone()) } else { None },
        advertised: Err(reason()),
        exposure: Exposure::Inside,
        teams: (0..managed.groups.min(MAX_PODS)).map(pod_group).collect(),
        unknown_teams: None,
        acknowledged: Ok(WriteQuorum { needs: 1, holders }),
    }
}
