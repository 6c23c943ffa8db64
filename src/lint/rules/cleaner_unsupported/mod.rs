//! A broker.conf key with which brokers cannot keep a message until it is consumed.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, msg};

pub(crate) const CODE: Code = Code { number: 611, name: "cleaner-unsupported" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "other charts have no agent")),
    manifest_checks: &[],
    suppresses: &[],
};

const FORCED_DELETION_KEY: &str = "cleanFileForciblyEnable";

/// These keys move pending messages to stores that the agent's cleaner does not read. It has the same list.
const OTHER_STORE_KEYS: [&str; 4] =
    ["enableLmq", "popConsumerKVServiceEnable", "timerRocksDBEnable", "transRocksDBEnable"];

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if !cluster.keeps_unconsumed() {
        return;
    }
    for key in OTHER_STORE_KEYS.into_iter().chain([FORCED_DELETION_KEY]) {
        let Some(entry) = cluster.brokers.config_entry(key).filter(|entry| entry.value.eq_ignore_ascii_case("true"))
        else {
            continue;
        };
        let message = if key == FORCED_DELETION_KEY {
            msg!("`{}` deletes unconsumed messages when the volume fills up", key)
        } else {
            msg!("with `{}`, brokers cannot tell which messages are consumed", key)
        };
        let help = "remove the key, or accept the loss of unconsumed messages with `broker.deleteUnconsumed: true`";
        diagnostics.push(entry.value.error(CODE, message).help(help));
    }
}
