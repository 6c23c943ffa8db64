//! Tests how a client reaches the brokers for each client location and type of exposure, as in the table in
//! docs/addresses.md.

use rmq::cluster::RequestedRelease;
use rmq::cluster::reach::{Position, Reach, Resolver, Verdict};
use rmq::diagnostic::source::Sources;
use rmq::pipeline;
use rmq::values::Input;

use Position::{OtherCluster, OtherNamespace, Outside, SameNamespace};
use Verdict::{Fails, Works, WorksWithNames};

const NODES: &str =
    "nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, {name: c, address: 10.0.0.3}]\n";

/// Empty, because the default values expose nothing outside the Kubernetes cluster.
const IN_CLUSTER_VALUES: &str = "";
const ADVERTISE_ADDRESS_VALUES: &str = "external: {type: nodePort}\n";
const ADVERTISE_NAME_VALUES: &str = "external: {type: nodePort, advertise: name}\n";
const DNS_REWRITE_VALUES: &str =
    "external: {type: nodePort, advertise: name, domain: mq.example.com}\ndns: {strategy: rewrite}\n";
const ADVERTISE_DOMAIN_VALUES: &str = "external: {type: nodePort, advertise: name, domain: mq.example.com}\n";

fn analyze_reachability(values: &str, position: Position) -> Reach {
    let mut sources = Sources::new();
    let source = sources.add("values.yaml".to_owned(), format!("{values}{NODES}"));
    let release = RequestedRelease { name: None, namespace: Some("mq".to_owned()), helm_namespace: None };
    pipeline::access(&sources, &[Input::File(source)], &release).value.unwrap().reach(position)
}

/// Returns `(DNS name, target, resolver)` for broker 1, or `None` if the client needs no DNS name.
fn broker_dns_name(reach: &Reach) -> Option<(&str, &str, Resolver)> {
    let name = reach.names.iter().find(|name| name.name.starts_with("rocketmq-broker-1"))?;
    let (target, resolver) = (&name.leads_to, name.by);
    Some((&name.name, target, resolver))
}

/// Returns the host and port at which the client connects to broker 1.
fn broker_host(reach: &Reach) -> Option<(&str, u32)> {
    let broker = reach.connections.iter().find(|connection| connection.pod == "rocketmq-broker-1")?;
    Some((&broker.host, broker.port))
}

const BROKER_FQDN: &str = "rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local";

