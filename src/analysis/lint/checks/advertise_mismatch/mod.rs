//! An advertised address that no client of the chosen exposure can reach.
//!
//! Sources:
//! - RocketMQ 4.9.3, `namesrv/.../routeinfo/RouteInfoManager.java`: routes hold the address as the broker sent it.

use super::Check;
use crate::cluster::Advertised;
use crate::cluster::model::{Brokers, Model, Road};
use crate::diagnostic::{Diagnostics, say};
use crate::values::Exposure;

pub(super) const CHECK: Check = Check::of_model(502, "advertise-mismatch", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    model.brokers.iter().for_each(|brokers| check(model.road, brokers, diagnostics));
}

fn check(road: Road, brokers: &Brokers, diagnostics: &mut Diagnostics) {
    let Ok(advertise) = &brokers.advertised else { return };
    let (is_open, word) = (brokers.exposure.is_open(), advertise.word());
    // Until a load balancer has an address, there is nothing else to tell; `load-balancer-unknown` speaks of that.
    let is_waiting = brokers.exposure == Exposure::LoadBalancer && advertise.field != "external.advertise";
    let (message, note, help) = match **advertise {
        Advertised::Service if is_open && !is_waiting => (
            road.sentence(
                "`advertise: service` leaves clients outside without an address that they can reach",
                "`brokerIP1` leaves clients outside without an address that they can reach",
            ),
            "name servers would give them names that only the DNS of the Kubernetes cluster knows",
            road.sentence(
                "set `external.advertise` to `address`, or to `name` with DNS or hosts lines for the clients",
                "set `brokerIP1` of each broker to the address of its node",
            ),
        ),
        Advertised::Name if is_open && brokers.exposure != Exposure::NodePort && road == Road::Values => (
            "names of Pods lead clients outside to node ports alone".into(),
            "a load balancer and a broker in the network of its node go by their addresses",
            "take `external.advertise` out; with `external.domain` each load balancer has a name there".into(),
        ),
        // The Service can stand in a file that nobody gave.
        Advertised::Address | Advertised::Name if !is_open && road == Road::Values => (
            say!("`external.advertise: {}` needs `external.type`", word),
            "without it, no port of any broker is open outside of the Kubernetes cluster",
            say!("set `external.type`, or take `external.advertise: {}` out", word),
        ),
        _ => return,
    };
    diagnostics.push(advertise.error(CHECK.code, message).note(note).help(help));
}
