//! An in-memory package, which can be written as a directory or as a reproducible archive.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use flate2::{Compression, GzBuilder};

use crate::process;

/// The permissions of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileMode {
    Regular,
    Executable,
}

impl FileMode {
    fn bits(self) -> u32 {
        match self {
            Self::Regular => 0o644,
            Self::Executable => 0o755,
        }
    }
}

/// Where the files of a package are in its archive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArchiveRoot {
    /// In a directory named after the package, as Helm expects.
    Directory,
    /// At the top level, as krew expects.
    TopLevel,
}

/// Files by their path relative to the package root, with `/` as the separator on every platform.
pub struct Package {
    /// The name of the package and of its directory.
    pub name: &'static str,
    files: BTreeMap<String, (FileMode, Vec<u8>)>,
}

impl Package {
    /// Returns a package that contains only LICENSE, which every package must have.
    pub fn new(name: &'static str) -> Result<Self> {
        let mut package = Self { name, files: BTreeMap::new() };
        package.copy("LICENSE", FileMode::Regular, &process::project_root().join("LICENSE"))?;
        Ok(package)
    }

    /// Adds a file with these contents.
    pub fn add(&mut self, path: &str, mode: FileMode, bytes: impl Into<Vec<u8>>) {
        self.files.insert(path.to_owned(), (mode, bytes.into()));
    }

    /// Adds a copy of a file.
    pub fn copy(&mut self, path: &str, mode: FileMode, from: &Path) -> Result<()> {
        let bytes = std::fs::read(from).with_context(|| format!("cannot read {}", from.display()))?;
        self.add(path, mode, bytes);
        Ok(())
    }

    /// Writes the files to a subdirectory of `parent` that is named after the package, and returns its path.
    pub fn write(&self, parent: &Path) -> Result<PathBuf> {
        let dir = parent.join(self.name);
        for (path, (mode, bytes)) in &self.files {
            let path = dir.join(path);
            std::fs::create_dir_all(path.parent().unwrap_or(&dir))?;
            std::fs::write(&path, bytes).with_context(|| format!("cannot write {}", path.display()))?;
            set_mode(&path, *mode)?;
        }
        Ok(dir)
    }

    /// Returns a gzipped tar archive that depends only on the files, not on the time, host or user.
    pub fn to_tar_gz(&self, root: ArchiveRoot) -> Result<Vec<u8>> {
        let unknown_os = 255;
        let gzip = GzBuilder::new().mtime(0).operating_system(unknown_os).write(Vec::new(), Compression::best());
        let prefix = match root {
            ArchiveRoot::Directory => format!("{}/", self.name),
            ArchiveRoot::TopLevel => String::new(),
        };
        let files = self.files.iter().map(|(path, (mode, bytes))| (format!("{prefix}{path}"), *mode, bytes.as_slice()));
        Ok(write_tar(files, gzip)?.finish()?)
    }
}

/// Writes a tar archive of these files, with zero owners and timestamps.
pub fn write_tar<'a, W: Write>(files: impl Iterator<Item = (String, FileMode, &'a [u8])>, out: W) -> Result<W> {
    let mut archive = tar::Builder::new(out);
    for (path, mode, bytes) in files {
        let mut header = tar::Header::new_ustar();
        header.set_size(bytes.len() as u64);
        header.set_mode(mode.bits());
        header.set_uid(0);
        header.set_gid(0);
        header.set_mtime(0);
        archive.append_data(&mut header, path, bytes)?;
    }
    Ok(archive.into_inner()?)
}

/// Extracts an archive to `parent/name`, replacing earlier contents, and returns that directory.
pub fn unpack(archive: &[u8], root: ArchiveRoot, parent: &Path, name: &str) -> Result<PathBuf> {
    let dir = parent.join(name);
    crate::support::build::recreate_dir(&dir)?;
    let destination = if root == ArchiveRoot::Directory { parent } else { &dir };
    let mut files = tar::Archive::new(flate2::read::GzDecoder::new(archive));
    files.unpack(destination).with_context(|| format!("cannot unpack {name} in {}", destination.display()))?;
    Ok(dir)
}

#[cfg(unix)]
fn set_mode(path: &Path, mode: FileMode) -> Result<()> {
    use std::os::unix::fs::PermissionsExt as _;
    Ok(std::fs::set_permissions(path, std::fs::Permissions::from_mode(mode.bits()))?)
}

#[cfg(not(unix))]
fn set_mode(_: &Path, _: FileMode) -> Result<()> {
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use super::*;

    /// Returns the package `rmq` with an executable file at each path. Each file contains `#!` and its path.
    fn package(paths: &[&str]) -> Package {
        let mut package = Package { name: "rmq", files: BTreeMap::new() };
        for path in paths {
            package.add(path, FileMode::Executable, format!("#!{path}"));
        }
        package
    }

    #[test]
    fn archive_is_independent_of_insertion_order() {
        let archive = |paths: &[&str]| package(paths).to_tar_gz(ArchiveRoot::Directory).unwrap();
        assert_eq!(archive(&["plugin.yaml", "bin/rmq", "a"]), archive(&["a", "plugin.yaml", "bin/rmq"]));
        assert_ne!(archive(&["a"]), archive(&["b"]));
    }

    #[test]
    fn archive_contains_no_host_metadata() {
        let bytes = package(&["plugin.yaml", "bin/rmq"]).to_tar_gz(ArchiveRoot::Directory).unwrap();
        // The timestamp and operating system fields of the gzip header. 255 means an unknown system.
        assert_eq!((&bytes[4..8], bytes[9]), (&[0; 4][..], 255));
        let mut archive = tar::Archive::new(flate2::read::GzDecoder::new(&bytes[..]));
        let mut entries_read = Vec::new();
        for entry in archive.entries().unwrap() {
            let mut entry = entry.unwrap();
            let mut text = String::new();
            entry.read_to_string(&mut text).unwrap();
            let header = entry.header();
            assert_eq!((header.uid().unwrap(), header.gid().unwrap(), header.mtime().unwrap()), (0, 0, 0));
            assert_eq!((header.username(), header.groupname()), (Ok(Some("")), Ok(Some(""))));
            entries_read.push((entry.path().unwrap().display().to_string(), header.mode().unwrap(), text));
        }
        let expected = ["bin/rmq", "plugin.yaml"].map(|path| (format!("rmq/{path}"), 0o755, format!("#!{path}")));
        assert_eq!(entries_read, expected);
    }

    #[test]
    fn new_package_contains_the_licence() {
        let package = Package::new("rmq").unwrap();
        let (_mode, bytes) = &package.files["LICENSE"];
        let licence = String::from_utf8_lossy(bytes);
        assert!(licence.trim_start().starts_with("Apache License"));
    }
}
