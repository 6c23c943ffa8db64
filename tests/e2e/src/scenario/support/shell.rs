//! A shell that runs documented commands, with its own working directory and `PATH`.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::progress::log_progress;
use crate::report::assertion::Assertion;
use crate::testbed::Testbed;

/// The timeout of one command, in seconds.
const TIMEOUT_SECONDS: &str = "600";

/// A Bash environment with its own working directory and `PATH`.
pub struct Shell<'a> {
    pub testbed: &'a Testbed,
    /// The working directory.
    pub dir: PathBuf,
    /// The value of the `PATH` environment variable.
    path: OsString,
}

impl<'a> Shell<'a> {
    /// Creates an empty working directory, and puts `kubectl`, `rmq` and `extra_programs` on the `PATH`.
    /// Each extra program is a command name and the path of its executable.
    pub fn new(testbed: &'a Testbed, name: &str, extra_programs: &[(&str, &Path)]) -> Result<Self> {
        let tools = &testbed.tools;
        let dir = testbed.scratch.empty_dir(name)?;
        let bin_dir = testbed.scratch.empty_dir(&format!("{name}-path"))?;
        let kubectl = tools.kubernetes.join("kubectl");
        let defaults = [("kubectl", kubectl.as_path()), ("kubectl-rmq", &tools.rmq), ("rmq", &tools.rmq)];
        for (command_name, executable) in defaults.iter().chain(extra_programs) {
            create_symlink(executable, &bin_dir.join(command_name))?;
        }
        let inherited_path = std::env::var_os("PATH").unwrap_or_default();
        let path = std::env::join_paths(std::iter::once(bin_dir).chain(std::env::split_paths(&inherited_path)))?;
        Ok(Self { testbed, dir, path })
    }

    /// Runs the code block after a marker such as `<!-- step: join -->` in a guide, and logs its output.
    pub fn run_step(&self, guide: &'static str, marker: &str) -> Result<()> {
        log_progress(marker);
        let printed = self.step_output(guide, marker)?;
        // Omit the line that `kubectl apply` prints for each object.
        printed.lines().filter(|line| !line.contains("serverside-applied")).for_each(log_progress);
        Ok(())
    }

    /// Runs the code block after a marker, and returns its stdout.
    pub fn step_output(&self, guide: &'static str, marker: &str) -> Result<String> {
        self.run_commands(guide, &self.read_code_block(guide, marker)?)
    }

    /// Runs a guide's commands, and returns their stdout.
    pub fn run_commands(&self, guide: &'static str, commands: &str) -> Result<String> {
        // `rmq status` exits with 1 or 3 after a report of problems, which the reader is meant to see.
        let commands = commands.replace("rmq status --live -n mq\n", "rmq status --live -n mq || (($? % 2))\n");
        // `kubectl diff` exits with 1 if there are differences.
        let expected_code = i32::from(commands.contains("kubectl diff"));
        // `set -e` stops at the first failing command, as a user would. Programs in the working directory come first.
        let printed = self.run(&format!("set -e\nPATH=$PWD:$PATH\n{commands}"), expected_code).context(guide);
        Assertion::Commands.label_error(printed)
    }

    /// Returns the code block after a marker in a guide.
    pub fn read_code_block(&self, guide: &str, marker: &str) -> Result<String> {
        let text = fs::read_to_string(self.testbed.tools.project.join(guide))?;
        let code = *casebook::markdown::blocks_after(&text, &format!("<!-- {marker} -->"))
            .first()
            .with_context(|| format!("{guide}: {marker}?"))?;
        Ok(code.to_owned())
    }

    /// Runs a script and returns its stdout. Fails if the exit code is not `expected_code`, or if stderr has a warning.
    pub fn run(&self, script: &str, expected_code: i32) -> Result<String> {
        let output = self.output(script)?;
        let (printed, stderr) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        ensure!(process::exit_code(output.status) == expected_code, "{script}\n{}\n{printed}\n{stderr}", output.status);
        let warning = stderr.lines().find(|line| line.starts_with("Warning") || line.starts_with("WARNING"));
        ensure!(warning.is_none(), "{script}\n{}", warning.unwrap_or_default());
        Ok(printed.into_owned())
    }

    /// Runs a Bash script and returns its output, without checking the exit code.
    pub fn output(&self, script: &str) -> Result<Output> {
        let mut bash = Command::new("timeout");
        bash.args([TIMEOUT_SECONDS, "bash", "--norc", "--noprofile", "-o", "pipefail", "-c", script]);
        bash.current_dir(&self.dir).env_clear().env("PATH", &self.path).env("HOME", &self.dir);
        // git requires a committer address.
        bash.env("EMAIL", "reader@example.org");
        bash.env("KUBECONFIG", &self.testbed.control_plane.kubeconfig).stdin(Stdio::null());
        bash.output().context("cannot start bash")
    }
}

pub fn create_symlink(target: &Path, link: &Path) -> Result<()> {
    std::os::unix::fs::symlink(target, link).with_context(|| format!("cannot make {}", link.display()))
}
