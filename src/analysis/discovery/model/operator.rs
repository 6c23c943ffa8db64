//! The model of brokers that the RocketMQ operator manages.

use crate::analysis::discovery::{MOST_PODS, Operated, Workload};
use crate::cluster::model::{Acknowledged, Brokers, Team};
use crate::diagnostic::Sentence;
use crate::values::{Exposure, Mode, PersistenceType};

/// Returns the brokers of a `Broker` resource. The operator adds no anti-affinity by default.
pub(super) fn brokers(workload: &Workload, operated: &Operated) -> Brokers {
    let why = || Sentence::from("the operator writes it");
    let team = |group| {
        let pods = operated.pods(&workload.identity.name, group);
        Team { name: format!("{}-{group}", workload.identity.name), pods, ..Team::default() }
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
        teams: (0..operated.groups.min(MOST_PODS)).map(team).collect(),
        unknown_teams: None,
        acknowledged: Ok(Acknowledged { needs: 1, holders }),
    }
}
