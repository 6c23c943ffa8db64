//! Resolves which PVCs exist already, and which a StorageClass provisions.

use std::collections::BTreeMap;

use super::ResolveInput;
use super::conflicts::conflict;
use crate::cluster::{Cluster, Fact, naming};
use crate::diagnostic::{Diagnostics, code, msg};
use crate::k8s::Quantity;
use crate::values::{PersistenceType, Values};

const CLAIM_FIELD: &str = "broker.persistence.existingClaim";

/// Returns the existing PVC of each group that has one. `broker.persistence.existingClaim` is that of group 0.
pub(super) fn existing_claims(input: &ResolveInput<'_>) -> BTreeMap<u32, Fact<String>> {
    let broker = &input.values.broker;
    let mut claims = BTreeMap::new();
    if !broker.persistence.existing_claim.is_empty() {
        claims.insert(0, input.field_fact(CLAIM_FIELD, broker.persistence.existing_claim.clone()));
    }
    for (index, group) in &broker.group_overrides {
        if !group.existing_claim.is_empty() && *index < broker.groups {
            let field = format!("broker.groupOverrides.{index}.existingClaim");
            claims.insert(*index, input.field_fact(&field, group.existing_claim.clone()));
        }
    }
    claims
}

/// Returns the size and the StorageClass of each kind of PVC that the StatefulSets create.
pub(super) fn provisioned(input: &ResolveInput<'_>, cluster: &Cluster) -> Vec<(Fact<Quantity>, Fact<String>)> {
    let Values { broker, controller, namesrv, .. } = input.values;
    let (store, kv) = (&broker.persistence, &namesrv.persistence);
    let uses_claims = store.r#type == PersistenceType::Claim;
    let has_kv_claims = kv.enabled && !cluster.shares_name_servers() && !cluster.has_embedded_controllers();
    let mut claims = Vec::new();
    for (is_created, section, size, class) in [
        (
            uses_claims && cluster.brokers.existing_claims.len() < cluster.groups.len(),
            "broker.persistence",
            &store.size,
            &store.storage_class,
        ),
        (uses_claims && cluster.controllers.is_some(), "controller", &controller.size, &controller.storage_class),
        (has_kv_claims, "namesrv.persistence", &kv.size, &kv.storage_class),
    ] {
        let (owner, class) =
            if class.is_empty() { ("broker.persistence", &store.storage_class) } else { (section, class) };
        if is_created {
            let size = input.field_fact(&format!("{section}.size"), size.clone());
            claims.push((size, input.field_fact(&format!("{owner}.storageClass"), class.clone())));
        }
    }
    claims
}

pub(super) fn check(input: &ResolveInput<'_>, cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let broker = &input.values.broker;
    let shared = || msg!("brokers cannot share a volume");
    let mut owners = BTreeMap::new();
    for (index, claim) in &cluster.brokers.existing_claims {
        let error = if broker.persistence.r#type != PersistenceType::Claim {
            conflict(claim, "broker.persistence.type", msg!("both select the volume")).help("remove one of them")
        } else if broker.replicas > 1 {
            let name = naming::claim("store", &naming::pod(&naming::broker_group(&cluster.release.name, *index), 0));
            conflict(claim, "broker.replicas", shared())
                .help(msg!("bind each volume to a PVC that is named like `{}`; see docs/storage.md", name))
        } else if claim.field == CLAIM_FIELD && broker.groups > 1 {
            conflict(claim, "broker.groups", shared())
                .help(msg!("set `{}`", "broker.groupOverrides.INDEX.existingClaim"))
        } else if *index == 0 && claim.field != CLAIM_FIELD && !broker.persistence.existing_claim.is_empty() {
            conflict(claim, CLAIM_FIELD, msg!("both select the volume")).help("remove one of them")
        } else if let Some(other) = owners.insert(claim.as_str(), &claim.field) {
            conflict(claim, other, shared()).help("give each broker its own PVC")
        } else if *index == 0 && cluster.provisioned_claims.is_empty() && !broker.persistence.storage_class.is_empty() {
            conflict(claim, "broker.persistence.storageClass", msg!("both select the volume"))
                .help("remove one of them")
        } else {
            continue;
        };
        diagnostics.push(error);
    }
    let modes = &broker.persistence.access_modes;
    if modes.len() > 1 && modes.iter().any(|mode| mode == "ReadWriteOncePod") {
        let field = input.multiline_fact("broker.persistence.accessModes", ());
        let error =
            field.error(code::CONTRADICTION, "Kubernetes rejects `ReadWriteOncePod` together with another access mode");
        diagnostics.push(error.help("remove one of them"));
    }
    let store = &broker.persistence;
    if store.r#type == PersistenceType::Claim && !store.selector.is_empty() && store.storage_class.is_empty() {
        let field = input.multiline_fact("broker.persistence.selector", ());
        let warning = field.warning(
            code::CONTRADICTION,
            "the PVCs get the default StorageClass, and do not bind to static volumes of another class",
        );
        diagnostics.push(
            warning.help("set `broker.persistence.storageClass` to the volumes' class, or to `-` if they have none"),
        );
    }
}
