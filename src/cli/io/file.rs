//! Writes single output files.

use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind, Write as _};
use std::path::Path;

use crate::diagnostic::{Diagnostics, say};

use super::part::{self, Part};
use super::{refuse, unwritable};
use crate::sys::place;

/// Fails if `path` exists or its directory does not. Commands call this before long work or prompts.
pub(crate) fn expect_free(path: &Path, help: &'static str) -> Result<(), Diagnostics> {
    if fs::symlink_metadata(path).is_ok() {
        return Err(already_there(path, help));
    }
    fs::metadata(place::folder_of(path)).map(drop).map_err(|error| unwritable(path, &error))
}

fn already_there(path: &Path, help: &str) -> Diagnostics {
    refuse(say!("`{}` is already there", path.display()), help)
}

/// Creates a file that must not exist yet. If two processes race, exactly one succeeds.
fn create_new(path: &Path, options: &mut OpenOptions) -> Result<File, Diagnostics> {
    options.write(true).create_new(true).open(path).map_err(|error| match error.kind() {
        ErrorKind::AlreadyExists => already_there(path, "give another name"),
        _ => unwritable(path, &error),
    })
}

/// Writes a file that must not exist yet. A failure leaves no file behind.
pub(crate) fn write_new_file(path: &Path, text: &str) -> Result<(), Diagnostics> {
    let part = aside(path, text).map_err(|error| unwritable(path, &error))?;
    create_new(path, &mut OpenOptions::new())?;
    put(part, path, text).map_err(|error| unwritable(path, &error))
}

/// Writes a new file that only its owner can read. A failure leaves no file behind.
pub(crate) fn write_secret_file(path: &Path, text: &str) -> Result<(), Diagnostics> {
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    create_new(path, &mut options)?.write_all(text.as_bytes()).map_err(|error| {
        // Report the write error, even if the cleanup fails too.
        let _ = fs::remove_file(path);
        unwritable(path, &error)
    })
}

/// Creates or replaces a file. If the disk is full, the old content is kept.
pub(crate) fn overwrite_file(path: &Path, text: &str) -> Result<(), Diagnostics> {
    let written = match fs::symlink_metadata(path) {
        // Write through symbolic links, pipes and devices instead of replacing them.
        Ok(there) if !there.is_file() => write_through(path, text),
        _ => match aside(path, text) {
            Ok(part) => put(part, path, text),
            Err(error) if is_full(&error) => Err(error),
            Err(_) => write_through(path, text),
        },
    };
    written.map_err(|error| unwritable(path, &error))
}

fn aside<'a>(path: &Path, text: &'a str) -> io::Result<Part<'a>> {
    let folder = place::folder_of(path);
    part::clear(folder);
    Part::write(folder, text)
}

/// Renames the temporary file to `path`. If that fails, as it does for a bind mount, writes the text in place.
fn put(part: Part<'_>, path: &Path, text: &str) -> io::Result<()> {
    match part.put(path, place::replace) {
        Err(error) if !is_full(&error) => write_through(path, text),
        done => done,
    }
}

fn write_through(path: &Path, text: &str) -> io::Result<()> {
    File::create(path)?.write_all(text.as_bytes())
}

fn is_full(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge)
}
