//! Installs system packages when running as root on Debian or Ubuntu. Otherwise, tells the user what to install.

use std::cell::Cell;
use std::process::Command;

use anyhow::Result;

use super::version::{self, Version};
use crate::process;

/// The package manager of this machine.
pub struct PackageManager {
    capability: InstallCapability,
    is_index_updated: Cell<bool>,
}

/// Whether this process can install a missing package.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InstallCapability {
    /// Debian or Ubuntu, running as root.
    AptAsRoot,
    /// Debian or Ubuntu without root: the user must run the command.
    Apt,
    /// A system without apt.
    Other,
}

impl PackageManager {
    /// Detects the distribution, and whether this process runs as root.
    pub fn detect() -> Self {
        let os_release = std::fs::read_to_string("/etc/os-release").unwrap_or_default();
        let has_apt = is_debian_like(&os_release) && process::is_available("apt-get");
        Self {
            capability: install_capability(has_apt, nix::unistd::Uid::effective().is_root()),
            is_index_updated: Cell::new(false),
        }
    }

    /// Returns true if this process can install packages, which requires apt and root.
    pub fn may_install(&self) -> bool {
        self.capability == InstallCapability::AptAsRoot
    }

    /// Returns the version of a package that apt would install.
    pub fn candidate_version(&self, package: &str) -> Option<Version> {
        self.update_index_once().ok()?;
        let policy = process::output(Command::new("apt-cache").args(["policy", package])).ok()?;
        version::parse_apt_candidate(&String::from_utf8_lossy(&policy))
    }

    /// Installs the packages, and prints their names.
    pub fn install(&self, packages: &[&str]) -> Result<()> {
        self.update_index_once()?;
        eprintln!("    installing the system packages {}", packages.join(", "));
        process::output(&mut apt_get(&[&["install", "-y", "--no-install-recommends"], packages].concat())).map(drop)
    }

    /// Returns the instruction that tells a user how to install the packages.
    pub fn install_hint(&self, program: &str, packages: &[&str]) -> String {
        match self.capability {
            InstallCapability::Other => format!("install {program} from upstream or with the system's package manager"),
            InstallCapability::Apt | InstallCapability::AptAsRoot => {
                format!("sudo apt-get install {}", packages.join(" "))
            }
        }
    }

    fn update_index_once(&self) -> Result<()> {
        let was_updated = self.is_index_updated.replace(true);
        if !was_updated {
            eprintln!("    apt-get update");
            process::output(&mut apt_get(&["update"]))?;
        }
        Ok(())
    }
}

fn apt_get(args: &[&str]) -> Command {
    let mut command = Command::new("apt-get");
    command.env("DEBIAN_FRONTEND", "noninteractive").arg("-qq").args(args);
    command
}

fn install_capability(has_apt: bool, is_root: bool) -> InstallCapability {
    match (has_apt, is_root) {
        (true, true) => InstallCapability::AptAsRoot,
        (true, false) => InstallCapability::Apt,
        (false, _) => InstallCapability::Other,
    }
}

/// Returns whether `ID` or `ID_LIKE` in the contents of `/etc/os-release` names Debian or Ubuntu.
fn is_debian_like(os_release: &str) -> bool {
    let families =
        os_release.lines().filter_map(|line| line.strip_prefix("ID=").or_else(|| line.strip_prefix("ID_LIKE=")));
    families.flat_map(|ids| ids.trim_matches('"').split(' ')).any(|id| id == "debian" || id == "ubuntu")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_debian_and_its_derivatives() {
        for (os_release, expected) in [
            ("NAME=\"Debian GNU/Linux\"\nID=debian\n", true),
            ("ID=ubuntu\nID_LIKE=debian\n", true),
            ("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", true),
            ("ID=fedora\nVERSION_ID=42\n", false),
            ("ID=alpine\n", false),
            ("", false),
        ] {
            assert_eq!(is_debian_like(os_release), expected, "{os_release:?}");
        }
    }

    #[test]
    fn installing_requires_apt_and_root() {
        for (has_apt, is_root, expected) in [
            (true, true, InstallCapability::AptAsRoot),
            (true, false, InstallCapability::Apt),
            (false, true, InstallCapability::Other),
            (false, false, InstallCapability::Other),
        ] {
            assert_eq!(install_capability(has_apt, is_root), expected, "apt {has_apt}, root {is_root}");
        }
    }
}
