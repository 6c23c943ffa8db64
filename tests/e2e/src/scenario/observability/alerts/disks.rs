//! Finds, measures and fills the disks of brokers.

use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use nix::sys::statvfs::statvfs;

use crate::release::Release;
use crate::scenario::harness::BROKER_GROUP;

/// Returns each broker's Pod name and volume directory. Fails unless there are `count` brokers.
pub fn broker_volume_dirs(release: &Release, count: usize) -> Result<Vec<(String, PathBuf)>> {
    let prefix = format!("{}-{BROKER_GROUP}-", release.namespace);
    let mut disks = Vec::new();
    for (name, dir) in release.volume_directories()? {
        // A broker's PersistentVolume is named `NAMESPACE-GROUP-ORDINAL-store`.
        if let Some(ordinal) = name.strip_prefix(&prefix).and_then(|rest| rest.strip_suffix("-store")) {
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
