//! `enableElectUncleanMaster=true`: a replica that is out of sync can become master.

use super::{Check, ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, Severity};
use crate::lint::shared::harmful_setting::HarmfulSetting;
use crate::rocketmq::keys::ConfigFile;

pub(crate) const CODE: Code = Code { number: 413, name: "unclean-master" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(check_values, "a line check covers config files")),
    manifest_checks: &[Check::Setting(&UNCLEAN_ELECTION)],
    suppresses: &[],
};

const UNCLEAN_ELECTION: HarmfulSetting = HarmfulSetting {
    pattern: "enableElectUncleanMaster=true",
    is_harmful: |_| true,
    severity: Severity::Warning,
    code: CODE,
    message: "acknowledged messages can be lost: an out-of-sync replica may be elected master",
    help: "remove `enableElectUncleanMaster`",
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let entry = cluster.config_entry(ConfigFile::Controller, "enableElectUncleanMaster");
    if let Some(entry) = entry.filter(|entry| entry.value.eq_ignore_ascii_case("true")) {
        diagnostics.push(entry.key.warning(CODE, UNCLEAN_ELECTION.message).help(UNCLEAN_ELECTION.help));
    }
}
