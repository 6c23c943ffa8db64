//! Installs the plugin packages into Helm 3 and Helm 4, and runs them as users do.
//!
//! Each Helm home is kept in target/helm-plugins for debugging. This step also asserts Helm's known limitations.
//! If Helm removes a limitation, the step fails to show that the packages can be improved.

mod archives;
pub mod checkout;
mod docs;
mod guest;
mod home;
pub mod install;
mod limits;
mod native;
mod post_renderer;
mod signed;
mod wasm;

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Result, ensure};

use crate::dist::{self, Artifacts};
use crate::process;
use crate::support::build::{self, Profile};
use crate::support::platform::Platform;
use home::{CommandResult, HELM_VERSIONS};

/// A placeholder for the download URL of the packages.
const PLACEHOLDER_DOWNLOAD_URL: &str = "https://packages.example/rmq";

/// Development builds are tested with one in this many examples. Release builds are tested with all examples.
const EXAMPLE_STRIDE: usize = 5;

/// Checks packages of development builds.
pub fn run() -> Result<()> {
    check(Profile::Dev)
}

/// Checks the release packages.
pub fn run_on_release_build() -> Result<()> {
    check(Profile::Dist)
}

/// Builds the plugin packages with this profile, and runs the plugin checks against them.
fn check(profile: Profile) -> Result<()> {
    let artifacts = build_packages(profile)?;
    // A sample is enough: Helm passes every example the same way, and the `wasm` test step compares all examples.
    let stride = if profile == Profile::Dist { 1 } else { EXAMPLE_STRIDE };
    let examples = example_paths()?.into_iter().step_by(stride).collect();
    let fixture = Fixture { artifacts, rmq: build::native_binary("rmq", profile)?, examples };
    if profile == Profile::Dist {
        process::timed_step("reproducible packages", || check_reproducible(&fixture, profile))?;
    }
    process::timed_step("helm rmq, in Helm 3 and Helm 4", || {
        HELM_VERSIONS.iter().try_for_each(|helm| native::check(&fixture, *helm))
    })?;
    process::timed_step("helm rmq-wasm", || wasm::check(&fixture))?;
    process::timed_step("the post-renderer", || post_renderer::check(&fixture))?;
    process::timed_step("archives", || archives::check(&fixture))?;
    process::timed_step("signatures", || signed::check(&fixture))?;
    process::timed_step("the documented commands", || docs::check(&fixture))?;
    process::timed_step("a checkout that cannot be built", || {
        HELM_VERSIONS.iter().try_for_each(|helm| checkout::check_without_cargo(*helm))
    })?;
    process::timed_step("known limitations of Helm", || limits::check_helm_limitations(&fixture))?;
    println!("    {} examples, with identical output from both plugins", fixture.examples.len());
    Ok(())
}

/// Builds the packages for this machine, with checksums and a krew manifest.
fn build_packages(profile: Profile) -> Result<Artifacts> {
    let artifacts = dist::build_packages(profile, &[Platform::host()?], None)?;
    dist::release::write_checksums_and_signatures(&artifacts.dir, Some(PLACEHOLDER_DOWNLOAD_URL), None)?;
    Ok(artifacts)
}

/// The packages under test, the native `rmq` to compare them with, and the example values files.
struct Fixture {
    artifacts: Artifacts,
    rmq: PathBuf,
    examples: Vec<PathBuf>,
}

impl Fixture {
    /// Runs the native `rmq` without Helm.
    fn run_native_rmq(&self, args: &[&str], stdin: Option<&Path>) -> Result<CommandResult> {
        let mut command = Command::new(&self.rmq);
        command.args(args).env_clear().current_dir(process::project_root()).stdin(Stdio::null());
        if let Some(stdin) = stdin {
            command.stdin(std::fs::File::open(stdin)?);
        }
        CommandResult::from_command(&mut command)
    }
}

/// Returns the paths of the examples, relative to the project root.
fn example_paths() -> Result<Vec<PathBuf>> {
    let entries = std::fs::read_dir(process::project_root().join("examples"))?;
    let mut paths =
        entries.map(|entry| Ok(Path::new("examples").join(entry?.file_name()))).collect::<Result<Vec<_>>>()?;
    paths.retain(|path| path.extension() == Some(OsStr::new("yaml")));
    paths.sort();
    ensure!(!paths.is_empty(), "no example");
    Ok(paths)
}

/// Builds the packages again, and fails if any checksum changes.
fn check_reproducible(fixture: &Fixture, profile: Profile) -> Result<()> {
    let sums = || std::fs::read_to_string(fixture.artifacts.dir.join(dist::CHECKSUMS_FILE));
    let first = sums()?;
    build_packages(profile)?;
    ensure!(first == sums()?, "the packages differ after a second build:\n{first}\n{}", sums()?);
    ensure!(first.lines().count() == 7, "expected the checksums of six archives and a manifest, found\n{first}");
    Ok(())
}
