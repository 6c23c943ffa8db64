//! A single name server: while it restarts, clients cannot look up routes.
//!
//! Sources:
//! - RocketMQ 4.9.3, `broker/.../broker/out/BrokerOuterAPI.java`, lines 126-144: a broker registers at every listed
//!   name server.

use super::{ModelCheck, Rule};
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics, Edit, msg};

pub(crate) const CODE: Code = Code { number: 201, name: "name-server-single" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

/// Warns about a name server workload with one replica. `model.source` is the input kind (values or manifests), which
/// selects the help text.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for replicas in model.name_servers.iter().filter(|replicas| replicas.value == 1) {
        diagnostics.push(
            replicas
                .warning(CODE, "there is only one name server")
                .note("while it restarts, new clients cannot look up routes, and running clients use cached routes")
                .help(model.source.select_message(
                    msg!("set `{}`", Edit::set("namesrv.replicas", 3)),
                    "run three name servers, and list all of them in `namesrvAddr`",
                )),
        );
    }
}
