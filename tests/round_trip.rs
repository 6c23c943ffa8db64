//! Round trip: discovery on rendered manifests finds the cluster that the values describe.

#![expect(clippy::disallowed_methods, reason = "tests do I/O")]

use std::path::Path;

use rmq::cluster::Role;
use rmq::cluster::{BrokerGroup, Cluster, Member, Metrics, Replication, RequestedRelease};
use rmq::diagnostic::source::Sources;
use rmq::discovery::{Config, DiscoveredComponent, Finder, Image, Inventory, Listener, Workload};
use rmq::k8s::documents;
use rmq::output::manifest;
use rmq::pipeline;
use rmq::values::{Exposure, Input};

/// One file in `examples/`: the cluster that its values describe, and the inventory discovered in its manifests.
struct Example {
    name: String,
    cluster: Cluster,
    inventory: Inventory,
    has_members_service: bool,
}

fn load_examples() -> Vec<Example> {
    casebook::example_files().unwrap().iter().map(|path| load_example(path)).collect()
}

fn load_example(path: &Path) -> Example {
    let mut sources = Sources::new();
    let input = [Input::File(sources.add("values.yaml", std::fs::read_to_string(path).unwrap()))];
    let release = RequestedRelease::default();
    let cluster = pipeline::cluster(&sources, &input, &release).value.unwrap();
    let manifests = pipeline::render(&sources, &input, &release, &[]).value.unwrap();
    let name = path.file_stem().unwrap().to_str().unwrap().to_owned();
    let has_members_service = manifests.objects.iter().any(|object| object.name == "rocketmq-members");
    Example { name, cluster, inventory: discover(&manifest::yaml(&manifests.objects)), has_members_service }
}

fn discover(stream: &str) -> Inventory {
    let documents = documents::split(Sources::new().add("stream", stream), stream).unwrap();
    let mut finder = Finder::default();
    for (number, document) in documents.iter().enumerate() {
        let node = document.read().unwrap();
        finder.add_document(number, document, &node);
    }
    finder.finish(&mut |number| documents.get(number)?.read().ok())
}

impl Example {
    fn components(&self, role: Role) -> Vec<(&DiscoveredComponent, &Workload)> {
        // `parts` lists the discovered RocketMQ components.
        let components = self.inventory.parts.iter().filter(|component| component.role == role);
        components.map(|component| (component, self.inventory.workload(component).unwrap())).collect()
    }

    fn broker_workload(&self, group: &BrokerGroup) -> (&DiscoveredComponent, &Workload) {
        let mut brokers = self.components(Role::Broker).into_iter();
        brokers.find(|(_, workload)| workload.identity.name == group.stateful_set).unwrap()
    }

    /// Returns the value of `key` in a Pod's config. If it is missing, returns a message that makes the comparison
    /// fail.
    fn pod_config_value(&self, component: &DiscoveredComponent, member: &Member, key: &str) -> String {
        let value = self.inventory.pod_setting(component, member.ordinal, key);
        value.unwrap_or_else(|| format!("{}: no {key} of {}", self.name, member.pod))
    }
}

#[test]
fn every_component_is_discovered_once() {
    for example in load_examples() {
        let (cluster, name) = (&example.cluster, &example.name);
        assert_eq!(example.components(Role::NameServer).len(), 1, "{name}");
        assert_eq!(example.components(Role::Broker).len(), cluster.groups.len(), "{name}");
        assert_eq!(example.components(Role::Console).len(), usize::from(cluster.console.is_some()), "{name}");
        let exporters = usize::from(matches!(cluster.metrics, Metrics::Exporter(_)));
        assert_eq!(example.components(Role::Exporter).len(), exporters, "{name}");
        let has_dedicated = cluster.controllers.as_ref().is_some_and(|controllers| controllers.process.is_some());
        assert_eq!(example.components(Role::Controller).len(), usize::from(has_dedicated), "{name}");
        assert_eq!(example.components(Role::Proxy).len(), usize::from(cluster.proxies.is_some()), "{name}");
        // `unsure` lists the containers whose role could not be determined.
        assert!(example.inventory.unsure.is_empty(), "{name}: {:?}", example.inventory.unsure);
        let is_server = |role: Role| matches!(role, Role::NameServer | Role::Broker);
        for component in example.inventory.parts.iter().filter(|component| is_server(component.role)) {
            assert_eq!(component.image().and_then(Image::version), Some(*cluster.version), "{name}");
            assert!(matches!(component.config, Config::Files(_)), "{name}: {:?}", component.config);
        }
    }
}

