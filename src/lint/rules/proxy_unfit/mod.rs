//! Brokers whose version or config is incompatible with the proxies in front of them.
//!
//! Sources:
//! - apache/rocketmq#6262: the port in a proxy's response.
//! - RocketMQ 5.5.0, `broker/.../PopMessageProcessor.java`: "pop message is forbidden because timerWheelEnable is
//!   false".

use super::{ModelCheck, Rule};
use crate::cluster::model::{Brokers, Model, ModelSource};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Code, Diagnostics, Edit, msg};
use crate::rocketmq::Version;

pub(crate) const CODE: Code = Code { number: 407, name: "proxy-unfit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[],
};

/// The first version whose proxies work behind a port mapping and can disconnect their clients immediately.
const MIN_PROXY_VERSION: Version = Version::new(5, 2, 0);

/// If the cluster has proxies, reports brokers that are too old for them, or that disable timer messages.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    if !model.containers.iter().any(|container| container.role == Role::Proxy) {
        return;
    }
    let input_kind = model.source;
    for brokers in &model.brokers {
        check_version(input_kind, brokers, diagnostics);
        for entry in brokers.config.iter().flatten().filter(|entry| disables_timer(entry)) {
            diagnostics.push(
                entry
                    .key
                    .error(CODE, "consumers that connect through a proxy receive no messages")
                    .note("with `timerWheelEnable: false`, brokers reject the proxies' consume (POP) requests")
                    .help("remove `timerWheelEnable`"),
            );
        }
    }
}

/// Reports values that enable proxies on a RocketMQ version below `MIN_PROXY_VERSION`.
fn check_version(source: ModelSource, brokers: &Brokers, diagnostics: &mut Diagnostics) {
    let Ok(version) = &brokers.version else { return };
    if source == ModelSource::Values && version.value < MIN_PROXY_VERSION {
        diagnostics.push(
            version
                .error(
                    CODE,
                    msg!(
                        "`proxy` requires RocketMQ {} or later, but the version is {}",
                        MIN_PROXY_VERSION,
                        version.value
                    ),
                )
                .note("RocketMQ 4 has no proxy; on early 5.x versions, a proxy restart stalls consumers for 30 s")
                .help(msg!("set `{}`, or remove `proxy.enabled`", Edit::set("version", "5.5.0"))),
        );
    }
}

fn disables_timer(entry: &ConfigEntry) -> bool {
    entry.key.value == "timerWheelEnable" && !entry.value.trim().eq_ignore_ascii_case("true")
}
