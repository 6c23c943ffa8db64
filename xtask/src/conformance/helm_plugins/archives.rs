//! Tests installation from the release archives. Helm 4 installs an archive directly, and Helm 3 needs it extracted.
//! The kubectl plugin is extracted as krew would extract it.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::home::{CommandResult, Helm, HelmVersion, helm_homes_dir};
use super::{Fixture, PLACEHOLDER_DOWNLOAD_URL, wasm};
use crate::support::build;
use crate::{dist, process};

/// The names of the Helm plugin packages.
pub const PLUGIN_NAMES: [&str; 3] = ["rmq", "rmq-post-renderer", "rmq-wasm"];

/// Checks the contents of the release archives, and installs them for Helm 4, Helm 3 and kubectl.
pub fn check(fixture: &Fixture) -> Result<()> {
    let helm = Helm::new(HelmVersion::Four, "archives")?;
    for name in PLUGIN_NAMES {
        let archive = fixture.artifacts.archive_path(name)?;
        helm.install_plugin(&archive, &[])?.expect_exit_code(
            1,
            "no provenance file (.prov) found",
            "an unsigned archive",
        )?;
        helm.install_plugin(&archive, &["--verify=false"])?.expect_success(name)?;
    }
    wasm::check_plugin_list(&helm)?;
    let rendered = helm.run(&["rmq-wasm", "render"])?.expect_success("helm rmq-wasm render")?;
    ensure!(rendered == helm.run(&["rmq", "render"])?.expect_success("helm rmq render")?, "the two plugins differ");
    check_contents(fixture)?;
    check_helm_3_install(fixture)?;
    check_krew(fixture)
}

/// Checks that Helm 3 rejects an archive but installs the extracted directory, as the documentation says.
fn check_helm_3_install(fixture: &Fixture) -> Result<()> {
    let helm = Helm::new(HelmVersion::Three, "archives")?;
    let archive = fixture.artifacts.archive_path("rmq")?;
    helm.install_plugin(&archive, &[])?.expect_exit_code(
        1,
        "expected plugin to be a folder",
        "an archive in Helm 3",
    )?;
    let unpacked = unpack_archive(&archive, "unpacked-rmq")?;
    helm.install_plugin(&unpacked.join("rmq"), &[])?.expect_success("the unpacked archive in Helm 3")?;
    helm.run(&["rmq", "render"])?.expect_success("helm rmq render").map(drop)
}

/// Every archive must match its checksum and contain one licence. Helm plugins must contain exactly one plugin.yaml.
fn check_contents(fixture: &Fixture) -> Result<()> {
    for name in PLUGIN_NAMES.iter().chain(&["kubectl-rmq"]) {
        let mut tar = Command::new("tar");
        let listing = process::output(tar.arg("-tf").arg(fixture.artifacts.archive_path(name)?))?;
        let listing = String::from_utf8(listing)?;
        let count = |file: &str| listing.lines().filter(|line| line.rsplit('/').next() == Some(file)).count();
        let is_helm_plugin = *name != "kubectl-rmq";
        let plugin_yaml_count = usize::from(is_helm_plugin);
        let is_complete = count("LICENSE") == 1 && count("plugin.yaml") == plugin_yaml_count;
        ensure!(is_complete, "expected one LICENSE and {plugin_yaml_count} plugin.yaml in {name}, found\n{listing}");
    }
    let list = std::fs::read_to_string(fixture.artifacts.dir.join(dist::CHECKSUMS_FILE))?;
    let mut sums = Command::new("sha256sum");
    process::output(sums.args(["--check", "--strict", dist::CHECKSUMS_FILE]).current_dir(&fixture.artifacts.dir))
        .with_context(|| format!("the checksums do not match the files:\n{list}"))
        .map(drop)
}

/// Checks that the krew manifest matches the archive, and that the extracted program runs.
fn check_krew(fixture: &Fixture) -> Result<()> {
    let archive = fixture.artifacts.archive_path("kubectl-rmq")?;
    let name = archive.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let manifest = std::fs::read_to_string(fixture.artifacts.dir.join("rmq.yaml"))?;
    let sums = std::fs::read_to_string(fixture.artifacts.dir.join(dist::CHECKSUMS_FILE))?;
    let sum = sums.lines().find_map(|line| line.strip_suffix(&format!("  {name}"))).context("no checksum")?;
    let version = dist::VERSION;
    for line in [
        format!("    uri: \"{PLACEHOLDER_DOWNLOAD_URL}/{name}\""),
        format!("    sha256: \"{sum}\""),
        format!("  version: \"v{version}\""),
        "    bin: \"kubectl-rmq\"".to_owned(),
    ] {
        ensure!(manifest.lines().any(|actual| actual == line), "the manifest does not say `{line}`:\n{manifest}");
    }
    ensure!(!manifest.contains(['{', '}']), "the manifest has an unfilled placeholder:\n{manifest}");
    let program = unpack_archive(&archive, "unpacked-kubectl")?.join("kubectl-rmq");
    let mut command = Command::new(program);
    let actual = CommandResult::from_command(command.args(["render", "-n", "mq"]).env_clear())?
        .expect_success("kubectl-rmq render")?;
    ensure!(
        actual == fixture.run_native_rmq(&["render", "-n", "mq"], None)?.expect_success("rmq render")?,
        "kubectl-rmq differs from rmq"
    );
    Ok(())
}

/// Extracts an archive into the directory `name` next to the Helm homes, and returns that directory.
fn unpack_archive(archive: &Path, name: &str) -> Result<PathBuf> {
    let dir = helm_homes_dir().join(name);
    build::unpack(archive, &dir)?;
    Ok(dir)
}
