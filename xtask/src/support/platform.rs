//! The platforms that are released, and how to cross-compile for them.

use std::env::consts::{ARCH, OS};
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use crate::process;

/// An operating system and architecture for which programs are released.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Platform {
    /// The operating system as Go names it. Helm, krew and OCI images use the same names.
    pub os: &'static str,
    /// The architecture as Go names it.
    pub arch: &'static str,
    /// The Rust target triple.
    pub target: &'static str,
    /// The host operating system that can build this platform, as Rust names it. Apple's toolchain runs only on macOS.
    build_os: &'static str,
}

#[rustfmt::skip]
const RELEASE_PLATFORMS: [Platform; 5] = [
    Platform { os: "linux", arch: "amd64", target: "x86_64-unknown-linux-musl", build_os: "linux" },
    Platform { os: "linux", arch: "arm64", target: "aarch64-unknown-linux-musl", build_os: "linux" },
    Platform { os: "windows", arch: "amd64", target: "x86_64-pc-windows-gnu", build_os: "linux" },
    Platform { os: "darwin", arch: "amd64", target: "x86_64-apple-darwin", build_os: "macos" },
    Platform { os: "darwin", arch: "arm64", target: "aarch64-apple-darwin", build_os: "macos" },
];

impl Platform {
    /// Returns the platform of this machine.
    pub fn host() -> Result<Self> {
        let is_host = |platform: &Self| platform.rust_arch_and_os() == format!("{ARCH}-{OS}");
        RELEASE_PLATFORMS
            .into_iter()
            .find(is_host)
            .with_context(|| format!("there is no release platform for {OS} on {ARCH}"))
    }

    /// Returns the platforms that this machine can build for.
    pub fn buildable_on_host() -> Vec<Self> {
        RELEASE_PLATFORMS.into_iter().filter(|platform| platform.build_os == OS).collect()
    }

    /// Returns `ARCH-OS` as Rust names them, such as `aarch64-macos`.
    pub fn rust_arch_and_os(self) -> String {
        let arch = self.target.split('-').next().unwrap_or_default();
        format!("{arch}-{}", if self.os == "darwin" { "macos" } else { self.os })
    }

    /// Returns the file name suffix of executables.
    pub fn exe_suffix(self) -> &'static str {
        if self.os == "windows" { ".exe" } else { "" }
    }

    /// Installs the target's standard library. For Linux, also configures a self-contained linker and a C compiler.
    pub fn prepare_cross_compilation(self, cargo: &mut Command) -> Result<()> {
        let mut rustc = Command::new("rustc");
        rustc.args(["--print", "target-libdir", "--target", self.target]).current_dir(process::project_root());
        let standard_library_dir = String::from_utf8(process::output(&mut rustc)?)?;
        if !Path::new(standard_library_dir.trim()).is_dir() {
            let mut add = Command::new("rustup");
            process::output(add.args(["target", "add", self.target]).current_dir(process::project_root()))?;
        }
        if self.os == "linux" {
            let name = self.target.replace('-', "_");
            // musl's `memcpy` is slow for short copies such as the YAML parser's tokens, so inline up to 256 bytes.
            cargo.env(
                format!("CARGO_TARGET_{}_RUSTFLAGS", name.to_uppercase()),
                "-Clinker=rust-lld -Clink-self-contained=yes -Cllvm-args=-max-store-memcpy=16",
            );
            // Wasmtime contains C code, so the build needs a C compiler for the target.
            let (arch, _) = self.target.split_once('-').unwrap_or_default();
            let compiler = if arch == ARCH { "cc".to_owned() } else { format!("{arch}-linux-gnu-gcc") };
            cargo.env(format!("CC_{name}"), compiler);
        }
        Ok(())
    }
}
