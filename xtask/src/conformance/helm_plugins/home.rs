//! Runs Helm with an isolated home directory, without the user's plugins, cache or settings.

use std::ffi::OsString;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::support::build;
use crate::tools::go::{self, BuildMode};

/// A major version of Helm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HelmVersion {
    Three,
    Four,
}

pub const HELM_VERSIONS: [HelmVersion; 2] = [HelmVersion::Three, HelmVersion::Four];

/// A Helm executable and its isolated home directory.
pub struct Helm {
    version: HelmVersion,
    program: PathBuf,
    home: PathBuf,
    path_override: Option<PathBuf>,
}

/// The exit code and output of a command.
#[derive(Debug, PartialEq, Eq)]
pub struct CommandResult {
    /// `None` if a signal terminated the process.
    pub code: Option<i32>,
    pub stdout: Vec<u8>,
    pub stderr: String,
}

impl Helm {
    /// Sets up Helm with an empty home directory of this name.
    pub fn new(version: HelmVersion, name: &str) -> Result<Self> {
        let go_package = match version {
            HelmVersion::Three => go::HELM_3_PACKAGE,
            HelmVersion::Four => go::HELM_4_PACKAGE,
        };
        let home = helm_homes_dir().join(format!("{version:?}-{name}").to_lowercase());
        build::recreate_dir(&home)?;
        Ok(Self {
            version,
            program: go::ensure_installed("helm", go_package, BuildMode::Unoptimised)?,
            home,
            path_override: None,
        })
    }

    /// Restricts the PATH to this directory.
    pub fn with_path(mut self, dir: PathBuf) -> Self {
        self.path_override = Some(dir);
        self
    }

    /// Returns Helm's plugin directory.
    pub fn plugins_dir(&self) -> PathBuf {
        self.home.join("data/plugins")
    }

    /// Returns whether a post-renderer can add test hooks to a release.
    pub fn supports_injected_test_hooks(&self) -> bool {
        self.version == HelmVersion::Four
    }

    /// Returns the home directory, which tests also use for their own files.
    pub fn home(&self) -> &Path {
        &self.home
    }

    /// Returns the path of the Helm executable.
    pub fn program(&self) -> &Path {
        &self.program
    }

    /// Returns a PATH in this order: `leading_dirs`, the directory of this Helm, the PATH of this process.
    pub fn path_with_helm(&self, leading_dirs: &[&Path]) -> Result<OsString> {
        let rest = std::env::var_os("PATH").unwrap_or_default();
        let leading = leading_dirs.iter().copied().chain(self.program.parent()).map(Path::to_path_buf);
        Ok(std::env::join_paths(leading.chain(std::env::split_paths(&rest)))?)
    }

    /// Returns a Helm command that runs in the project root, with empty stdin.
    pub fn command(&self, args: &[&str]) -> Command {
        let mut command = self.isolated_command(&self.program);
        command.args(args);
        command
    }

    /// Returns a command that runs `program` in this Helm's isolated environment.
    pub fn isolated_command(&self, program: &Path) -> Command {
        let mut command = common::helm::isolated_command(program, &self.home);
        command.current_dir(process::project_root());
        match &self.path_override {
            Some(path_override) => command.env("PATH", path_override),
            None => command.env("PATH", std::env::var_os("PATH").unwrap_or_default()),
        };
        // All homes share one cache, so that Helm 4 compiles each WebAssembly module only once.
        command.env("HELM_CACHE_HOME", helm_homes_dir().join("cache"));
        command
    }

    /// Runs Helm with these arguments.
    pub fn run(&self, args: &[&str]) -> Result<CommandResult> {
        CommandResult::from_command(&mut self.command(args))
    }

    /// Runs Helm with a file as stdin.
    pub fn run_with_stdin(&self, args: &[&str], stdin: &Path) -> Result<CommandResult> {
        let file = File::open(stdin).with_context(|| format!("cannot read {}", stdin.display()))?;
        CommandResult::from_command(self.command(args).stdin(file))
    }

    /// Installs a plugin from a directory or an archive.
    pub fn install_plugin(&self, source: &Path, flags: &[&str]) -> Result<CommandResult> {
        let source = source.to_str().context("a path is not valid UTF-8")?;
        self.run(&[&["plugin", "install", source], flags].concat())
    }
}

/// Returns the environment variables that cargo needs to find the user's toolchain and crates under another `HOME`.
pub fn rust_environment() -> Vec<(OsString, OsString)> {
    let home = std::env::home_dir().unwrap_or_default();
    let mut variables: Vec<(OsString, OsString)> =
        vec![("CARGO_HOME".into(), home.join(".cargo").into()), ("RUSTUP_HOME".into(), home.join(".rustup").into())];
    // Inherited variables come last, so that they override these defaults.
    variables.extend(std::env::vars_os().filter(|(name, _)| name.to_str().is_some_and(is_read_by_cargo)));
    variables
}

fn is_read_by_cargo(variable: &str) -> bool {
    let has_known_prefix = ["CARGO", "RUST", "SSL_CERT"].iter().any(|prefix| variable.starts_with(prefix));
    has_known_prefix || variable.to_lowercase().ends_with("_proxy")
}

/// Returns the parent of all Helm home directories.
pub fn helm_homes_dir() -> PathBuf {
    build::target().join("helm-plugins")
}

impl CommandResult {
    /// Runs a command and captures its output.
    pub fn from_command(command: &mut Command) -> Result<Self> {
        let output = command.output().with_context(|| format!("cannot start {command:?}"))?;
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        Ok(Self { code: output.status.code(), stdout: output.stdout, stderr })
    }

    /// Returns stdout as text.
    pub fn stdout_text(&self) -> String {
        String::from_utf8_lossy(&self.stdout).into_owned()
    }

    /// Returns stdout, or fails if the exit code is not 0.
    pub fn expect_success(self, description: &str) -> Result<String> {
        ensure!(
            self.code == Some(0),
            "{description}: exit code {:?}\n{}{}",
            self.code,
            self.stdout_text(),
            self.stderr
        );
        Ok(self.stdout_text())
    }

    /// Fails unless the command exited with `code` and its stderr contains `message`.
    pub fn expect_exit_code(&self, code: i32, message: &str, description: &str) -> Result<()> {
        let is_expected = self.code == Some(code) && self.stderr.contains(message);
        ensure!(
            is_expected,
            "{description}: expected exit code {code} and {message:?}, found {:?}\n{}",
            self.code,
            self.stderr
        );
        Ok(())
    }
}
