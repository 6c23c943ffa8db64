//! Messages in a folder of whatever node the Pod runs on.
//!
//! Sources:
//! - apache/rocketmq#6622, a broker that may not write to its store.
//! - Kubernetes documentation, "Volumes" (`hostPath`) and "Pod Security Standards".

use super::Check;
use crate::cluster::model::{Model, Road};
use crate::diagnostic::Diagnostics;
use crate::values::PersistenceType;

pub(super) const CHECK: Check = Check::of_model(602, "host-path", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    let stores = model.brokers.iter().filter_map(|brokers| brokers.store.as_ref().ok());
    for store in stores.filter(|store| ***store == PersistenceType::HostPath) {
        diagnostics.push(
            store
                .warning(CHECK.code, "a host path does not follow its Pod to another node")
                .note("on another node the broker starts with an empty store; Pod Security `baseline` forbids host paths, and the folder must be given to uid 3000 on each node")
                .help(model.road.sentence(
                    "set `broker.persistence.type: local` and list `nodes`: it pins each broker to its node",
                    "use local volumes, which pin each broker to its node",
                )),
        );
    }
    // In values, one field sets the store of brokers and of controllers, and it was reported above.
    let stores = model.controllers.iter().filter_map(|controllers| controllers.store.as_ref().ok());
    for store in stores.filter(|store| model.road == Road::Manifests && ***store == PersistenceType::HostPath) {
        let message = "on another node, a controller has forgotten which brokers have every message: a host path does not follow its Pod";
        diagnostics.push(store.warning(CHECK.code, message).help("use local volumes, or claims"));
    }
}
