//! `autoCreateTopicEnable=true`: a misspelt topic name creates a topic.

use super::{Check, Rule};
use crate::diagnostic::{Code, Severity};
use crate::lint::shared::harmful_setting::HarmfulSetting;

pub(crate) const CODE: Code = Code { number: 333, name: "topics-by-mistake" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Setting(&AUTO_CREATE_TOPICS)],
    suppresses: &[],
};

const AUTO_CREATE_TOPICS: HarmfulSetting = HarmfulSetting {
    pattern: "autoCreateTopicEnable=true",
    is_harmful: |_| true,
    severity: Severity::Info,
    code: CODE,
    message: "`autoCreateTopicEnable` is on: a misspelt topic name creates a topic, on one broker only",
    help: "set `autoCreateTopicEnable=false`, and create topics with `mqadmin updateTopic`",
};
