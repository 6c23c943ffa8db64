//! A broker that deletes a large share of its messages at once when its volume fills up.
//!
//! Sources: see `cluster::retention`. RocketMQ 4.9.7 and DLedger fix the batch size in `DELETE_FILES_BATCH_MAX`.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::cluster::retention::{BATCH_KEY, Retention};
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::k8s::size::GIB;

pub(crate) const CODE: Code = Code { number: 609, name: "large-deletion-batch" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Values(
        check_values,
        "the rule checks the batch size that `rmq` derives from values",
    )),
    manifest_checks: &[],
    suppresses: &[],
};

/// The largest share of the stored messages, in percent, that one deletion may remove without a finding.
const MAX_BATCH_PERCENT: u64 = 25;

/// Reports brokers that delete more than `MAX_BATCH_PERCENT` of their messages at once when the volume fills up.
fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let retention = Retention::new(cluster);
    let percent = retention.batch_percent();
    if !retention.is_volume_size_known || retention.batch_files == 1 || percent <= MAX_BATCH_PERCENT {
        return;
    }
    let message = msg!(
        "at {}% disk usage, a broker deletes {}% of its messages at once, even unconsumed ones",
        retention.limit_percent,
        percent
    );
    if retention.is_batch_configurable
        && let Some(entry) = cluster.brokers.config_entry(BATCH_KEY)
    {
        let help = "remove the key: `rmq` derives it from the volume size";
        diagnostics.push(entry.value.warning(CODE, message).help(help));
        return;
    }
    // Point at the volume size if the values set it, and otherwise at the setting that selects 4.9 or DLedger.
    let finding = match &cluster.brokers.claim_size {
        Some(size) if size.location.is_some() => size.warning(CODE, message),
        _ if cluster.version.location.is_some() => cluster.version.warning(CODE, message),
        _ => cluster.mode.warning(CODE, message),
    };
    // Recommend a volume that is ten times the size of one batch.
    let recommended_gib = retention.batch_bytes().saturating_mul(10).div_ceil(GIB);
    let help =
        msg!("use a volume of {}Gi, or for a new cluster only, lower `mappedFileSizeCommitLog`", recommended_gib);
    diagnostics.push(finding.note("RocketMQ 4.9 and DLedger always delete ten commit log files at once").help(help));
}
