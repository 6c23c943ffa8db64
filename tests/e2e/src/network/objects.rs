//! The fields of Services, `EndpointSlices` and Nodes that kube-proxy reads.
//!
//! **Invariant:** an unsupported field that would affect routing is an error.

use std::net::Ipv4Addr;

use anyhow::{Context, Result, bail, ensure};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::Value;

/// Kubernetes' default session affinity timeout: three hours.
const DEFAULT_AFFINITY_SECONDS: u32 = 10_800;

/// Returns the `namespace/name` of a Kubernetes object.
pub fn namespaced_name(object: &Value) -> String {
    let text = |pointer: &str| object.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    format!("{}/{}", text("/metadata/namespace"), text("/metadata/name"))
}

/// A Service that has a cluster IP.
#[derive(Debug)]
pub struct Service {
    /// The Service's `namespace/name`.
    pub key: String,
    pub address: Ipv4Addr,
    /// `externalTrafficPolicy: Local`: node port connections use only endpoints on the receiving node.
    pub has_local_traffic_policy: bool,
    /// The session affinity timeout in seconds.
    pub affinity_timeout: Option<u32>,
    pub ports: Vec<PortSpec>,
    /// The ingress addresses of the load balancer.
    pub load_balancer_ips: Vec<Ipv4Addr>,
    /// `loadBalancerSourceRanges`. If empty, all sources are allowed.
    pub source_ranges: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct PortSpec {
    #[serde(default)]
    pub name: String,
    pub port: u16,
    pub node_port: Option<u16>,
    protocol: String,
    #[serde(rename = "targetPort")]
    _target_port: Option<IgnoredAny>,
    #[serde(rename = "appProtocol")]
    _app_protocol: Option<IgnoredAny>,
}

/// The `spec` of a Service. Fields whose names start with `_` are accepted and ignored.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct ServiceSpec {
    r#type: String,
    #[serde(rename = "clusterIP", default)]
    cluster_ip: String,
    #[serde(rename = "clusterIPs")]
    _cluster_ips: Option<IgnoredAny>,
    #[serde(default)]
    ports: Vec<PortSpec>,
    session_affinity: Option<String>,
    session_affinity_config: Option<Value>,
    external_traffic_policy: Option<String>,
    internal_traffic_policy: Option<String>,
    ip_families: Option<Vec<String>>,
    #[serde(rename = "ipFamilyPolicy")]
    _ip_family_policy: Option<IgnoredAny>,
    #[serde(default)]
    load_balancer_source_ranges: Vec<String>,
    #[serde(rename = "selector")]
    _selector: Option<IgnoredAny>,
    /// Ignored here: only the simulated load balancer controller reads this field.
    #[serde(rename = "loadBalancerIP")]
    _load_balancer_ip: Option<IgnoredAny>,
    #[serde(rename = "allocateLoadBalancerNodePorts")]
    _allocate_load_balancer_node_ports: Option<IgnoredAny>,
    /// The `EndpointSlice` controller already reflects this field in the endpoint conditions.
    #[serde(rename = "publishNotReadyAddresses")]
    _publish_not_ready_addresses: Option<IgnoredAny>,
}

impl Service {
    /// Parses a Service. Returns `None` for a headless Service and for the DNS Service, which need no nftables rules.
    pub fn parse(object: &Value) -> Result<Option<Self>> {
        let key = namespaced_name(object);
        let ingresses = object["status"]["loadBalancer"]["ingress"].as_array().into_iter().flatten();
        let load_balancer_ips = ingresses.filter_map(|ingress| ingress["ip"].as_str()?.parse().ok()).collect();
        deserialize_object::<ServiceSpec>(&object["spec"])
            .and_then(|spec| Self::from_spec(&key, spec, load_balancer_ips))
            .with_context(|| format!("the network of e2e: Service {key}"))
    }

