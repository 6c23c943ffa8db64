//! An Ingress or Gateway that may spread the calls of one gRPC client over several proxies.
//!
//! Sources:
//! - RocketMQ 5.5.0, `proxy/.../GrpcClientSettingsManager.java`: only one proxy has a client's settings.

use super::{ModelCheck, Rule};
use crate::cluster::Cluster;
use crate::diagnostic::{Code, Diagnostics, Edit, msg};

pub(crate) const CODE: Code = Code { number: 522, name: "proxy-ingress-unfit" };

pub(super) const RULE: Rule = Rule {
    code: CODE,
    blocks_production: false,
    model_check: Some(ModelCheck::Values(check_values, "the Ingress controller's settings are not in a chart")),
    manifest_checks: &[],
    suppresses: &[],
};

fn check_values(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    check_gateway(cluster, diagnostics);
    let Some(ingress) = cluster.proxy_ingress() else { return };
    if !["nginx", "ingress-nginx"].contains(&ingress.class_name.as_str()) {
        diagnostics.push(
            ingress
                .warning(
                    CODE,
                    "`rmq` configures gRPC only for ingress-nginx, and this Ingress may have another controller",
                )
                .note("the controller must use HTTP/2, and send all calls with the same `x-mq-client-id` to one proxy")
                .help(msg!(
                    "set `{}`, configure your controller, or use a TCP gateway with `proxy.address`",
                    Edit::set("proxy.ingress.className", "nginx")
                )),
        );
    }
}

fn check_gateway(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let (Some(gateway), Some(proxies)) = (cluster.proxy_gateway(), &cluster.proxies) else { return };
    if !gateway.create_route {
        return;
    }
    if cluster.values.proxy.autoscaling.max_replicas.unwrap_or(*proxies.replicas) > 1 {
        diagnostics.push(
            gateway
                .warning(CODE, "gRPC consumers fail if the Gateway spreads their calls over several proxies")
                .note("a GRPCRoute cannot send all calls with the same `x-mq-client-id` to one proxy")
                .help("configure that affinity in your Gateway, as in docs/platform.md"),
        );
    }
    if cluster.requires_tls() {
        diagnostics.push(
            gateway
                .warning(CODE, "the proxies require TLS, so the Gateway must connect with TLS and trust their CA")
                .help("add a BackendTLSPolicy, as in docs/platform.md"),
        );
    }
}
