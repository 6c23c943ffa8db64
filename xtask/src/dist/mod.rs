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

use crate::prerequisites::{self, Prerequisite};
use crate::process;
use crate::support::build::{self, Profile};
use crate::support::platform::Platform;
pub use contents::COMPLETION_FILES;
use package::{ArchiveRoot, FileMode, Package, write_tar};

/// The version of all release artifacts.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The name of the file with the SHA-256 checksums of all archives.
pub const CHECKSUMS_FILE: &str = "SHA256SUMS";

/// The built release artifacts.
pub struct Artifacts {
    pub dir: PathBuf,
}

impl Artifacts {
    /// Returns the directory with the unpacked files of a package.
    pub fn package_dir(&self, name: &str) -> PathBuf {
        self.dir.join(name)
    }

    /// Returns the archive of a package.
    pub fn archive_path(&self, name: &str) -> Result<PathBuf> {
        Ok(self.dir.join(PackageSpec::find_for_host(name)?.archive_file_name()))
    }
}

/// A function that adds a package's files.
type AddPackageFiles = fn(&mut Package, Profile, Platform) -> Result<()>;

/// The definition of a package.
struct PackageSpec {
    name: &'static str,
    root: ArchiveRoot,
    /// `None` if the package is platform-independent.
    platform: Option<Platform>,
    add_files: AddPackageFiles,
}

impl PackageSpec {
    /// Returns the package of this name for this machine.
    fn find_for_host(name: &str) -> Result<Self> {
        let spec = contents::package_specs(&[Platform::host()?]).into_iter().find(|spec| spec.name == name);
        spec.with_context(|| format!("no package `{name}`"))
    }

    /// Builds the package's programs with this profile, and collects its files.
    fn assemble(&self, profile: Profile) -> Result<Package> {
        let mut package = Package::new(self.name)?;
        let platform = self.platform.map_or_else(Platform::host, Ok)?;
        (self.add_files)(&mut package, profile, platform)
            .with_context(|| format!("cannot assemble the package {}", self.name))?;
        Ok(package)
    }

    /// Returns the archive's file name. Helm derives the plugin name from the part before the version.
    fn archive_file_name(&self) -> String {
        let platform = self.platform.map_or_else(String::new, |platform| format!("-{}-{}", platform.os, platform.arch));
        let is_krew_archive = self.root == ArchiveRoot::TopLevel;
        let suffix = if is_krew_archive { "tar.gz" } else { "tgz" };
        format!("{}-{VERSION}{platform}.{suffix}", self.name)
    }
}

/// The prerequisites on Linux, apart from the cross compilers.
const PREREQUISITES: &[Prerequisite] =
    &[Prerequisite::RustToolchain, Prerequisite::CCompiler, Prerequisite::Node, Prerequisite::Npm];

/// Builds the release, and prints its checksums and directory.
pub fn run(args: &[String]) -> Result<()> {
    let platforms = match args {
        [] => Platform::buildable_on_host(),
        [flag] if flag == "--host" => vec![Platform::host()?],
        _ => bail!("usage: cargo xtask dist [--host]"),
    };
    // Apple's toolchain already targets both macOS architectures, and the web UI is packaged on Linux.
    if cfg!(target_os = "linux") {
        prerequisites::require(PREREQUISITES)?;
        if platforms.len() > 1 {
            prerequisites::require(&[Prerequisite::CrossCompilers])?;
        }
    }
    let artifacts = build_release(Profile::Dist, &platforms)?;
    release::write_checksums_and_signatures(&artifacts.dir, None, None)?;
    print!("{}", std::fs::read_to_string(artifacts.dir.join(CHECKSUMS_FILE))?);
    println!("{}", artifacts.dir.display());
    Ok(())
}

/// Builds the packages for these platforms. For Linux, adds the image and the SBOM.
fn build_release(profile: Profile, platforms: &[Platform]) -> Result<Artifacts> {
    let libraries = libraries::list_shipped_libraries()?;
    let notices = libraries::render_licence_notices(&libraries)?;
    let artifacts = build_packages(profile, platforms, Some(&notices))?;
    let linux: Vec<Platform> = platforms.iter().copied().filter(|platform| platform.os == "linux").collect();
    if !linux.is_empty() {
        let image = image::build_image_archive(profile, &linux, &notices)?;
        write(&artifacts.dir.join(format!("rmq-{VERSION}-image.tar")), &image)?;
        let sbom = serde_json::to_vec_pretty(&libraries::sbom(&libraries))?;
        write(&artifacts.dir.join(format!("rmq-{VERSION}.cdx.json")), &sbom)?;
    }
    Ok(artifacts)
}

/// Builds every package for these platforms. Releases pass the third-party licences as `notices`.
///
/// Packages that run on this machine are also written as directories.
pub fn build_packages(profile: Profile, platforms: &[Platform], notices: Option<&str>) -> Result<Artifacts> {
    let dir = build::target().join("packages").join(profile.name());
    build::recreate_dir(&dir)?;
    for spec in contents::package_specs(platforms) {
        let mut package = spec.assemble(profile)?;
        if let Some(notices) = notices {
            package.add("NOTICES.txt", FileMode::Regular, notices);
        }
        write(&dir.join(spec.archive_file_name()), &package.to_tar_gz(spec.root)?)?;
        let runs_on_host = spec.platform.is_none_or(|platform| Platform::host().is_ok_and(|host| platform == host));
        if runs_on_host {
            package.write(&dir)?;
        }
    }
    Ok(Artifacts { dir })
}

/// Builds one package's archive, extracts it below target/packages/`subdir`, and returns the package's directory.
///
/// Conformance tests use this function, so that they test the same files that users extract.
pub fn build_and_unpack(name: &str, profile: Profile, subdir: &str) -> Result<PathBuf> {
    let spec = PackageSpec::find_for_host(name)?;
    let parent = build::target().join("packages").join(subdir);
    package::unpack(&spec.assemble(profile)?.to_tar_gz(spec.root)?, spec.root, &parent, name)
}

/// Builds one package, and writes its archive to a directory under its release file name.
pub fn write_package_archive(name: &str, profile: Profile, dir: &Path) -> Result<()> {
    let spec = PackageSpec::find_for_host(name)?;
    write(&dir.join(spec.archive_file_name()), &spec.assemble(profile)?.to_tar_gz(spec.root)?)
}

/// Returns a checksum as `sha256sum` prints it.
fn sha256_hex(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().fold(String::new(), |mut hex, byte| {
        let _ = write!(hex, "{byte:02x}");
        hex
    })
}

fn write(path: &Path, bytes: &[u8]) -> Result<()> {
    std::fs::write(path, bytes).with_context(|| format!("cannot write {}", path.display()))
}

/// Reads a file of the project, and substitutes `{version}`.
pub fn read_with_version(path: &str) -> Result<String> {
    let path = process::project_root().join(path);
    let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
    Ok(text.replace("{version}", VERSION))
}
