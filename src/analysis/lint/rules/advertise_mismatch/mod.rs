//! An advertised broker address that does not match how the brokers are exposed, so clients cannot reach it.
//!
//! Sources:
//! - RocketMQ 4.9.3, `namesrv/.../routeinfo/RouteInfoManager.java`: routes hold the address as the broker sent it.

use super::{ModelCheck, Rule, Suppression, inside_address};
use crate::cluster::Advertised;
use crate::cluster::model::{Brokers, Model, ModelSource};
use crate::diagnostic::{Code, Diagnostics, msg};
use crate::values::Exposure;

pub(crate) const CODE: Code = Code { number: 502, name: "advertise-mismatch" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    model: Some(ModelCheck::Model(check_model)),
    manifests: &[],
    suppresses: &[Suppression::InFile(inside_address::CODE)],
};

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    model.brokers.iter().for_each(|brokers| check_brokers(model.road, brokers, diagnostics));
}

fn check_brokers(source: ModelSource, brokers: &Brokers, diagnostics: &mut Diagnostics) {
    let Ok(advertise) = &brokers.advertised else { return };
    let (is_exposed, name) = (brokers.exposure.is_exposed(), advertise.as_str());
    // Until its load balancer has an address, a broker must advertise its Service name. The `load-balancer-unknown`
    // rule reports that case.
    let is_waiting = brokers.exposure == Exposure::LoadBalancer && advertise.field != "external.advertise";
    let (message, note, help) = match **advertise {
        Advertised::Service if is_exposed && !is_waiting => (
            source.select_message(
                "`advertise: service` leaves clients outside without an address that they can reach",
                "`brokerIP1` leaves clients outside without an address that they can reach",
            ),
            "name servers would give them names that only the DNS of the Kubernetes cluster knows",
            source.select_message(
                "set `external.advertise` to `address`, or to `name` with DNS or hosts lines for the clients",
                "set `brokerIP1` of each broker to the address of its node",
            ),
        ),
        Advertised::Name if is_exposed && brokers.exposure != Exposure::NodePort && source == ModelSource::Values => (
            "names of Pods lead clients outside to node ports alone".into(),
            "a load balancer and a broker in the network of its node go by their addresses",
            "take `external.advertise` out; with `external.domain` each load balancer has a name there".into(),
        ),
        // Report this only for values: with manifests, the external Service may be in a file that is not in the input.
        Advertised::Address | Advertised::Name if !is_exposed && source == ModelSource::Values => (
            msg!("`external.advertise: {}` needs `external.type`", name),
            "without it, no port of any broker is open outside of the Kubernetes cluster",
            msg!("set `external.type`, or take `external.advertise: {}` out", name),
        ),
        _ => return,
    };
    diagnostics.push(advertise.error(CODE, message).note(note).help(help));
}
