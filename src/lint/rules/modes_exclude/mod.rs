//! A broker config that enables both controller mode and DLedger.

use super::{Check, Rule, Suppression, dledger_message_loss, raft_group_size, raft_id};
use crate::diagnostic::{Code, Severity};
use crate::lint::shared::harmful_setting::{HarmfulSetting, V5, version_may_be_at_least};

pub(crate) const CODE: Code = Code { number: 411, name: "modes-exclude" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Setting(&CONTROLLER_MODE_WITH_DLEDGER)],
    suppresses: &[
        Suppression::InFile(dledger_message_loss::CODE),
        Suppression::InFile(raft_group_size::CODE),
        Suppression::InFile(raft_id::CODE),
    ],
};

const CONTROLLER_MODE_WITH_DLEDGER: HarmfulSetting = HarmfulSetting {
    pattern: "enableControllerMode=true",
    is_harmful: |file| version_may_be_at_least(file, V5) && file.is_on("enableDLegerCommitLog"),
    severity: Severity::Error,
    code: CODE,
    message: "`enableControllerMode` and `enableDLegerCommitLog` are mutually exclusive: the broker exits at startup",
    help: "remove one of them",
};
