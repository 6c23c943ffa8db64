//! Checks whether brokers and controllers still have their data after a restart.

use super::Context;
use crate::cluster::Role;
use crate::diagnostic::msg;
use crate::discovery::{ELECTION_KEYS, config_entries};
use crate::plan::comparison::ObjectPair;
use crate::plan::verdict::{Verdict, unknown};
use crate::plan::{Effect, Severity};
use crate::values::PersistenceType;

/// What a change does to the data directory (the store) of a workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::plan) enum StoreChange {
    /// The servers of the workload keep no data.
    None,
    /// The brokers keep the same directories on the same volumes.
    Same,
    /// The old or the new manifests do not show where the data is stored.
    Unknown,
    /// The brokers lose access to their existing store, with this effect.
    Moved(Effect),
}

/// Compares the old and the new store of a workload.
pub(super) fn compare(pair: &ObjectPair<'_>) -> StoreChange {
    let (old, new) = (pair.old.side, pair.new.side);
    let (Some([old_component, new_component]), Some([old_workload, new_workload])) =
        (pair.components(Role::Broker), pair.workloads())
    else {
        // Only the stores of brokers are compared.
        let stores_data = pair.old.components().any(|component| old.inventory.needs_persistent_store(component));
        return if stores_data { StoreChange::Unknown } else { StoreChange::None };
    };
    // Without Pods, no config file can be attributed to the workload.
    if old_workload.count() == 0 || new_workload.count() == 0 {
        return StoreChange::Unknown;
    }
    let lost = |message, help| Effect::new(Severity::Loss, message).help(help);
    match (
        config_entries(&old.inventory, old.sources, old_component),
        config_entries(&new.inventory, new.sources, new_component),
    ) {
        (Ok(old_config), Ok(new_config))
            if ELECTION_KEYS.iter().any(|key| old_config.is_on(key) != new_config.is_on(key)) =>
        {
            let message =
                msg!("Messages are lost: brokers in the new replication mode do not read the existing message store");
            return StoreChange::Moved(
                lost(message, msg!("Create a new cluster and migrate your applications")).with_guide("move.md"),
            );
        }
        // No change of the replication mode is visible, so go on to compare the directories.
        (Ok(_), Ok(_)) | (Err(_), Err(_)) => {}
        // Only one of the two config files is known, so the store directories cannot be compared.
        _ => return StoreChange::Unknown,
    }
    let mut store = StoreChange::Unknown;
    for ordinal in 0..old_workload.pods().min(new_workload.pods()) {
        let old_directories = old.inventory.persistent_directories(old_component, ordinal);
        let new_directories = new.inventory.persistent_directories(new_component, ordinal);
        if old_directories.iter().any(|directory| !new_directories.contains(directory)) {
            // `loss` is set if a restart can lose the workload's data.
            let was_persistent = old_workload.loss.is_none();
            let becomes_ephemeral = new_workload.loss.is_some() && (was_persistent || new_directories.is_empty());
            let message = if becomes_ephemeral {
                msg!("Messages are lost: the message store is no longer on a persistent volume")
            } else {
                msg!(
                    "Messages are lost: these brokers start with an empty message store, and the old data is not \
                     migrated"
                )
            };
            return StoreChange::Moved(lost(message, msg!("Keep the current path and volume of the message store")));
        }
        if !old_directories.is_empty() {
            store = StoreChange::Same;
        }
    }
    store
}

/// Assesses the data loss from restarting Pods whose store is not on a persistent volume.
/// Returns `None` if a restart is safe, or if the change moves the store, which is reported separately.
pub(super) fn assess_restart_data_loss(context: &Context<'_>) -> Option<Verdict> {
    if matches!(context.store, StoreChange::Moved(_)) {
        return None;
    }
    let data_loss_reason = context.old.loss.clone()?;
    let (resource, inventory) = (&context.pair.old, &context.pair.old.side.inventory);
    let component = resource.components().find(|component| inventory.needs_persistent_store(component))?;
    let is_broker = !matches!(component.role, Role::Controller | Role::NameServer);
    let effect = match inventory.store_volume(component) {
        Err(_) => return Some(unknown(data_loss_reason)),
        Ok((PersistenceType::HostPath, _)) => Effect::new(
            Severity::Unreadable,
            msg!("A Pod that is rescheduled to another node loses access to its data, which is on a hostPath volume"),
        )
        .help(msg!("Pin each Pod to its current node")),
        Ok(_) if is_broker => Effect::new(
            Severity::Loss,
            msg!("Messages are lost: these brokers restart, and their message store is not on a persistent volume"),
        ),
        Ok(_) => Effect::new(
            Severity::Outage,
            msg!(
                "Controllers can lose their metadata and then reject all brokers: their data is not on a persistent \
                 volume"
            ),
        ),
    };
    Some(effect.into())
}
