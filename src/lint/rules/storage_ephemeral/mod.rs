//! A broker or controller whose store is deleted with its Pod.
//!
//! Sources:
//! - Kubernetes documentation, "Volumes" (`emptyDir`).

use super::{Check, LintContext, ModelCheck, Rule, Server};
use crate::cluster::model::{Model, ModelSource};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Message, msg};
use crate::lint::settings::Completeness;
use crate::lint::shared::{BROKER_ROLES, data_loss_severity};
use crate::values::{Mode, PersistenceType};

pub(crate) const CODE: Code = Code { number: 601, name: "storage-ephemeral" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[Check::Server(BROKER_ROLES, check_scripted_store_path)],
    suppresses: &[],
};

/// Reports brokers and controllers whose store is not on a persistent volume.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let input_kind = model.source;
    for brokers in &model.brokers {
        let Some(store) = brokers.store.as_ref().ok().filter(|store| store.value == PersistenceType::EmptyDir) else {
            continue;
        };
        let (is_raft, has_controllers) = (brokers.has_mode(Mode::Dledger), brokers.has_mode(Mode::Controller));
        let consequence = if is_raft { "messages and Raft votes are lost" } else { "its messages are lost" };
        let consequence = Message::from(consequence);
        let message = input_kind.select_message(
            msg!("an emptyDir is deleted with its Pod: {}", consequence),
            msg!("the store is deleted with its Pod: {}", consequence),
        );
        let note = if is_raft {
            "a node drain deletes the replica's messages, and a replica that loses its vote record can vote twice in \
             one term"
        } else if has_controllers {
            "a node drain deletes the messages, and controllers that lose their metadata let no broker rejoin"
        } else {
            "every node drain and rolling update deletes the messages"
        };
        // `misplaced` is set if the Pod has a store volume, but mounts it at the wrong path.
        if let Some((volume, directory)) = &brokers.misplaced {
            let help = msg!("mount volume `{}` at `{}`, where the broker writes its data", volume.value, directory);
            let sets_root_dir = brokers.config.iter().flatten().any(|entry| entry.key.value == "storePathRootDir");
            let ignores_root_dir =
                sets_root_dir && brokers.version.as_ref().is_ok_and(|version| !version.keeps_messages_below_root());
            let help = if ignores_root_dir {
                msg!(
                    "{}; before 4.9.4, `storePathRootDir` does not affect the commit log path, so use \
                     `storePathCommitLog`",
                    help
                )
            } else {
                help
            };
            diagnostics.push(volume.finding(data_loss_severity(model), CODE, message).note(note).help(help));
            continue;
        }
        diagnostics.push(store.finding(data_loss_severity(model), CODE, message).note(note).help(
            input_kind.select_message(
                "set `broker.persistence.type` to `claim` or `local`; if message loss is acceptable, set \
                 `acceptKnownDataLoss: true`",
                if store.field == "spec.storageMode" {
                    "set `storageMode: StorageClass`, and define the PVC in `volumeClaimTemplates`"
                } else {
                    "store the data on a PVC: use a StatefulSet with `volumeClaimTemplates`"
                },
            ),
        ));
    }
    // In values, one field sets the storage of brokers and controllers, so the broker finding already covers both.
    if input_kind == ModelSource::Manifests {
        check_controllers(model, diagnostics);
    }
}

fn check_controllers(model: &Model, diagnostics: &mut Diagnostics) {
    let stores = model.controllers.iter().filter_map(|controllers| controllers.store.as_ref().ok());
    for store in stores.filter(|store| store.value == PersistenceType::EmptyDir) {
        let message = "an emptyDir is deleted with its Pod: controllers lose track of which brokers are in sync";
        diagnostics.push(
            store
                .finding(data_loss_severity(model), CODE, message)
                .note("if a majority of controllers lose this metadata, no broker can rejoin and all sends fail")
                .help("store the data on a PVC: use a StatefulSet with `volumeClaimTemplates`"),
        );
    }
}

/// Reports a volume that is not mounted at the store path. This check covers broker configs that a start script edits,
/// and `check_model` covers unmodified config files.
fn check_scripted_store_path(context: &LintContext<'_>, server: &Server<'_>) -> Option<Diagnostic> {
    let is_scripted = matches!(server.config.completeness, Completeness::Scripted(Some(_)))
        && context.inventory.store_volume(server.component).is_err();
    let script_may_move_store = server.scripts.mention(&["storePath", "user.home", "su ", "gosu", "ln -s"]);
    let is_known = |key| server.config.lacks_key(key) || server.config.value(key).is_some();
    let is_store_path_known = !script_may_move_store && is_known("storePathRootDir") && is_known("storePathCommitLog");
    if !is_scripted || !is_store_path_known {
        return None;
    }
    let (mount, directory) = context.inventory.misplaced_volume(server.component)?;
    let message = msg!("the store is deleted with its Pod: {}", msg!("its messages are lost"));
    let help = msg!("mount volume `{}` at `{}`, where the broker writes its data", mount.volume, directory);
    Some(Diagnostic::error(CODE, message).at(mount.location).help(help))
}
