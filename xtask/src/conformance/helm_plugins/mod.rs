//! Installs the plugin packages into Helm 3 and Helm 4, and runs them as users do.
//!
//! Each Helm home is kept in target/helm-plugins for debugging. Helm's known limitations are tested too, so that this
//! step fails when Helm lifts one and the packages can be improved.

mod archives;
pub mod checkout;
mod guest;
mod home;
pub mod install;
mod limits;
mod native;
mod page;
mod post_renderer;
mod signed;
mod wasm;

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Result, ensure};

use crate::dist::{self, Shipped};
use crate::process;
use crate::support::build::{self, Profile};
use crate::support::system::System;
use home::{Answer, VERSIONS};

/// A placeholder for the download URL of the packages.
const URL: &str = "https://packages.example/rmq";

/// Development builds render every n-th example. Release builds render all of them.
const SAMPLE: usize = 5;

/// Checks packages of development builds.
pub fn run() -> Result<()> {
    check(Profile::Dev)
}

/// Checks the release packages.
pub fn run_shipped() -> Result<()> {
    check(Profile::Dist)
}

fn check(profile: Profile) -> Result<()> {
    let shipped = make(profile)?;
    // Helm passes every example the same way, and the step `wasm` compares all of them.
    let examples = examples()?.into_iter().step_by(if profile == Profile::Dist { 1 } else { SAMPLE }).collect();
    let party = Party { shipped, rmq: build::native("rmq", profile)?, examples };
    if profile == Profile::Dist {
        process::step("packages are the same bytes again", || same_again(&party, profile))?;
    }
    process::step("helm rmq, in Helm 3 and Helm 4", || {
        VERSIONS.iter().try_for_each(|helm| native::check(&party, *helm))
    })?;
    process::step("helm rmq-wasm", || wasm::check(&party))?;
    process::step("the post-renderer", || post_renderer::check(&party))?;
    process::step("archives", || archives::check(&party))?;
    process::step("signatures", || signed::check(&party))?;
    process::step("the lines of the page", || page::check(&party))?;
    process::step("a checkout that cannot be built", || {
        VERSIONS.iter().try_for_each(|helm| checkout::says_why(*helm))
    })?;
    process::step("what Helm cannot do", || limits::check(&party))?;
    println!("    {} examples, each the same bytes through both plugins", party.examples.len());
    Ok(())
}

/// Builds the packages for this machine, with checksums and a krew manifest.
fn make(profile: Profile) -> Result<Shipped> {
    let shipped = dist::make(profile, &[System::here()?], None)?;
    dist::release::finish(&shipped.folder, Some(URL), None)?;
    Ok(shipped)
}

/// The packages under test, the native `rmq` to compare them with, and the example values files.
struct Party {
    shipped: Shipped,
    rmq: PathBuf,
    examples: Vec<PathBuf>,
}

impl Party {
    /// Runs the native `rmq` without Helm.
    fn rmq(&self, args: &[&str], stdin: Option<&Path>) -> Result<Answer> {
        let mut command = Command::new(&self.rmq);
        command.args(args).env_clear().current_dir(process::project_root()).stdin(Stdio::null());
        if let Some(stdin) = stdin {
            command.stdin(std::fs::File::open(stdin)?);
        }
        Answer::of(&mut command)
    }
}

/// Returns the paths of the examples, relative to the project root.
fn examples() -> Result<Vec<PathBuf>> {
    let entries = std::fs::read_dir(process::project_root().join("examples"))?;
    let mut paths =
        entries.map(|entry| Ok(Path::new("examples").join(entry?.file_name()))).collect::<Result<Vec<_>>>()?;
    paths.retain(|path| path.extension() == Some(OsStr::new("yaml")));
    paths.sort();
    ensure!(!paths.is_empty(), "no example");
    Ok(paths)
}

/// Builds the packages again, and fails if any checksum changes.
fn same_again(party: &Party, profile: Profile) -> Result<()> {
    let sums = || std::fs::read_to_string(party.shipped.folder.join(dist::CHECKSUMS));
    let first = sums()?;
    make(profile)?;
    ensure!(first == sums()?, "made a second time, the packages differ:\n{first}\n{}", sums()?);
    ensure!(first.lines().count() == 7, "expected the checksums of six archives and a manifest, found\n{first}");
    Ok(())
}
