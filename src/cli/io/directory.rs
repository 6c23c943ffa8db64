//! Writes a directory of files. All are written under temporary names first, then each is replaced atomically.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use crate::diagnostic::{Diagnostic, Diagnostics, code, say};
use crate::output::files::ManifestFile;
use crate::output::manifest::MARK;

use super::part::{self, Part};
use super::{read_file, reason, refuse, unwritable};

/// Writes manifests into a directory, creating it if necessary, and returns the names of stale manifests in it.
///
/// A file that `rmq` did not write is never replaced.
pub(crate) fn write_directory(folder: &Path, files: &[ManifestFile]) -> Result<Vec<String>, Diagnostics> {
    write_unless(folder, files, |file| refuse_other(&folder.join(&file.name), is_ours, "`rmq` did not write it"))?;
    Ok(stale(folder, files))
}

/// Writes files into a directory, creating it if necessary.
///
/// An existing file with different content is never replaced, because the user may have edited it.
pub(crate) fn write_new(folder: &Path, files: &[ManifestFile]) -> Result<(), Diagnostics> {
    write_unless(folder, files, |file| {
        let is_same = |path: &Path| read_file(path).is_ok_and(|there| there == file.text);
        refuse_other(&folder.join(&file.name), is_same, "differs")
    })
}

fn write_unless(
    folder: &Path,
    files: &[ManifestFile],
    refuse: impl FnMut(&ManifestFile) -> Result<(), Diagnostics>,
) -> Result<(), Diagnostics> {
    fs::create_dir_all(folder).map_err(|error| unwritable(folder, &error))?;
    files.iter().try_for_each(refuse)?;
    part::clear(folder);
    let parts = files.iter().map(|file| {
        let named = |error| unwritable(&folder.join(&file.name), &error);
        Part::write(folder, &file.text).map(|part| (file, part)).map_err(named)
    });
    put(folder, parts.collect::<Result<_, _>>()?)
}

/// Renames all temporary files to their final names. If one rename fails, the others still run.
fn put(folder: &Path, parts: Vec<(&ManifestFile, Part)>) -> Result<(), Diagnostics> {
    let total = parts.len();
    let put = |(file, part): (&ManifestFile, Part)| {
        let path = folder.join(&file.name);
        part.put(&path, |part, path| fs::rename(part, path)).err().map(|error| (path, error))
    };
    let failed: Vec<_> = parts.into_iter().filter_map(put).collect();
    if failed.is_empty() {
        return Ok(());
    }
    let help = say!(
        "the old file is untouched, and {} of {} files are new; once it can be replaced, run `rmq` again",
        total - failed.len(),
        total
    );
    let diagnostic = |(path, error): (PathBuf, io::Error)| {
        let message = say!("cannot replace `{}`: {}", path.display(), reason(&error));
        Diagnostic::error(code::UNREADABLE_FILE, message).help(&help)
    };
    Err(failed.into_iter().map(diagnostic).collect())
}

/// Fails if `path` exists, unless it is a regular file that `is_replaceable` accepts.
///
/// Only regular files are opened, because opening a named pipe would block.
fn refuse_other(path: &Path, may_go: impl FnOnce(&Path) -> bool, why: &str) -> Result<(), Diagnostics> {
    let why = match fs::symlink_metadata(path) {
        Err(_) => return Ok(()),
        Ok(there) if there.is_symlink() => "is a link",
        Ok(there) if !there.is_file() => "is not a regular file",
        Ok(_) if may_go(path) => return Ok(()),
        Ok(_) => why,
    };
    let message = say!("`{}` is already there, and {}", path.display(), why);
    Err(refuse(message, "move it away, or give another folder"))
}

fn is_ours(path: &Path) -> bool {
    let mut start = String::new();
    let file = File::open(path).map(|file| file.take(MARK.len() as u64));
    file.and_then(|mut file| file.read_to_string(&mut start)).is_ok() && start == MARK
}

/// Returns the manifests from earlier runs that this run did not write. `kubectl apply -f DIR` would apply them too.
fn stale(folder: &Path, files: &[ManifestFile]) -> Vec<String> {
    let written: BTreeSet<&str> = files.iter().map(|file| file.name.as_str()).collect();
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let entries = entries.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_file()));
    let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
    let is_yaml = |name: &String| Path::new(name).extension().is_some_and(|extension| extension == "yaml");
    let others = names.filter(is_yaml).filter(|name| !written.contains(name.as_str()));
    let mut stale: Vec<String> = others.filter(|name| is_ours(&folder.join(name))).collect();
    stale.sort_unstable();
    stale
}
