//! One name server: while it restarts, no client finds a broker that it does not know yet.
//!
//! Sources:
//! - RocketMQ 4.9.3, `broker/.../broker/out/BrokerOuterAPI.java`, lines 126-144: a broker registers at every listed
//!   name server.

use super::Check;
use crate::cluster::model::Model;
use crate::diagnostic::Diagnostics;

pub(super) const CHECK: Check = Check::of_model(201, "name-server-single", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for replicas in model.name_servers.iter().filter(|replicas| ***replicas == 1) {
        diagnostics.push(
            replicas
                .warning(CHECK.code, "there is only one name server")
                .note("while it restarts, new clients find no route, and running ones keep the routes that they know")
                .help(model.road.sentence(
                    "set `namesrv.replicas: 3`",
                    "run three name servers, and list all of them in `namesrvAddr`",
                )),
        );
    }
}
