//! A `brokerId` that contradicts the `brokerRole`.

use super::{Check, Rule, ServerConfig, Suppression, broker_name_clash};
use crate::cluster::Role;
use crate::diagnostic::{Code, Diagnostic};

pub(crate) const CODE: Code = Code { number: 314, name: "role-and-id" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::File(check_role_and_id)],
    suppresses: &[Suppression::InFile(broker_name_clash::CODE)],
};

/// Reports a slave with the master's `brokerId` 0, and a master with a slave's ID. An unset key has RocketMQ's default.
fn check_role_and_id(config: &ServerConfig) -> Option<Diagnostic> {
    if config.role != Role::Broker || !config.is_complete() || config.has_master_election() {
        return None;
    }
    let (role, id) = (config.get("brokerRole"), config.get("brokerId"));
    // The finding points at the value of `brokerId`, or of `brokerRole` if the ID is unset.
    let value = &id.or(role)?.value;
    let effective_id = id.map_or(Some(0), |id| id.value.trim().parse::<i64>().ok())?;
    let effective_role = config.value("brokerRole").unwrap_or("ASYNC_MASTER");
    match (effective_id, effective_role) {
        (..=0, "SLAVE") => Some(
            value
                .error(CODE, "the broker exits at startup: a slave needs a `brokerId` greater than 0")
                .help("set `brokerId=1`"),
        ),
        (1.., "ASYNC_MASTER" | "SYNC_MASTER") => Some(
            value
                .warning(
                    CODE,
                    "this broker starts as a master, not a slave: a master `brokerRole` resets `brokerId` to 0",
                )
                .help("set `brokerRole=SLAVE` for a slave, or `brokerId=0` for a master"),
        ),
        _ => None,
    }
}
