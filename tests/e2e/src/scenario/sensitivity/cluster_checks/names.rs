//! Checks that each host name in the brokers' config resolves to its Pod, even before the Pod is ready.
//!
//! Brokers need each other's names to elect a master. CoreDNS caches positive and negative responses for seconds, so
//! this module uses `EndpointSlices`, not DNS, to check when a name is published.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use super::CheckContext;
use crate::kubelet::pods::PodHandle;
use crate::network::dns;
use crate::process::wait_for;

/// The time for a host name to resolve. CoreDNS caches responses for 5 s.
const RESOLVE_TIMEOUT: Duration = Duration::from_secs(20);

/// The time for a Pod to appear in an `EndpointSlice`.
const PUBLISH_TIMEOUT: Duration = Duration::from_secs(20);

/// The key that lists the Raft peers, as `id-host:port;id-host:port`.
const RAFT_PEERS_KEY: &str = "dLegerPeers";

/// The broker config keys that contain Pod host names.
const HOST_NAME_KEYS: [&str; 4] = [RAFT_PEERS_KEY, "namesrvAddr", "controllerAddr", "brokerIP2"];

/// Checks that every host name in the brokers' config files resolves to its Pod.
pub(super) fn check_all_names_resolve(context: &mut CheckContext) -> Result<()> {
    for pod in context.brokers() {
        check_published_before_ready(context, &pod)?;
    }
    for (name, pod) in configured_host_names(context)? {
        await_name_resolves(context, &name, &pod)?;
    }
    Ok(())
}

/// Checks that the host names of the deleted broker Pod resolve to its replacement Pod.
pub(super) fn check_replacement_pod_resolves(context: &mut CheckContext) -> Result<()> {
    let deleted_broker = context.deleted_broker.as_ref().context("no Pod was stopped")?;
    let pod = crate::scenario::faults::await_replacement(context.release, deleted_broker)?;
    check_published_before_ready(context, &pod)?;
    for (name, _) in configured_host_names(context)?.iter().filter(|(_, target)| target.uid == pod.uid) {
        await_name_resolves(context, name, &pod)?;
    }
    Ok(())
}

/// Waits until a Pod is published in an `EndpointSlice`. Fails if that happens only after the Pod is ready.
///
/// If the Pod is already ready at the first check, the order is unknown and is not checked.
fn check_published_before_ready(context: &CheckContext, pod: &PodHandle) -> Result<()> {
    let was_ready = pod.snapshot().is_ready;
    wait_for(&format!("published name of {}", pod.name), PUBLISH_TIMEOUT, || {
        let is_published = is_in_endpoint_slice(context, pod)?;
        // Read readiness after the endpoints: without `publishNotReadyAddresses`, a Pod is ready before it is listed.
        let has_become_ready = !was_ready && pod.snapshot().is_ready;
        ensure!(!has_become_ready, "{} became ready before its name resolved", pod.name);
        Ok(is_published.then_some(()))
    })
}

/// Returns true if an `EndpointSlice` of a headless Service lists the Pod as ready, so that its DNS name is published.
fn is_in_endpoint_slice(context: &CheckContext, pod: &PodHandle) -> Result<bool> {
    let address = pod.snapshot().address.with_context(|| format!("{} has no address", pod.name))?.to_string();
    for slice in context.list_live_objects("discovery.k8s.io/v1", "EndpointSlice")? {
        let service = slice["metadata"]["labels"]["kubernetes.io/service-name"].as_str().unwrap_or_default();
        let endpoints = slice["endpoints"].as_array().into_iter().flatten();
        let mut ready = endpoints.filter(|endpoint| endpoint["conditions"]["ready"] == true);
        if service.ends_with("-headless") && ready.any(|endpoint| endpoint["addresses"][0] == address) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Waits until `name` resolves to one address: the Pod's IP, or the cluster IP of the Service named after the Pod.
fn await_name_resolves(context: &CheckContext, name: &str, pod: &PodHandle) -> Result<()> {
    let mut last_response = String::new();
    let service_ips = pod_service_ips(context, pod)?;
    let resolved = wait_for("such answer", RESOLVE_TIMEOUT, || {
        let pod_ip = pod.snapshot().address.as_ref().map(Ipv4Addr::to_string);
        let response = dns::query(&to_fqdn(context, name), "A");
        last_response = format!("{response:?}");
        // On a busy machine, a single query may time out.
        let Ok(records) = response else { return Ok(None) };
        let is_pod_or_service_ip = records.first() == pod_ip.as_ref() || records == service_ips;
        Ok((records.len() == 1 && is_pod_or_service_ip).then_some(()))
    });
    resolved.with_context(|| format!("{name} must resolve to {}; the last answer is {last_response}", pod.name))
}

/// Returns the cluster IP of the Service named after a Pod. The list is empty if there is no such Service.
fn pod_service_ips(context: &CheckContext, pod: &PodHandle) -> Result<Vec<String>> {
    let services = context.list_live_objects("v1", "Service")?;
    let matching = services.iter().filter(|service| service["metadata"]["name"] == pod.name);
    Ok(matching.filter_map(|service| service["spec"]["clusterIP"].as_str()).map(str::to_owned).collect())
}

/// Qualifies a short name as a Pod's DNS search list does.
fn to_fqdn(context: &CheckContext, name: &str) -> String {
    if name.ends_with(dns::CLUSTER_DOMAIN) {
        return name.to_owned();
    }
    format!("{name}.{}.svc.{}", context.release.namespace, dns::CLUSTER_DOMAIN)
}

/// Returns the host names in all brokers' config files, with the Pods to which they must resolve.
fn configured_host_names(context: &CheckContext) -> Result<BTreeMap<String, Arc<PodHandle>>> {
    let mut names = BTreeMap::new();
    for pod in context.brokers() {
        for key in HOST_NAME_KEYS {
            let list = context.broker_setting(&pod.name, key).unwrap_or_default();
            for entry in list.split(';').filter(|entry| !entry.is_empty()) {
                // A Raft peer has the form `id-host:port`. Any other entry is `host` or `host:port`.
                let address = match entry.split_once('-') {
                    Some((_id, peer_address)) if key == RAFT_PEERS_KEY => peer_address,
                    _ => entry,
                };
                let host = address.split(':').next().unwrap_or_default();
                let pod_name = host.split('.').next().unwrap_or_default();
                names.insert(host.to_owned(), context.release.pod(pod_name)?);
            }
        }
    }
    Ok(names)
}
