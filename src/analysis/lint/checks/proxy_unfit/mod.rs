//! Proxies in front of brokers that cannot serve them.
//!
//! Sources:
//! - apache/rocketmq#6262: the port in the answer of a proxy.
//! - RocketMQ 5.5.0, `broker/.../PopMessageProcessor.java`: "pop message is forbidden because timerWheelEnable is
//!   false".

use super::Check;
use crate::cluster::model::{Brokers, Model, Road};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Diagnostics, say};
use crate::rocketmq::Version;

pub(super) const CHECK: Check = Check::of_model(407, "proxy-unfit", run);

/// The first version whose proxies work behind another port than their own, and can be told to let go of clients at once.
const OLDEST: Version = Version::new(5, 2, 0);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    if !model.containers.iter().any(|container| container.role == Role::Proxy) {
        return;
    }
    for brokers in &model.brokers {
        version(model.road, brokers, diagnostics);
        for entry in brokers.config.iter().flatten().filter(|entry| is_without_timer(entry)) {
            diagnostics.push(
                entry
                    .key
                    .error(CHECK.code, "clients that come in through the proxies get no message")
                    .note("with `timerWheelEnable: false` brokers refuse to hand out messages to them")
                    .help("take `timerWheelEnable` out"),
            );
        }
    }
}

fn version(road: Road, brokers: &Brokers, diagnostics: &mut Diagnostics) {
    let Ok(version) = &brokers.version else { return };
    if road == Road::Values && version.value < OLDEST {
        diagnostics.push(
            version
                .error(CHECK.code, say!("`proxy` needs RocketMQ {} or later, and this is {}", OLDEST, version.value))
                .note(
                    "RocketMQ 4 has no proxy, and when an older one restarts, consumers get nothing for half a minute",
                )
                .help("set `version: 5.5.0`, or take `proxy.enabled` out"),
        );
    }
}

fn is_without_timer(entry: &ConfigEntry) -> bool {
    entry.key.value == "timerWheelEnable" && !entry.value.trim().eq_ignore_ascii_case("true")
}
