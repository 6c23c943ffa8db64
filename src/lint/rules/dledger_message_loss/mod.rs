//! DLedger on RocketMQ 5.2.0 or later loses acknowledged messages after an unclean restart.
//!
//! Sources:
//! - RocketMQ 5.2.0 and 5.3.3, `store/.../dledger/DLedgerCommitLog.java`, `dledgerRecoverAbnormally`.
//! - apache/rocketmq#7599, the change that introduced the bug.

use super::{ModelCheck, Rule};
use crate::cluster::model::{Model, ModelSource};
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::lint::shared::data_loss_severity;
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 301, name: "dledger-message-loss" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports DLedger brokers on a RocketMQ version that loses messages. The wording depends on the kind of input
/// (`model.source`): values or manifests.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let subject = if model.source == ModelSource::Values { "`mode: dledger`" } else { "a DLedger group" };
    for brokers in model.brokers.iter().filter(|brokers| brokers.has_mode(Mode::Dledger)) {
        let Some(version) = brokers.version.as_ref().ok().filter(|version| version.dledger_loses_messages()) else {
            continue;
        };
        let message = msg!("{} loses acknowledged messages on RocketMQ {}", subject, version.value);
        diagnostics.push(
            version
                .finding(data_loss_severity(model), CODE, message)
                .note(
                    "when a killed broker is re-elected, its consume queue is truncated, and later messages cannot be \
                 consumed (measured: 933 of 12,374 on 5.5.0, none on 4.9.7)",
                )
                .help(model.source.select_message(
                    "remove `mode: dledger` for a new cluster; keep an existing cluster on `version: 4.9.7`",
                    "stay on 4.9.x, or migrate to a new cluster in controller mode",
                )),
        );
    }
}
