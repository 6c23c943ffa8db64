//! The systems for which programs are shipped, and what builds them.

use std::env::consts::{ARCH, OS};
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use crate::process;

/// A system for which programs are shipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct System {
    /// Its name in the words of Go, which are those of Helm, krew and containers.
    pub os: &'static str,
    /// Its processor in the same words.
    pub arch: &'static str,
    /// Both in the words of cargo.
    pub target: &'static str,
    /// The system that builds for it, in the words of Rust: Apple's tools run on macOS alone.
    builder: &'static str,
}

#[rustfmt::skip]
const ALL: [System; 5] = [
    System { os: "linux", arch: "amd64", target: "x86_64-unknown-linux-musl", builder: "linux" },
    System { os: "linux", arch: "arm64", target: "aarch64-unknown-linux-musl", builder: "linux" },
    System { os: "windows", arch: "amd64", target: "x86_64-pc-windows-gnu", builder: "linux" },
    System { os: "darwin", arch: "amd64", target: "x86_64-apple-darwin", builder: "macos" },
    System { os: "darwin", arch: "arm64", target: "aarch64-apple-darwin", builder: "macos" },
];

impl System {
    /// Returns that of this machine.
    pub fn here() -> Result<Self> {
        let is_here = |system: &Self| system.machine() == format!("{ARCH}-{OS}");
        ALL.into_iter().find(is_here).with_context(|| format!("nothing is shipped for {OS} on {ARCH}"))
    }

    /// Returns those that this machine builds for.
    pub fn built_here() -> Vec<Self> {
        ALL.into_iter().filter(|system| system.builder == OS).collect()
    }

    /// Returns the processor and the system in the words of Rust.
    pub fn machine(self) -> String {
        let arch = self.target.split('-').next().unwrap_or_default();
        format!("{arch}-{}", if self.os == "darwin" { "macos" } else { self.os })
    }

    /// Returns what the file of a program ends with.
    pub fn ending(self) -> &'static str {
        if self.os == "windows" { ".exe" } else { "" }
    }

    /// Makes cargo build for it: the standard library, and on Linux a linker that needs nothing of the other system.
    pub fn prepare(self, cargo: &mut Command) -> Result<()> {
        let mut libraries = Command::new("rustc");
        libraries.args(["--print", "target-libdir", "--target", self.target]).current_dir(process::project_root());
        if !Path::new(String::from_utf8(process::output(&mut libraries)?)?.trim()).is_dir() {
            let mut add = Command::new("rustup");
            process::output(add.args(["target", "add", self.target]).current_dir(process::project_root()))?;
        }
        if self.os == "linux" {
            let name = self.target.replace('-', "_");
            cargo.env(
                format!("CARGO_TARGET_{}_RUSTFLAGS", name.to_uppercase()),
                "-Clinker=rust-lld -Clink-self-contained=yes",
            );
            // One function of wasmtime is written in C.
            let (arch, _) = self.target.split_once('-').unwrap_or_default();
            let compiler = if arch == ARCH { "cc".to_owned() } else { format!("{arch}-linux-gnu-gcc") };
            cargo.env(format!("CC_{name}"), compiler);
        }
        Ok(())
    }
}
