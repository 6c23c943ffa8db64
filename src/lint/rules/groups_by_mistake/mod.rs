//! `autoCreateSubscriptionGroup=true` with the agent's cleaner: any consumer can leave a group that holds the log.

use super::{Check, ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::cluster::consumer_groups::AUTO_CREATE_KEY;
use crate::cluster::retention::RESERVED_HOURS_KEY;
use crate::diagnostic::{Code, Diagnostics, Severity};
use crate::lint::shared::harmful_setting::HarmfulSetting;

pub(crate) const CODE: Code = Code { number: 347, name: "groups-by-mistake" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "a line check covers config files")),
    manifest_checks: &[Check::Setting(&AUTO_CREATE_GROUPS)],
    suppresses: &[],
};

const AUTO_CREATE_GROUPS: HarmfulSetting = HarmfulSetting {
    pattern: "autoCreateSubscriptionGroup=true",
    is_harmful: |config| config.get(RESERVED_HOURS_KEY).is_some(),
    severity: Severity::Warning,
    code: CODE,
    message: "`autoCreateSubscriptionGroup` is on: a consumer that runs once leaves a group that holds messages until \
              brokers reject new ones",
    help: "remove the key, and list your consumer groups in `groups` or `transientGroups`",
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let entry = cluster.brokers.config_entry(AUTO_CREATE_KEY).filter(|_| cluster.keeps_unconsumed());
    if let Some(entry) = entry.filter(|entry| entry.value.eq_ignore_ascii_case("true")) {
        diagnostics.push(entry.key.warning(CODE, AUTO_CREATE_GROUPS.message).help(AUTO_CREATE_GROUPS.help));
    }
}
