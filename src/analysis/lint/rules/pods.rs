//! Workloads and fields of a Pod that do not fit what runs there.

use super::name_servers::{ASKING, told};
use super::{BROKERS, Rule, SERVERS, Said, Scene, Server, hosts};
use crate::analysis::lint::checks;
use crate::analysis::lint::code::{
    BARE_POD, BROKER_IN_DEPLOYMENT, BROKER_NAME_CHANGES, HOST_NETWORK_NAMES, ROLES_IN_ONE_POD, ROLLOUT_STUCK,
    SCALED_BY_LOAD,
};
use crate::analysis::lint::settings::is_open;
use crate::cluster::Role;
use crate::diagnostic::Diagnostic;
use crate::yaml::Node;

pub(super) const RULES: &[Rule] = &[
    Rule::Server(BROKERS, bare_pod),
    Rule::Server(BROKERS, in_deployment),
    Rule::Server(BROKERS, beside_others),
    Rule::Server(BROKERS, beside_copies),
    Rule::Server(SERVERS, autoscaled),
    Rule::Server(&[Role::Broker, Role::NameServer], stuck),
    Rule::Server(&[Role::Controller], on_one_node),
    Rule::Server(ASKING, dns_of_node),
];

fn bare_pod(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let message = "nobody starts this broker again when its node is gone: it is a Pod without a workload";
    (server.is_in("Pod") && server.workload.owner.is_none())
        .then(|| Diagnostic::warning(BARE_POD, message).at(server.workload.location).help("make it a StatefulSet"))
}

/// A Deployment gives each Pod a new name, and without `brokerName` a broker has the name of its Pod.
fn in_deployment(scene: &Scene<'_>, server: &Server<'_>) -> Said {
    let is_nameless = server.settings.lacks("brokerName") && server.program().is_some() && !server.has_own_scripts();
    let is_nameless = is_nameless
        && server.is_in("Deployment")
        && server.pod.get("hostname").is_none()
        && !server.workload.is_on_host_network;
    if is_nameless && matches!(scene.found.store_of(server.part), Ok((_, Some(volume))) if volume.source.lasts()) {
        let message =
            "each start makes a new broker, and clients lose the queues of the old one: it is called like its Pod";
        let help = "set `brokerName` in a file, and name that with `-c`";
        return Some(Diagnostic::warning(BROKER_NAME_CHANGES, message).at(server.command()).help(help));
    }
    let message = "each rollout runs two of this broker at once, and what the old one still takes is never read: it is a Deployment";
    let help = "make it a StatefulSet, which stops the old Pod first and keeps its name and its claim";
    server
        .is_overlapped()
        .then(|| Diagnostic::warning(BROKER_IN_DEPLOYMENT, message).at(server.workload.location).help(help))
}

fn beside_others(scene: &Scene<'_>, broker: &Server<'_>) -> Said {
    let count = || {
        scene.near(broker.namespace(), Role::NameServer).iter().map(|one| u64::from(one.workload.count())).sum::<u64>()
    };
    let (message, help) = if scene.has_in_pod(broker, Role::NameServer) {
        let message = if count() == 1 {
            "each restart of this broker takes the name server along: no client finds anything meanwhile"
        } else {
            "each restart of this broker takes a name server along"
        };
        (message, "run name servers in Pods of their own")
    } else if scene.has_in_pod(broker, Role::Controller) {
        (
            "each restart of this broker takes a controller along, just when one is needed",
            "run controllers in Pods of their own",
        )
    } else {
        return None;
    };
    Some(
        Diagnostic::warning(ROLES_IN_ONE_POD, message)
            .at(broker.node.get("name").unwrap_or(broker.node).location)
            .help(help),
    )
}

fn beside_copies(scene: &Scene<'_>, broker: &Server<'_>) -> Said {
    let name = broker.settings.says("brokerName")?;
    let is_copy = |other: &Server<'_>| {
        !std::ptr::eq(other.node, broker.node) && other.is_broker() && other.settings.says("brokerName") == Some(name)
    };
    (broker.settings.says("brokerRole") != Some("SLAVE") && scene.in_pod_of(broker).any(is_copy)).then(|| {
        Diagnostic::warning(ROLES_IN_ONE_POD, "this broker and its copies are in one Pod, and end together")
            .at(broker.node.get("name").unwrap_or(broker.node).location)
            .help("give each copy a Pod of its own, on another node")
    })
}

fn autoscaled(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let message = match server.role {
        Role::NameServer => "an autoscaler takes name servers away that clients and brokers have in their lists",
        Role::Controller => {
            "an autoscaler adds controllers that stand in no list of members, and elections end when it takes too many away"
        }
        Role::Broker => "an autoscaler takes brokers away with the messages that nobody has read",
        _ => return None,
    };
    Some(Diagnostic::warning(SCALED_BY_LOAD, message).at(server.workload.scaler?).help("take the autoscaler out"))
}

/// A Deployment ends the old Pod when the next one is ready, and on its only node that one finds no room.
fn stuck(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let workload = server.workload;
    let is_pinned = workload.node.is_some()
        || server.settings.says("brokerIP1").is_some_and(|address| address.parse::<std::net::IpAddr>().is_ok());
    let message = if is_pinned && (workload.is_on_host_network || server.host_port().is_some()) {
        "a rollout never ends: the next Pod waits for the ports that the old one has on this node"
    } else if workload.node.is_some() && workload.keeps_apart(workload) {
        "a rollout never ends: the next Pod may run only on this node, and not beside the old one"
    } else {
        return None;
    };
    server.is_overlapped().then(|| {
        Diagnostic::error(ROLLOUT_STUCK, message).at(workload.location).help("set `strategy: {type: Recreate}`")
    })
}

fn on_one_node(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let workload = server.workload;
    let is_spread = workload.avoids(workload)
        || workload.is_on_host_network
        || server.pod.get("topologySpreadConstraints").is_some();
    let count = workload.replicas.as_ref().filter(|count| count.value > 2 && !is_spread && !server.is_rendered())?;
    let message = "one node can take most controllers along, and then no master is elected: nothing keeps them apart";
    Some(count.warning(checks::SHARED_NODE, message).help("add a pod anti-affinity on `kubernetes.io/hostname`"))
}

/// In the network of its node a Pod asks the DNS of the node.
fn dns_of_node(_: &Scene<'_>, server: &Server<'_>) -> Said {
    let host = server.host_network()?;
    let is_inside = |address: &str| {
        let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
        !host.is_empty()
            && !hosts::is_address(host)
            && !hosts::is_loopback(host)
            && !is_open(host)
            && (!host.contains('.') || host.contains(".svc"))
    };
    let is_named = told(server)?.list.split([';', ',']).map(str::trim).any(is_inside);
    let has_names = server.pod.get("dnsPolicy").and_then(Node::as_str) == Some("ClusterFirstWithHostNet");
    let message = "no name of a Service is known here: in the network of its node a Pod asks the DNS of the node";
    (is_named && !has_names).then(|| {
        Diagnostic::warning(HOST_NETWORK_NAMES, message)
            .at(host.location)
            .help("set `dnsPolicy: ClusterFirstWithHostNet`")
    })
}
