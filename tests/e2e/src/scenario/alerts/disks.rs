//! Finds, measures and fills the disks of brokers.

use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use nix::sys::statvfs::statvfs;
use serde_json::Value;

use crate::kubelet::volumes::node_disk_path;
use crate::release::Release;
use crate::scenario::harness::BROKER_GROUP;

/// Returns each broker's Pod name and volume directory. Fails unless there are `count` brokers.
pub fn broker_volume_dirs(release: &Release, count: usize) -> Result<Vec<(String, PathBuf)>> {
    let prefix = format!("{}-{BROKER_GROUP}-", release.namespace);
    let volumes = release.objects.iter().filter(|object| object["kind"] == "PersistentVolume");
    let mut disks = Vec::new();
    for volume in volumes {
        let text =
            |pointer: &str| volume.pointer(pointer).and_then(Value::as_str).context("a volume that is not local");
        let name = text("/metadata/name")?;
        let node = text("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0")?;
        // A broker's PersistentVolume is named `NAMESPACE-GROUP-ORDINAL-store`.
        if let Some(ordinal) = name.strip_prefix(&prefix).and_then(|rest| rest.strip_suffix("-store")) {
            let dir = node_disk_path(&release.testbed.scratch, node, text("/spec/local/path")?);
            disks.push((format!("{BROKER_GROUP}-{ordinal}"), dir));
        }
    }
    ensure!(disks.len() == count, "{} disks", disks.len());
    Ok(disks)
}

/// Writes a filler file until the disk has this usage.
pub fn fill_disk(dir: &Path, ratio: f64) -> Result<()> {
    let mut file = std::fs::File::create(dir.join("filler"))?;
    let chunk = vec![0; 1 << 20];
    while disk_usage_ratio(dir)? < ratio {
        file.write_all(&chunk)?;
    }
    Ok(())
}

#[expect(clippy::cast_precision_loss, reason = "a ratio of blocks")]
pub fn disk_usage_ratio(dir: &Path) -> Result<f64> {
    let disk = statvfs(dir)?;
    Ok(1.0 - disk.blocks_free() as f64 / disk.blocks() as f64)
}
