//! Two Services with one node port, or two listeners with one port in a Pod: the second is refused.
//!
//! Sources:
//! - Kubernetes documentation, "Service" (type NodePort).
//! - RocketMQ 4.9.3, `broker/.../broker/BrokerController.java`, lines 274-276: the second port of a broker.

use std::collections::BTreeMap;

use super::Check;
use crate::cluster::node_ports::{LEAST_STEP, NodePort, node_ports, other_ports_of_pod};
use crate::cluster::{Cluster, Fact, Metrics};
use crate::diagnostic::{Diagnostics, Sentence, say};
use crate::rocketmq::ports;

pub(super) const CHECK: Check =
    Check::of_values(504, "port-clash", run, "the API server refuses the second Service itself");

fn run(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    services(cluster, diagnostics);
    pods(cluster, diagnostics);
    name_servers(cluster, diagnostics);
    metrics(cluster, diagnostics);
}

fn services(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let mut owners: BTreeMap<u32, NodePort> = BTreeMap::new();
    for port in node_ports(cluster) {
        let Some(other) = owners.get(&port.port.value) else {
            owners.insert(port.port.value, port);
            continue;
        };
        let (cause, remedy) = remedy(cluster, other, &port);
        diagnostics.push(
            cause
                .error(
                    CHECK.code,
                    say!("`{}` and `{}` have the same node port {}", other.owner, port.owner, port.port.value),
                )
                .label(other.port.location, say!("the ports of `{}`", other.owner))
                .note(rules(other, &port))
                .help(remedy),
        );
        return;
    }
}

/// A controller inside a name server has a port of its own.
fn name_servers(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let port = &cluster.name_servers.port;
    if cluster.has_embedded_controllers() && **port == ports::CONTROLLER {
        diagnostics.push(
            port.error(CHECK.code, say!("the name server takes {} of the controller inside it", **port))
                .help(say!("set `namesrv.port` to another port, such as {}", ports::NAME_SERVER)),
        );
    }
}

/// Proxies and controllers serve metrics beside their own ports.
fn metrics(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let port = &cluster.monitoring.port;
    let of_proxies = cluster.proxies.iter().flat_map(|proxies| [ports::PROXY_GRPC, *proxies.remoting_port]);
    let of_controllers = cluster.controllers.iter().map(|_| ports::CONTROLLER);
    let of_name_servers = cluster.has_embedded_controllers().then_some(*cluster.name_servers.port);
    let taken = of_proxies.map(|port| (port, "a proxy"));
    let taken = taken.chain(of_controllers.chain(of_name_servers).map(|port| (port, "a controller")));
    if !matches!(cluster.metrics, Metrics::Brokers(_)) {
        return;
    }
    if let Some((_, what)) = taken.into_iter().find(|(taken, _)| *taken == **port) {
        diagnostics.push(
            port.error(CHECK.code, say!("the metrics of {} would take {}, its own port", what, **port))
                .help(say!("set `metrics.port` to another port, such as {}", ports::METRICS)),
        );
    }
}

/// A broker also listens two ports below its own.
fn pods(cluster: &Cluster, diagnostics: &mut Diagnostics) {
    let port_of = &cluster.brokers.first_port;
    let members = cluster.groups.iter().flat_map(|group| group.members.iter().map(move |member| (group, member)));
    for (group, member) in members {
        if member.port <= 2 {
            diagnostics.push(
                port_of
                    .error(CHECK.code, say!("there is no port two below {}, the port of `{}`", member.port, member.pod))
                    .note("a broker also listens there, and stops at start when it cannot")
                    .help("set `broker.port` to 1024 or more"),
            );
            return;
        }
        let takes = |port: u32| port == member.port || port.checked_add(2) == Some(member.port);
        let Some((port, what)) = other_ports_of_pod(cluster, group).find(|(port, _)| takes(*port)) else { continue };
        diagnostics.push(
            port_of
                .error(CHECK.code, say!("the broker in `{}` takes {} {} of its own Pod", member.pod, what, port))
                .note(say!("a broker listens on its port, here {}, and on the port two below it", member.port))
                .help("change `broker.port`"),
        );
        return;
    }
}

fn rules(first: &NodePort, second: &NodePort) -> Sentence {
    if first.rule == second.rule {
        return first.rule.clone();
    }
    say!("{}; {}", first.rule, second.rule)
}

/// Returns the field to change, and how: a distance if two brokers clash, else one of the two first ports.
fn remedy(cluster: &Cluster, first: &NodePort, second: &NodePort) -> (Fact<()>, Sentence) {
    let brokers = &cluster.brokers;
    if first.port.field != second.port.field {
        let remedy =
            say!("change `{}` or `{}` so that the two rows of ports do not meet", first.port.field, second.port.field);
        return (second.port.with(()), remedy);
    }
    if *brokers.replicas > 1 && *brokers.port_step < LEAST_STEP {
        return (brokers.port_step.with(()), say!("set `broker.portStep: {}` or more", LEAST_STEP));
    }
    let remedy = "raise `broker.groupPortStride` so that a group has room for all its members";
    (brokers.group_port_stride.with(()), remedy.into())
}