    /// Validates a Service's `spec`. `key` is its `namespace/name`. Returns `None` for a headless or the DNS Service.
    fn from_spec(key: &str, spec: ServiceSpec, load_balancer_ips: Vec<Ipv4Addr>) -> Result<Option<Self>> {
        ensure_supported("spec.type", Some(&spec.r#type), &["ClusterIP", "NodePort", "LoadBalancer"])?;
        ensure_supported("spec.internalTrafficPolicy", spec.internal_traffic_policy.as_ref(), &["Cluster"])?;
        ensure_supported("spec.externalTrafficPolicy", spec.external_traffic_policy.as_ref(), &["Cluster", "Local"])?;
        ensure_supported("spec.sessionAffinity", spec.session_affinity.as_ref(), &["None", "ClientIP"])?;
        if spec.cluster_ip == "None" {
            return Ok(None);
        }
        for family in spec.ip_families.iter().flatten() {
            ensure_supported("spec.ipFamilies", Some(family), &["IPv4"])?;
        }
        let address = spec.cluster_ip.parse().context("spec.clusterIP is no IPv4 address")?;
        if address == super::CLUSTER_DNS_IP {
            return Ok(None);
        }
        for port in &spec.ports {
            ensure_supported("spec.ports[].protocol", Some(&port.protocol), &["TCP"])?;
        }
        let affinity_config = spec.session_affinity_config.unwrap_or_default();
        let timeout = match affinity_config["clientIP"]["timeoutSeconds"].as_u64() {
            Some(seconds) => u32::try_from(seconds)?,
            None => DEFAULT_AFFINITY_SECONDS,
        };
        Ok(Some(Self {
            key: key.to_owned(),
            address,
            has_local_traffic_policy: spec.external_traffic_policy.as_deref() == Some("Local"),
            affinity_timeout: (spec.session_affinity.as_deref() == Some("ClientIP")).then_some(timeout),
            ports: spec.ports,
            load_balancer_ips,
            source_ranges: spec.load_balancer_source_ranges,
        }))
    }
}

/// An `EndpointSlice`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct EndpointSlice {
    address_type: String,
    endpoints: Option<Vec<Endpoint>>,
    ports: Option<Vec<SlicePort>>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Endpoint {
    addresses: Vec<Ipv4Addr>,
    #[serde(default)]
    pub conditions: Conditions,
    pub node_name: Option<String>,
    #[serde(rename = "hostname")]
    _hostname: Option<IgnoredAny>,
    #[serde(rename = "targetRef")]
    _target_ref: Option<IgnoredAny>,
    #[serde(rename = "zone")]
    _zone: Option<IgnoredAny>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Conditions {
    pub ready: Option<bool>,
    pub serving: Option<bool>,
    pub terminating: Option<bool>,
}

/// An entry of `ports` in an `EndpointSlice`. `port` is the target port on the Pods.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct SlicePort {
    name: Option<String>,
    port: u16,
    protocol: String,
    #[serde(rename = "appProtocol")]
    _app_protocol: Option<IgnoredAny>,
}

impl EndpointSlice {
    /// Returns the `namespace/name` of the Service to which a slice belongs.
    pub fn owning_service(object: &Value) -> Option<String> {
        let name = object.pointer("/metadata/labels/kubernetes.io~1service-name")?.as_str()?;
        let namespace = object.pointer("/metadata/namespace")?.as_str()?;
        Some(format!("{namespace}/{name}"))
    }

    /// Parses an `EndpointSlice`.
    pub fn parse(object: &Value) -> Result<Self> {
        let parse_and_validate = || {
            let slice: Self = deserialize_object(object)?;
            ensure_supported("addressType", Some(&slice.address_type), &["IPv4"])?;
            for port in slice.ports.iter().flatten() {
                ensure_supported("ports[].protocol", Some(&port.protocol), &["TCP"])?;
            }
            for endpoint in slice.endpoints.iter().flatten() {
                ensure!(endpoint.addresses.len() == 1, "endpoints[].addresses has not exactly one address");
            }
            Ok(slice)
        };
        parse_and_validate().with_context(|| format!("the network of e2e: EndpointSlice {}", namespaced_name(object)))
    }

    /// Returns (endpoint, its first address, target port) for each endpoint of the Service port `port_name`.
    pub fn endpoints(&self, port_name: &str) -> impl Iterator<Item = (&Endpoint, Ipv4Addr, u16)> {
        let ports = self.ports.iter().flatten().filter(move |port| port.name.as_deref().unwrap_or("") == port_name);
        ports.flat_map(|port| {
            let endpoints = self.endpoints.iter().flatten();
            endpoints.filter_map(|endpoint| Some((endpoint, *endpoint.addresses.first()?, port.port)))
        })
    }
}

/// A Node that has reported its address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    pub name: String,
    pub address: Ipv4Addr,
}

impl Node {
    /// Parses a Node. Returns `None` if it has no `InternalIP`.
    pub fn parse(object: &Value) -> Result<Option<Self>> {
        let name = object["metadata"]["name"].as_str().context("a Node without a name")?.to_owned();
        let addresses = object["status"]["addresses"].as_array().into_iter().flatten();
        let mut internal_ips = addresses.filter(|entry| entry["type"] == "InternalIP");
        let Some(address) = internal_ips.find_map(|entry| entry["address"].as_str()) else { return Ok(None) };
        let address = address.parse().with_context(|| format!("Node {name}: {address} is no IPv4 address"))?;
        Ok(Some(Self { name, address }))
    }
}

fn deserialize_object<T: DeserializeOwned>(object: &Value) -> Result<T> {
    T::deserialize(object).context("a field is not what is expected, or not supported here")
}

/// Fails if `value` is set and is not in `supported`. `field` names the field in the error.
fn ensure_supported(field: &str, value: Option<&String>, supported: &[&str]) -> Result<()> {
    match value {
        Some(value) if !supported.contains(&value.as_str()) => {
            bail!("{field} `{value}` is not supported; what is: {}", supported.join(", "))
        }
        _ => Ok(()),
    }
}
