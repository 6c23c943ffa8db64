//! `cargo xtask dist`: what is shipped, in target/packages: a folder and an archive for each package.
//!
//! The same sources make the same bytes again. The version stands in Cargo.toml and nowhere else.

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

/// The version of everything that is shipped.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The file that holds the checksum of every archive.
pub const CHECKSUMS: &str = "SHA256SUMS";

/// What is shipped, once it is made.
pub struct Shipped {
    /// The folder that holds all of it.
    pub folder: PathBuf,
}

impl Shipped {
    /// Returns the folder of a package.
    pub fn package(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// Returns the archive of a package.
    pub fn archive(&self, name: &str) -> Result<PathBuf> {
        Ok(self.folder.join(Kind::named(name)?.archive()))
    }
}

/// Puts into a package what belongs there.
type Fill = fn(&mut Package, Profile, System) -> Result<()>;

/// One package, before it is filled.
struct Kind {
    name: &'static str,
    root: Root,
    /// The system of its programs: none where the package runs on every system.
    system: Option<System>,
    fill: Fill,
}

impl Kind {
    /// Returns the package of this name for this machine.
    fn named(name: &str) -> Result<Self> {
        let kind = contents::kinds(&[System::here()?]).into_iter().find(|kind| kind.name == name);
        kind.with_context(|| format!("no package `{name}`"))
    }

    /// Returns the package with programs of this profile.
    fn filled(&self, profile: Profile) -> Result<Package> {
        let mut package = Package::new(self.name)?;
        let system = self.system.map_or_else(System::here, Ok)?;
        (self.fill)(&mut package, profile, system).with_context(|| format!("cannot fill the package {}", self.name))?;
        Ok(package)
    }

    /// Returns the name of the archive: `NAME-VERSION….tgz`, from which Helm takes off all behind the name.
    fn archive(&self) -> String {
        let system = self.system.map_or_else(String::new, |system| format!("-{}-{}", system.os, system.arch));
        let ending = if self.root == Root::Top { "tar.gz" } else { "tgz" };
        format!("{}-{VERSION}{system}.{ending}", self.name)
    }
}

/// What building for other systems needs.
const NEEDS: &[Need] = &[Need::RustToolchain, Need::CCompiler, Need::CrossCompilers, Need::Node, Need::Npm];

/// Makes what is shipped and prints where it lies.
pub fn run(args: &[String]) -> Result<()> {
    if !args.is_empty() {
        bail!("usage: cargo xtask dist");
    }
    // Apple's tools build for all of their machines.
    prerequisites::demand(if cfg!(target_os = "linux") { NEEDS } else { &[] })?;
    let shipped = ship(Profile::Dist)?;
    release::finish(&shipped.folder, None, None)?;
    print!("{}", std::fs::read_to_string(shipped.folder.join(CHECKSUMS))?);
    println!("{}", shipped.folder.display());
    Ok(())
}

/// Makes what is shipped for every system that this machine builds for, from programs of this profile.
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

/// Makes every package of these systems from programs of this profile; what is shipped has the licences of others.
///
/// Those that run here are there as folders too.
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

/// Makes one package alone and returns the folder with what its archive holds, in target/packages beside those of others.
///
/// What asks a real program about a package asks about this: no file gets there on another way than to a user.
pub fn unpacked(name: &str, profile: Profile, asker: &str) -> Result<PathBuf> {
    let kind = Kind::named(name)?;
    let parent = build::target().join("packages").join(asker);
    package::unpack(&kind.filled(profile)?.archive(kind.root)?, kind.root, &parent, name)
}

/// Makes one package alone and writes its archive into a folder, under the name that users know.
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

/// Returns a text of the project with the version in its place.
pub fn with_version(path: &str) -> Result<String> {
    let path = process::project_root().join(path);
    let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
    Ok(text.replace("{version}", VERSION))
}
