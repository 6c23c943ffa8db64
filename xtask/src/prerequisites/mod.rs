//! Checks what tasks require of the host. Installs what is missing if possible, or tells the user how to get it.

mod apt;
pub mod chromium;
mod namespaces;
mod programs;
mod real_nodes;
#[cfg(test)]
mod runners;
mod rust;
mod version;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt;
use std::process::{Command, Stdio};

use anyhow::bail;
use apt::PackageManager;
use programs::{REQUIRED_PROGRAMS, Requirement};
use version::Version;

/// The name of Debian's Firefox executable, and of its package.
pub const FIREFOX: &str = "firefox-esr";

/// Something that a step requires of the host.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Prerequisite {
    /// The wasm targets and components of rust-toolchain.toml.
    RustToolchain,
    /// A C compiler, which links every Rust program.
    CCompiler,
    /// A C++ compiler, for libFuzzer.
    CxxCompiler,
    /// C cross-compilers for the other release platforms.
    CrossCompilers,
    /// QEMU and Wine, which run the programs for other platforms.
    Emulators,
    /// `GnuPG`, which signs releases.
    Gpg,
    /// skopeo, which reads container images.
    Skopeo,
    /// Node.js.
    Node,
    /// Node's package manager.
    Npm,
    /// The main browser for the web UI tests.
    Chromium,
    /// A second browser for the web UI tests.
    Firefox,
    /// Python with `venv`.
    Python,
    /// The Go toolchain.
    Go,
    /// A JDK.
    Jdk,
    /// Maven.
    Maven,
    /// The linter for shell scripts.
    ShellCheck,
    /// The `openssl` command, which scripts use for certificates and TLS connections.
    OpenSsl,
    /// Prometheus with promtool.
    Prometheus,
    /// Root privileges to create Linux namespaces, and the programs that configure them.
    Namespaces,
    /// Support for real nodes: cgroups, overlay mounts, and micromamba and apt to download the kubelet and containerd.
    RealNodes,
}

/// A prerequisite that is not met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnmetPrerequisite {
    /// What is missing or too old.
    pub reason: String,
    /// How the user can fix it.
    pub remedy: String,
}

impl fmt::Display for UnmetPrerequisite {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} ({})", self.reason, self.remedy)
    }
}

/// Installs missing prerequisites if possible, and fails if one remains unmet.
pub fn require(prerequisites: &[Prerequisite]) -> anyhow::Result<()> {
    if let Err(unmet) = PrerequisiteChecker::new().ensure_all(prerequisites) {
        bail!("{unmet}");
    }
    Ok(())
}

/// Checks prerequisites, and caches each result for the rest of the run.
pub struct PrerequisiteChecker {
    packages: PackageManager,
    results: RefCell<BTreeMap<Prerequisite, Result<(), UnmetPrerequisite>>>,
}

impl PrerequisiteChecker {
    pub fn new() -> Self {
        Self { packages: PackageManager::detect(), results: RefCell::default() }
    }

    /// Installs missing prerequisites if possible, and returns the first one that remains unmet.
    pub fn ensure_all(&self, prerequisites: &[Prerequisite]) -> Result<(), UnmetPrerequisite> {
        prerequisites.iter().try_for_each(|prerequisite| self.ensure_one(*prerequisite))
    }

    /// Checks one prerequisite, and installs it if possible. Later calls return the cached result.
    fn ensure_one(&self, prerequisite: Prerequisite) -> Result<(), UnmetPrerequisite> {
        if let Some(cached) = self.results.borrow().get(&prerequisite) {
            return cached.clone();
        }
        let result = match prerequisite {
            Prerequisite::RustToolchain => rust::ensure_installed(),
            Prerequisite::Namespaces => namespaces::ensure_available(&self.packages),
            Prerequisite::RealNodes => real_nodes::check_host_support(&self.packages),
            Prerequisite::Chromium => chromium::ensure_installed(&self.packages),
            _ => REQUIRED_PROGRAMS
                .iter()
                .filter(|program| program.prerequisite == prerequisite)
                .try_for_each(|requirement| requirement.ensure_installed(&self.packages)),
        };
        self.results.borrow_mut().insert(prerequisite, result.clone());
        result
    }
}

