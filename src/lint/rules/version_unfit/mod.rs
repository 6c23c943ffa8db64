//! A RocketMQ version that is untested, or on which a replicated mode is unsupported or can lose topics.
//!
//! Sources:
//! - apache/rocketmq#9984, fixed in 5.5.0.
//! - apache/rocketmq#6926, fixed in 5.1.3.
//! - RocketMQ 5.1.0, `store/.../autoswitch/AutoSwitchHAClient.java`, `HANDSHAKE_SIZE`.
//! - itboon/rocketmq-helm#33: topics were lost after a failover.

use super::{ModelCheck, Rule};
use crate::cluster::model::{Brokers, Model, ModelSource};
use crate::cluster::{Advertised, Cluster, Fact};
use crate::diagnostic::{Code, Diagnostic, Diagnostics, Edit, msg};
use crate::lint::shared::data_loss_severity;
use crate::rocketmq::Version;
use crate::values::{Acknowledge, Mode};

pub(crate) const CODE: Code = Code { number: 405, name: "version-unfit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: true,
    model_check: Some(ModelCheck::Both(check_model, check_values)),
    manifest_checks: &[],
    suppresses: &[],
};

/// Reports at most one version problem for each broker workload in controller or replicated mode.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        let (Ok(mode @ (Mode::Controller | Mode::Replicated)), Ok(version)) = (&brokers.mode, &brokers.version) else {
            continue;
        };
        let finding =
            check_address_length(model, brokers, *mode, version).or_else(|| check_version(model, *mode, version));
        if let Some(finding) = finding {
            diagnostics.push(finding);
        }
    }
}

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    if cluster.version.is_untested_minor() {
        let message = msg!("RocketMQ {} is untested: no guarantee about messages or access applies", *cluster.version);
        let help = msg!("upgrade `rmq`, or use a version that `rmq version` lists");
        diagnostics.push(cluster.version.warning(CODE, message).help(help));
    }
    // RocketMQ 4 cannot reject a message for lack of a replica.
    let is_synchronous = *cluster.mode == Mode::Replicated && *cluster.brokers.acknowledge == Acknowledge::TwoCopies;
    if is_synchronous && !cluster.version.is_v5() {
        diagnostics.push(
            cluster
                .version
                .warning(CODE, "on RocketMQ 4, a send that is not replicated returns a status instead of an error")
                .note("the master keeps the only copy, and returns SLAVE_NOT_AVAILABLE or FLUSH_SLAVE_TIMEOUT")
                .help("make producers accept only SEND_OK, and then ignore this warning; or set `mode: dledger`"),
        );
    }
}

/// Reports controller mode on a version that limits a replica's address to 50 bytes. A Pod's DNS name is always longer.
fn check_address_length(model: &Model, brokers: &Brokers, mode: Mode, version: &Fact<Version>) -> Option<Diagnostic> {
    let advertises_dns_name = brokers.advertised.as_ref().is_ok_and(|advertised| **advertised == Advertised::Service);
    let is_values_input = model.source == ModelSource::Values;
    let applies = mode == Mode::Controller && is_values_input && advertises_dns_name;
    (applies && version.is_v5() && !version.replicates_with_long_addresses()).then(|| {
        version
            .finding(
                data_loss_severity(model),
                CODE,
                msg!("replication does not work on RocketMQ {} with Pod DNS names", **version),
            )
            .note("before 5.1.1, a replica's address is limited to 50 bytes, and a Pod's DNS name is longer")
            .help(msg!("set `{}`", Edit::set("version", "5.5.0")))
    })
}

/// Reports a version on which `mode` is unsupported, can lose topics, or is untested.
fn check_version(model: &Model, mode: Mode, version: &Fact<Version>) -> Option<Diagnostic> {
    let input_kind = model.source;
    let (is_values, version_number) = (input_kind == ModelSource::Values, version.value);
    let subject = if is_values { format!("`mode: {}`", mode.as_str()) } else { "a replicated broker group".to_owned() };
    if !version_number.is_v5() {
        return (is_values && mode == Mode::Controller).then(|| {
            version
                .error(CODE, msg!("{} requires RocketMQ 5, but the version is {}", subject, version_number))
                .note("on 4.9, only `mode: dledger` provides automatic failover")
                .help(msg!("set `{}`, or `version: 5.5.0` for a new cluster", Edit::set("mode", "dledger")))
        });
    }
    if mode == Mode::Controller && !version_number.starts_under_controllers() {
        return Some(
            version
                .error(CODE, msg!("brokers on RocketMQ {} do not start in controller mode", version_number))
                .note("they exit with a NullPointerException (apache/rocketmq issue 6926)")
                .help(
                    input_kind
                        .select_message(msg!("set `{}`", Edit::set("version", "5.5.0")), "use RocketMQ 5.5.0 or later"),
                ),
        );
    }
    if version_number.replicas_lose_topics() {
        return Some(
            version
                .finding(
                    data_loss_severity(model),
                    CODE,
                    msg!("{} can lose topics on RocketMQ {}", subject, version_number),
                )
                .note(
                    "on 5.3.2 to 5.4.x, a slave deletes all topics and consumer groups during each metadata sync, \
                     so a failover at that moment loses them",
                )
                .help(input_kind.select_message(
                    msg!(
                        "set `{}`; if losing topics is acceptable, set `acceptKnownDataLoss: true`",
                        Edit::set("version", "5.5.0")
                    ),
                    "use RocketMQ 5.5.0 or later",
                )),
        );
    }
    // Warn about an untested version only for values: a cluster from existing manifests may already run well on it.
    (is_values && version_number < Version::new(5, 5, 0)).then(|| {
        version
            .warning(CODE, msg!("{} is untested on RocketMQ {}", subject, version_number))
            .note("from 5.5.0 on, no acknowledged message was lost when our tests killed the master under load")
            .help(msg!("set `{}`", Edit::set("version", "5.5.0")))
    })
}
