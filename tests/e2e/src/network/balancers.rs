//! A simulated cloud controller that assigns an address in the node network to each `LoadBalancer` Service.
//!
//! This module only assigns addresses. The Service rules route the traffic.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::{Network, objects};
use crate::plane::client::Client;

/// The last octet of the first address. The nodes and the external client have lower ones.
const FIRST: u8 = 200;

/// The size of the address pool.
const COUNT: u8 = 50;

/// The thread that assigns addresses. Dropping this stops it.
#[derive(Debug)]
pub struct Balancers(Arc<AtomicBool>);

impl Balancers {
    /// Starts assigning an address to every `LoadBalancer` Service that has none.
    pub fn start(client: &Client, network: &Arc<Network>) -> Self {
        let ended = Arc::new(AtomicBool::default());
        let (client, network, flag) = (client.clone(), Arc::clone(network), Arc::clone(&ended));
        thread::spawn(move || {
            let mut given = BTreeMap::new();
            while !flag.load(Ordering::Relaxed) {
                // A failed assignment is retried in the next iteration.
                let _ = give_all(&client, &network, &mut given);
                thread::sleep(Duration::from_millis(500));
            }
        });
        Self(ended)
    }
}

impl Drop for Balancers {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

fn give_all(client: &Client, network: &Network, given: &mut BTreeMap<Ipv4Addr, String>) -> Result<()> {
    let services = client.list("v1", "Service", None)?;
    let is_waiting = |service: &&Value| {
        service["spec"]["type"] == "LoadBalancer" && service["status"]["loadBalancer"]["ingress"].is_null()
    };
    let waiting: Vec<&Value> = services.iter().filter(is_waiting).collect();
    let left: Vec<String> = services.iter().map(objects::key).collect();
    given.retain(|_, owner| left.contains(owner));
    for service in waiting {
        let wanted = service["spec"]["loadBalancerIP"].as_str().and_then(|address| address.parse().ok());
        let name = service["metadata"]["name"].as_str().unwrap_or_default();
        let address: Ipv4Addr = wanted
            .or_else(|| addresses(name).find(|address| !given.contains_key(address)))
            .context("all addresses of load balancers are taken")?;
        network.add_balancer(address)?;
        given.insert(address, objects::key(service));
        let status = json!({"status": {"loadBalancer": {"ingress": [{"ip": address}]}}});
        let target = json!({"apiVersion": "v1", "kind": "Service", "metadata": service["metadata"]});
        client.patch(&target, "/status", &status)?;
    }
    Ok(())
}

/// Returns the pool in an order that depends only on the Service name, so that examples can hard-code addresses.
fn addresses(name: &str) -> impl Iterator<Item = Ipv4Addr> {
    let start = name.bytes().fold(0_u32, |sum, byte| (sum * 37 + u32::from(byte)) % u32::from(COUNT));
    (FIRST..FIRST + COUNT).cycle().skip(start as usize).take(COUNT.into()).map(|last| Ipv4Addr::new(192, 168, 1, last))
}
