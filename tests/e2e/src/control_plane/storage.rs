//! The `StorageClasses` and their provisioner.
//!
//! `on-node` (the default) provisions a directory on the selected node, like a local-path provisioner. This pins the
//! Pod to that node. `shared` provisions a directory that every node can mount, like network storage.

use std::path::PathBuf;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::client::Client;
use crate::kubelet::volumes::{node_disk_path, parse_quantity, shared_storage_path};
use crate::process::capture_stdout;
use crate::sandbox::ScratchDir;

/// The `StorageClass` of node-local volumes.
const NODE_LOCAL_CLASS: &str = "on-node";

/// The `StorageClass` of network volumes.
pub const SHARED_CLASS: &str = "shared";

/// The thread that provisions volumes. Dropping this stops it.
#[derive(Debug)]
pub struct Provisioner {
    shutdown: Arc<AtomicBool>,
}

impl Provisioner {
    /// Creates the `StorageClasses`, and starts provisioning each PVC once the scheduler has selected its node.
    pub fn start(client: &Client, scratch: &ScratchDir) -> Result<Self> {
        for class in [NODE_LOCAL_CLASS, SHARED_CLASS] {
            let is_default =
                json!({"storageclass.kubernetes.io/is-default-class": (class == NODE_LOCAL_CLASS).to_string()});
            client.create(&json!({
                "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass",
                "metadata": {"name": class, "annotations": is_default},
                "provisioner": "rmq.dev/e2e", "volumeBindingMode": "WaitForFirstConsumer", "allowVolumeExpansion": true,
            }))?;
        }
        let shutdown = Arc::new(AtomicBool::default());
        let (client, scratch, should_stop) = (client.clone(), scratch.clone(), Arc::clone(&shutdown));
        thread::spawn(move || {
            while !should_stop.load(Ordering::Relaxed) {
                // Ignore errors: a PVC that could not be provisioned is retried in the next iteration.
                let _ = provision_all(&client, &scratch);
                thread::sleep(Duration::from_millis(300));
            }
        });
        Ok(Self { shutdown })
    }
}

impl Drop for Provisioner {
    fn drop(&mut self) {
        self.shutdown.store(true, Ordering::Relaxed);
    }
}

/// Provisions each unbound PVC that has a selected node, and completes pending PVC expansions.
fn provision_all(client: &Client, scratch: &ScratchDir) -> Result<()> {
    for pvc in client.list("v1", "PersistentVolumeClaim", None)? {
        let is_unbound = pvc["spec"]["volumeName"].is_null();
        let node = pvc["metadata"]["annotations"]["volume.kubernetes.io/selected-node"].as_str();
        if is_unbound && let Some(node) = node {
            provision_volume(client, scratch, &pvc, node)?;
        } else {
            expand_pvc(client, &pvc)?;
        }
    }
    Ok(())
}

/// Completes a PVC expansion by updating the PV and PVC capacity. The backing directory has no size limit.
fn expand_pvc(client: &Client, pvc: &Value) -> Result<()> {
    let (requested, capacity) = (&pvc["spec"]["resources"]["requests"], &pvc["status"]["capacity"]);
    let size = |quantities: &Value| quantities["storage"].as_str().map_or(Ok(0), parse_quantity);
    let is_bound = !capacity.is_null();
    if !is_bound || capacity == requested {
        return Ok(());
    }
    let (current_bytes, requested_bytes) = (size(capacity)?, size(requested)?);
    if current_bytes >= requested_bytes {
        return Ok(());
    }
    let volume =
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": pvc["spec"]["volumeName"]}});
    client.patch(&volume, "", &json!({"spec": {"capacity": requested}}))?;
    let metadata = json!({"name": pvc["metadata"]["name"], "namespace": pvc["metadata"]["namespace"]});
    let pvc_reference = json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata});
    client.patch(&pvc_reference, "/status", &json!({"status": {"capacity": requested}})).map(drop)
}

/// Creates the directory and the `PersistentVolume` for a PVC, unless that volume exists. `node` is the node that the
/// scheduler selected.
fn provision_volume(client: &Client, scratch: &ScratchDir, pvc: &Value, node: &str) -> Result<()> {
    let (metadata, spec) = (&pvc["metadata"], &pvc["spec"]);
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
    if spec["storageClassName"] == SHARED_CLASS {
        std::fs::create_dir_all(shared_storage_path(scratch, &path))?;
        volume["spec"]["nfs"] = json!({"server": "storage.e2e", "path": path});
    } else {
        // Use /var/lib: on a real node, it is bind-mounted from the host directory that serves as the node's disk.
        let path = format!("/var/lib{path}");
        let dir = node_disk_path(scratch, node, &path);
        std::fs::create_dir_all(&dir)?;
        if spec["dataSource"]["kind"] == "VolumeSnapshot" {
            capture_stdout(Command::new("cp").arg("-a").arg(snapshot_dir(client, pvc)?.join(".")).arg(&dir))?;
        }
        volume["spec"]["local"] = json!({"path": path});
        let on_node = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": [node]});
        volume["spec"]["nodeAffinity"] = json!({"required": {"nodeSelectorTerms": [{"matchExpressions": [on_node]}]}});
    }
    client.create(&volume).map(drop)
}

/// Returns the directory with the data of a PVC's pre-provisioned snapshot, which is that snapshot's handle.
fn snapshot_dir(client: &Client, pvc: &Value) -> Result<PathBuf> {
    const API: &str = "/apis/snapshot.storage.k8s.io/v1";
    let text = |value: &Value| value.as_str().map(str::to_owned).context("an incomplete snapshot");
    let namespace = text(&pvc["metadata"]["namespace"])?;
    let name = text(&pvc["spec"]["dataSource"]["name"])?;
    let snapshot = client.find(&format!("{API}/namespaces/{namespace}/volumesnapshots/{name}"))?.unwrap_or_default();

    let content_name = text(&snapshot["spec"]["source"]["volumeSnapshotContentName"])?;
    let content = client.find(&format!("{API}/volumesnapshotcontents/{content_name}"))?.unwrap_or_default();
    let reference = &content["spec"]["volumeSnapshotRef"];
    ensure!(reference["namespace"] == namespace && reference["name"] == name, "the content has another snapshot");
    Ok(text(&content["spec"]["source"]["snapshotHandle"])?.into())
}
