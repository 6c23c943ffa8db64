//! A broker or controller whose store is deleted with its Pod.
//!
//! Sources:
//! - Kubernetes documentation, "Volumes" (`emptyDir`).

use super::{Check, LintContext, ModelCheck, Rule, Server};
use crate::analysis::lint::settings::Completeness;
use crate::analysis::lint::shared::{BROKER_ROLES, data_loss_severity};
use crate::cluster::model::{Model, ModelSource};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, msg};
use crate::values::{Mode, PersistenceType};

pub(crate) const CODE: Code = Code { number: 601, name: "storage-ephemeral" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model: Some(ModelCheck::Model(check_model)),
    manifests: &[Check::Server(BROKER_ROLES, check_scripted_store_path)],
    suppresses: &[],
};

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        let Some(store) = brokers.store.as_ref().ok().filter(|store| ***store == PersistenceType::EmptyDir) else {
            continue;
        };
        let (is_raft, has_controllers) = (brokers.has_mode(Mode::Dledger), brokers.has_mode(Mode::Controller));
        let lost = if is_raft { "messages and Raft votes are lost" } else { "its messages are lost" };
        let lost = Message::from(lost);
        let message = model.road.select_message(
            msg!("an emptyDir is deleted with its Pod: {}", lost),
            msg!("the store is deleted with its Pod: {}", lost),
        );
        let note = if is_raft {
            "a member that forgets its vote can vote twice in one term, and a drained node takes its messages away"
        } else if has_controllers {
            "a drained node takes the messages away, and controllers that forget their brokers let none of them back in"
        } else {
            "a drained node, and every new version of the Pod, takes the messages away"
        };
        if let Some((volume, directory)) = &brokers.misplaced {
            let help = msg!("mount `{}` at `{}`: there the broker writes", volume.value, directory);
            let has_root = brokers.config.iter().flatten().any(|entry| entry.key.value == "storePathRootDir");
            let is_old = has_root && brokers.version.as_ref().is_ok_and(|version| !version.keeps_messages_below_root());
            let help = if is_old {
                msg!("{}; before 4.9.4, `storePathRootDir` does not move messages, but `storePathCommitLog` does", help)
            } else {
                help
            };
            diagnostics.push(volume.finding(data_loss_severity(model), CODE, message).note(note).help(help));
            continue;
        }
        diagnostics.push(
            store
            .finding(data_loss_severity(model), CODE, message)
            .note(note)
            .help(model.road.select_message(
                "set `broker.persistence.type` to `claim` or `local`; for a cluster that may lose messages, set `acceptKnownDataLoss: true`",
                if store.field == "spec.storageMode" {
                    "set `storageMode: StorageClass`, with the claim under `volumeClaimTemplates`"
                } else {
                    "keep the store in a claim; a StatefulSet makes one for each Pod out of `volumeClaimTemplates`"
                },
            )),
        );
    }
    // In values, one field sets the storage of brokers and controllers, so the broker finding already covers both.
    if model.road == ModelSource::Manifests {
        check_controllers(model, diagnostics);
    }
}

fn check_controllers(model: &Model, diagnostics: &mut Diagnostics) {
    let stores = model.controllers.iter().filter_map(|controllers| controllers.store.as_ref().ok());
    for store in stores.filter(|store| store.value == PersistenceType::EmptyDir) {
        let message = "an emptyDir is deleted with its Pod: controllers forget which brokers have every message";
        diagnostics.push(
            store
                .finding(data_loss_severity(model), CODE, message)
                .note("when most of them have forgotten it, no broker is let back in, and nothing can be sent")
                .help("keep the store in a claim; a StatefulSet makes one for each Pod out of `volumeClaimTemplates`"),
        );
    }
}

/// Reports a volume that is not mounted at the store path, if a start script edits the broker config. `check_model`
/// covers config files that are read unmodified.
fn check_scripted_store_path(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let is_scripted = matches!(server.config.completeness, Completeness::Scripted(Some(_)))
        && context.inventory.store_volume(server.component).is_err();
    let is_moved = server.scripts.mention(&["storePath", "user.home", "su ", "gosu", "ln -s"]);
    let is_known = |key| server.config.lacks_key(key) || server.config.value(key).is_some();
    if !is_scripted || is_moved {
        return None;
    }
    let (mount, directory) = context.inventory.misplaced_volume(server.component)?;
    let message = msg!("the store is deleted with its Pod: {}", msg!("its messages are lost"));
    let help = msg!("mount `{}` at `{}`: there the broker writes", mount.volume, directory);
    (is_known("storePathRootDir") && is_known("storePathCommitLog"))
        .then(|| Diagnostic::error(CODE, message).at(mount.location).help(help))
}
