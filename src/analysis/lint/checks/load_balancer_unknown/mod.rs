//! A load balancer in front of a broker that does not know its address, and so cannot tell it to clients.
//!
//! Sources:
//! - RocketMQ 5.5.0, `namesrv/.../routeinfo/RouteInfoManager.java`: routes hold the address as the broker sent it.

use super::Check;
use crate::cluster::Advertised;
use crate::cluster::model::Model;
use crate::diagnostic::Diagnostics;
use crate::values::Exposure;

pub(super) const CHECK: Check = Check::of_model(508, "load-balancer-unknown", run);

fn run(model: &Model, diagnostics: &mut Diagnostics) {
    let balanced = model.brokers.iter().filter(|brokers| brokers.exposure == Exposure::LoadBalancer);
    let told = balanced.filter_map(|brokers| brokers.advertised.as_ref().ok());
    for advertised in told.filter(|advertised| ***advertised == Advertised::Service) {
        diagnostics.push(
            advertised
                .warning(CHECK.code, "clients outside cannot come in yet: brokers do not know the addresses of their load balancers")
                .note("until then they tell clients names that only the DNS of this Kubernetes cluster knows")
                .help(model.road.sentence(
                    "apply, and write the addresses that Kubernetes shows into `external.loadBalancer.addresses`; or set `external.domain`, if ExternalDNS runs",
                    "set `brokerIP1` of each broker to the address of its load balancer",
                )),
        );
    }
}
