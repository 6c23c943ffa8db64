//! The launcher's error type.

use std::fmt;
use std::io::Write as _;

/// A one-line error from the launcher itself. The guest prints its own errors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaunchError(String);

impl LaunchError {
    /// The exit code after a launcher error.
    pub const EXIT_CODE: u8 = 2;

    /// Creates an error. The message should include the remedy.
    pub fn new(message: impl Into<String>) -> Self {
        Self(message.into())
    }

    /// Creates an error for a Wasmtime failure during startup.
    pub(crate) fn from_engine(error: &wasmtime::Error) -> Self {
        Self(format!(
            "cannot start the WebAssembly sandbox on this machine: {}; use the native `rmq`",
            format_on_one_line(error)
        ))
    }

    /// Prints the error to stderr. A failed write is ignored, because it cannot be reported.
    pub(crate) fn print(&self, program: &str) {
        let _ = writeln!(std::io::stderr().lock(), "{program}: {self}");
    }

    /// Prints the documents that make Helm 4 fail with this error.
    pub(crate) fn print_for_helm4(&self, program: &str) -> std::io::Result<()> {
        let mut stdout = std::io::stdout().lock();
        stdout.write_all(rmq::output::helm4::failure(&format!("{program}: {self}")).as_bytes())?;
        stdout.flush()
    }
}

impl fmt::Display for LaunchError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.0)
    }
}

/// Formats an error and its causes on one line.
pub(crate) fn format_on_one_line(error: &wasmtime::Error) -> String {
    format!("{error:#}").split_whitespace().collect::<Vec<_>>().join(" ")
}
