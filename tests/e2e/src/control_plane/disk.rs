//! A disk that simulates power failures. A power failure discards all unflushed writes.
//!
//! Other volumes are on a tmpfs, where every write of a killed process survives. This one is a loop-mounted file
//! system, whose image file holds only the data that would have reached a real disk.

use std::collections::BTreeSet;
use std::fs::File;
use std::os::fd::AsRawFd as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::process::capture_stdout;

/// The size of the disk image in bytes. The file is sparse, so only written blocks use space.
const IMAGE_SIZE_BYTES: u64 = 16 << 30;

/// A loop-mounted ext4 file system that can simulate a power failure. Dropping it unmounts it.
#[derive(Debug)]
pub struct Disk {
    /// The image has no name, so an interrupted run leaves no file behind.
    image: File,
    /// The path at which the image, and later each copy of it, is created.
    temporary_path: PathBuf,
    mount_point: PathBuf,
}

impl Disk {
    /// Creates an ext4 file system in `image_dir`, and mounts it on `dir`.
    pub fn mount_at(dir: &Path, image_dir: &Path) -> Result<Self> {
        std::fs::create_dir_all(dir)?;
        std::fs::create_dir_all(image_dir)?;
        let temporary_path = image_dir.join("disk.img");
        let image = File::create_new(&temporary_path).context("cannot create a disk image")?;
        image.set_len(IMAGE_SIZE_BYTES)?;
        let options = ["-q", "-T", "largefile", "-J", "size=32", "-E", "nodiscard"];
        let created = capture_stdout(Command::new("mkfs.ext4").args(options).arg(&temporary_path));
        let mounted = created.and_then(|_| mount_image(&temporary_path, dir));
        std::fs::remove_file(&temporary_path)?;
        mounted.map(|()| Self { image, temporary_path, mount_point: dir.to_owned() })
    }

    /// Allocates a share of the free space to a file, without writing to the image. Returns the file's path.
    pub fn occupy(&self, name: &str, percent: u64) -> Result<PathBuf> {
        let disk = nix::sys::statvfs::statvfs(&self.mount_point)?;
        let bytes = disk.blocks_available() * disk.fragment_size() / 100 * percent;
        let file = self.mount_point.join(name);
        capture_stdout(Command::new("fallocate").arg(format!("--length={bytes}")).arg(&file))?;
        Ok(file)
    }

    /// Simulates a power failure: replaces `dirs` with their content in the disk image, which lacks unflushed writes.
    /// They must be top-level directories of the disk, and no process may be writing to them.
    pub fn lose_power(&self, dirs: &BTreeSet<PathBuf>) -> Result<()> {
        let copies: Vec<(&Path, &Path)> = dirs.iter().map(|dir| (dir.as_path(), dir.as_path())).collect();
        self.copy_flushed(&copies)?;
        // Otherwise, the next power failure would discard the restored files.
        capture_stdout(Command::new("sync").arg("--file-system").arg(&self.mount_point)).map(drop)
    }

    /// For each pair, replaces the second path with what the disk image has of the first, a top-level directory.
    pub fn copy_flushed(&self, copies: &[(&Path, &Path)]) -> Result<()> {
        let flushed = self.mount_point.with_extension("flushed");
        std::fs::create_dir_all(&flushed)?;
        let mounted = self.copy_image().and_then(|()| mount_image(&self.temporary_path, &flushed));
        std::fs::remove_file(&self.temporary_path).context("cannot remove the copy of the disk")?;
        mounted?;
        for (dir, target) in copies {
            let name = dir.file_name().context("a folder without a name")?;
            capture_stdout(Command::new("rm").arg("-rf").arg(target))?;
            capture_stdout(Command::new("cp").arg("-a").arg(flushed.join(name)).arg(target))?;
        }
        capture_stdout(Command::new("umount").arg(&flushed)).map(drop)
    }

    /// Copies the disk image to the temporary path. Retries if the kernel modified the image during the copy.
    fn copy_image(&self) -> Result<()> {
        const MAX_ATTEMPTS: u32 = 20;
        let source = format!("/proc/{}/fd/{}", std::process::id(), self.image.as_raw_fd());
        let modified_at = || self.image.metadata().and_then(|image| image.modified());
        for _ in 0..MAX_ATTEMPTS {
            let before = modified_at()?;
            capture_stdout(Command::new("cp").args(["--sparse=always", &source]).arg(&self.temporary_path))?;
            if modified_at()? == before {
                return Ok(());
            }
        }
        bail!("the disk is written to all the time")
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // The Pods of a failed scenario still use the disk.
        let _ = capture_stdout(Command::new("umount").arg("--lazy").arg(&self.mount_point));
    }
}

fn mount_image(image: &Path, dir: &Path) -> Result<()> {
    capture_stdout(Command::new("mount").args(["-o", "loop"]).arg(image).arg(dir)).map(drop)
}
