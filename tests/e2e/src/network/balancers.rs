//! A simulated cloud controller that assigns an address in the node network to each `LoadBalancer` Service.
//!
//! This module only assigns addresses. The nftables rules in ruleset.rs route the traffic.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::{Network, objects};
use crate::control_plane::client::Client;

/// The last octet of the first load balancer address. The nodes and the external client have lower addresses.
const POOL_START_OCTET: u8 = 200;

/// The number of addresses that are available for load balancers.
const POOL_SIZE: u8 = 50;

/// A handle to the thread that assigns load balancer addresses. Dropping it sets the flag that stops the thread.
#[derive(Debug)]
pub struct LoadBalancerController {
    shutdown: Arc<AtomicBool>,
}

impl LoadBalancerController {
    /// Starts assigning an address to every `LoadBalancer` Service that has none.
    pub fn start(client: &Client, network: &Arc<Network>) -> Self {
        let shutdown = Arc::new(AtomicBool::default());
        let (client, network, should_stop) = (client.clone(), Arc::clone(network), Arc::clone(&shutdown));
        thread::spawn(move || {
            let mut assigned = BTreeMap::new();
            while !should_stop.load(Ordering::Relaxed) {
                // A failed assignment is retried in the next iteration.
                let _ = assign_pending_addresses(&client, &network, &mut assigned);
                thread::sleep(Duration::from_millis(500));
            }
        });
        Self { shutdown }
    }
}

impl Drop for LoadBalancerController {
    fn drop(&mut self) {
        self.shutdown.store(true, Ordering::Relaxed);
    }
}

/// Gives an address to each load balancer that has none. `assigned` maps each address in use to its Service.
fn assign_pending_addresses(
    client: &Client,
    network: &Network,
    assigned: &mut BTreeMap<Ipv4Addr, String>,
) -> Result<()> {
    let services = client.list("v1", "Service", None)?;
    let is_pending = |service: &&Value| {
        service["spec"]["type"] == "LoadBalancer" && service["status"]["loadBalancer"]["ingress"].is_null()
    };
    let pending: Vec<&Value> = services.iter().filter(is_pending).collect();
    let existing: Vec<String> = services.iter().map(objects::namespaced_name).collect();
    assigned.retain(|_, owner| existing.contains(owner));
    for service in pending {
        let requested = service["spec"]["loadBalancerIP"].as_str().and_then(|address| address.parse().ok());
        let name = service["metadata"]["name"].as_str().unwrap_or_default();
        let address: Ipv4Addr = requested
            .or_else(|| candidate_addresses(name).find(|address| !assigned.contains_key(address)))
            .context("all addresses of load balancers are taken")?;
        network.add_load_balancer_address(address)?;
        assigned.insert(address, objects::namespaced_name(service));
        let status = json!({"status": {"loadBalancer": {"ingress": [{"ip": address}]}}});
        let target = json!({"apiVersion": "v1", "kind": "Service", "metadata": service["metadata"]});
        client.patch(&target, "/status", &status)?;
    }
    Ok(())
}

/// Returns all load balancer addresses, in the order in which to try them for the Service `name`.
/// The order depends only on `name`, so that examples can hard-code a Service's address.
fn candidate_addresses(name: &str) -> impl Iterator<Item = Ipv4Addr> {
    // Start at an index that is a simple hash of the name, and wrap around.
    let start_index = name.bytes().fold(0_u32, |sum, byte| (sum * 37 + u32::from(byte)) % u32::from(POOL_SIZE));
    (POOL_START_OCTET..POOL_START_OCTET + POOL_SIZE)
        .cycle()
        .skip(start_index as usize)
        .take(POOL_SIZE.into())
        .map(|last_octet| Ipv4Addr::new(192, 168, 1, last_octet))
}
