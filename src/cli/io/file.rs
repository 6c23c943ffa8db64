//! Writes single output files.

use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind, Write as _};
use std::path::Path;

use crate::diagnostic::{Diagnostics, msg};

use super::temp_file::{self, TempFile};
use super::{file_write_error, io_error};
use crate::sys::atomic_write;

/// Fails if `path` exists or its parent directory is missing. Commands call this early, before they prompt the user or
/// start slow work. `help` is the help text of the "already exists" error.
pub(crate) fn ensure_absent(path: &Path, help: &'static str) -> Result<(), Diagnostics> {
    if fs::symlink_metadata(path).is_ok() {
        return Err(already_exists_error(path, help));
    }
    fs::metadata(atomic_write::parent_dir(path)).map(drop).map_err(|error| file_write_error(path, &error))
}

fn already_exists_error(path: &Path, help: &str) -> Diagnostics {
    io_error(msg!("`{}` already exists", path.display()), help)
}

/// Creates a file that must not exist yet. If two processes race, exactly one succeeds.
fn create_new(path: &Path, options: &mut OpenOptions) -> Result<File, Diagnostics> {
    options.write(true).create_new(true).open(path).map_err(|error| match error.kind() {
        ErrorKind::AlreadyExists => already_exists_error(path, "choose another file name"),
        _ => file_write_error(path, &error),
    })
}

/// Writes a file that must not exist yet. A failure leaves no file behind.
pub(crate) fn write_new_file(path: &Path, text: &str) -> Result<(), Diagnostics> {
    let temp_file = write_temp(path, text).map_err(|error| file_write_error(path, &error))?;
    // Reserve the name with an empty file, because the rename below would overwrite an existing file.
    create_new(path, &mut OpenOptions::new())?;
    replace_with(temp_file, path, text).map_err(|error| file_write_error(path, &error))
}

/// Writes a new file that only its owner can read. A failure leaves no file behind.
pub(crate) fn write_secret_file(path: &Path, text: &str) -> Result<(), Diagnostics> {
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    create_new(path, &mut options)?.write_all(text.as_bytes()).map_err(|error| {
        // Report the write error, even if the cleanup fails too.
        let _ = fs::remove_file(path);
        file_write_error(path, &error)
    })
}

/// Creates or replaces a file. If the disk is full, the old content is kept.
pub(crate) fn overwrite_file(path: &Path, text: &str) -> Result<(), Diagnostics> {
    let written = match fs::symlink_metadata(path) {
        // Write through symbolic links, pipes and devices instead of replacing them.
        Ok(existing) if !existing.is_file() => write_in_place(path, text),
        _ => match write_temp(path, text) {
            Ok(temp_file) => replace_with(temp_file, path, text),
            Err(error) if is_out_of_space(&error) => Err(error),
            // The directory may be read-only although the file is writable.
            Err(_) => write_in_place(path, text),
        },
    };
    written.map_err(|error| file_write_error(path, &error))
}

/// Writes `text` to a temporary file in the directory of `path`, after removing stale temporary files there.
fn write_temp<'a>(path: &Path, text: &'a str) -> io::Result<TempFile<'a>> {
    let directory = atomic_write::parent_dir(path);
    temp_file::remove_stale(directory);
    TempFile::write(directory, text)
}

/// Renames the temporary file to `path`. If that fails, as it does for a bind mount, writes the text in place.
fn replace_with(temp_file: TempFile<'_>, path: &Path, text: &str) -> io::Result<()> {
    match temp_file.persist(path, atomic_write::replace) {
        Err(error) if !is_out_of_space(&error) => write_in_place(path, text),
        result => result,
    }
}

fn write_in_place(path: &Path, text: &str) -> io::Result<()> {
    File::create(path)?.write_all(text.as_bytes())
}

fn is_out_of_space(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge)
}
