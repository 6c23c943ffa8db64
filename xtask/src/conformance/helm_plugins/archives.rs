//! Installs the release archives: directly in Helm 4, extracted in Helm 3, and the kubectl plugin as krew does.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::home::{CommandResult, Helm, Version, dir};
use super::{Fixture, URL, wasm};
use crate::support::build;
use crate::{dist, process};

/// The names of the Helm plugin packages.
pub const PLUGINS: [&str; 3] = ["rmq", "rmq-post-renderer", "rmq-wasm"];

pub fn check(fixture: &Fixture) -> Result<()> {
    let helm = Helm::new(Version::Four, "archives")?;
    for name in PLUGINS {
        let archive = fixture.artifacts.archive(name)?;
        helm.install(&archive, &[])?.failure(1, "no provenance file (.prov) found", "an unsigned archive")?;
        helm.install(&archive, &["--verify=false"])?.success(name)?;
    }
    wasm::check_plugin_list(&helm)?;
    let rendered = helm.call(&["rmq-wasm", "render"])?.success("helm rmq-wasm render")?;
    ensure!(rendered == helm.call(&["rmq", "render"])?.success("helm rmq render")?, "the two plugins differ");
    check_contents(fixture)?;
    check_helm_3(fixture)?;
    check_krew(fixture)
}

/// Helm 3 installs only directories, so the documentation says to extract the archive first.
fn check_helm_3(fixture: &Fixture) -> Result<()> {
    let helm = Helm::new(Version::Three, "archives")?;
    let archive = fixture.artifacts.archive("rmq")?;
    helm.install(&archive, &[])?.failure(1, "expected plugin to be a folder", "an archive in Helm 3")?;
    let unpacked = unpacked(&archive, "unpacked-rmq")?;
    helm.install(&unpacked.join("rmq"), &[])?.success("the unpacked archive in Helm 3")?;
    helm.call(&["rmq", "render"])?.success("helm rmq render").map(drop)
}

/// Every archive must match its checksum and contain one licence. Helm plugins must contain exactly one plugin.yaml.
fn check_contents(fixture: &Fixture) -> Result<()> {
    for name in PLUGINS.iter().chain(&["kubectl-rmq"]) {
        let mut tar = Command::new("tar");
        let listing = process::output(tar.arg("-tf").arg(fixture.artifacts.archive(name)?))?;
        let listing = String::from_utf8(listing)?;
        let count = |file: &str| listing.lines().filter(|line| line.rsplit('/').next() == Some(file)).count();
        let metadata = usize::from(*name != "kubectl-rmq");
        let is_complete = count("LICENSE") == 1 && count("plugin.yaml") == metadata;
        ensure!(is_complete, "expected one LICENSE and {metadata} plugin.yaml in {name}, found\n{listing}");
    }
    let list = std::fs::read_to_string(fixture.artifacts.dir.join(dist::CHECKSUMS))?;
    let mut sums = Command::new("sha256sum");
    process::output(sums.args(["--check", "--strict", dist::CHECKSUMS]).current_dir(&fixture.artifacts.dir))
        .with_context(|| format!("the checksums do not match the files:\n{list}"))
        .map(drop)
}

/// The krew manifest must match the archive, and the program that it names must run once extracted.
fn check_krew(fixture: &Fixture) -> Result<()> {
    let archive = fixture.artifacts.archive("kubectl-rmq")?;
    let name = archive.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let manifest = std::fs::read_to_string(fixture.artifacts.dir.join("rmq.yaml"))?;
    let sums = std::fs::read_to_string(fixture.artifacts.dir.join(dist::CHECKSUMS))?;
    let sum = sums.lines().find_map(|line| line.strip_suffix(&format!("  {name}"))).context("no checksum")?;
    let version = dist::VERSION;
    for line in [
        format!("    uri: \"{URL}/{name}\""),
        format!("    sha256: \"{sum}\""),
        format!("  version: \"v{version}\""),
        "    bin: \"kubectl-rmq\"".to_owned(),
    ] {
        ensure!(manifest.lines().any(|actual| actual == line), "the manifest does not say `{line}`:\n{manifest}");
    }
    ensure!(!manifest.contains(['{', '}']), "the manifest has an unfilled placeholder:\n{manifest}");
    let program = unpacked(&archive, "unpacked-kubectl")?.join("kubectl-rmq");
    let mut command = Command::new(program);
    let actual =
        CommandResult::from_command(command.args(["render", "-n", "mq"]).env_clear())?.success("kubectl-rmq render")?;
    ensure!(
        actual == fixture.rmq(&["render", "-n", "mq"], None)?.success("rmq render")?,
        "kubectl-rmq differs from rmq"
    );
    Ok(())
}

fn unpacked(archive: &Path, name: &str) -> Result<PathBuf> {
    let dir = dir().join(name);
    build::unpack(archive, &dir)?;
    Ok(dir)
}
