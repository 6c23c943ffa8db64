//! A disk that simulates power failures. A power failure discards all unflushed writes.
//!
//! Other volumes are on a tmpfs, where every write of a killed process survives. This one is a loop-mounted file
//! system, whose image file holds only the data that would have reached a real disk.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::process::capture_stdout;
use crate::sandbox::ScratchDir;

/// The size of the disk image in bytes. The file is sparse, so only written blocks use memory.
const IMAGE_SIZE_BYTES: u64 = 1 << 30;

/// A loop-mounted ext4 file system that can simulate a power failure. It stays mounted until the test run ends.
#[derive(Debug)]
pub struct Disk {
    image: PathBuf,
    /// Where a copy of the image is mounted after a power failure, to read the data that was flushed.
    recovery_mount: PathBuf,
}

impl Disk {
    /// Creates an ext4 file system and mounts it on a directory.
    pub fn mount_at(dir: &Path, scratch: &ScratchDir) -> Result<Self> {
        std::fs::create_dir_all(dir)?;
        let disk = Self { image: scratch.path("disk.img"), recovery_mount: scratch.dir("disk-found")? };
        File::create(&disk.image)?.set_len(IMAGE_SIZE_BYTES)?;
        capture_stdout(Command::new("mkfs.ext4").args(["-q", "-E", "nodiscard"]).arg(&disk.image))?;
        mount_image(&disk.image, dir)?;
        Ok(disk)
    }

    /// Simulates a power failure: replaces `dir` with its content in the disk image, which lacks unflushed writes.
    /// `dir` must be a top-level directory of the disk, and no process may be writing to it.
    pub fn lose_power(&self, dir: &Path) -> Result<()> {
        let flushed_image = self.image.with_extension("found");
        self.copy_image(&flushed_image)?;
        mount_image(&flushed_image, &self.recovery_mount)?;
        let name = dir.file_name().context("a folder without a name")?;
        capture_stdout(Command::new("rm").arg("-rf").arg(dir))?;
        capture_stdout(Command::new("cp").arg("-a").arg(self.recovery_mount.join(name)).arg(dir))?;
        capture_stdout(Command::new("umount").arg(&self.recovery_mount))?;
        std::fs::remove_file(&flushed_image).context("cannot remove the copy of the disk")
    }

    /// Copies the disk image to `target`. Retries if the kernel modified the image during the copy.
    fn copy_image(&self, target: &Path) -> Result<()> {
        const MAX_ATTEMPTS: u32 = 20;
        let modified_at = || std::fs::metadata(&self.image).and_then(|image| image.modified());
        for _ in 0..MAX_ATTEMPTS {
            let before = modified_at()?;
            capture_stdout(Command::new("cp").arg("--sparse=always").arg(&self.image).arg(target))?;
            if modified_at()? == before {
                return Ok(());
            }
        }
        bail!("the disk is written to all the time")
    }
}

fn mount_image(image: &Path, dir: &Path) -> Result<()> {
    capture_stdout(Command::new("mount").args(["-o", "loop"]).arg(image).arg(dir)).map(drop)
}
