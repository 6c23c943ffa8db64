//! Runs a program as a child process, and captures its output.

use std::ffi::OsStr;
use std::io::{ErrorKind, Write};
use std::path::Path;
use std::process::{Command, Output, Stdio};

/// A command with its stdin, ready to run.
#[must_use]
pub struct Invocation {
    command: Command,
    stdin: Vec<u8>,
}

/// The exit code and output of a finished process.
pub struct CommandOutput {
    /// The exit code.
    pub code: i32,
    /// The standard output.
    pub stdout: String,
    /// The standard error.
    pub stderr: String,
}

impl Invocation {
    /// Prepares a command, without the environment variables that change the output of `rmq`.
    pub fn new<S: AsRef<OsStr>>(program: impl AsRef<OsStr>, args: impl IntoIterator<Item = S>) -> Self {
        let mut command = Command::new(program);
        command.args(args);
        let locale = ["LC_ALL", "LC_MESSAGES", "LANG"];
        for variable in ["NO_COLOR", "CLICOLOR_FORCE", "HELM_PLUGIN_NAME", "HELM_NAMESPACE"].into_iter().chain(locale) {
            command.env_remove(variable);
        }
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        Self { command, stdin: Vec::new() }
    }

    /// Sets the working directory.
    pub fn current_dir(mut self, dir: &Path) -> Self {
        self.command.current_dir(dir);
        self
    }

    /// Sets the bytes to write to stdin.
    pub fn stdin(mut self, text: impl Into<Vec<u8>>) -> Self {
        self.stdin = text.into();
        self
    }

    /// Sets an environment variable.
    pub fn env(mut self, name: &str, value: &str) -> Self {
        self.command.env(name, value);
        self
    }

    /// Runs the command. Its output must be UTF-8.
    pub fn run(self) -> CommandOutput {
        CommandOutput::new(&self.output())
    }

    /// Runs the command, and returns the exit code and the bytes of stdout.
    pub fn run_bytes(self) -> (i32, Vec<u8>) {
        let output = self.output();
        (output.status.code().expect("an exit code"), output.stdout)
    }

    fn output(mut self) -> Output {
        let mut child = self.command.spawn().expect("the command starts");
        let mut stdin = child.stdin.take().expect("a pipe");
        // A broken pipe is not an error: the program may exit without reading its stdin.
        if let Err(error) = stdin.write_all(&self.stdin) {
            assert!(error.kind() == ErrorKind::BrokenPipe, "{error}");
        }
        // Close the pipe, so that the program sees the end of its input.
        drop(stdin);
        child.wait_with_output().expect("the command exits")
    }

    /// Runs the command with stdout closed by its reader, as with `| head -0`. Returns the exit code and stderr.
    pub fn run_with_closed_stdout(mut self) -> (i32, String) {
        let mut child = self.command.spawn().expect("the command starts");
        drop(child.stdout.take());
        drop(child.stdin.take());
        let output = CommandOutput::new(&child.wait_with_output().expect("the command exits"));
        (output.code, output.stderr)
    }
}

impl CommandOutput {
    fn new(output: &Output) -> Self {
        let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).expect("UTF-8");
        Self {
            code: output.status.code().expect("an exit code"),
            stdout: text(&output.stdout),
            stderr: text(&output.stderr),
        }
    }

    /// Returns the exit code, stdout and stderr as one text.
    pub fn transcript(&self) -> String {
        format!("exit {}\n--- stdout\n{}--- stderr\n{}", self.code, self.stdout, self.stderr)
    }

    /// Asserts exit code 2 and an empty stdout, and returns stderr.
    pub fn failure(self) -> String {
        assert_eq!((self.code, self.stdout.as_str()), (2, ""), "{}", self.stderr);
        self.stderr
    }

    /// Asserts exit code 0, and returns stdout.
    pub fn success(self) -> String {
        assert_eq!(self.code, 0, "{}", self.stderr);
        self.stdout
    }
}
