//! The model of brokers that the RocketMQ operator manages.

use crate::analysis::discovery::{MAX_PODS, OperatorManaged, Workload};
use crate::cluster::model::{Brokers, PodGroup, WriteQuorum};
use crate::diagnostic::Message;
use crate::values::{Exposure, Mode, PersistenceType};

/// Returns the brokers of a `Broker` resource. The operator adds no anti-affinity by default.
pub(super) fn build_brokers(workload: &Workload, operated: &OperatorManaged) -> Brokers {
    let why = || Message::from("the operator writes it");
    let team = |group| {
        let pods = operated.pods(&workload.identity.name, group);
        PodGroup { name: format!("{}-{group}", workload.identity.name), pods, ..PodGroup::default() }
    };
    let has_replicas = operated.replicas > 0;
    let holders = if has_replicas && operated.is_synchronous { 2 } else { 1 };
    let is_claim = operated.store.value == PersistenceType::Claim;
    Brokers {
        label: workload.identity.to_string(),
        version: Err(why()),
        keys: Err(why()),
        config: Err(why()),
        mode: Ok(if has_replicas { Mode::Replicated } else { Mode::Standalone }),
        replicas: Err(why()),
        anti_affinity: Err(why()),
        store: Ok(operated.store.clone()),
        misplaced: None,
        claim_size: if is_claim { workload.volumes.first().and_then(|claim| claim.claim_size.clone()) } else { None },
        advertised: Err(why()),
        exposure: Exposure::Inside,
        teams: (0..operated.groups.min(MAX_PODS)).map(team).collect(),
        unknown_teams: None,
        acknowledged: Ok(WriteQuorum { needs: 1, holders }),
    }
}
