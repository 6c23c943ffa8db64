//! The kubelet's volume usage metrics, computed from each volume's file system.

use std::fmt::Write as _;

use anyhow::Result;
use nix::sys::statvfs::statvfs;
use serde_json::Value;

use crate::control_plane::client::Client;
use crate::kubelet::volumes::{node_disk_path, shared_storage_path};
use crate::sandbox::ScratchDir;

/// Returns the `kubelet_volume_stats_*` metrics of every PVC.
/// Omits volumes that are neither local nor NFS, that are unbound, or whose directory is unreadable.
pub fn metrics(client: &Client, scratch: &ScratchDir) -> Result<String> {
    let mut text = String::new();
    for volume in client.list("v1", "PersistentVolume", None)? {
        let field = |pointer: &str| volume.pointer(pointer).and_then(Value::as_str);
        let node = field("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0");
        let path = match (node, field("/spec/local/path"), field("/spec/nfs/path")) {
            (Some(node), Some(local_path), _) => node_disk_path(scratch, node, local_path),
            (_, _, Some(nfs_path)) => shared_storage_path(scratch, nfs_path),
            _ => continue,
        };
        let (Some(namespace), Some(pvc)) = (field("/spec/claimRef/namespace"), field("/spec/claimRef/name")) else {
            continue;
        };
        let Ok(disk) = statvfs(&path) else { continue };
        let bytes = |blocks: u64| blocks * disk.fragment_size();
        for (name, value) in [
            ("capacity", bytes(disk.blocks())),
            ("available", bytes(disk.blocks_available())),
            ("used", bytes(disk.blocks() - disk.blocks_free())),
        ] {
            let labels = format!("namespace=\"{namespace}\",persistentvolumeclaim=\"{pvc}\"");
            writeln!(text, "kubelet_volume_stats_{name}_bytes{{{labels}}} {value}")?;
        }
    }
    Ok(text)
}