/// Each row ends with what the client needs for broker 1: `(DNS name, target, resolver)`, then `(host, port)`.
/// `ToldClusterDns` is the cluster DNS after it is configured with `rmq coredns`.
#[test]
fn every_exposure_has_the_expected_verdict_for_every_client_location() {
    let pod = |port| Some((BROKER_FQDN, port));
    let node = Some(("10.0.0.2", 30015));
    let fqdn = Some((BROKER_FQDN, "rocketmq-broker-1", Resolver::ClusterDns));
    let short_name = |target, resolver| Some(("rocketmq-broker-1", target, resolver));
    let domain = |resolver| Some(("rocketmq-broker-1.mq.example.com", "10.0.0.2", resolver));
    let service_fqdn = "rocketmq-broker-1.mq.svc.cluster.local";
    let rewritten_domain = Some(("rocketmq-broker-1.mq.example.com", service_fqdn, Resolver::ToldClusterDns));
    for (values, position, verdict, name, host) in [
        (IN_CLUSTER_VALUES, SameNamespace, Works, fqdn, pod(10911)),
        (IN_CLUSTER_VALUES, OtherNamespace, Works, fqdn, pod(10911)),
        (IN_CLUSTER_VALUES, OtherCluster, Fails, None, None),
        (IN_CLUSTER_VALUES, Outside, Fails, None, None),
        (ADVERTISE_ADDRESS_VALUES, SameNamespace, Works, None, node),
        (ADVERTISE_ADDRESS_VALUES, OtherNamespace, Works, None, node),
        (ADVERTISE_ADDRESS_VALUES, OtherCluster, Works, None, node),
        (ADVERTISE_ADDRESS_VALUES, Outside, Works, None, node),
        (ADVERTISE_NAME_VALUES, SameNamespace, Works, short_name(service_fqdn, Resolver::ClusterDns), pod(30015)),
        (ADVERTISE_NAME_VALUES, OtherNamespace, WorksWithNames, short_name("10.0.0.2", Resolver::ToldClusterDns), node),
        (ADVERTISE_NAME_VALUES, OtherCluster, WorksWithNames, short_name("10.0.0.2", Resolver::ToldClusterDns), node),
        (ADVERTISE_NAME_VALUES, Outside, WorksWithNames, short_name("10.0.0.2", Resolver::HostsFile), node),
        (ADVERTISE_DOMAIN_VALUES, SameNamespace, WorksWithNames, domain(Resolver::ToldClusterDns), node),
        (ADVERTISE_DOMAIN_VALUES, OtherNamespace, WorksWithNames, domain(Resolver::ToldClusterDns), node),
        (ADVERTISE_DOMAIN_VALUES, OtherCluster, WorksWithNames, domain(Resolver::ToldClusterDns), node),
        (ADVERTISE_DOMAIN_VALUES, Outside, WorksWithNames, domain(Resolver::HostsFile), node),
        (DNS_REWRITE_VALUES, SameNamespace, WorksWithNames, rewritten_domain, pod(30015)),
        (DNS_REWRITE_VALUES, OtherNamespace, WorksWithNames, rewritten_domain, pod(30015)),
        (DNS_REWRITE_VALUES, OtherCluster, WorksWithNames, domain(Resolver::ToldClusterDns), node),
        (DNS_REWRITE_VALUES, Outside, WorksWithNames, domain(Resolver::HostsFile), node),
    ] {
        let reach = analyze_reachability(values, position);
        assert_eq!(reach.verdict, verdict, "{values}{position:?}");
        assert_eq!(broker_dns_name(&reach), name, "{values}{position:?}");
        assert_eq!(broker_host(&reach), host, "{values}{position:?}");
        assert_eq!(reach.remedy.is_some(), verdict != Works, "{values}{position:?}");
        assert_eq!(reach.remedy_zh.is_some(), reach.remedy.is_some(), "{values}{position:?}");
        for text in [Some(reach.reason_zh), reach.remedy_zh].into_iter().flatten() {
            assert!(!text.is_ascii(), "not in Chinese: {text}");
        }
    }
}

#[test]
fn name_servers_are_given_by_name_inside_and_by_address_outside() {
    for (values, position, first_address) in [
        (IN_CLUSTER_VALUES, OtherNamespace, "rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876"),
        (
            ADVERTISE_NAME_VALUES,
            SameNamespace,
            "rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876",
        ),
        (ADVERTISE_NAME_VALUES, OtherCluster, "10.0.0.1:30001"),
        (ADVERTISE_DOMAIN_VALUES, Outside, "10.0.0.1:30001"),
        (ADVERTISE_ADDRESS_VALUES, Outside, "10.0.0.1:30001"),
    ] {
        let reach = analyze_reachability(values, position);
        assert_eq!(
            (reach.name_servers.len(), reach.name_servers[0].as_str()),
            (3, first_address),
            "{values}{position:?}"
        );
    }
    assert_eq!(analyze_reachability(IN_CLUSTER_VALUES, Outside).name_servers, [] as [std::string::String; 0]);
}

#[test]
fn a_node_with_a_dns_name_is_listed_once() {
    let values = "external: {type: nodePort}\nbroker: {groups: 2}\n".to_owned();
    let text = values.clone() + &NODES.replace("10.0.0.2", "b.example.com");
    let mut sources = Sources::new();
    let source = sources.add("values.yaml".to_owned(), text);
    let release = RequestedRelease { name: None, namespace: None, helm_namespace: None };
    let reach = pipeline::access(&sources, &[Input::File(source)], &release).value.unwrap().reach(Outside);
    // `by` is the resolver that is responsible for the name.
    let names: Vec<_> = reach.names.iter().map(|name| (name.name.as_str(), name.by)).collect();
    assert_eq!(names, [("b.example.com", Resolver::NetworkDns)]);
}
