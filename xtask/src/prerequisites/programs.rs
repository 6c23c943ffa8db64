//! The required programs, one per line: the commands that print a version, the minimum version, and Debian's packages.

use super::FIREFOX;
use super::Prerequisite::{
    self, CCompiler, CrossCompilers, CxxCompiler, Emulators, Firefox, Go, Gpg, Jdk, Maven, Node, Npm, OpenSsl,
    Prometheus, Python, ShellCheck, Skopeo,
};
use super::version::Version;

/// A program that must be installed in a minimum version.
pub struct Requirement {
    pub prerequisite: Prerequisite,
    pub name: &'static str,
    /// Commands that print a version. Each must print at least `min_version`.
    pub probes: &'static [&'static [&'static str]],
    pub min_version: Version,
    pub packages: &'static [&'static str],
}

#[rustfmt::skip]
pub const PROGRAMS: &[Requirement] = &[
    program(CCompiler, "C compiler", &[&["cc", "--version"]], Version(0, 0), &["gcc", "libc6-dev"]),
    program(CxxCompiler, "C++ compiler", &[&["c++", "--version"]], Version(0, 0), &["g++"]),
    program(CrossCompilers, "C compiler for Linux on arm64 and for Windows", &[&["aarch64-linux-gnu-gcc", "--version"], &["x86_64-w64-mingw32-gcc", "--version"]], Version(0, 0), &["gcc-aarch64-linux-gnu", "libc6-dev-arm64-cross", "gcc-mingw-w64-x86-64"]),
    program(Emulators, "QEMU and Wine", &[&["qemu-aarch64-static", "--version"], &["wine", "--version"]], Version(0, 0), &["qemu-user-static", "wine", "wine64"]),
    program(Gpg, "GnuPG", &[&["gpg", "--version"]], Version(2, 2), &["gnupg"]),
    program(Skopeo, "skopeo", &[&["skopeo", "--version"]], Version(1, 0), &["skopeo"]),
    program(Node, "Node.js", &[&["node", "--version"]], Version(20, 0), &["nodejs"]),
    program(Npm, "npm", &[&["npm", "--version"]], Version(9, 0), &["npm"]),
    program(Python, "Python", &[&["python3", "-c", "import ensurepip, platform; print(platform.python_version())"]], Version(3, 10), &["python3-venv"]),
    program(Go, "Go", &[&["go", "version"]], Version(1, 26), &["golang-go"]),
    program(Jdk, "JDK", &[&["java", "-version"], &["javac", "-version"]], Version(17, 0), &["default-jdk-headless"]),
    program(Maven, "Maven", &[&["mvn", "-v"]], Version(3, 6), &["maven"]),
    program(ShellCheck, "ShellCheck", &[&["shellcheck", "--version"]], Version(0, 8), &["shellcheck"]),
    program(Firefox, "Firefox", &[&[FIREFOX, "--version"]], Version(140, 0), &[FIREFOX]),
    program(OpenSsl, "OpenSSL", &[&["openssl", "version"]], Version(3, 0), &["openssl"]),
    program(Prometheus, "Prometheus", &[&["prometheus", "--version"], &["promtool", "--version"]], Version(2, 42), &["prometheus"]),
];

const fn program(
    prerequisite: Prerequisite,
    name: &'static str,
    probes: &'static [&'static [&'static str]],
    min_version: Version,
    packages: &'static [&'static str],
) -> Requirement {
    Requirement { prerequisite, name, probes, min_version, packages }
}
