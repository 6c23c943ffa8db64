//! The builds that more than one task needs: the program natively and for WASI, the modules for Helm and for browsers.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
pub use common::directories::{emptied, target};

use crate::process::{self, cargo};
use crate::support::system::System;
use crate::support::wasm_opt::{self, Aim};

/// A cargo profile that we build for others to use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Soon built: what tests use.
    Dev,
    /// What `cargo run --release` builds: what is measured.
    Release,
    /// Optimised, but soon built: the WebAssembly module that `cargo xtask install` installs and the tests run.
    Guest,
    /// Small: what is shipped.
    Dist,
    /// Smaller still: the web module that is shipped.
    Web,
    /// As small: the module for Helm that is shipped.
    Plugin,
}

impl Profile {
    /// Returns its name for cargo.
    pub fn name(self) -> &'static str {
        match self {
            Self::Dev => "dev",
            Self::Release => "release",
            Self::Guest => "guest",
            Self::Dist => "dist",
            Self::Web => "web",
            Self::Plugin => "plugin",
        }
    }

    /// Returns the name of its folder.
    fn folder(self) -> &'static str {
        if self == Self::Dev { "debug" } else { self.name() }
    }

    /// Returns the profile of the web module that belongs to programs of this one.
    fn of_web_module(self) -> Self {
        match self {
            Self::Dev | Self::Release | Self::Guest => self,
            Self::Dist | Self::Web | Self::Plugin => Self::Web,
        }
    }

    /// Returns that of modules which a host compiles once more: what was not optimised takes it minutes.
    pub fn of_guest(self) -> Self {
        if self == Self::Dev { Self::Guest } else { self }
    }
}

/// Returns an empty folder of this name where cargo builds.
pub fn new_folder(name: &str) -> Result<PathBuf> {
    let folder = target().join(name);
    emptied(&folder)?;
    Ok(folder)
}

/// Unpacks an archive into a folder with nothing else in it, as users do.
pub fn unpack(archive: &Path, folder: &Path) -> Result<()> {
    emptied(folder)?;
    process::output(Command::new("tar").arg("-xf").arg(archive).arg("-C").arg(folder)).map(drop)
}

/// Builds a program of the workspace for this machine and returns its path.
pub fn native(package: &str, profile: Profile) -> Result<PathBuf> {
    program(package, package, profile, System::here()?)
}

/// Builds a program for a system and returns its path.
///
/// What is shipped runs on every machine with this system. All else is built for this machine: that is sooner done.
pub fn program(package: &str, name: &str, profile: Profile, system: System) -> Result<PathBuf> {
    let args = ["--package", package, "--bin", name];
    let folder = if profile == Profile::Dist {
        let mut cargo = cargo();
        system.prepare(&mut cargo)?;
        build_with(cargo, &[&args[..], &["--target", system.target]].concat(), profile)?;
        target().join(system.target)
    } else {
        build(&args, profile)?;
        target()
    };
    Ok(folder.join(profile.folder()).join(format!("{name}{}", system.ending())))
}

/// Builds the command line for WASI and returns the path of the module.
pub fn wasi(profile: Profile) -> Result<PathBuf> {
    build(&["--package", "rmq", "--bin", "rmq", "--target", "wasm32-wasip1"], profile)?;
    Ok(target().join("wasm32-wasip1").join(profile.folder()).join("rmq.wasm"))
}

/// Builds the module for Helm 4 and returns its path; what is shipped has a profile of its own, as the web module has.
pub fn helm_wasm(profile: Profile) -> Result<PathBuf> {
    let profile = if profile == Profile::Dist { Profile::Plugin } else { profile.of_guest() };
    build(&["--package", "rmq-helm-wasm", "--target", "wasm32-wasip1"], profile)?;
    let module = target().join("wasm32-wasip1").join(profile.name()).join("rmq_helm_wasm.wasm");
    if profile != Profile::Plugin {
        return Ok(module);
    }
    let small = module.with_file_name("plugin.wasm");
    wasm_opt::optimise(&module, &small, Aim::Size)?;
    Ok(small)
}

/// Builds the guest that tries to leave the sandbox and returns the path of the module.
pub fn hostile() -> Result<PathBuf> {
    build(&["--package", "hostile", "--target", "wasm32-wasip1"], Profile::Release)?;
    Ok(target().join("wasm32-wasip1").join(Profile::Release.folder()).join("hostile.wasm"))
}

/// What the glue of the web module is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Glue {
    /// Node, where tests call it.
    Node,
    /// The page, with types.
    Page,
}

/// How much of the web module there is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Calls {
    /// The calls that the page makes from its first moment.
    Start,
    /// Every call.
    Whole,
}

impl Calls {
    /// Returns the name of their folder.
    pub fn folder(self) -> &'static str {
        if self == Self::Start { "start" } else { "whole" }
    }
}

/// Builds the web module and returns its path.
///
/// What is shipped has a profile of its own, because the page waits for every byte of it.
pub fn web_module(profile: Profile, calls: Calls) -> Result<PathBuf> {
    let profile = profile.of_web_module();
    let features: &[&str] = if calls == Calls::Start { &["--no-default-features"] } else { &[] };
    build(&[&["--package", "rmq-web", "--target", "wasm32-unknown-unknown"], features].concat(), profile)?;
    let module = target().join("wasm32-unknown-unknown").join(profile.folder()).join("rmq_web.wasm");
    // Both have the same name where cargo builds them, and the glue is called like its module.
    let kept = target().join("web").join(profile.name()).join(calls.folder()).join("rmq_web.wasm");
    std::fs::create_dir_all(kept.parent().unwrap_or(&kept))?;
    std::fs::copy(&module, &kept).with_context(|| format!("cannot copy {}", module.display()))?;
    Ok(kept)
}

/// Puts a web module with its glue into a folder, as `rmq_web.js` and `rmq_web_bg.wasm`.
pub fn glue(module: &Path, user: Glue, folder: &Path) -> Result<()> {
    let user = if user == Glue::Page { "page" } else { "node" };
    process::step("wasm-bindgen", || process::run(tool("glue", &[])?.arg(module).arg(folder).arg(user)))
}

/// Builds the program that compiles for the launcher and returns a call of it.
pub fn sandbox() -> Result<Command> {
    tool("sandbox", &[])
}

/// As [`sandbox`], for compiling for another architecture.
pub fn cross_sandbox() -> Result<Command> {
    tool("sandbox", &["--features", "cross"])
}

/// Builds a program of xtask that is too large to be part of it, and returns a call of it.
fn tool(package: &str, options: &[&str]) -> Result<Command> {
    eprintln!("    cargo build --package {package}");
    process::run(cargo().args(["build", "--quiet", "--package", package]).args(options))?;
    Ok(Command::new(target().join("debug").join(package)))
}

fn build(args: &[&str], profile: Profile) -> Result<()> {
    build_with(cargo(), args, profile)
}

fn build_with(mut cargo: Command, args: &[&str], profile: Profile) -> Result<()> {
    eprintln!("    cargo build --profile {} {}", profile.name(), args.join(" "));
    process::run(cargo.args(["build", "--profile", profile.name()]).args(args))
}
