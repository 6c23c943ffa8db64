//! Checks what tasks require of the host. Installs what is missing if possible, or tells the user how to get it.

mod apt;
pub mod chromium;
mod namespaces;
mod programs;
mod real_nodes;
mod rust;
mod version;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt;
use std::process::{Command, Stdio};

use anyhow::bail;
use apt::Packages;
use programs::{PROGRAMS, Requirement};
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
    /// Cgroups, overlay mounts, and the package managers that provide the kubelet and containerd.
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
    if let Err(unmet) = Checker::new().satisfy(prerequisites) {
        bail!("{unmet}");
    }
    Ok(())
}

/// Checks prerequisites, and caches each result for the rest of the run.
pub struct Checker {
    packages: Packages,
    known: RefCell<BTreeMap<Prerequisite, Result<(), UnmetPrerequisite>>>,
}

impl Checker {
    pub fn new() -> Self {
        Self { packages: Packages::host(), known: RefCell::default() }
    }

    /// Installs missing prerequisites if possible, and returns the first one that remains unmet.
    pub fn satisfy(&self, prerequisites: &[Prerequisite]) -> Result<(), UnmetPrerequisite> {
        prerequisites.iter().try_for_each(|prerequisite| self.satisfy_one(*prerequisite))
    }

    fn satisfy_one(&self, prerequisite: Prerequisite) -> Result<(), UnmetPrerequisite> {
        if let Some(known) = self.known.borrow().get(&prerequisite) {
            return known.clone();
        }
        let detected = match prerequisite {
            Prerequisite::RustToolchain => rust::satisfy(),
            Prerequisite::Namespaces => namespaces::satisfy(&self.packages),
            Prerequisite::RealNodes => real_nodes::satisfy(&self.packages),
            Prerequisite::Chromium => chromium::satisfy(&self.packages),
            _ => PROGRAMS
                .iter()
                .filter(|program| program.prerequisite == prerequisite)
                .try_for_each(|item| item.satisfy(&self.packages)),
        };
        self.known.borrow_mut().insert(prerequisite, detected.clone());
        detected
    }
}

/// What to do about a required program.
#[derive(Debug, PartialEq, Eq)]
enum Decision {
    /// A suitable version is installed.
    Use,
    /// The package manager offers a suitable version.
    Install,
    /// No suitable version is available.
    Unavailable,
}

/// Decides whether to install a program. Queries the package manager (`offered`) only if it is missing or too old.
fn decide(detected: Option<Version>, min_version: Version, offered: impl FnOnce() -> Option<Version>) -> Decision {
    if detected.is_some_and(|version| version >= min_version) {
        return Decision::Use;
    }
    if offered().is_some_and(|version| version >= min_version) { Decision::Install } else { Decision::Unavailable }
}

impl Requirement {
    fn satisfy(&self, packages: &Packages) -> Result<(), UnmetPrerequisite> {
        let detected = self.find();
        match decide(detected, self.min_version, || self.offered(packages)) {
            Decision::Use => Ok(()),
            Decision::Unavailable => Err(self.unmet(detected, packages)),
            Decision::Install => self.install(packages),
        }
    }

    fn install(&self, packages: &Packages) -> Result<(), UnmetPrerequisite> {
        let remedy = packages.install_hint(self.name, self.packages);
        packages.install(self.packages).map_err(|error| UnmetPrerequisite { reason: format!("{error:#}"), remedy })?;
        let detected = self.find();
        let met = detected.is_some_and(|version| version >= self.min_version);
        if met { Ok(()) } else { Err(self.unmet(detected, packages)) }
    }

    /// Returns the oldest version that the version commands print, or `None` if one of them fails.
    fn find(&self) -> Option<Version> {
        let mut oldest = None;
        for probe in self.probes {
            let version = version::parse(&probe_output(probe)?)?;
            oldest = Some(oldest.map_or(version, |known: Version| known.min(version)));
        }
        oldest
    }

    fn offered(&self, packages: &Packages) -> Option<Version> {
        if packages.may_install() { packages.candidate(self.packages[0]) } else { None }
    }

    fn unmet(&self, detected: Option<Version>, packages: &Packages) -> UnmetPrerequisite {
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
fn probe_output(call: &[&str]) -> Option<String> {
    let (program, args) = call.split_first()?;
    let output = Command::new(program).args(args).stdin(Stdio::null()).output().ok()?;
    let text = [output.stdout, output.stderr].concat();
    output.status.success().then(|| String::from_utf8_lossy(&text).into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decides_by_installed_and_offered_version() {
        let (old, new) = (Version(1, 19), Version(1, 26));
        for (detected, offered, expected) in [
            (Some(new), None, Decision::Use),
            (Some(new), Some(new), Decision::Use),
            (Some(old), Some(new), Decision::Install),
            (Some(old), Some(old), Decision::Unavailable),
            (Some(old), None, Decision::Unavailable),
            (None, Some(new), Decision::Install),
            (None, Some(old), Decision::Unavailable),
            (None, None, Decision::Unavailable),
        ] {
            assert_eq!(decide(detected, new, || offered), expected, "found {detected:?}, offered {offered:?}");
        }
    }

    #[test]
    fn installed_program_does_not_query_the_package_manager() {
        decide(Some(Version(20, 1)), Version(20, 0), || panic!("asked"));
    }
}
