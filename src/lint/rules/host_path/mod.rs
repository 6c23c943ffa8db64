//! A store on a `hostPath` volume, which does not follow its Pod to another node.
//!
//! Sources:
//! - apache/rocketmq#6622, a broker without write permission for its store.
//! - Kubernetes documentation, "Volumes" (`hostPath`) and "Pod Security Standards".

use super::{ModelCheck, Rule};
use crate::cluster::model::{Model, ModelSource};
use crate::diagnostic::{Code, Diagnostics, Edit, msg};
use crate::values::PersistenceType;

pub(crate) const CODE: Code = Code { number: 602, name: "host-path" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports broker and controller stores on `hostPath` volumes. The help text for brokers depends on whether the input
/// is values or manifests (`model.source`).
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let stores = model.brokers.iter().filter_map(|brokers| brokers.store.as_ref().ok());
    for store in stores.filter(|store| store.value == PersistenceType::HostPath) {
        diagnostics.push(
            store
                .warning(CODE, "data on a `hostPath` volume does not move with its Pod to another node")
                .note(
                    "on another node, the broker starts with an empty store; Pod Security `baseline` forbids \
                     `hostPath`, and uid 3000 must own the directory on each node",
                )
                .help(model.source.select_message(
                    msg!(
                        "set `{}` and list `nodes` to pin each broker to its node",
                        Edit::set("broker.persistence.type", "local")
                    ),
                    "use local volumes, which pin each broker to its node",
                )),
        );
    }
    // In values, one field sets the storage of brokers and controllers, so the broker finding already covers both.
    if model.source == ModelSource::Values {
        return;
    }
    let stores = model.controllers.iter().filter_map(|controllers| controllers.store.as_ref().ok());
    for store in stores.filter(|store| store.value == PersistenceType::HostPath) {
        let message = "controller state is on a `hostPath` volume: on another node, the controller no longer knows \
             which replicas are in sync";
        diagnostics.push(store.warning(CODE, message).help("use local volumes or PVCs"));
    }
}
