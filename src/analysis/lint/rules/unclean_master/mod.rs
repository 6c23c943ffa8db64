//! `enableElectUncleanMaster=true`: a replica that is out of sync can become master.

use super::{Check, Rule};
use crate::analysis::lint::shared::harmful_setting::HarmfulSetting;
use crate::diagnostic::{Code, Severity};

pub(crate) const CODE: Code = Code { number: 413, name: "unclean-master" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model_check: None, manifest_checks: &[Check::Setting(&UNCLEAN_ELECTION)], suppresses: &[] };

const UNCLEAN_ELECTION: HarmfulSetting = HarmfulSetting {
    pattern: "enableElectUncleanMaster=true",
    is_harmful: |_| true,
    severity: Severity::Warning,
    code: CODE,
    message: "acknowledged messages can be lost: an out-of-sync replica may be elected master",
    help: "remove `enableElectUncleanMaster`",
};
