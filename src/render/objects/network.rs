//! Services and ConfigMaps that several components need.

use std::net::Ipv4Addr;

use minijinja::{Value, context};

use super::metadata::{Metadata, StringMap, pod_selector, selector, string_map_subtree};
use super::{Object, object};
use crate::cluster::{Cluster, naming};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::k8s::digest;
use crate::render::Component;
use crate::render::subtree::{mapping, port_or_null, sequence, subtree, text_or_null};
use crate::values::IpFamilyPolicy;
use crate::values::{ServiceType, TrafficPolicy};
use crate::yaml;

/// A named port, as (name, number).
pub(super) type Port = (String, u32);

/// A file of a ConfigMap.
#[derive(Clone, Debug)]
pub(super) struct ConfigMapFile {
    pub(super) name: String,
    pub(super) text: String,
}

/// Returns the headless Service that gives the Pods of a StatefulSet their DNS names.
pub(super) fn headless_service(cluster: &Cluster, component: Component, name: String, ports: Vec<Port>) -> Object {
    let ports: Vec<Value> = ports.into_iter().map(|(name, port)| context! { name, port }).collect();
    let extra_context = context! { selector => string_map_subtree(selector(cluster, component)), ports };
    service(
        cluster,
        "headless-service.yaml.j2",
        Metadata::new(cluster, component, name),
        ServiceType::ClusterIp,
        extra_context,
    )
}

/// A port of a Service, and its node port if it has one.
#[derive(Clone, Debug)]
pub(super) struct ServicePort {
    pub(super) name: &'static str,
    pub(super) port: u32,
    pub(super) node_port: Option<u32>,
}

/// Returns a Service that exposes one Pod to external clients. It has the same name as the Pod.
pub(super) fn pod_service(
    cluster: &Cluster,
    component: Component,
    pod: &str,
    service_type: ServiceType,
    ports: Vec<ServicePort>,
) -> Object {
    let selector = pod_selector(cluster, component, pod);
    let port = |ServicePort { name, port, node_port }: ServicePort| {
        // The template writes `on_nodes` as `nodePort`.
        context! { name, port, on_nodes => subtree(port_or_null(node_port)) }
    };
    let ports: Vec<Value> = ports.into_iter().map(port).collect();
    let extra_context = context! { selector => string_map_subtree(selector), ports };
    service(
        cluster,
        "pod-service.yaml.j2",
        Metadata::new(cluster, component, pod.to_owned()),
        service_type,
        extra_context,
    )
}

/// The annotations from which ExternalDNS reads a load balancer's host name. ExternalDNS 0.22 and later read only the
/// first annotation; earlier versions read only the second.
const HOSTNAME_ANNOTATIONS: [&str; 2] =
    ["external-dns.kubernetes.io/hostname", "external-dns.alpha.kubernetes.io/hostname"];

/// Returns a Service of the given type, with the load balancer settings if they apply.
pub(super) fn service(
    cluster: &Cluster,
    template: &'static str,
    mut meta: Metadata,
    service_type: ServiceType,
    extra_context: Value,
) -> Object {
    let balancer = match service_type {
        ServiceType::ClusterIp | ServiceType::NodePort => yaml::Value::Null,
        ServiceType::LoadBalancer => load_balancer_spec(cluster, &mut meta),
    };
    let service = context! { type => service_type.as_str(), balancer => subtree(balancer) };
    let ip_family_policy = subtree(cluster.ip_family_policy.map_or("", IpFamilyPolicy::as_str));
    object(template, meta, context! { service, ip_family_policy, ..extra_context })
}

