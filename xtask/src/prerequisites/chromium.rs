//! Finds Chromium or Chrome on the PATH, or installs Debian's package.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};

use super::UnmetPrerequisite;
use super::apt::PackageManager;
use crate::process;

/// The environment variable that overrides the browser's path.
const PATH_OVERRIDE_VARIABLE: &str = "RMQ_CHROMIUM";
/// The browser's executable names, in order of preference.
/// Ubuntu's `chromium-browser` can be a stub that only tells the user to install the snap.
const BROWSER_EXECUTABLES: [&str; 4] = ["chromium", "google-chrome", "google-chrome-stable", "chromium-browser"];
/// The Debian packages to install. Screenshots of the Chinese web UI need a CJK font.
const APT_PACKAGES: [&str; 2] = ["chromium", "fonts-noto-cjk"];

/// Returns the path of the browser.
pub fn find_browser() -> Result<PathBuf> {
    let overridden = std::env::var_os(PATH_OVERRIDE_VARIABLE).map(PathBuf::from);
    overridden.filter(is_working_browser).or_else(find_on_path).context("no Chromium on the PATH")
}

pub(super) fn ensure_installed(packages: &PackageManager) -> Result<(), UnmetPrerequisite> {
    if find_browser().is_ok() {
        return Ok(());
    }
    let remedy =
        format!("{}, or set its path in {PATH_OVERRIDE_VARIABLE}", packages.install_hint("Chromium", &APT_PACKAGES));
    if !packages.may_install() {
        return Err(UnmetPrerequisite { reason: "no Chromium on the PATH".into(), remedy });
    }
    match packages.install(&APT_PACKAGES).and_then(|()| find_browser()) {
        Ok(_) => Ok(()),
        Err(error) => Err(UnmetPrerequisite { reason: format!("Chromium cannot be installed: {error:#}"), remedy }),
    }
}

fn find_on_path() -> Option<PathBuf> {
    BROWSER_EXECUTABLES.into_iter().filter_map(process::find_program).find(is_working_browser)
}

fn is_working_browser(program: &PathBuf) -> bool {
    process::output(Command::new(program).arg("--version"))
        .is_ok_and(|text| text.starts_with(b"Chrom") || text.starts_with(b"Google Chrome"))
}
