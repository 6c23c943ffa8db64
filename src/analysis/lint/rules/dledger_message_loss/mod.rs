//! DLedger on RocketMQ 5.2.0 or later loses acknowledged messages after an unclean restart.
//!
//! Sources:
//! - RocketMQ 5.2.0 and 5.3.3, `store/.../dledger/DLedgerCommitLog.java`, `dledgerRecoverAbnormally`.
//! - apache/rocketmq#7599, the change that introduced the bug.

use super::{ModelCheck, Rule};
use crate::analysis::lint::shared::data_loss_severity;
use crate::cluster::model::{Model, ModelSource};
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::values::Mode;

pub(crate) const CODE: Code = Code { number: 301, name: "dledger-message-loss" };

pub(super) const RULE: Rule =
    Rule { code: CODE, model: Some(ModelCheck::Model(check_model)), manifests: &[], suppresses: &[] };

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let subject = if model.road == ModelSource::Values { "`mode: dledger`" } else { "a DLedger group" };
    for brokers in model.brokers.iter().filter(|brokers| brokers.has_mode(Mode::Dledger)) {
        let Some(version) = brokers.version.as_ref().ok().filter(|version| version.dledger_loses_messages()) else {
            continue;
        };
        let message = msg!("{} loses acknowledged messages on RocketMQ {}", subject, version.value);
        diagnostics.push(
            version
            .finding(data_loss_severity(model), CODE, message)
            .note("after a broker was killed, restarted and elected again, its consume queue is cut short, and no consumer can read the messages behind the cut (measured: 933 of 12,374 on 5.5.0, none on 4.9.7)")
            .help(model.road.select_message(
                "take `mode: dledger` out for a new cluster; one that exists stays on `version: 4.9.7`",
                "stay on 4.9.x, or build a cluster in controller mode and move to it",
            )),
        );
    }
}
