//! The table of required programs. Each row has the version commands, the minimum version and the Debian packages.

use super::FIREFOX;
use super::Prerequisite::{
    self, CCompiler, CrossCompilers, CxxCompiler, Emulators, Firefox, Go, Gpg, Jdk, Maven, Node, Npm, OpenSsl,
    Prometheus, Python, ShellCheck, Skopeo,
};
use super::version::Version;

/// A required program and its minimum version.
pub struct Requirement {
    pub prerequisite: Prerequisite,
    pub name: &'static str,
    /// Commands that print a version. Each printed version must be `min_version` or newer.
    pub version_commands: &'static [&'static [&'static str]],
    pub min_version: Version,
    /// The Debian packages that provide the program. The version of the first one stands for the program's version.
    pub packages: &'static [&'static str],
}

/// The programs behind each prerequisite. The columns are the prerequisite, the display name, the version commands,
/// the minimum version (0.0 accepts any) and the Debian packages.
#[rustfmt::skip]
pub const REQUIRED_PROGRAMS: &[Requirement] = &[
    requirement(CCompiler, "C compiler", &[&["cc", "--version"]], Version(0, 0), &["gcc", "libc6-dev"]),
    requirement(CxxCompiler, "C++ compiler", &[&["c++", "--version"]], Version(0, 0), &["g++"]),
    requirement(CrossCompilers, "C compiler for Linux on arm64 and for Windows", &[&["aarch64-linux-gnu-gcc", "--version"], &["x86_64-w64-mingw32-gcc", "--version"]], Version(0, 0), &["gcc-aarch64-linux-gnu", "libc6-dev-arm64-cross", "gcc-mingw-w64-x86-64"]),
    requirement(Emulators, "QEMU and Wine", &[&["qemu-aarch64-static", "--version"], &["wine", "--version"]], Version(0, 0), &["qemu-user-static", "wine", "wine64"]),
    requirement(Gpg, "GnuPG", &[&["gpg", "--version"]], Version(2, 2), &["gnupg"]),
    requirement(Skopeo, "skopeo", &[&["skopeo", "--version"]], Version(1, 0), &["skopeo"]),
    requirement(Node, "Node.js", &[&["node", "--version"]], Version(26, 0), &["nodejs"]),
    requirement(Npm, "npm", &[&["npm", "--version"]], Version(9, 0), &["npm"]),
    requirement(Python, "Python", &[&["python3", "-c", "import ensurepip, platform; print(platform.python_version())"]], Version(3, 15), &["python3-venv"]),
    requirement(Go, "Go", &[&["go", "version"]], Version(1, 27), &["golang-go"]),
    requirement(Jdk, "JDK", &[&["java", "-version"], &["javac", "-version"]], Version(25, 0), &["default-jdk-headless"]),
    requirement(Maven, "Maven", &[&["mvn", "-v"]], Version(3, 10), &["maven"]),
    requirement(ShellCheck, "ShellCheck", &[&["shellcheck", "--version"]], Version(0, 8), &["shellcheck"]),
    requirement(Firefox, "Firefox", &[&[FIREFOX, "--version"]], Version(140, 0), &[FIREFOX]),
    requirement(OpenSsl, "OpenSSL", &[&["openssl", "version"]], Version(3, 0), &["openssl"]),
    requirement(Prometheus, "Prometheus", &[&["prometheus", "--version"], &["promtool", "--version"]], Version(2, 42), &["prometheus"]),
];

const fn requirement(
    prerequisite: Prerequisite,
    name: &'static str,
    version_commands: &'static [&'static [&'static str]],
    min_version: Version,
    packages: &'static [&'static str],
) -> Requirement {
    Requirement { prerequisite, name, version_commands, min_version, packages }
}
