//! A broker that cannot advertise the address of its load balancer, because that address is not configured.
//!
//! Sources:
//! - RocketMQ 5.5.0, `namesrv/.../routeinfo/RouteInfoManager.java`: routes hold the address as the broker sent it.

use super::{ModelCheck, Rule, Suppression, inside_address};
use crate::cluster::Advertised;
use crate::cluster::model::Model;
use crate::diagnostic::{Code, Diagnostics};
use crate::values::Exposure;

pub(crate) const CODE: Code = Code { number: 508, name: "load-balancer-unknown" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Model(check_model)),
    manifest_checks: &[],
    suppresses: &[Suppression::InFile(inside_address::CODE)],
};

/// Reports brokers that are exposed through load balancers but still advertise their in-cluster Service names.
/// `model.source.select_message` uses its first text if the input is values, and its second for manifests.
fn check_model(model: &Model, diagnostics: &mut Diagnostics) {
    let load_balanced = model.brokers.iter().filter(|brokers| brokers.exposure == Exposure::LoadBalancer);
    let advertised_addresses = load_balanced.filter_map(|brokers| brokers.advertised.as_ref().ok());
    for advertised in advertised_addresses.filter(|advertised| advertised.value == Advertised::Service) {
        diagnostics.push(
            advertised
                .warning(
                    CODE,
                    "external clients cannot connect yet: the brokers do not know their load balancer addresses",
                )
                .note("until then, the brokers advertise names that only the cluster DNS resolves")
                .help(model.source.select_message(
                    "apply the manifests, then copy the assigned addresses to `external.loadBalancer.addresses`; with \
                     ExternalDNS, set `external.domain` instead",
                    "set each broker's `brokerIP1` to the address of its load balancer",
                )),
        );
    }
}
