//! Checks the per-Pod Services.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, Result};

use crate::process::wait_for;
use crate::release::Release;

/// How long to wait until a Service lists its Pod as an endpoint.
const PUBLISH_TIMEOUT: Duration = Duration::from_secs(20);

/// Checks that each `NodePort` Service named after a Pod has that Pod as its only endpoint.
///
/// Sending alone would not detect a Service that selects the whole group: clients retry after reaching the wrong
/// broker.
pub fn check_pod_services(release: &Release) -> Result<()> {
    let is_node_port =
        |object: &&serde_json::Value| object["kind"] == "Service" && object["spec"]["type"] == "NodePort";
    let names = release.objects.iter().filter(is_node_port).filter_map(|object| object["metadata"]["name"].as_str());
    for name in names.filter(|name| release.pod(name).is_ok()) {
        let mut actual = BTreeSet::new();
        let result = wait_for("Service with this one Pod", PUBLISH_TIMEOUT, || {
            let pod_address = release.pod(name)?.snapshot().address;
            actual = endpoints(release, name)?;
            let is_only_endpoint = pod_address.is_some_and(|ip| actual.len() == 1 && actual.contains(&ip.to_string()));
            Ok(is_only_endpoint.then_some(()))
        });
        result.with_context(|| format!("the Service {name} leads to {actual:?}"))?;
    }
    Ok(())
}

/// Returns the endpoint addresses of a Service.
fn endpoints(release: &Release, service: &str) -> Result<BTreeSet<String>> {
    let slices = release.testbed.client().list("discovery.k8s.io/v1", "EndpointSlice", Some(&release.namespace))?;
    let service_slices =
        slices.iter().filter(|slice| slice["metadata"]["labels"]["kubernetes.io/service-name"] == service);
    let endpoints = service_slices.flat_map(|slice| slice["endpoints"].as_array().into_iter().flatten());
    Ok(endpoints.filter_map(|endpoint| endpoint["addresses"][0].as_str()).map(str::to_owned).collect())
}
