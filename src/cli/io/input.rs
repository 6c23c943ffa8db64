//! Reads files and stdin, up to a size limit.

use std::fs::{File, Metadata};
use std::io::{self, BufRead, IsTerminal, Read};
use std::path::Path;

use super::{buffer, describe_io_error, io_error, io_error_help, no_file_access_for};
use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::sys::closed::{Stream, is_closed};

/// The size limit and the error messages for one kind of input.
pub(crate) struct InputLimits {
    max_bytes: u64,
    /// The help text of the error for an input that exceeds `max_bytes`.
    too_large_help: &'static str,
    /// The error message and its help text, for when stdin is a terminal. `rmq` does not wait for typed input.
    terminal_error: (&'static str, &'static str),
}

/// The limits for values, a Corefile or a hosts file. Real files are far smaller; the limit only bounds memory use.
pub(crate) const TEXT_LIMITS: InputLimits = InputLimits {
    max_bytes: crate::values::MAX_INPUT_BYTES as u64,
    too_large_help: "check that you passed the correct file",
    terminal_error: (
        "`-` reads from stdin, but stdin is a terminal",
        "pipe the input to stdin, or specify a file instead of `-`",
    ),
};

/// The limits for manifests. The size limit fits any real cluster, and bounds memory use, which is several times the
/// input size.
pub(crate) const MANIFEST_LIMITS: InputLimits = InputLimits {
    max_bytes: 64 << 20,
    too_large_help: "split the input into smaller files, and pass them separately",
    terminal_error: (
        "expected manifests on stdin, but stdin is a terminal",
        "specify a file, or pipe the manifests to stdin",
    ),
};

/// The limits for an input that can be either values or manifests.
pub(crate) const CLUSTER_INPUT_LIMITS: InputLimits =
    InputLimits { terminal_error: TEXT_LIMITS.terminal_error, ..MANIFEST_LIMITS };

/// The limits for a snapshot of `rmq status`.
pub(crate) const SNAPSHOT_LIMITS: InputLimits =
    InputLimits { max_bytes: crate::status::MAX_SNAPSHOT_BYTES as u64, ..TEXT_LIMITS };

pub(crate) const STDIN_NAME: &str = "<stdin>";
const MAX_STDIN_LINE_BYTES: u64 = 4096;

/// Returns true if the path is `-`, which means stdin.
pub(crate) fn is_stdin(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// Reads a file, or stdin for `-`, and returns its name and its bytes.
pub(crate) fn read(path: &Path, limits: &InputLimits) -> Result<(String, Vec<u8>), Diagnostics> {
    if !is_stdin(path) {
        return read_path(path, limits);
    }
    // A closed stdin must not be mistaken for empty input.
    if is_closed(Stream::Stdin) {
        return Err(io_error("cannot read `<stdin>`: it is closed", "pipe the input to stdin, or specify a file"));
    }
    if io::stdin().is_terminal() {
        let (message, help) = limits.terminal_error;
        return Err(io_error(message, help));
    }
    read_limited(STDIN_NAME.to_owned(), io::stdin().lock(), None, limits)
}

/// Reads a UTF-8 file. `-` is an ordinary file name here.
pub(crate) fn read_file(path: &Path) -> Result<String, Diagnostics> {
    let (name, bytes) = read_path(path, &TEXT_LIMITS)?;
    super::text::decode(&name, bytes, |_| false)
}

/// Reads a file up to the size limit for manifests, and ignores the rest. Returns `None` on an I/O error.
pub(crate) fn read_file_prefix(path: &Path) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path).ok()?.take(MANIFEST_LIMITS.max_bytes).read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

/// Reads one trimmed line from stdin; `None` at the end of the input.
pub(crate) fn read_stdin_line() -> Result<Option<String>, Diagnostics> {
    let mut line = Vec::new();
    let read = io::stdin().lock().take(MAX_STDIN_LINE_BYTES).read_until(b'\n', &mut line);
    read.map_err(|error| file_read_error(STDIN_NAME, &error))?;
    Ok((!line.is_empty()).then(|| String::from_utf8_lossy(&line).trim().to_owned()))
}

/// Reads a file, and returns its display name and its bytes.
fn read_path(path: &Path, limits: &InputLimits) -> Result<(String, Vec<u8>), Diagnostics> {
    let name = path.display().to_string();
    let file = File::open(path).map_err(|error| file_read_error(&name, &error))?;
    let metadata = file.metadata().ok();
    if metadata.as_ref().is_some_and(Metadata::is_dir) {
        return Err(io_error(msg!("cannot read `{}`: it is a directory", name), "specify a file in that directory"));
    }
    let size = metadata.filter(Metadata::is_file).map(|metadata| metadata.len());
    read_limited(name, file, size, limits)
}

/// Reads `input` up to the size limit, and returns `name` with the bytes. `size_hint` only sets the buffer's capacity.
fn read_limited(
    name: String,
    input: impl Read,
    size_hint: Option<u64>,
    limits: &InputLimits,
) -> Result<(String, Vec<u8>), Diagnostics> {
    let mut bytes = buffer::allocate(size_hint, limits.max_bytes);
    input.take(limits.max_bytes + 1).read_to_end(&mut bytes).map_err(|error| file_read_error(&name, &error))?;
    if bytes.len() as u64 > limits.max_bytes {
        let message = msg!("`{}` is larger than {} MiB", name, limits.max_bytes >> 20);
        return Err(Diagnostic::error(code::INPUT_TOO_LARGE, message).help(limits.too_large_help).into());
    }
    bytes.shrink_to_fit();
    Ok((name, bytes))
}

/// Returns the error for a failed read. If the WebAssembly host has no file system, the error gives that reason
/// instead.
fn file_read_error(name: &str, error: &io::Error) -> Diagnostics {
    if let Some(messages) = no_file_access_for(name) {
        return io_error(msg!("cannot read `{}`: {}", name, messages.reason), messages.read);
    }
    io_error(msg!("cannot read `{}`: {}", name, describe_io_error(error)), &io_error_help(name, error))
}
