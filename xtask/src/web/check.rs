//! The steps of the page: what tests/page does with it in the real browser, and what an API server and a shell say of what it offers.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::Page;
use crate::prerequisites::{FIREFOX, Need, chromium};
use crate::support::build::{self, Profile};
use crate::tools::argo_cd;
use crate::{dist, e2e, process};

/// What the tests of the page need of the machine.
pub const NEEDS: &[Need] = &[Need::RustToolchain, Need::CCompiler, Need::Node, Need::Npm, Need::Chromium];

/// The same with Firefox.
pub const FIREFOX_NEEDS: &[Need] = &[Need::RustToolchain, Need::CCompiler, Need::Node, Need::Npm, Need::Firefox];

/// These and those of [`e2e::NEEDS`].
pub const APPLIED_NEEDS: &[Need] = &[
    Need::RustToolchain,
    Need::CCompiler,
    Need::Node,
    Need::Npm,
    Need::Chromium,
    Need::Go,
    Need::Jdk,
    Need::Maven,
    Need::Namespaces,
];

/// The way of a user, on the site and in the page of one file.
const TOUR: [&str; 2] = ["tour: preset", "tour: the same from one file"];

/// What Playwright can do in a Firefox that is not its own: the other files need paper, axe-core or a focus that leaves the page.
const FIREFOX_TESTS: [&str; 6] = ["commands:", "errors:", "form:", "map:", "policy:", "tour:"];

/// Goes the way of a user with the module that the tests of parity take too.
pub fn run_tour() -> Result<()> {
    browse(Profile::Dev, &build::target().join("page/tour"), &TOUR)
}

/// Tests the page in Firefox.
pub fn run_firefox() -> Result<()> {
    let program = process::find(FIREFOX).context("no Firefox on the path")?;
    browse_in(("--firefox", program), Profile::Dev, &build::target().join("page/firefox"), &FIREFOX_TESTS)
}

/// Tests everything about the page.
pub fn run() -> Result<()> {
    check(Profile::Dev)
}

/// Tests the page as it is shipped.
pub fn run_shipped() -> Result<()> {
    check(Profile::Dist)
}

/// Gives what the page offers to those for whom it is meant: its downloads to an API server, its commands to a shell.
pub fn run_applied() -> Result<()> {
    let out = build::target().join("page/applied");
    browse(Profile::Dev, &out, &[&TOUR[..], &["commands: every tool"]].concat())?;
    let downloads = ["site", "file"].map(|name| out.join(format!("download-{name}.yaml")));
    for download in &downloads {
        ensure!(download.is_file(), "the browser left no {}", download.display());
    }
    e2e::take(&downloads, &commands(&out)?)
}

/// Returns a folder with the commands that the browser has left, and what they name.
fn commands(out: &Path) -> Result<PathBuf> {
    let folder = out.join("commands");
    ensure!(folder.join("commands.json").is_file(), "the browser left no commands");
    dist::archive("rmq-post-renderer", Profile::Dev, &folder)?;
    std::fs::copy(argo_cd::application_crd()?, folder.join("application-crd.yaml"))?;
    Ok(folder)
}

fn check(profile: Profile) -> Result<()> {
    browse(profile, &build::target().join("page/shots"), &[])
}

/// Runs the tests whose names have one of these words; without a word, all.
fn browse(profile: Profile, out: &Path, words: &[&str]) -> Result<()> {
    browse_in(("--chromium", chromium::program()?), profile, out, words)
}

fn browse_in((browser, program): (&str, PathBuf), profile: Profile, out: &Path, words: &[&str]) -> Result<()> {
    let native = build::native("rmq", profile)?;
    let Page { site, file } = super::build(profile)?;
    let mut node = Command::new("node");
    node.arg(process::project_root().join("tests/page/run.mjs"));
    node.arg(browser).arg(program).arg("--site").arg(site).arg("--file").arg(file);
    node.arg("--rmq").arg(native).arg("--out").arg(out).args(words);
    process::run(&mut node)
}
