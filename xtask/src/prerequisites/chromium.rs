//! Finds Chromium or Chrome on the PATH, or installs Debian's package.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};

use super::Lack;
use super::apt::Packages;
use crate::process;

/// The environment variable that overrides the browser's path.
const VARIABLE: &str = "RMQ_CHROMIUM";
/// In order of preference. Ubuntu's `chromium-browser` may be a stub that only asks for a snap.
const PROGRAMS: [&str; 4] = ["chromium", "google-chrome", "google-chrome-stable", "chromium-browser"];
/// Screenshots of the Chinese web UI need a CJK font.
const PACKAGES: [&str; 2] = ["chromium", "fonts-noto-cjk"];

/// Returns the path of the browser.
pub fn program() -> Result<PathBuf> {
    let named = std::env::var_os(VARIABLE).map(PathBuf::from);
    named.filter(works).or_else(found).context("no Chromium on the path")
}

pub(super) fn provide(packages: &Packages) -> Result<(), Lack> {
    if program().is_ok() {
        return Ok(());
    }
    let how = format!("{}, or name one in {VARIABLE}", packages.line("Chromium", &PACKAGES));
    if !packages.may_install() {
        return Err(Lack { why: "no Chromium on the path".into(), how });
    }
    match packages.install(&PACKAGES).and_then(|()| program()) {
        Ok(_) => Ok(()),
        Err(error) => Err(Lack { why: format!("Chromium cannot be installed: {error:#}"), how }),
    }
}

fn found() -> Option<PathBuf> {
    PROGRAMS.into_iter().filter_map(process::find).find(works)
}

fn works(program: &PathBuf) -> bool {
    process::output(Command::new(program).arg("--version"))
        .is_ok_and(|text| text.starts_with(b"Chrom") || text.starts_with(b"Google Chrome"))
}
