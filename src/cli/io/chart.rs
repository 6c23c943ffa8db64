//! Writes an exported chart into a directory, replacing an earlier export.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Read;
use std::path::Path;

use crate::diagnostic::{Diagnostic, Diagnostics, code, msg};
use crate::output::chart::{self, DIRECTORIES, GENERATED_MARKER, INDEX_FILE};
use crate::output::files::ManifestFile;

use super::directory::{ensure_replaceable, write_files};
use super::{describe_io_error, file_write_error, io_error, read_file};

/// Enough for the marker, after a comment sign and a byte order mark.
const HEADER_BYTES: u64 = 100;

/// Writes the files, and deletes the manifests that only the earlier export had.
///
/// A file that `rmq` did not write is neither replaced nor deleted. If one is in the way, nothing is written.
/// Returns a warning if the earlier export was that of another cluster.
pub(crate) fn write_chart(directory: &Path, files: &[ManifestFile]) -> Result<Diagnostics, Diagnostics> {
    for name in DIRECTORIES {
        ensure_directory_or_absent(&directory.join(name))?;
    }
    for file in files {
        ensure_replaceable(&directory.join(&file.name), is_generated, "was not written by `rmq`")?;
    }
    let earlier_index = read_file(&directory.join(INDEX_FILE)).unwrap_or_default();
    let earlier_manifests = chart::listed_manifests(&earlier_index);
    for name in DIRECTORIES {
        let path = directory.join(name);
        fs::create_dir_all(&path).map_err(|error| file_write_error(&path, &error))?;
    }
    write_files(directory, files)?;
    // The chart no longer lists these files, so it is complete even if this step is interrupted.
    let current: BTreeSet<String> = files.iter().map(|file| file.name.to_ascii_lowercase()).collect();
    for name in earlier_manifests.iter().filter(|name| !current.contains(&name.to_ascii_lowercase())) {
        let path = directory.join(name);
        if fs::symlink_metadata(&path).is_ok_and(|metadata| metadata.is_file()) && is_generated(&path) {
            fs::remove_file(&path).map_err(|error| {
                let message = msg!("cannot delete the stale file `{}`: {}", path.display(), describe_io_error(&error));
                io_error(message, "the chart is complete and ignores this file; delete it yourself")
            })?;
        }
    }
    Ok(check_same_cluster(directory, &earlier_index, files))
}

/// With another name or namespace, the release's next upgrade would replace every object.
fn check_same_cluster(directory: &Path, earlier_index: &str, files: &[ManifestFile]) -> Diagnostics {
    let index = files.iter().find(|file| file.name == INDEX_FILE).map_or("", |file| &file.text);
    match (chart::exported_cluster(earlier_index), chart::exported_cluster(index)) {
        (Some(earlier), Some(current)) if earlier != current => {
            let message =
                msg!("the chart of `{}` replaces that of `{}` in `{}`", current, earlier, directory.display());
            let help = "an upgrade of that release would replace every object; to undo this, export again with its name and `-n`";
            Diagnostic::warning(code::CONTRADICTION, message).help(help).into()
        }
        _ => Diagnostics::new(),
    }
}

/// A symbolic link would lead the writes out of the chart.
fn ensure_directory_or_absent(path: &Path) -> Result<(), Diagnostics> {
    match fs::symlink_metadata(path) {
        Ok(existing) if existing.is_dir() => Ok(()),
        _ => ensure_replaceable(path, |_| false, "is not a directory"),
    }
}

fn is_generated(path: &Path) -> bool {
    let mut header = Vec::new();
    let is_read = File::open(path).and_then(|file| file.take(HEADER_BYTES).read_to_end(&mut header)).is_ok();
    is_read && String::from_utf8_lossy(&header).lines().next().is_some_and(|line| line.contains(GENERATED_MARKER))
}