/// What to do about a required program.
#[derive(Debug, PartialEq, Eq)]
enum InstallDecision {
    /// A suitable version is installed.
    Use,
    /// The package manager offers a suitable version.
    Install,
    /// No suitable version is available.
    Unavailable,
}

/// Decides whether to install a program. `offered` queries the package manager for its version.
/// It is called only if the program is missing or too old.
fn decide_install(
    detected: Option<Version>,
    min_version: Version,
    offered: impl FnOnce() -> Option<Version>,
) -> InstallDecision {
    if detected.is_some_and(|version| version >= min_version) {
        return InstallDecision::Use;
    }
    if offered().is_some_and(|version| version >= min_version) {
        InstallDecision::Install
    } else {
        InstallDecision::Unavailable
    }
}

impl Requirement {
    fn ensure_installed(&self, packages: &PackageManager) -> Result<(), UnmetPrerequisite> {
        let detected = self.installed_version();
        match decide_install(detected, self.min_version, || self.installable_version(packages)) {
            InstallDecision::Use => Ok(()),
            InstallDecision::Unavailable => Err(self.describe_unmet(detected, packages)),
            InstallDecision::Install => self.install(packages),
        }
    }

    fn install(&self, packages: &PackageManager) -> Result<(), UnmetPrerequisite> {
        let remedy = packages.install_hint(self.name, self.packages);
        packages.install(self.packages).map_err(|error| UnmetPrerequisite { reason: format!("{error:#}"), remedy })?;
        let detected = self.installed_version();
        let is_met = detected.is_some_and(|version| version >= self.min_version);
        if is_met { Ok(()) } else { Err(self.describe_unmet(detected, packages)) }
    }

    /// Returns the oldest version that the version commands print, or `None` if one of them fails.
    fn installed_version(&self) -> Option<Version> {
        let mut oldest = None;
        for probe in self.version_commands {
            let version = version::parse(&command_output(probe)?)?;
            oldest = Some(oldest.map_or(version, |oldest_so_far: Version| oldest_so_far.min(version)));
        }
        oldest
    }

    /// Returns the version that apt offers, or `None` if it offers none or this process cannot install packages.
    fn installable_version(&self, packages: &PackageManager) -> Option<Version> {
        if packages.may_install() { packages.candidate_version(self.packages[0]) } else { None }
    }

    fn describe_unmet(&self, detected: Option<Version>, packages: &PackageManager) -> UnmetPrerequisite {
        // A minimum version of 0.0 means that any version is accepted.
        let required = match self.min_version {
            Version(0, 0) => self.name.to_owned(),
            min_version => format!("{} {min_version} or later", self.name),
        };
        let reason = match detected {
            None => format!("no {required}"),
            Some(version) => format!("{} is {version}, not {} or later", self.name, self.min_version),
        };
        let remedy = match detected {
            None if !packages.may_install() => packages.install_hint(&required, self.packages),
            _ => format!("install {required} and put it on the PATH"),
        };
        UnmetPrerequisite { reason, remedy }
    }
}

/// Returns a command's stdout and stderr (`java -version` uses stderr), or `None` if it fails.
fn command_output(command_line: &[&str]) -> Option<String> {
    let (program, args) = command_line.split_first()?;
    let output = Command::new(program).args(args).stdin(Stdio::null()).output().ok()?;
    let text = [output.stdout, output.stderr].concat();
    output.status.success().then(|| String::from_utf8_lossy(&text).into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decides_by_installed_and_offered_version() {
        let (too_old, required) = (Version(1, 19), Version(1, 26));
        for (detected, offered, expected) in [
            (Some(required), None, InstallDecision::Use),
            (Some(required), Some(required), InstallDecision::Use),
            (Some(too_old), Some(required), InstallDecision::Install),
            (Some(too_old), Some(too_old), InstallDecision::Unavailable),
            (Some(too_old), None, InstallDecision::Unavailable),
            (None, Some(required), InstallDecision::Install),
            (None, Some(too_old), InstallDecision::Unavailable),
            (None, None, InstallDecision::Unavailable),
        ] {
            assert_eq!(
                decide_install(detected, required, || offered),
                expected,
                "found {detected:?}, offered {offered:?}"
            );
        }
    }

    #[test]
    fn installed_program_does_not_query_the_package_manager() {
        decide_install(Some(Version(20, 1)), Version(20, 0), || panic!("asked"));
    }
}
