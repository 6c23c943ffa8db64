//! A proxy address that accepts no connection.

use crate::diagnostic::{Code, Diagnostic, msg};
use crate::status::format::printable;
use crate::status::outcome::Outcome;
use crate::status::topology::Topology;

pub(super) const CODE: Code = Code { number: 815, name: "proxy-down" };

pub(super) fn check(topology: &Topology<'_>, outcome: &mut Outcome) {
    let snapshot = topology.snapshot;
    if snapshot.proxies.is_empty() {
        return outcome.not_applicable(msg!("the collector was given no proxy (`RMQ_PROXIES`)"), None);
    }
    for proxy in &snapshot.proxies {
        outcome.may_affect_producers |= !proxy.responded;
        if proxy.responded {
            outcome.pass();
        } else if topology.is_refusing(&proxy.address) {
            let message = msg!(
                "no proxy accepts connections at `{}`: its clients can neither send nor receive",
                printable(&proxy.address)
            );
            outcome.report(Diagnostic::error(CODE, message).help(msg!("check the proxy Pods and their logs")));
        } else {
            // A timeout can be a NetworkPolicy that blocks only the collector.
            outcome.unknown(msg!("these proxies did not respond"), Some(&proxy.address));
        }
    }
}
