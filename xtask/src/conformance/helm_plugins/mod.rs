//! The packages, installed into real Helm 3 and Helm 4 and called as their users call them.
//!
//! Every home stays in target/helm-plugins, so that a call can be repeated. What Helm cannot do is asked for as well:
//! when it can, a step fails here and the packages can become better.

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

/// Where the packages would be published.
const URL: &str = "https://packages.example/rmq";

/// The packages that tests use render one in this many examples. The shipped ones render all.
const SAMPLE: usize = 5;

/// Asks both Helms about packages of the programs that tests use.
pub fn run() -> Result<()> {
    check(Profile::Dev)
}

/// Asks both Helms about what is shipped.
pub fn run_shipped() -> Result<()> {
    check(Profile::Dist)
}

fn check(profile: Profile) -> Result<()> {
    let shipped = make(profile)?;
    // Helm hands every example over in the same way, and the step `wasm` compares all of them.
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

/// Makes the packages for this machine, as if they were published.
fn make(profile: Profile) -> Result<Shipped> {
    let shipped = dist::make(profile, &[System::here()?], None)?;
    dist::release::finish(&shipped.folder, Some(URL), None)?;
    Ok(shipped)
}

/// What is compared: the packages, the program by itself, and values for it.
struct Party {
    shipped: Shipped,
    rmq: PathBuf,
    examples: Vec<PathBuf>,
}

impl Party {
    /// Returns what the program answers by itself.
    fn rmq(&self, args: &[&str], stdin: Option<&Path>) -> Result<Answer> {
        let mut command = Command::new(&self.rmq);
        command.args(args).env_clear().current_dir(process::project_root()).stdin(Stdio::null());
        if let Some(stdin) = stdin {
            command.stdin(std::fs::File::open(stdin)?);
        }
        Answer::of(&mut command)
    }
}

/// Returns the examples by their paths from the project's root.
fn examples() -> Result<Vec<PathBuf>> {
    let entries = std::fs::read_dir(process::project_root().join("examples"))?;
    let mut paths =
        entries.map(|entry| Ok(Path::new("examples").join(entry?.file_name()))).collect::<Result<Vec<_>>>()?;
    paths.retain(|path| path.extension() == Some(OsStr::new("yaml")));
    paths.sort();
    ensure!(!paths.is_empty(), "no example");
    Ok(paths)
}

/// Makes everything a second time.
fn same_again(party: &Party, profile: Profile) -> Result<()> {
    let sums = || std::fs::read_to_string(party.shipped.folder.join(dist::CHECKSUMS));
    let first = sums()?;
    make(profile)?;
    ensure!(first == sums()?, "made a second time, the packages differ:\n{first}\n{}", sums()?);
    ensure!(first.lines().count() == 7, "expected the checksums of six archives and a manifest, found\n{first}");
    Ok(())
}
