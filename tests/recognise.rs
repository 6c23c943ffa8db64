//! The two roads to a cluster meet: what is rendered of values is recognised as what the values said.

#![expect(clippy::disallowed_methods, reason = "an integration test is an edge")]
#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;

use rmq::cluster::Role;
use rmq::cluster::recognise::{Config, Finder, Found, Image, Listener, Part, Workload};
use rmq::cluster::{BrokerGroup, Cluster, Member, Metrics, Replication, RequestedRelease};
use rmq::diagnostic::source::Sources;
use rmq::k8s::documents;
use rmq::output::manifest;
use rmq::pipeline;
use rmq::values::{Exposure, Input};

struct Example {
    name: String,
    cluster: Cluster,
    found: Found,
}

fn examples() -> Vec<Example> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples");
    let mut paths: Vec<_> = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths.iter().map(|path| example(path)).collect()
}

fn example(path: &Path) -> Example {
    let mut sources = Sources::new();
    let input = [Input::File(sources.add("values.yaml", std::fs::read_to_string(path).unwrap()))];
    let release = RequestedRelease::default();
    let cluster = pipeline::cluster(&sources, &input, &release).value.unwrap();
    let manifests = pipeline::render(&sources, &input, &release, &[]).value.unwrap();
    let name = path.file_stem().unwrap().to_str().unwrap().to_owned();
    Example { name, cluster, found: found(&manifest::yaml(&manifests.objects)) }
}

fn found(stream: &str) -> Found {
    let documents = documents::split(Sources::new().add("stream", stream), stream).unwrap();
    let mut finder = Finder::default();
    for (number, document) in documents.iter().enumerate() {
        let node = document.read().unwrap();
        finder.look(number, document, &node);
    }
    finder.finish(&mut |number| documents.get(number)?.read().ok())
}

impl Example {
    fn parts(&self, role: Role) -> Vec<(&Part, &Workload)> {
        let parts = self.found.parts.iter().filter(|part| part.role == role);
        parts.map(|part| (part, self.found.workload(part).unwrap())).collect()
    }

    fn brokers(&self, group: &BrokerGroup) -> (&Part, &Workload) {
        let mut brokers = self.parts(Role::Broker).into_iter();
        brokers.find(|(_, workload)| workload.identity.name == group.stateful_set).unwrap()
    }

    fn setting(&self, part: &Part, member: &Member, key: &str) -> String {
        let value = self.found.pod_setting(part, member.ordinal, key);
        value.unwrap_or_else(|| format!("{}: no {key} of {}", self.name, member.pod))
    }
}

#[test]
fn every_part_of_a_cluster_is_found_once() {
    for example in examples() {
        let (cluster, name) = (&example.cluster, &example.name);
        assert_eq!(example.parts(Role::NameServer).len(), 1, "{name}");
        assert_eq!(example.parts(Role::Broker).len(), cluster.groups.len(), "{name}");
        assert_eq!(example.parts(Role::Console).len(), usize::from(cluster.console.is_some()), "{name}");
        let exporters = usize::from(matches!(cluster.metrics, Metrics::Exporter(_)));
        assert_eq!(example.parts(Role::Exporter).len(), exporters, "{name}");
        let has_own = cluster.controllers.as_ref().is_some_and(|controllers| controllers.process.is_some());
        assert_eq!(example.parts(Role::Controller).len(), usize::from(has_own), "{name}");
        assert_eq!(example.parts(Role::Proxy).len(), usize::from(cluster.proxies.is_some()), "{name}");
        assert!(example.found.unsure.is_empty(), "{name}: {:?}", example.found.unsure);
        for part in example.found.parts.iter().filter(|part| part.role <= Role::Broker) {
            assert_eq!(part.image().and_then(Image::version), Some(*cluster.version), "{name}");
            assert!(matches!(part.config, Config::Files(_)), "{name}: {:?}", part.config);
        }
    }
}

#[test]
fn members_listeners_and_addresses_are_those_of_the_cluster() {
    for example in examples() {
        for group in &example.cluster.groups {
            let (part, workload) = example.brokers(group);
            assert_eq!(workload.count() as usize, group.members.len());
            assert_eq!(workload.service_name.as_ref().unwrap().value, format!("{}-headless", group.stateful_set));
            for member in &group.members {
                let get = |key| example.setting(part, member, key);
                assert_eq!(workload.ordinal(&member.pod), Some(member.ordinal));
                assert_eq!(get("brokerName"), *group.broker_name);
                assert_eq!(get("brokerIP1"), member.advertised);
                match &group.replication {
                    Replication::Dledger(peers) => assert_eq!(get("dLegerPeers"), **peers),
                    Replication::Controller => {
                        assert_eq!(get("controllerAddr"), *example.cluster.controllers.as_ref().unwrap().address_list);
                    }
                    Replication::Replicated => assert_eq!(get("brokerId"), member.ordinal.to_string()),
                    Replication::Standalone => assert_eq!(get("brokerId"), "0"),
                }
                assert_eq!(get("namesrvAddr"), *example.cluster.name_servers.address_list);
                let listens = example.found.listens(part, member.ordinal).unwrap();
                let on = |listener| listens.iter().find(|(own, _)| *own == listener).map(|(_, port)| u32::from(*port));
                assert_eq!(on(Listener::Main), Some(member.port));
                assert_eq!(on(Listener::Vip), Some(member.port - 2));
                // A broker without copies opens the port for them all the same.
                let usual = (Listener::Replication, member.port + 1);
                let (listener, expected) = group.copy_port().unwrap_or(usual);
                assert_eq!(on(listener), Some(expected));
                assert_eq!(on(Listener::Raft).is_some(), listener == Listener::Raft);
            }
        }
    }
}

#[test]
fn services_and_budgets_are_linked_by_their_selectors() {
    for example in examples() {
        let exposure = *example.cluster.external.exposure;
        let has_own_services = matches!(exposure, Exposure::NodePort | Exposure::LoadBalancer);
        for group in &example.cluster.groups {
            let (_, workload) = example.brokers(group);
            let ordinals: Vec<u32> =
                example.found.services_of(workload).filter_map(|service| service.ordinal(workload)).collect();
            let want = if has_own_services { group.members.len() } else { 0 };
            assert_eq!(ordinals.len(), want, "{}", example.name);
            let headless = example.found.services_of(workload).filter(|service| service.is_headless).count();
            assert_eq!(headless, 1, "{}", example.name);
            let budgets = example.found.budgets.iter().filter(|budget| budget.selects(workload)).count();
            assert_eq!(budgets, 1, "{}: {}", example.name, group.stateful_set);
        }
        let of_proxies = example.cluster.proxies.as_ref().is_some_and(|proxies| proxies.node_port.is_some());
        let has_node_ports = of_proxies || example.cluster.name_servers.first_node_port.is_some();
        assert_eq!(example.found.node_ports.is_empty(), !has_node_ports, "{}", example.name);
    }
}