/// Returns the load balancer fields of a Service's `spec`, and adds the load balancer annotations to `meta`.
fn load_balancer_spec(cluster: &Cluster, meta: &mut Metadata) -> yaml::Value {
    let settings = &cluster.external.load_balancer;
    let domain = &cluster.external.domain.value;
    let annotations = cluster.load_balancer_annotations(&meta.name);
    // If the user sets one of the two annotations, its value is used for both.
    let explicit_host = HOSTNAME_ANNOTATIONS.iter().find_map(|name| annotations.get(*name)).cloned();
    let derived_host = || (!domain.is_empty()).then(|| naming::external_name(&meta.name, domain));
    if let Some(host) = explicit_host.or_else(derived_host) {
        meta.annotations.extend(HOSTNAME_ANNOTATIONS.map(|name| (name.to_owned(), host.clone())));
    }
    meta.annotations.extend(annotations);
    let address = settings.addresses.get(&meta.name).filter(|address| address.parse::<Ipv4Addr>().is_ok());
    // `Cluster` is the default of Kubernetes, and is omitted.
    let policy = if settings.traffic_policy == TrafficPolicy::Cluster { "" } else { settings.traffic_policy.as_str() };
    let ranges = sequence(settings.source_ranges.iter().map(|range| range.as_str().into()));
    mapping([
        ("loadBalancerClass", text_or_null(&settings.class)),
        ("loadBalancerIP", text_or_null(address.map_or("", String::as_str))),
        ("loadBalancerSourceRanges", if settings.source_ranges.is_empty() { yaml::Value::Null } else { ranges }),
        ("externalTrafficPolicy", text_or_null(policy)),
    ])
}

/// The maximum data size of a ConfigMap (`MaxSecretSize` in `k8s.io/kubernetes/pkg/apis/core`).
const MAX_CONFIG_MAP_BYTES: usize = 1 << 20;

/// Returns a ConfigMap with these files.
///
/// # Diagnostics
/// RMQ023 if the files exceed the size limit of a ConfigMap.
pub(super) fn config_map(meta: Metadata, files: Vec<ConfigMapFile>) -> Result<Object, Diagnostics> {
    let size: usize = files.iter().map(|file| file.name.len() + file.text.len()).sum();
    if size > MAX_CONFIG_MAP_BYTES {
        let message = msg!("ConfigMap `{}` is too large: {} bytes", meta.name, size);
        return Err(Diagnostic::error(code::CONFIG_TOO_LARGE, message)
            .note(msg!(
                "the Kubernetes limit is {} bytes, and each replica has its own config file",
                MAX_CONFIG_MAP_BYTES
            ))
            .help("remove or shorten broker.conf settings")
            .into());
    }
    let files: Vec<Value> = files.into_iter().map(|ConfigMapFile { name, text }| context! { name, text }).collect();
    Ok(object("config.yaml.j2", meta, context! { files }))
}

/// Returns the checksum annotation that restarts Pods when their config files change.
pub(super) fn checksum_annotation(files: &[ConfigMapFile]) -> StringMap {
    let texts: Vec<String> = files.iter().flat_map(|file| [file.name.clone(), without_comments(file)]).collect();
    StringMap::from([("rmq.dev/config-checksum".to_owned(), digest::hex(texts.join("\0").as_bytes()))])
}

/// Removes the lines that hold only a comment, so that rewording one restarts no Pod.
fn without_comments(file: &ConfigMapFile) -> String {
    let (start, end) = match file.name.rsplit('.').next() {
        Some("xml" | "html") => ("<!--", "-->"),
        _ => ("#", ""),
    };
    file.text
        .split_inclusive('\n')
        .filter(|line| !(line.trim().starts_with(start) && line.trim().ends_with(end)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn checksum(name: &str, text: &str) -> StringMap {
        checksum_annotation(&[ConfigMapFile { name: name.to_owned(), text: text.to_owned() }])
    }

    #[test]
    fn the_checksum_ignores_only_comments() {
        assert_eq!(checksum("a.xml", "<a>\n  <!-- old -->\n</a>\n"), checksum("a.xml", "<a>\n</a>\n"));
        assert_eq!(checksum("a.conf", "# old\na=1\n"), checksum("a.conf", "# new\na=1\n"));
        assert_ne!(checksum("a.conf", "a=1 # 2\n"), checksum("a.conf", "a=1 # 3\n"));
        assert_ne!(checksum("a.html", "#a {}\n"), checksum("a.html", "#b {}\n"));
    }
}
