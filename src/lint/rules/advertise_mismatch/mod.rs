//! An advertised broker address that clients cannot reach, because it does not match how the brokers are exposed.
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
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[Suppression::InFile(inside_address::CODE)],
};

fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let source: ModelSource = model.source;
    model.brokers.iter().for_each(|brokers| check_brokers(source, brokers, diagnostics));
}

/// Reports brokers whose kind of advertised address does not work with the way they are exposed.
/// `select_message` uses its first text if the input is values, and its second text for manifests.
fn check_brokers(source: ModelSource, brokers: &Brokers, diagnostics: &mut Diagnostics) {
    let Ok(advertise) = &brokers.advertised else { return };
    let (is_exposed, name) = (brokers.exposure.is_exposed(), advertise.as_str());
    // Until its load balancer has an address, a broker must advertise its Service name. The `load-balancer-unknown`
    // rule reports that case.
    let awaits_load_balancer = brokers.exposure == Exposure::LoadBalancer && advertise.field != "external.advertise";
    let (message, note, help) = match **advertise {
        Advertised::Service if is_exposed && !awaits_load_balancer => (
            source.select_message(
                "`advertise: service` advertises addresses that external clients cannot reach",
                "`brokerIP1` advertises an address that external clients cannot reach",
            ),
            "name servers would return Service names, which only the cluster DNS resolves",
            source.select_message(
                "set `external.advertise` to `address`, or to `name` with DNS records or hosts entries for the clients",
                "set each broker's `brokerIP1` to the address of its node",
            ),
        ),
        Advertised::Name if is_exposed && brokers.exposure != Exposure::NodePort && source == ModelSource::Values => (
            "advertising Pod names to external clients works only with node ports".into(),
            "clients reach load balancers and host-network brokers by address",
            "remove `external.advertise`; to give each load balancer a DNS name, set `external.domain`".into(),
        ),
        // Report this only for values: with manifests, the external Service may be in a file that is not in the input.
        Advertised::Address | Advertised::Name if !is_exposed && source == ModelSource::Values => (
            msg!("`external.advertise: {}` requires `external.type`", name),
            "otherwise, no broker port is exposed outside the Kubernetes cluster",
            msg!("set `external.type`, or remove `external.advertise: {}`", name),
        ),
        _ => return,
    };
    diagnostics.push(advertise.error(CODE, message).note(note).help(help));
}
