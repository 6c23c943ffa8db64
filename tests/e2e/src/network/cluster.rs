//! Connects the nodes and Pods of the test cluster to the `ClusterRouter`, and looks them up by name.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context, Result};

use super::{ClusterRouter, Host, PodIpPool};

/// The simulated network of the test cluster: its router, its node addresses and its Pod IP allocator.
#[derive(Debug)]
pub struct Network {
    router: ClusterRouter,
    pod_ips: PodIpPool,
    nodes: BTreeMap<String, Ipv4Addr>,
    /// For each node, the network namespace that its `hostNetwork` Pods share.
    host_networks: Mutex<BTreeMap<String, Arc<Host>>>,
}

impl Network {
    /// Configures this process's network namespace as the router, and adds `nodes`. Each node is (name, address).
    pub fn new(nodes: &[(&str, &str)]) -> Result<Self> {
        let address = |(name, address): &(&str, &str)| Ok(((*name).to_owned(), address.parse()?));
        let nodes: BTreeMap<String, Ipv4Addr> = nodes.iter().map(address).collect::<Result<_>>()?;
        let router = ClusterRouter::new()?;
        nodes.values().try_for_each(|address| router.add_node_address(*address))?;
        Ok(Self { router, pod_ips: PodIpPool::new(), nodes, host_networks: Mutex::default() })
    }

    /// Creates a Pod's network namespace with a new Pod IP. `name` must not have been used before.
    pub fn add_pod(&self, name: &str) -> Result<Host> {
        self.router.attach_pod(name, self.pod_ips.allocate()?)
    }

    /// Returns the network namespace of a node's `hostNetwork` Pods.
    pub fn host_network(&self, node: &str) -> Result<Arc<Host>> {
        let mut hosts = self.host_networks.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(host) = hosts.get(node) {
            return Ok(Arc::clone(host));
        }
        let host = Arc::new(self.add_pod(&format!("on-{node}"))?);
        ClusterRouter::forward_node_to(self.node_address(node)?, host.address())?;
        hosts.insert(node.to_owned(), Arc::clone(&host));
        Ok(host)
    }

    /// Adds the address of a load balancer.
    pub fn add_load_balancer_address(&self, address: Ipv4Addr) -> Result<()> {
        self.router.add_node_address(address)
    }

    /// Returns the network namespace of the client outside the cluster.
    pub fn external_client(&self) -> &Host {
        self.router.external_client()
    }

    /// Removes a node's address from the network.
    pub fn remove_node_address(&self, node: &str) -> Result<()> {
        self.router.remove_node_address(self.node_address(node)?)
    }

    /// Restores a node's address.
    pub fn restore_node_address(&self, node: &str) -> Result<()> {
        self.router.add_node_address(self.node_address(node)?)
    }

    fn node_address(&self, name: &str) -> Result<Ipv4Addr> {
        self.nodes.get(name).copied().with_context(|| format!("no node {name}"))
    }
}
