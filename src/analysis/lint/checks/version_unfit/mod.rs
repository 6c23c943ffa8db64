//! Copies on a version that has none of this kind, that loses topics with them, or on which nobody has proven them.
//!
//! Sources:
//! - apache/rocketmq#9984, mended in 5.5.0.
//! - apache/rocketmq#6926, mended in 5.1.3.
//! - RocketMQ 5.1.0, `store/.../autoswitch/AutoSwitchHAClient.java`, `HANDSHAKE_SIZE`.
//! - itboon/rocketmq-helm#33: topics were gone after a change of master.

use super::{Check, data_loss};
use crate::cluster::model::{Brokers, Model, Road};
use crate::cluster::{Advertised, Fact};
use crate::diagnostic::{Diagnostic, Diagnostics, say};
use crate::rocketmq::Version;
use crate::values::Mode;

pub(super) const CHECK: Check = Check::of_model(405, "version-unfit", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    for brokers in &model.brokers {
        let (Ok(mode @ (Mode::Controller | Mode::Replicated)), Ok(version)) = (&brokers.mode, &brokers.version) else {
            continue;
        };
        let found = never_copies(model, brokers, *mode, version).or_else(|| finding(model, *mode, version));
        if let Some(found) = found {
            diagnostics.push(found);
        }
    }
}

/// Under controllers, a Pod that goes by its name in Kubernetes has more than 50 bytes of address, whatever the names are.
fn never_copies(model: &Model, brokers: &Brokers, mode: Mode, version: &Fact<Version>) -> Option<Diagnostic> {
    let is_named = brokers.advertised.as_ref().is_ok_and(|advertised| **advertised == Advertised::Service);
    let is_meant = mode == Mode::Controller && model.road == Road::Values && is_named;
    (is_meant && version.is_v5() && !version.copies_under_long_names()).then(|| {
        version
            .finding(data_loss(model), CHECK.code, say!("replicas of RocketMQ {} never copy a message here", **version))
            .note("before 5.1.1 they must tell the master their address in 50 bytes, and the name of a Pod is longer")
            .help("set `version: 5.5.0`")
    })
}

fn finding(model: &Model, mode: Mode, version: &Fact<Version>) -> Option<Diagnostic> {
    let (is_values, number) = (model.road == Road::Values, version.value);
    let subject = if is_values { format!("`mode: {}`", mode.word()) } else { "a group with copies".to_owned() };
    if !number.is_v5() {
        // In manifests of others this is no fault: 4.9 has masters and replicas of its own kind.
        return is_values.then(|| {
            version
                .error(CHECK.code, say!("{} needs RocketMQ 5, and this is {}", subject, number))
                .note("in 4.9 it is `mode: dledger` that elects another leader")
                .help("set `mode: dledger`, or `version: 5.5.0` for a new cluster")
        });
    }
    if mode == Mode::Controller && !number.starts_under_controllers() {
        return Some(
            version
                .error(CHECK.code, say!("brokers of RocketMQ {} do not start under controllers", number))
                .note("they end with a NullPointerException (apache/rocketmq issue 6926)")
                .help(model.road.sentence("set `version: 5.5.0`", "take RocketMQ 5.5.0 or later")),
        );
    }
    if number.replicas_lose_topics() {
        return Some(
            version
                .finding(data_loss(model), CHECK.code, say!("{} loses topics on RocketMQ {}", subject, number))
                .note("replicas of 5.3.2 to 5.4.0 delete all topics and consumer groups each time they copy them, and one that becomes master just then has none")
                .help(model.road.sentence(
                    "set `version: 5.5.0`; for a cluster that may lose topics, set `acceptKnownDataLoss: true`",
                    "take RocketMQ 5.5.0 or later",
                )),
        );
    }
    // Manifests get no such warning: their cluster may run well on a version that we have not tested.
    (is_values && number < Version::new(5, 5, 0)).then(|| {
        version
            .warning(CHECK.code, say!("{} was never tried on RocketMQ {}", subject, number))
            .note("from 5.5.0 on, masters were killed under load and nothing that was acknowledged was lost")
            .help("set `version: 5.5.0`")
    })
}
