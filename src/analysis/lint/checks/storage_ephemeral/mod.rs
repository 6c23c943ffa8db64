//! Brokers and controllers whose store is gone with the Pod.
//!
//! Sources:
//! - Kubernetes documentation, "Volumes" (`emptyDir`).

use super::{Check, data_loss};
use crate::cluster::model::{Model, Road};
use crate::diagnostic::{Diagnostics, Sentence, say};
use crate::values::{Mode, PersistenceType};

pub(super) const CHECK: Check = Check::of_model(601, "storage-ephemeral", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        let Some(store) = brokers.store.as_ref().ok().filter(|store| ***store == PersistenceType::EmptyDir) else {
            continue;
        };
        let (is_raft, has_controllers) = (brokers.is_in(Mode::Dledger), brokers.is_in(Mode::Controller));
        let lost = if is_raft { "messages and Raft votes are lost" } else { "its messages are lost" };
        let lost = Sentence::from(lost);
        let message = model.road.sentence(
            say!("an emptyDir is deleted with its Pod: {}", lost),
            say!("the store is deleted with its Pod: {}", lost),
        );
        let why = if is_raft {
            "a member that forgets its vote can vote twice in one term, and a drained node takes its messages away"
        } else if has_controllers {
            "a drained node takes the messages away, and controllers that forget their brokers let none of them back in"
        } else {
            "a drained node, and every new version of the Pod, takes the messages away"
        };
        if let Some((volume, folder)) = &brokers.misplaced {
            let help = say!("mount `{}` at `{}`: there the broker writes", volume.value, folder);
            let has_root = brokers.config.iter().flatten().any(|entry| entry.key.value == "storePathRootDir");
            let is_old = has_root && brokers.version.as_ref().is_ok_and(|version| !version.keeps_messages_below_root());
            let help = if is_old {
                say!("{}; before 4.9.4, `storePathRootDir` does not move messages, but `storePathCommitLog` does", help)
            } else {
                help
            };
            diagnostics.push(volume.finding(data_loss(model), CHECK.code, message).note(why).help(help));
            continue;
        }
        diagnostics.push(
            store
            .finding(data_loss(model), CHECK.code, message)
            .note(why)
            .help(model.road.sentence(
                "set `broker.persistence.type` to `claim` or `local`; for a cluster that may lose messages, set `acceptKnownDataLoss: true`",
                if store.field == "spec.storageMode" {
                    "set `storageMode: StorageClass`, with the claim under `volumeClaimTemplates`"
                } else {
                    "keep the store in a claim; a StatefulSet makes one for each Pod out of `volumeClaimTemplates`"
                },
            )),
        );
    }
    // In values, one field sets the store of brokers and of controllers, and it was reported above.
    if model.road == Road::Manifests {
        controllers(model, diagnostics);
    }
}

fn controllers(model: &Model, diagnostics: &mut Diagnostics) {
    let stores = model.controllers.iter().filter_map(|controllers| controllers.store.as_ref().ok());
    for store in stores.filter(|store| store.value == PersistenceType::EmptyDir) {
        let what = "an emptyDir is deleted with its Pod: controllers forget which brokers have every message";
        diagnostics.push(
            store
                .finding(data_loss(model), CHECK.code, what)
                .note("when most of them have forgotten it, no broker is let back in, and nothing can be sent")
                .help("keep the store in a claim; a StatefulSet makes one for each Pod out of `volumeClaimTemplates`"),
        );
    }
}
