//! Atomic writes: a file is written under a temporary name, and renamed when it is complete.
//!
//! **Invariant:** the target file is never partially written, missing or removed, even if this process is killed or
//! other processes write to the same directory.

use std::fs::{self, OpenOptions};
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use crate::sys::atomic_write;

/// The maximum number of rename attempts. A retry is needed when a concurrent `rmq` process deletes our temporary file
/// as stale.
const MAX_RENAME_ATTEMPTS: usize = 100;

/// A file with a temporary name. It is removed on drop, unless it was renamed.
pub(super) struct TempFile<'a> {
    path: PathBuf,
    /// The file content. It is kept so that `persist` can write the file again if another process deletes it.
    content: &'a [u8],
}

impl<'a> TempFile<'a> {
    /// Creates a hidden file with a random name in `directory`, and writes `content` to it.
    pub(super) fn write(directory: &Path, content: &'a (impl AsRef<[u8]> + ?Sized)) -> io::Result<Self> {
        // Use a random name. If names were predictable, two processes could use the same name, and one could rename the
        // other's file.
        let number = RandomState::new().hash_one(0);
        let path = directory.join(format!(".{number:016x}{}", atomic_write::TEMP_SUFFIX));
        let mut file = OpenOptions::new().write(true).create_new(true).open(&path)?;
        let temp_file = Self { path, content: content.as_ref() };
        file.write_all(temp_file.content).map(|()| temp_file)
    }

    /// Moves the file to `target` with `rename`, which is `fs::rename` or an equivalent.
    ///
    /// If another process deleted the temporary file, writes it again and retries.
    pub(super) fn persist(mut self, target: &Path, rename: impl Fn(&Path, &Path) -> io::Result<()>) -> io::Result<()> {
        // The last attempt follows the loop.
        for _ in 1..MAX_RENAME_ATTEMPTS {
            match rename(&self.path, target) {
                Err(error) if error.kind() == ErrorKind::NotFound => {
                    self = Self::write(atomic_write::parent_dir(&self.path), self.content)?;
                }
                result => return result,
            }
        }
        rename(&self.path, target)
    }
}

impl Drop for TempFile<'_> {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.path);
    }
}

/// Removes temporary files left by killed `rmq` processes.
///
/// This is safe for concurrent processes: [`TempFile::persist`] rewrites a file that was deleted.
pub(super) fn remove_stale(directory: &Path) {
    for entry in fs::read_dir(directory).into_iter().flatten().flatten() {
        if entry.file_name().to_str().is_some_and(atomic_write::is_temp_file) {
            let _ = fs::remove_file(entry.path());
        }
    }
}
