//! What a step needs of the machine: looked for, installed where that is ours to do, else named with the way to get it.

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

/// Debian's Firefox: the program, and the package that has it.
pub const FIREFOX: &str = "firefox-esr";

/// One thing that a step needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// The wasm targets and components of rust-toolchain.toml.
    RustToolchain,
    /// A C compiler, which links every Rust program.
    CCompiler,
    /// A C++ compiler, for libFuzzer.
    CxxCompiler,
    /// C compilers for the other systems that programs are shipped for.
    CrossCompilers,
    /// What runs programs of other systems.
    Emulators,
    /// `GnuPG`, which signs releases.
    Gpg,
    /// What reads container images.
    Skopeo,
    /// Node.js.
    Node,
    /// Node's package manager.
    Npm,
    /// The real browser.
    Chromium,
    /// Another one.
    Firefox,
    /// Python, with what makes virtual environments.
    Python,
    /// The Go tools.
    Go,
    /// A JDK.
    Jdk,
    /// Maven.
    Maven,
    /// The linter for shell scripts.
    ShellCheck,
    /// The program of OpenSSL, which makes certificates and speaks TLS for scripts.
    OpenSsl,
    /// Prometheus with promtool.
    Prometheus,
    /// Namespaces of the kernel, root's right to make them, and the programs for it.
    Namespaces,
    /// Cgroups, overlay mounts, and the package managers that provide the kubelet and containerd.
    RealNodes,
}

/// A need that is not met: what is wrong, and what to do about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lack {
    /// What was looked for and what was found.
    pub why: String,
    /// The way to get it.
    pub how: String,
}

impl fmt::Display for Lack {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} ({})", self.why, self.how)
    }
}

/// Fails when one of them is not met: for a task that can do nothing without.
pub fn demand(needs: &[Need]) -> anyhow::Result<()> {
    if let Err(lack) = Needs::new().provide(needs) {
        bail!("{lack}");
    }
    Ok(())
}

/// The needs of this run; each is looked for once.
pub struct Needs {
    packages: Packages,
    known: RefCell<BTreeMap<Need, Result<(), Lack>>>,
}

impl Needs {
    /// Returns the needs, none of them looked for yet.
    pub fn new() -> Self {
        Self { packages: Packages::here(), known: RefCell::default() }
    }

    /// Makes sure that all of them are met; says what is lacking.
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

/// What to do about a program.
#[derive(Debug, PartialEq, Eq)]
enum Decision {
    /// It is there.
    Use,
    /// Install it.
    Install,
    /// Do without.
    Lack,
}

/// Decides by what was found, and by what an installation would bring (asked only when we may install).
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

    /// Returns the oldest version that the probes print, or nothing when one of them is missing.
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

/// Returns what a call printed, on stdout or (as java does) on stderr; nothing when it cannot be run.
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
