//! `cargo xtask dist`: builds the release in target/packages, with an archive for each package.
//!
//! The build is reproducible. The version is defined only in Cargo.toml.

pub mod check;
mod contents;
mod image;
mod libraries;
mod package;
pub mod release;

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use sha2::{Digest, Sha256};

use crate::prerequisites::{self, Need};
use crate::process;
use crate::support::build::{self, Profile};
use crate::support::system::System;
pub use contents::COMPLETIONS;
use package::{Mode, Package, Root, tar_of};

/// The version of all release artifacts.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The name of the file with the checksums of all archives.
pub const CHECKSUMS: &str = "SHA256SUMS";

/// The built release artifacts.
pub struct Shipped {
    pub folder: PathBuf,
}

impl Shipped {
    /// Returns the directory with the unpacked files of a package.
    pub fn package(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// Returns the archive of a package.
    pub fn archive(&self, name: &str) -> Result<PathBuf> {
        Ok(self.folder.join(Kind::named(name)?.archive()))
    }
}

/// A function that adds a package's files.
type Fill = fn(&mut Package, Profile, System) -> Result<()>;

/// The definition of a package.
struct Kind {
    name: &'static str,
    root: Root,
    /// `None` if the package is platform-independent.
    system: Option<System>,
    fill: Fill,
}

impl Kind {
    /// Returns the package of this name for this machine.
    fn named(name: &str) -> Result<Self> {
        let kind = contents::kinds(&[System::here()?]).into_iter().find(|kind| kind.name == name);
        kind.with_context(|| format!("no package `{name}`"))
    }

    /// Builds the package's programs with this profile, and collects its files.
    fn filled(&self, profile: Profile) -> Result<Package> {
        let mut package = Package::new(self.name)?;
        let system = self.system.map_or_else(System::here, Ok)?;
        (self.fill)(&mut package, profile, system).with_context(|| format!("cannot fill the package {}", self.name))?;
        Ok(package)
    }

    /// Returns the archive's file name. Helm derives the plugin name from the part before the version.
    fn archive(&self) -> String {
        let system = self.system.map_or_else(String::new, |system| format!("-{}-{}", system.os, system.arch));
        let ending = if self.root == Root::Top { "tar.gz" } else { "tgz" };
        format!("{}-{VERSION}{system}.{ending}", self.name)
    }
}

/// The prerequisites for cross-compiling on Linux.
const NEEDS: &[Need] = &[Need::RustToolchain, Need::CCompiler, Need::CrossCompilers, Need::Node, Need::Npm];

/// Builds the release, and prints its checksums and directory.
pub fn run(args: &[String]) -> Result<()> {
    if !args.is_empty() {
        bail!("usage: cargo xtask dist");
    }
    // Apple's toolchain already targets both macOS architectures.
    prerequisites::demand(if cfg!(target_os = "linux") { NEEDS } else { &[] })?;
    let shipped = ship(Profile::Dist)?;
    release::finish(&shipped.folder, None, None)?;
    print!("{}", std::fs::read_to_string(shipped.folder.join(CHECKSUMS))?);
    println!("{}", shipped.folder.display());
    Ok(())
}

/// Builds the packages for every platform that this machine can target. On Linux, adds the image and the SBOM.
fn ship(profile: Profile) -> Result<Shipped> {
    let systems = System::built_here();
    let libraries = libraries::all()?;
    let notices = libraries::notices(&libraries)?;
    let shipped = make(profile, &systems, Some(&notices))?;
    let linux: Vec<System> = systems.into_iter().filter(|system| system.os == "linux").collect();
    if !linux.is_empty() {
        let image = image::archive(profile, &linux, &notices)?;
        write(&shipped.folder.join(format!("rmq-{VERSION}-image.tar")), &image)?;
        let bill = serde_json::to_vec_pretty(&libraries::bill(&libraries))?;
        write(&shipped.folder.join(format!("rmq-{VERSION}.cdx.json")), &bill)?;
    }
    Ok(shipped)
}

/// Builds every package for these platforms. Releases pass the third-party licences as `notices`.
///
/// Packages that run on this machine are also written as directories.
pub fn make(profile: Profile, systems: &[System], notices: Option<&str>) -> Result<Shipped> {
    let folder = build::target().join("packages").join(profile.name());
    build::emptied(&folder)?;
    for kind in contents::kinds(systems) {
        let mut package = kind.filled(profile)?;
        if let Some(notices) = notices {
            package.add("NOTICES.txt", Mode::Plain, notices);
        }
        write(&folder.join(kind.archive()), &package.archive(kind.root)?)?;
        if kind.system.is_none_or(|system| System::here().is_ok_and(|here| system == here)) {
            package.write(&folder)?;
        }
    }
    Ok(Shipped { folder })
}

/// Builds one package's archive, extracts it below target/packages/`subdir`, and returns the package's directory.
///
/// Conformance tests use this, so that they get their files the same way as users do.
pub fn unpacked(name: &str, profile: Profile, asker: &str) -> Result<PathBuf> {
    let kind = Kind::named(name)?;
    let parent = build::target().join("packages").join(asker);
    package::unpack(&kind.filled(profile)?.archive(kind.root)?, kind.root, &parent, name)
}

/// Builds one package, and writes its archive to a directory under its release file name.
pub fn archive(name: &str, profile: Profile, folder: &Path) -> Result<()> {
    let kind = Kind::named(name)?;
    write(&folder.join(kind.archive()), &kind.filled(profile)?.archive(kind.root)?)
}

/// Returns a checksum as `sha256sum` prints it.
fn sum_of(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().fold(String::new(), |mut hex, byte| {
        let _ = write!(hex, "{byte:02x}");
        hex
    })
}

fn write(path: &Path, bytes: &[u8]) -> Result<()> {
    std::fs::write(path, bytes).with_context(|| format!("cannot write {}", path.display()))
}

/// Reads a file of the project, and substitutes `{version}`.
pub fn with_version(path: &str) -> Result<String> {
    let path = process::project_root().join(path);
    let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
    Ok(text.replace("{version}", VERSION))
}
