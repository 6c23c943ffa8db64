//! The StorageClasses and their provisioner.
//!
//! `on-node` (the default) provisions a directory on the selected node, like a local-path provisioner, which pins the
//! Pod to that node. `shared` provisions a directory that every node can mount, like network storage.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::Result;
use serde_json::{Value, json};

use super::client::Client;
use crate::kubelet::volumes::{bytes, node_path, shared_path};
use crate::sandbox::Scratch;

/// The StorageClass of node-local volumes.
const ON_NODE: &str = "on-node";

/// The StorageClass of network volumes.
pub const SHARED: &str = "shared";

/// The thread that provisions volumes. Dropping this stops it.
#[derive(Debug)]
pub struct Provisioner(Arc<AtomicBool>);

impl Provisioner {
    /// Creates the StorageClasses, and starts provisioning the PVCs for which the scheduler has selected a node.
    pub fn start(client: &Client, scratch: &Scratch) -> Result<Self> {
        for class in [ON_NODE, SHARED] {
            let is_default = json!({"storageclass.kubernetes.io/is-default-class": (class == ON_NODE).to_string()});
            client.create(&json!({
                "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass",
                "metadata": {"name": class, "annotations": is_default},
                "provisioner": "rmq.dev/e2e", "volumeBindingMode": "WaitForFirstConsumer", "allowVolumeExpansion": true,
            }))?;
        }
        let ended = Arc::new(AtomicBool::default());
        let (client, scratch, flag) = (client.clone(), scratch.clone(), Arc::clone(&ended));
        thread::spawn(move || {
            while !flag.load(Ordering::Relaxed) {
                // A failed PVC is retried in the next iteration.
                let _ = provide_all(&client, &scratch);
                thread::sleep(Duration::from_millis(300));
            }
        });
        Ok(Self(ended))
    }
}

impl Drop for Provisioner {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

fn provide_all(client: &Client, scratch: &Scratch) -> Result<()> {
    for claim in client.list("v1", "PersistentVolumeClaim", None)? {
        let is_waiting = claim["spec"]["volumeName"].is_null();
        let node = claim["metadata"]["annotations"]["volume.kubernetes.io/selected-node"].as_str();
        if let (true, Some(node)) = (is_waiting, node) {
            provide(client, scratch, &claim, node)?;
        } else {
            grow(client, &claim)?;
        }
    }
    Ok(())
}

/// Completes a PVC expansion. Only the objects change, because a directory has no size.
fn grow(client: &Client, claim: &Value) -> Result<()> {
    let (wanted, given) = (&claim["spec"]["resources"]["requests"], &claim["status"]["capacity"]);
    let size = |quantities: &Value| quantities["storage"].as_str().map_or(Ok(0), bytes);
    if given.is_null() || given == wanted || size(given)? >= size(wanted)? {
        return Ok(());
    }
    let volume =
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim["spec"]["volumeName"]}});
    client.patch(&volume, "", &json!({"spec": {"capacity": wanted}}))?;
    let metadata = json!({"name": claim["metadata"]["name"], "namespace": claim["metadata"]["namespace"]});
    let claim = json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata});
    client.patch(&claim, "/status", &json!({"status": {"capacity": wanted}})).map(drop)
}

fn provide(client: &Client, scratch: &Scratch, claim: &Value, node: &str) -> Result<()> {
    let (metadata, spec) = (&claim["metadata"], &claim["spec"]);
    let name = format!("pvc-{}", metadata["uid"].as_str().unwrap_or_default());
    let path = format!("/volumes/{name}");
    if client.find(&format!("/api/v1/persistentvolumes/{name}"))?.is_some() {
        return Ok(());
    }
    let mut volume = json!({
        "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name},
        "spec": {
            "storageClassName": spec["storageClassName"], "accessModes": spec["accessModes"],
            "capacity": spec["resources"]["requests"], "persistentVolumeReclaimPolicy": "Retain",
            "claimRef": {
                "apiVersion": "v1", "kind": "PersistentVolumeClaim", "namespace": metadata["namespace"],
                "name": metadata["name"], "uid": metadata["uid"],
            },
        },
    });
    if spec["storageClassName"] == SHARED {
        std::fs::create_dir_all(shared_path(scratch, &path))?;
        volume["spec"]["nfs"] = json!({"server": "storage.e2e", "path": path});
    } else {
        // On a real node, only paths under /var map to the node's disk.
        let path = format!("/var/lib{path}");
        std::fs::create_dir_all(node_path(scratch, node, &path))?;
        volume["spec"]["local"] = json!({"path": path});
        let on_node = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": [node]});
        volume["spec"]["nodeAffinity"] = json!({"required": {"nodeSelectorTerms": [{"matchExpressions": [on_node]}]}});
    }
    client.create(&volume).map(drop)
}
