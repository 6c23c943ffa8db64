//! Stores that two brokers share, or that are not on their volume. Whether a store stays is a rule about values too.

use std::collections::BTreeMap;

use super::{BROKERS, Extent, Rule, Said, Scene, Server};
use crate::analysis::discovery::volume::{Mount, POD, Volume, VolumeSource};
use crate::analysis::lint::checks;
use crate::analysis::lint::code::STORE_SHARED;
use crate::cluster::Role;
use crate::diagnostic::{Diagnostic, say};

pub(super) const RULES: &[Rule] =
    &[Rule::Server(BROKERS, beside_volume), Rule::Server(BROKERS, second_process), Rule::Scene(one_claim_for_two)];

/// Of a file that is read as it stands, the rule about values says it.
fn beside_volume(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let is_traced =
        matches!(server.settings.extent, Extent::Completed(Some(_))) && scene.found.store_of(server.part).is_err();
    let is_moved = server.scripts.mention(&["storePath", "user.home", "su ", "gosu", "ln -s"]);
    let is_sure = |key| server.settings.lacks(key) || server.settings.says(key).is_some();
    if !is_traced || is_moved {
        return None;
    }
    let (mount, folder) = scene.found.misplaced(server.part)?;
    let message = say!("the store is deleted with its Pod: {}", say!("its messages are lost"));
    let help = say!("mount `{}` at `{}`: there the broker writes", mount.volume, folder);
    (is_sure("storePathRootDir") && is_sure("storePathCommitLog"))
        .then(|| Diagnostic::error(checks::STORAGE_EPHEMERAL, message).at(mount.location).help(help))
}

/// Returns the volume of a store that outlives its Pod and is the same for each Pod, with its mount.
fn common_store<'a>(scene: &'a Scene<'_>, server: &Server<'a>) -> Option<(&'a Volume, &'a Mount)> {
    let volume = scene.found.store_of(server.part).ok()?.1?;
    let mut mounts = server.container.mounts.iter().filter(|mount| mount.volume == volume.name);
    let is_own = mounts.clone().any(|mount| mount.sub_path.as_ref().is_some_and(|part| part.contains([POD, '$'])));
    let is_common = volume.source.lasts() && volume.source != VolumeSource::Claim(None) && !is_own;
    let mount = mounts.clone().find(|mount| !mount.path.contains("log")).or_else(|| mounts.next())?;
    // A script can give each Pod a folder of its own.
    (is_common && !server.scripts.mention(&["storePath", "user.home"])).then_some((volume, mount))
}

/// All Pods of a workload get the volumes of its template, and a Deployment starts the next before the old one has ended.
fn second_process(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let (workload, (volume, _)) = (server.workload, common_store(scene, server)?);
    let is_of_node = matches!(volume.source, VolumeSource::HostPath(_));
    let is_shared = server.is_in("Deployment") || (workload.is_stateful() && !is_of_node && server.settings.is_whole());
    if !is_shared || (is_of_node && workload.keeps_apart(workload)) {
        return None;
    }
    let (message, place) = match workload.replicas.as_ref().filter(|count| count.value > 1) {
        Some(count) => (
            say!(
                "{} brokers write into one store: all but the first end, or they spoil each other's messages",
                count.value
            ),
            count.location,
        ),
        None if server.is_overlapped() => (
            "a rollout starts the next broker while the old one still writes: it waits for the store, or both spoil it"
                .into(),
            workload.location,
        ),
        None => return None,
    };
    let help = if workload.is_stateful() {
        "give each Pod a claim of its own, with `volumeClaimTemplates`"
    } else {
        "make it a StatefulSet with `volumeClaimTemplates`, or set `strategy: {type: Recreate}` and `replicas: 1`"
    };
    Some(Diagnostic::error(STORE_SHARED, message).at(place).help(help))
}

fn one_claim_for_two(scene: &Scene<'_>, found: &mut Vec<Diagnostic>) {
    let mut owners = BTreeMap::new();
    for server in scene.of_role(Role::Broker).filter(|server| server.settings.is_whole()) {
        let Some((volume, mount)) = common_store(scene, server) else { continue };
        let place = match (&volume.source, &server.workload.node) {
            (VolumeSource::Claim(Some(name)), _) => format!("{:?} {name}", server.namespace()),
            (VolumeSource::HostPath(path), Some(node)) => format!("{node} {path}"),
            _ => continue,
        };
        let root = server.settings.says("storePathRootDir").and_then(|root| root.strip_prefix(&mount.path));
        let store = format!("{place} {:?} {}", mount.sub_path, root.unwrap_or_default().trim_matches('/'));
        if let Some(first) = owners.insert(store, &server.workload.identity) {
            let message = say!("this broker ends with `Lock failed`: that of {} writes into the same store", first);
            let help = "give each broker a volume of its own, or its own `subPath`";
            found.push(Diagnostic::error(STORE_SHARED, message).at(volume.location).help(help));
        }
    }
}