#[test]
fn replicas_listeners_and_addresses_match_the_cluster() {
    for example in load_examples() {
        for group in &example.cluster.groups {
            let (component, workload) = example.broker_workload(group);
            assert_eq!(workload.count() as usize, group.members.len());
            assert_eq!(workload.service_name.as_ref().unwrap().value, format!("{}-headless", group.stateful_set));
            for member in &group.members {
                let config_value = |key| example.pod_config_value(component, member, key);
                assert_eq!(workload.ordinal(&member.pod), Some(member.ordinal));
                assert_eq!(config_value("brokerName"), *group.broker_name);
                assert_eq!(config_value("brokerIP1"), member.advertised);
                match &group.replication {
                    Replication::Dledger(peers) => assert_eq!(config_value("dLegerPeers"), **peers),
                    Replication::Controller => {
                        assert_eq!(
                            config_value("controllerAddr"),
                            *example.cluster.controllers.as_ref().unwrap().address_list
                        );
                    }
                    Replication::Replicated => assert_eq!(config_value("brokerId"), member.ordinal.to_string()),
                    Replication::Standalone => assert_eq!(config_value("brokerId"), "0"),
                }
                assert_eq!(config_value("namesrvAddr"), *example.cluster.name_servers.address_list);
                let listen_ports = example.inventory.listen_ports(component, member.ordinal).unwrap();
                let port_of = |listener| {
                    listen_ports.iter().find(|(kind, _)| *kind == listener).map(|(_, port)| u32::from(*port))
                };
                assert_eq!(port_of(Listener::Main), Some(member.port));
                // RocketMQ opens its VIP channel two ports below the main port.
                assert_eq!(port_of(Listener::Vip), Some(member.port - 2));
                // `copy_port` is the replication or Raft port. A standalone broker still opens the default one.
                let (listener, port) = group.copy_port().unwrap_or((Listener::Replication, member.port + 1));
                assert_eq!(port_of(listener), Some(port));
                let uses_raft = listener == Listener::Raft;
                assert_eq!(port_of(Listener::Raft).is_some(), uses_raft);
            }
        }
    }
}

#[test]
fn services_and_pdbs_are_linked_by_their_selectors() {
    for example in load_examples() {
        let exposure = *example.cluster.external.exposure;
        let has_pod_services = matches!(exposure, Exposure::NodePort | Exposure::LoadBalancer);
        for group in &example.cluster.groups {
            let (_, workload) = example.broker_workload(group);
            let pod_service_count =
                example.inventory.services_of(workload).filter(|service| service.ordinal(workload).is_some()).count();
            let expected = if has_pod_services { group.members.len() } else { 0 };
            assert_eq!(pod_service_count, expected, "{}", example.name);
            let headless = example.inventory.services_of(workload).filter(|service| service.is_headless).count();
            assert_eq!(headless, 1 + usize::from(example.has_members_service), "{}", example.name);
            let pdbs = example.inventory.budgets.iter().filter(|pdb| pdb.selects(workload)).count();
            assert_eq!(pdbs, 1, "{}: {}", example.name, group.stateful_set);
        }
        let has_proxy_node_port = example.cluster.proxies.as_ref().is_some_and(|proxies| proxies.node_port.is_some());
        let has_node_ports = has_proxy_node_port || example.cluster.name_servers.first_node_port.is_some();
        assert_eq!(example.inventory.node_ports.is_empty(), !has_node_ports, "{}", example.name);
    }
}
