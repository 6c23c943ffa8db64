//! Files that are written under another name, and get their own when they are whole.
//!
//! **Invariant:** a file under its own name is never in parts, never missing and never removed, whatever ends this run,
//! and however many others write into the same folder.

use std::fs::{self, OpenOptions};
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use crate::sys::place;

/// How often a part is written again after another run has removed it as left over. Each run does so once, at its start.
const TRIES: usize = 100;

/// A file under a temporary name. It is removed unless it gets its final name.
pub(super) struct Part<'a> {
    path: PathBuf,
    text: &'a str,
}

impl<'a> Part<'a> {
    pub(super) fn write(folder: &Path, text: &'a str) -> io::Result<Self> {
        // The number is random: if a name that another run has removed came again, that run could move a part of ours.
        let number = RandomState::new().hash_one(0);
        let path = folder.join(format!(".{number:016x}{}", place::ENDING));
        let mut file = OpenOptions::new().write(true).create_new(true).open(&path)?;
        let part = Self { path, text };
        file.write_all(text.as_bytes()).map(|()| part)
    }

    /// Gives the file its name, by `fs::rename` or a relative of it.
    pub(super) fn put(mut self, to: &Path, rename: impl Fn(&Path, &Path) -> io::Result<()>) -> io::Result<()> {
        for _ in 1..TRIES {
            match rename(&self.path, to) {
                Err(error) if error.kind() == ErrorKind::NotFound => {
                    self = Self::write(place::folder_of(&self.path), self.text)?;
                }
                done => return done,
            }
        }
        rename(&self.path, to)
    }
}

impl Drop for Part<'_> {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.path);
    }
}

/// Removes the temporary files that killed runs have left. A run that is still going writes its file again.
pub(super) fn clear(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if entry.file_name().to_str().is_some_and(place::is_part) {
            let _ = fs::remove_file(entry.path());
        }
    }
}
