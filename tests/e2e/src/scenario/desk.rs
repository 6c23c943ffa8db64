//! A shell that runs documented commands, with its own working directory and `PATH`.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::progress::say;
use crate::report::assertion::Assertion;
use crate::world::World;

/// The timeout of one command, in seconds.
const LIMIT: &str = "600";

pub struct Desk<'a> {
    pub world: &'a World,
    pub folder: PathBuf,
    path: OsString,
}

impl<'a> Desk<'a> {
    /// Creates an empty working directory, and puts `kubectl`, `rmq` and these programs on the `PATH`.
    pub fn new(world: &'a World, name: &str, others: &[(&str, &Path)]) -> Result<Self> {
        let tools = &world.tools;
        let folder = world.scratch.empty_folder(name)?;
        let programs = world.scratch.empty_folder(&format!("{name}-path"))?;
        let kubectl = tools.kubernetes.join("kubectl");
        let ours = [("kubectl", kubectl.as_path()), ("kubectl-rmq", &tools.rmq), ("rmq", &tools.rmq)];
        for (name, program) in ours.iter().chain(others) {
            link(program, &programs.join(name))?;
        }
        let rest = std::env::var_os("PATH").unwrap_or_default();
        let path = std::env::join_paths(std::iter::once(programs).chain(std::env::split_paths(&rest)))?;
        Ok(Self { world, folder, path })
    }

    /// Runs the code block after a marker such as `<!-- step: join -->` in a guide, and logs its output.
    pub fn follow(&self, guide: &'static str, mark: &str) -> Result<()> {
        say(mark);
        let printed = self.printed(guide, mark)?;
        printed.lines().filter(|line| !line.contains("serverside-applied")).for_each(say);
        Ok(())
    }

    /// Runs the code block after a marker, and returns its stdout.
    pub fn printed(&self, guide: &'static str, mark: &str) -> Result<String> {
        let commands = self.block(guide, mark)?;
        // `kubectl diff` exits with 1 if there are differences.
        let code = i32::from(commands.contains("kubectl diff"));
        // A user would stop at the first failing command. Programs in the working directory take precedence.
        let printed = self.typed(&format!("set -e\nPATH=$PWD:$PATH\n{commands}"), code).context(guide);
        Assertion::Commands.holds_if(printed)
    }

    /// Returns the code block after a marker in a guide.
    pub fn block(&self, guide: &str, mark: &str) -> Result<String> {
        let text = fs::read_to_string(self.world.tools.project.join(guide))?;
        let (_, rest) =
            text.split_once(&format!("<!-- {mark} -->\n```")).with_context(|| format!("{guide}: {mark}?"))?;
        let block = rest.split_once("```").and_then(|(block, _)| block.split_once('\n'));
        Ok(block.context("no end of the block")?.1.to_owned())
    }

    /// Runs a script and returns its stdout. Fails on another exit code or on a warning.
    pub fn typed(&self, text: &str, code: i32) -> Result<String> {
        let output = self.output(text)?;
        let (printed, said) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        ensure!(process::exit_code(output.status) == code, "{text}\n{}\n{printed}\n{said}", output.status);
        let warning = said.lines().find(|line| line.starts_with("Warning") || line.starts_with("WARNING"));
        ensure!(warning.is_none(), "{text}\n{}", warning.unwrap_or_default());
        Ok(printed.into_owned())
    }

    pub fn output(&self, text: &str) -> Result<Output> {
        let mut shell = Command::new("timeout");
        shell.args([LIMIT, "bash", "--norc", "--noprofile", "-o", "pipefail", "-c", text]);
        shell.current_dir(&self.folder).env_clear().env("PATH", &self.path).env("HOME", &self.folder);
        // git requires a committer address.
        shell.env("EMAIL", "reader@example.org");
        shell.env("KUBECONFIG", &self.world.plane.kubeconfig).stdin(Stdio::null());
        shell.output().context("cannot start bash")
    }
}

pub fn link(target: &Path, name: &Path) -> Result<()> {
    std::os::unix::fs::symlink(target, name).with_context(|| format!("cannot make {}", name.display()))
}
