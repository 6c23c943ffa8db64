//! Selects the endpoints that receive the connections to a Service port.

use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

use anyhow::Result;
use serde_json::Value;

use super::objects::{Conditions, EndpointSlice, Service};

/// One port of one Service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServicePort {
    /// The unique name of the port, as `namespace/service/port`.
    pub name: String,
    pub address: Ipv4Addr,
    pub port: u16,
    pub node_port: Option<u16>,
    /// `externalTrafficPolicy: Local`: node port connections use only endpoints on the receiving node.
    pub has_local_traffic_policy: bool,
    /// The ingress addresses of the load balancer.
    pub load_balancer_ips: Vec<Ipv4Addr>,
    pub source_ranges: Vec<String>,
    /// The session affinity timeout in seconds.
    pub affinity_timeout: Option<u32>,
    endpoints: BTreeSet<Endpoint>,
}

/// The address and port of one backend.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Endpoint {
    pub address: Ipv4Addr,
    pub port: u16,
    node: Option<String>,
    state: EndpointState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum EndpointState {
    Ready,
    /// Terminating, but still serving.
    Terminating,
    Unusable,
}

impl From<Conditions> for EndpointState {
    /// Applies kube-proxy's defaults: a missing condition is true, except for `terminating`.
    fn from(conditions: Conditions) -> Self {
        let Conditions { ready, serving, terminating } = conditions;
        if ready.unwrap_or(true) {
            Self::Ready
        } else if serving.unwrap_or(true) && terminating.unwrap_or(false) {
            Self::Terminating
        } else {
            Self::Unusable
        }
    }
}

impl ServicePort {
    /// Returns the usable endpoints on all nodes.
    pub fn cluster_endpoints(&self) -> Vec<&Endpoint> {
        usable_endpoints(&self.endpoints.iter().collect::<Vec<_>>())
    }

    /// Returns the usable endpoints on one node.
    pub fn node_endpoints(&self, node: &str) -> Vec<&Endpoint> {
        let is_on_node = |endpoint: &&Endpoint| endpoint.node.as_deref() == Some(node);
        usable_endpoints(&self.endpoints.iter().filter(is_on_node).collect::<Vec<_>>())
    }
}

/// Returns the ready endpoints or, if there are none, those that are terminating but still serving.
fn usable_endpoints<'a>(endpoints: &[&'a Endpoint]) -> Vec<&'a Endpoint> {
    let in_state = |state| endpoints.iter().copied().filter(|endpoint| endpoint.state == state).collect::<Vec<_>>();
    let ready = in_state(EndpointState::Ready);
    if ready.is_empty() { in_state(EndpointState::Terminating) } else { ready }
}

/// Returns the ports of the Services, each with its endpoints from the `EndpointSlices`.
pub fn service_ports(services: &[Value], slices: &[Value]) -> Result<Vec<ServicePort>> {
    let mut by_service: BTreeMap<String, Vec<&Value>> = BTreeMap::new();
    for slice in slices {
        if let Some(service) = EndpointSlice::owning_service(slice) {
            by_service.entry(service).or_default().push(slice);
        }
    }
    let mut ports = Vec::new();
    for object in services {
        let Some(service) = Service::parse(object)? else { continue };
        let slices = by_service.remove(&service.key).unwrap_or_default();
        let slices: Vec<EndpointSlice> = slices.into_iter().map(EndpointSlice::parse).collect::<Result<_>>()?;
        ports.extend(ports_with_endpoints(service, &slices));
    }
    ports.sort_by(|left, right| left.name.cmp(&right.name));
    Ok(ports)
}

