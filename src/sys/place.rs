//! The names under which files are written first, and how such a part takes the place of a file.
//!
//! The sandbox of the launcher shows `rmq` these names and no others.

use std::fs;
use std::io;
use std::path::Path;

/// What the names of parts end in.
pub const ENDING: &str = ".rmq-part";

/// Returns true for the names of parts, those of older versions among them.
pub fn is_part(name: &str) -> bool {
    name.starts_with('.') && name.ends_with(ENDING)
}

/// Returns the folder in which a file lies.
pub fn folder_of(file: &Path) -> &Path {
    match file.parent() {
        Some(folder) if !folder.as_os_str().is_empty() => folder,
        Some(_) => Path::new("."),
        None => file,
    }
}

/// Puts a part into the place of a file, which keeps its owner and its rights.
///
/// # Errors
///
/// Where the file itself could not be written, or could not stay what it is.
pub fn replace(part: &Path, file: &Path) -> io::Result<()> {
    // Under WASI there are no rights to be seen: the host sees to them.
    #[cfg(unix)]
    if let Ok(old) = fs::metadata(file) {
        keep(part, &old)?;
    }
    fs::rename(part, file)
}

#[cfg(unix)]
fn keep(part: &Path, old: &fs::Metadata) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt as _, chown};
    if old.permissions().readonly() {
        return Err(io::ErrorKind::PermissionDenied.into());
    }
    chown(part, Some(old.uid()), Some(old.gid()))?;
    fs::set_permissions(part, old.permissions())
}
