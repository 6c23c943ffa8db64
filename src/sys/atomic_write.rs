//! Atomic file replacement: output goes to a temporary file, which is then renamed over the target.
//!
//! The launcher runs `rmq` in a sandbox, which recognizes temporary files by name: a leading dot and `.rmq-part`.

use std::fs;
use std::io;
use std::path::Path;

/// The suffix of temporary file names.
pub(crate) const TEMP_SUFFIX: &str = ".rmq-part";

/// Returns true for the name of a temporary file, including a file that an older version of `rmq` left.
pub fn is_temp_file(name: &str) -> bool {
    name.starts_with('.') && name.ends_with(TEMP_SUFFIX)
}

/// Returns the directory that contains a file.
pub fn parent_dir(file: &Path) -> &Path {
    match file.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent,
        // The parent of a bare file name is the empty path, which means the current directory.
        Some(_) => Path::new("."),
        None => file,
    }
}

/// Renames a temporary file over `file`, preserving the owner and permissions of `file`.
///
/// # Errors
///
/// Fails if `file` is read-only, its owner or permissions cannot be preserved, or the rename fails.
pub fn replace(temp_file: &Path, file: &Path) -> io::Result<()> {
    // WASI does not expose permissions, so the host preserves them.
    #[cfg(unix)]
    if let Ok(old) = fs::metadata(file) {
        copy_owner_and_permissions(temp_file, &old)?;
    }
    fs::rename(temp_file, file)
}

/// Gives `temp_file` the owner and permissions of the file that it will replace. Fails if that file is read-only.
#[cfg(unix)]
fn copy_owner_and_permissions(temp_file: &Path, original: &fs::Metadata) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt as _, chown};
    if original.permissions().readonly() {
        return Err(io::ErrorKind::PermissionDenied.into());
    }
    chown(temp_file, Some(original.uid()), Some(original.gid()))?;
    fs::set_permissions(temp_file, original.permissions())
}