fn ports_with_endpoints(service: Service, slices: &[EndpointSlice]) -> impl Iterator<Item = ServicePort> {
    let Service { key, address, has_local_traffic_policy, affinity_timeout, ports, load_balancer_ips, source_ranges } =
        service;
    ports.into_iter().map(move |port| {
        let endpoints = slices.iter().flat_map(|slice| slice.endpoints(&port.name));
        let endpoints = endpoints.map(|(endpoint, pod_address, target_port)| Endpoint {
            address: pod_address,
            port: target_port,
            node: endpoint.node_name.clone(),
            state: endpoint.conditions.into(),
        });
        ServicePort {
            // A Service's only port may be unnamed. Use its number then, which cannot collide with a port name.
            name: if port.name.is_empty() { format!("{key}/{}", port.port) } else { format!("{key}/{}", port.name) },
            address,
            port: port.port,
            node_port: port.node_port,
            has_local_traffic_policy,
            load_balancer_ips: load_balancer_ips.clone(),
            source_ranges: source_ranges.clone(),
            affinity_timeout,
            endpoints: endpoints.collect(),
        }
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// The `conditions` of an endpoint as JSON, each with the state that kube-proxy derives from them.
    const CONDITION_CASES: [(&str, EndpointState); 6] = [
        (r#"{"ready": true, "serving": true, "terminating": false}"#, EndpointState::Ready),
        // A terminating, unready Pod that is selected by a Service with `publishNotReadyAddresses`.
        (r#"{"ready": true, "serving": false, "terminating": true}"#, EndpointState::Ready),
        (r#"{"ready": false, "serving": true, "terminating": true}"#, EndpointState::Terminating),
        (r#"{"ready": false, "serving": false, "terminating": true}"#, EndpointState::Unusable),
        (r#"{"ready": false, "serving": false, "terminating": false}"#, EndpointState::Unusable),
        ("{}", EndpointState::Ready),
    ];

    #[test]
    fn endpoint_conditions_default_as_in_kube_proxy() {
        for (text, expected) in CONDITION_CASES {
            let conditions: Conditions = serde_json::from_str(text).unwrap();
            assert_eq!(EndpointState::from(conditions), expected, "{text}");
        }
    }

    /// Returns an `EndpointSlice` of Service `mq/a` with port `p` at 80. Each endpoint is (address, node, conditions).
    fn endpoint_slice(endpoints: &[(&str, &str, &str)]) -> Value {
        let endpoint = |(address, node, conditions): &(&str, &str, &str)| {
            let conditions: Value = serde_json::from_str(conditions).unwrap();
            json!({"addresses": [address], "nodeName": node, "conditions": conditions})
        };
        json!({
            "metadata": {"namespace": "mq", "name": "a-x", "labels": {"kubernetes.io/service-name": "a"}},
            "addressType": "IPv4",
            "ports": [{"name": "p", "port": 80, "protocol": "TCP"}, {"name": "q", "port": 81, "protocol": "TCP"}],
            "endpoints": endpoints.iter().map(endpoint).collect::<Vec<_>>(),
        })
    }

    /// Returns the only port, `p`, of a sample Service `mq/a`, with its endpoints from `slices`.
    fn sample_service_port(slices: &[Value]) -> ServicePort {
        let ports = json!([{"name": "p", "port": 8080, "targetPort": "http", "protocol": "TCP"}]);
        let spec = json!({"type": "ClusterIP", "clusterIP": "10.96.1.1", "ports": ports});
        let service = json!({"metadata": {"namespace": "mq", "name": "a"}, "spec": spec});
        ports_of_service(&service, slices).unwrap().remove(0)
    }

    fn ports_of_service(service: &Value, slices: &[Value]) -> Result<Vec<ServicePort>> {
        super::service_ports(std::slice::from_ref(service), slices)
    }

    fn addresses(endpoints: &[&Endpoint]) -> Vec<String> {
        endpoints.iter().map(|endpoint| format!("{}:{}", endpoint.address, endpoint.port)).collect()
    }

    /// The `conditions` JSON of a ready endpoint.
    const READY: &str = r#"{"ready": true, "serving": true, "terminating": false}"#;
    /// The `conditions` JSON of an endpoint that is terminating but still serving.
    const TERMINATING: &str = r#"{"ready": false, "serving": true, "terminating": true}"#;
    /// The `conditions` JSON of a terminating endpoint that no longer serves.
    const UNUSABLE: &str = r#"{"ready": false, "serving": false, "terminating": true}"#;

    #[test]
    fn endpoints_of_all_slices_are_merged_by_port_name() {
        let slices = [endpoint_slice(&[("10.244.1.1", "n1", READY)]), endpoint_slice(&[("10.244.1.2", "n2", READY)])];
        assert_eq!(addresses(&sample_service_port(&slices).cluster_endpoints()), ["10.244.1.1:80", "10.244.1.2:80"]);
    }

    #[test]
    fn terminating_endpoints_are_used_if_none_is_ready() {
        let mixed = endpoint_slice(&[
            ("10.244.1.1", "n1", READY),
            ("10.244.1.2", "n2", TERMINATING),
            ("10.244.1.3", "n3", UNUSABLE),
        ]);
        let port = sample_service_port(&[mixed]);
        assert_eq!(addresses(&port.cluster_endpoints()), ["10.244.1.1:80"]);
        assert_eq!(addresses(&port.node_endpoints("n2")), ["10.244.1.2:80"], "nothing else is ready on that node");
        assert_eq!(addresses(&port.node_endpoints("n3")), [""; 0]);
    }

    #[test]
    fn a_slice_of_another_service_adds_no_endpoints() {
        let mut other_slice = endpoint_slice(&[("10.244.1.1", "n1", READY)]);
        other_slice["metadata"]["labels"]["kubernetes.io/service-name"] = json!("b");
        assert_eq!(addresses(&sample_service_port(&[other_slice]).cluster_endpoints()), [""; 0]);
    }

    #[test]
    fn errors_name_the_unsupported_field() {
        let cases = [
            (json!({"type": "ExternalName"}), "Service mq/a: spec.type `ExternalName`"),
            (json!({"externalIPs": ["192.168.1.5"]}), "Service mq/a: a field is not what is expected"),
            (json!({"externalIPs": ["192.168.1.5"]}), "unknown field `externalIPs`"),
            (json!({"internalTrafficPolicy": "Local"}), "spec.internalTrafficPolicy `Local`"),
            (json!({"ipFamilies": ["IPv6"]}), "spec.ipFamilies `IPv6`"),
            (json!({"clusterIP": "fd00::1"}), "spec.clusterIP is no IPv4 address"),
            (json!({"ports": [{"port": 53, "protocol": "UDP"}]}), "spec.ports[].protocol `UDP`"),
        ];
        for (change, expected) in cases {
            let mut spec = json!({"type": "ClusterIP", "clusterIP": "10.96.1.1", "ports": []});
            spec.as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
            let service = json!({"metadata": {"namespace": "mq", "name": "a"}, "spec": spec});
            let error = format!("{:#}", ports_of_service(&service, &[]).unwrap_err());
            assert!(error.contains(expected), "{change}: {error}");
        }
    }

    #[test]
    fn headless_and_dns_services_are_skipped() {
        // `None` marks a headless Service, and 10.96.0.10 is the address of the cluster DNS.
        for address in ["None", "10.96.0.10"] {
            let ports = json!([{"port": 53, "protocol": "UDP"}]);
            let spec = json!({"type": "ClusterIP", "clusterIP": address, "ports": ports});
            let service = json!({"metadata": {"namespace": "mq", "name": "a"}, "spec": spec});
            assert_eq!(ports_of_service(&service, &[]).unwrap(), []);
        }
    }
}
