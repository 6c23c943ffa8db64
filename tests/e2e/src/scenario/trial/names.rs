//! Checks that each host name in the brokers' config resolves to its Pod, even before the Pod is ready.
//!
//! Brokers need each other's names to elect a master. CoreDNS caches positive and negative responses for seconds, so
//! the time of publication is checked in the EndpointSlices instead.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use super::Trial;
use crate::kubelet::pods::Entry;
use crate::network::dns;
use crate::process::wait_for;

/// CoreDNS caches responses for 5 s.
const RESOLVED: Duration = Duration::from_secs(20);

const PUBLISHED: Duration = Duration::from_secs(20);

/// The key that lists the Raft peers, as `id-host:port;id-host:port`.
const PEERS: &str = "dLegerPeers";

/// The broker config keys that contain Pod host names.
const KEYS: [&str; 4] = [PEERS, "namesrvAddr", "controllerAddr", "brokerIP2"];

/// Every host name in the brokers' config files resolves.
pub(super) fn all_resolve(trial: &mut Trial) -> Result<()> {
    for pod in trial.brokers() {
        published_before_ready(trial, &pod)?;
    }
    for (name, pod) in names(trial)? {
        resolves(trial, &name, &pod)?;
    }
    Ok(())
}

/// The stopped Pod's host names resolve to its replacement.
pub(super) fn successor_resolves(trial: &mut Trial) -> Result<()> {
    let stopped = trial.stopped.as_ref().context("no Pod was stopped")?;
    let pod = super::super::faults::successor(trial.release, stopped)?;
    published_before_ready(trial, &pod)?;
    for (name, _) in names(trial)?.iter().filter(|(_, stands_for)| stands_for.uid == pod.uid) {
        resolves(trial, name, &pod)?;
    }
    Ok(())
}

/// Waits until a Pod is published in an EndpointSlice. Fails if that happens only after the Pod is ready.
///
/// If the Pod is already ready at the first check, the order is unknown and is not checked.
fn published_before_ready(trial: &Trial, pod: &Entry) -> Result<()> {
    let was_ready = pod.view().is_ready;
    wait_for(&format!("published name of {}", pod.name), PUBLISHED, || {
        let is_published = is_published(trial, pod)?;
        // Read readiness second: without `publishNotReadyAddresses`, a Pod becomes ready before it is published.
        let in_time = was_ready || !pod.view().is_ready;
        ensure!(in_time, "{} is ready, and nobody could resolve its name before", pod.name);
        Ok(is_published.then_some(()))
    })
}

fn is_published(trial: &Trial, pod: &Entry) -> Result<bool> {
    let address = pod.view().address.with_context(|| format!("{} has no address", pod.name))?.to_string();
    for slice in trial.live("discovery.k8s.io/v1", "EndpointSlice")? {
        let service = slice["metadata"]["labels"]["kubernetes.io/service-name"].as_str().unwrap_or_default();
        let endpoints = slice["endpoints"].as_array().into_iter().flatten();
        let mut ready = endpoints.filter(|endpoint| endpoint["conditions"]["ready"] == true);
        if service.ends_with("-headless") && ready.any(|endpoint| endpoint["addresses"][0] == address) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn resolves(trial: &Trial, name: &str, pod: &Entry) -> Result<()> {
    let mut last = String::new();
    let service = service_address(trial, pod)?;
    let found = wait_for("such answer", RESOLVED, || {
        let address = pod.view().address.as_ref().map(Ipv4Addr::to_string);
        // On a busy machine, a single query may time out.
        let answer = dns::ask(&full(trial, name), "A");
        last = format!("{answer:?}");
        let is_it = |found: &[String]| found.len() == 1 && (found.first() == address.as_ref() || found == service);
        Ok(answer.is_ok_and(|found| is_it(&found)).then_some(()))
    });
    found.with_context(|| format!("{name} must resolve to {}; the last answer is {last}", pod.name))
}

/// Returns the cluster IP of the Service named after a Pod. The list is empty if there is no such Service.
fn service_address(trial: &Trial, pod: &Entry) -> Result<Vec<String>> {
    let services = trial.live("v1", "Service")?;
    let own = services.iter().filter(|service| service["metadata"]["name"] == pod.name);
    Ok(own.filter_map(|service| service["spec"]["clusterIP"].as_str()).map(str::to_owned).collect())
}

/// Qualifies a short name as a Pod's DNS search list does.
fn full(trial: &Trial, name: &str) -> String {
    if name.ends_with(dns::DOMAIN) {
        return name.to_owned();
    }
    format!("{name}.{}.svc.{}", trial.release.namespace, dns::DOMAIN)
}

/// Returns the host names in all brokers' config files, with the Pods to which they must resolve.
fn names(trial: &Trial) -> Result<BTreeMap<String, Arc<Entry>>> {
    let mut names = BTreeMap::new();
    for pod in trial.brokers() {
        for key in KEYS {
            let list = trial.setting(&pod.name, key).unwrap_or_default();
            for address in list.split(';').filter(|address| !address.is_empty()) {
                let address =
                    if key == PEERS { address.split_once('-').map_or(address, |(_, rest)| rest) } else { address };
                let name = address.split(':').next().unwrap_or_default();
                let stands_for = name.split('.').next().unwrap_or_default();
                names.insert(name.to_owned(), trial.release.pod(stands_for)?);
            }
        }
    }
    Ok(names)
}
