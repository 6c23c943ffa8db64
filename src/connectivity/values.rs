//! Merges the endpoints declared in the values with those discovered in the rendered manifests.
//!
//! The manifests take precedence, because only they reflect patches and config overrides. The values add information
//! that manifests lack, such as node names and addresses.

use std::collections::BTreeMap;

use crate::cluster::Role;
use crate::cluster::reach::{Access, Endpoint, ExternalEndpoint};

/// Merges the endpoints from the values (`declared`) with those from the rendered manifests. `unpatched` and `patched`
/// describe the manifests before and after the user's patches.
pub(super) fn merge(declared: Access, unpatched: &Access, patched: Access) -> Access {
    let mut external = declared.external;
    let is_changed_by_patches = *unpatched.external.exposure != *patched.external.exposure
        || *unpatched.external.advertise != *patched.external.advertise
        || *unpatched.external.domain != *patched.external.domain;
    if is_changed_by_patches {
        external.exposure.value = *patched.external.exposure;
        external.advertise.value = *patched.external.advertise;
        external.domain.value.clone_from(&patched.external.domain);
    }
    let mut endpoints = merge_endpoints(declared.endpoints, &unpatched.endpoints, &patched.endpoints);
    let mut services = merge_endpoints(declared.services, &unpatched.services, &patched.services);
    // Add the load balancers that have no address in the values, but only if every broker has an external address. A
    // broker must advertise that address.
    if endpoints.iter().all(|endpoint| endpoint.role != Role::Broker || endpoint.outside.is_some()) {
        add_load_balancers(endpoints.iter_mut(), &patched.endpoints);
    }
    add_load_balancers(services.iter_mut().filter(|endpoint| endpoint.is_grpc()), &patched.services);
    Access {
        source: declared.source,
        release: declared.release,
        cluster_name: patched.cluster_name,
        cluster_domain: declared.cluster_domain,
        dns_strategy: declared.dns_strategy,
        nodes: declared.nodes,
        external,
        endpoints,
        services,
        has_chosen_ports: patched.has_chosen_ports,
        has_toolbox: declared.has_toolbox,
        has_accounts: patched.has_accounts,
        tls: patched.tls,
    }
}

/// Returns a key that identifies the same endpoint in the values and in the manifests. A proxy Pod has two endpoints,
/// so the key includes the protocol.
fn endpoint_key(endpoint: &Endpoint) -> String {
    format!("{} {} {}", endpoint.role.label(), endpoint.pod, endpoint.is_grpc())
}

fn index_endpoints(endpoints: &[Endpoint]) -> BTreeMap<String, &Endpoint> {
    let mut map = BTreeMap::new();
    map.extend(endpoints.iter().map(|endpoint| (endpoint_key(endpoint), endpoint)));
    map
}

/// Returns the external address of one endpoint: as the values declare it, except for what the patches change.
fn merge_external_endpoint(declared: &Endpoint, unpatched: &Endpoint, patched: &Endpoint) -> Option<ExternalEndpoint> {
    if unpatched.outside == patched.outside {
        return declared.outside.clone();
    }
    let mut merged = patched.outside.clone()?;
    let is_address_unpatched = unpatched.outside.as_ref().is_some_and(|outside| outside.address == merged.address);
    if is_address_unpatched && let Some(from_values) = &declared.outside {
        // The patches changed only other fields, so keep the node (`at`) and the address from the values.
        merged.at.clone_from(&from_values.at);
        merged.address.clone_from(&from_values.address);
    }
    Some(merged)
}

/// Returns the endpoints after the patches. An external address from the values is kept unless a patch changes it.
fn merge_endpoints(declared: Vec<Endpoint>, unpatched: &[Endpoint], patched: &[Endpoint]) -> Vec<Endpoint> {
    if unpatched == patched {
        return declared;
    }
    let (declared_by_key, unpatched_by_key) = (index_endpoints(&declared), index_endpoints(unpatched));
    let merged = patched.iter().map(|endpoint| {
        let key = endpoint_key(endpoint);
        match (declared_by_key.get(&key), unpatched_by_key.get(&key)) {
            (Some(declared), Some(unpatched)) => {
                Endpoint { outside: merge_external_endpoint(declared, unpatched, endpoint), ..endpoint.clone() }
            }
            _ => endpoint.clone(),
        }
    });
    // Discovery does not recognise a console or exporter with a custom image.
    let unrecognised = declared.iter().filter(|endpoint| !unpatched_by_key.contains_key(&endpoint_key(endpoint)));
    merged.chain(unrecognised.cloned()).collect()
}

/// If an endpoint has no external address, copies the address from the matching endpoint in `discovered`.
fn add_load_balancers<'e>(endpoints: impl Iterator<Item = &'e mut Endpoint>, discovered: &[Endpoint]) {
    let discovered = index_endpoints(discovered);
    for endpoint in endpoints.filter(|endpoint| endpoint.outside.is_none()) {
        endpoint.outside = discovered.get(&endpoint_key(endpoint)).and_then(|endpoint| endpoint.outside.clone());
    }
}
