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
pub enum Need {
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
pub struct Lack {
    /// What is missing or too old.
    pub why: String,
    /// How the user can fix it.
    pub how: String,
}

impl fmt::Display for Lack {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} ({})", self.why, self.how)
    }
}

/// Installs missing prerequisites if possible, and fails if one remains unmet.
pub fn demand(needs: &[Need]) -> anyhow::Result<()> {
    if let Err(lack) = Needs::new().provide(needs) {
        bail!("{lack}");
    }
    Ok(())
}

/// Checks prerequisites, and caches each result for the rest of the run.
pub struct Needs {
    packages: Packages,
    known: RefCell<BTreeMap<Need, Result<(), Lack>>>,
}

impl Needs {
    pub fn new() -> Self {
        Self { packages: Packages::here(), known: RefCell::default() }
    }

    /// Installs missing prerequisites if possible, and returns the first one that remains unmet.
    pub fn provide(&self, needs: &[Need]) -> Result<(), Lack> {
        needs.iter().try_for_each(|need| self.provide_one(*need))
    }

    fn provide_one(&self, need: Need) -> Result<(), Lack> {
        if let Some(known) = self.known.borrow().get(&need) {
            return known.clone();
        }
        let found = match need {
            Need::RustToolchain => rust::provide(),
            Need::Namespaces => namespaces::provide(&self.packages),
            Need::RealNodes => real_nodes::provide(&self.packages),
            Need::Chromium => chromium::provide(&self.packages),
            _ => PROGRAMS.iter().filter(|program| program.need == need).try_for_each(|one| one.provide(&self.packages)),
        };
        self.known.borrow_mut().insert(need, found.clone());
        found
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
    Lack,
}

/// Calls `offered`, which queries the package manager, only if the installed version is missing or too old.
fn decide(found: Option<Version>, least: Version, offered: impl FnOnce() -> Option<Version>) -> Decision {
    if found.is_some_and(|version| version >= least) {
        return Decision::Use;
    }
    if offered().is_some_and(|version| version >= least) { Decision::Install } else { Decision::Lack }
}

impl Requirement {
    fn provide(&self, packages: &Packages) -> Result<(), Lack> {
        let found = self.find();
        match decide(found, self.least, || self.offered(packages)) {
            Decision::Use => Ok(()),
            Decision::Lack => Err(self.lack(found, packages)),
            Decision::Install => self.install(packages),
        }
    }

    fn install(&self, packages: &Packages) -> Result<(), Lack> {
        let how = packages.line(self.name, self.packages);
        packages.install(self.packages).map_err(|error| Lack { why: format!("{error:#}"), how })?;
        let found = self.find();
        let met = found.is_some_and(|version| version >= self.least);
        if met { Ok(()) } else { Err(self.lack(found, packages)) }
    }

    /// Returns the oldest version that the probes print, or `None` if one of them fails.
    fn find(&self) -> Option<Version> {
        let mut oldest = None;
        for probe in self.probes {
            let version = version::parse(&printed(probe)?)?;
            oldest = Some(oldest.map_or(version, |known: Version| known.min(version)));
        }
        oldest
    }

    fn offered(&self, packages: &Packages) -> Option<Version> {
        if packages.may_install() { packages.candidate(self.packages[0]) } else { None }
    }

    fn lack(&self, found: Option<Version>, packages: &Packages) -> Lack {
        let wanted = match self.least {
            Version(0, 0) => self.name.to_owned(),
            least => format!("{} {least} or later", self.name),
        };
        let why = match found {
            None => format!("no {wanted}"),
            Some(version) => format!("{} is {version}, not {} or later", self.name, self.least),
        };
        let how = match found {
            None if !packages.may_install() => packages.line(&wanted, self.packages),
            _ => format!("install {wanted} and put it on the PATH"),
        };
        Lack { why, how }
    }
}

/// Returns a command's stdout and stderr (`java -version` uses stderr), or `None` if it fails.
fn printed(call: &[&str]) -> Option<String> {
    let (program, args) = call.split_first()?;
    let output = Command::new(program).args(args).stdin(Stdio::null()).output().ok()?;
    let text = [output.stdout, output.stderr].concat();
    output.status.success().then(|| String::from_utf8_lossy(&text).into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decides_by_what_is_found_and_offered() {
        let (old, new) = (Version(1, 19), Version(1, 26));
        for (found, offered, want) in [
            (Some(new), None, Decision::Use),
            (Some(new), Some(new), Decision::Use),
            (Some(old), Some(new), Decision::Install),
            (Some(old), Some(old), Decision::Lack),
            (Some(old), None, Decision::Lack),
            (None, Some(new), Decision::Install),
            (None, Some(old), Decision::Lack),
            (None, None, Decision::Lack),
        ] {
            assert_eq!(decide(found, new, || offered), want, "found {found:?}, offered {offered:?}");
        }
    }

    #[test]
    fn what_is_there_asks_no_package_manager() {
        decide(Some(Version(20, 1)), Version(20, 0), || panic!("asked"));
    }
}
