//! Checks that the e2e tests can create Linux namespaces.
//! The check creates real ones, because many machines support namespaces but forbid creating them.

use std::process::{Command, Stdio};

use super::apt::PackageManager;
use super::version::Version;
use super::{Prerequisite, Requirement, UnmetPrerequisite};

/// The programs that create and configure namespaces.
const REQUIRED_PROGRAMS: Requirement = Requirement {
    prerequisite: Prerequisite::Namespaces,
    name: "iproute2, nftables, util-linux, dig and OpenSSL",
    version_commands: &[
        &["ip", "-V"],
        &["nft", "--version"],
        &["unshare", "--version"],
        &["nsenter", "--version"],
        &["setpriv", "--version"],
        &["dig", "-v"],
        &["openssl", "version"],
    ],
    min_version: Version(0, 0),
    packages: &["iproute2", "nftables", "util-linux", "bind9-dnsutils", "openssl"],
};

/// A script that creates a bridge and an nftables table, as the e2e runner does first in new namespaces.
const PROBE_SCRIPT: &str = "ip link add trial type bridge && nft add table ip trial";

/// Checks that this process can create namespaces, and installs `REQUIRED_PROGRAMS` if they are missing.
pub fn ensure_available(packages: &PackageManager) -> Result<(), UnmetPrerequisite> {
    let run_as_root = "run it as root on Linux, in a container with `--privileged`";
    if !cfg!(target_os = "linux") {
        return Err(unmet_prerequisite("no namespaces: this is not Linux", run_as_root));
    }
    if !nix::unistd::Uid::effective().is_root() {
        return Err(unmet_prerequisite("creating namespaces requires root", run_as_root));
    }
    REQUIRED_PROGRAMS.ensure_installed(packages)?;
    let mut unshare = Command::new("unshare");
    unshare.args(["--mount", "--uts", "--ipc", "--net", "--pid", "--fork", "sh", "-c", PROBE_SCRIPT]);
    match unshare.stdin(Stdio::null()).output() {
        Ok(output) if output.status.success() => Ok(()),
        Ok(output) => {
            let stderr = String::from_utf8_lossy(&output.stderr);
            let first = stderr.lines().next().unwrap_or("no error message");
            Err(unmet_prerequisite(&format!("the kernel allows no namespaces: {first}"), run_as_root))
        }
        Err(error) => Err(unmet_prerequisite(&format!("cannot run unshare: {error}"), run_as_root)),
    }
}

fn unmet_prerequisite(reason: &str, remedy: &str) -> UnmetPrerequisite {
    UnmetPrerequisite { reason: reason.to_owned(), remedy: remedy.to_owned() }
}
