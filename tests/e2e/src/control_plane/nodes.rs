//! The Node objects and heartbeats of simulated nodes.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::client::Client;

/// A simulated node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The node name, which is also its `kubernetes.io/hostname` label.
    pub name: String,
    /// The node's `InternalIP`.
    pub address: String,
}

/// The thread that sends the heartbeats of all nodes. Dropping this stops it.
#[derive(Debug)]
pub struct Heartbeats {
    shutdown: Arc<AtomicBool>,
}

impl From<(&str, &str)> for Node {
    fn from((name, address): (&str, &str)) -> Self {
        Self { name: name.to_owned(), address: address.to_owned() }
    }
}

impl Node {
    /// Creates the Node object and reports it as ready.
    pub fn create(&self, client: &Client) -> Result<()> {
        let labels = json!({
            "kubernetes.io/hostname": self.name,
            "kubernetes.io/os": "linux",
            "kubernetes.io/arch": "amd64",
        });
        let metadata = json!({"name": self.name, "labels": labels});
        client.create(&json!({"apiVersion": "v1", "kind": "Node", "metadata": metadata}))?;
        self.send_heartbeat(client)
    }

    /// Returns a minimal object that identifies the Node in API requests.
    fn object_reference(&self) -> Value {
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": self.name}})
    }

    /// Updates the node's status and lease, as a healthy kubelet does.
    fn send_heartbeat(&self, client: &Client) -> Result<()> {
        let now = jiff::Timestamp::now();
        let timestamp = now.strftime("%Y-%m-%dT%H:%M:%SZ").to_string();
        let resources = json!({"cpu": "16", "memory": "64Gi", "ephemeral-storage": "500Gi", "pods": "110"});
        let condition = json!({
            "type": "Ready", "status": "True", "reason": "KubeletReady", "message": "kubelet of the e2e tests",
            "lastHeartbeatTime": timestamp, "lastTransitionTime": timestamp,
        });
        let addresses = json!([
            {"type": "InternalIP", "address": self.address},
            {"type": "Hostname", "address": self.name},
        ]);
        let status = json!({
            "capacity": resources, "allocatable": resources, "conditions": [condition], "addresses": addresses,
        });
        client.patch(&self.object_reference(), "/status", &json!({"status": status}))?;
        self.renew_lease(client, &now.strftime("%Y-%m-%dT%H:%M:%S%.6fZ").to_string())
    }

    fn renew_lease(&self, client: &Client, now: &str) -> Result<()> {
        let metadata = json!({"name": self.name, "namespace": "kube-node-lease"});
        let spec = json!({"holderIdentity": self.name, "leaseDurationSeconds": 40, "renewTime": now});
        let lease =
            json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata, "spec": spec});
        client.apply(&lease).map(drop).context("cannot renew a node's lease")
    }
}

impl Heartbeats {
    /// Sends a heartbeat every 2 s for each node that is not down.
    ///
    /// A heartbeat has no effect until the node's Node object exists.
    pub fn start(client: &Client, nodes: Vec<Node>, is_down: impl Fn(&str) -> bool + Send + 'static) -> Self {
        let shutdown = Arc::new(AtomicBool::default());
        let (client, should_stop) = (client.clone(), Arc::clone(&shutdown));
        thread::spawn(move || {
            while !should_stop.load(Ordering::Relaxed) {
                for node in nodes.iter().filter(|node| !is_down(&node.name)) {
                    // Ignore errors: the next iteration retries, and a node without heartbeats becomes unreachable.
                    let _ = node.send_heartbeat(&client);
                }
                thread::sleep(Duration::from_secs(2));
            }
        });
        Self { shutdown }
    }
}

impl Drop for Heartbeats {
    fn drop(&mut self) {
        self.shutdown.store(true, Ordering::Relaxed);
    }
}
