//! A `brokerIP1` or `brokerIP2` that is a loopback address.

use super::{Check, Rule, ServerConfig, Suppression, broker_address};
use crate::cluster::{ConfigEntry, Role};
use crate::diagnostic::{Code, Diagnostic, msg};
use crate::k8s::dns::is_loopback;
use crate::lint::shared::hosts::is_placeholder;

pub(crate) const CODE: Code = Code { number: 510, name: "loopback-address" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: None,
    manifest_checks: &[Check::Line(check_broker_ip)],
    suppresses: &[Suppression::AtLocation(broker_address::CODE)],
};

/// Reports a loopback address, or a port in `brokerIP1`. Passes any other `brokerIP1` to the `broker-address` rule.
fn check_broker_ip(config: &ServerConfig, entry: &ConfigEntry) -> Option<Diagnostic> {
    if config.role != Role::Broker {
        return None;
    }
    let address = entry.value.trim();
    if entry.key.value == "brokerIP2" && is_loopback(address) {
        let message =
            msg!("`brokerIP2` is the loopback address `{}`: replicas cannot replicate from this broker", address);
        return Some(entry.value.error(CODE, message).help("remove `brokerIP2`, so that it defaults to the Pod IP"));
    }
    if entry.key.value != "brokerIP1" {
        return None;
    }
    let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
    let has_port = !host.contains(':') && !is_placeholder(host) && port.parse::<u16>().is_ok();
    let message = if is_loopback(address) || (has_port && is_loopback(host)) {
        msg!("the broker advertises `{}`: every client connects to its own host", address)
    } else if has_port {
        let message = msg!("`{}` includes a port: RocketMQ appends another, so clients cannot connect", address);
        return Some(entry.value.error(broker_address::CODE, message).help(broker_address::BROKER_IP_HELP));
    } else {
        return broker_address::check_placeholder(config, entry);
    };
    Some(entry.value.error(CODE, message).help(broker_address::BROKER_IP_HELP))
}
