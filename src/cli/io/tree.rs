//! The files below a folder that can describe RocketMQ.

use std::fs;
use std::path::{Path, PathBuf};

use crate::diagnostic::{Diagnostics, say};

use super::{reason, refuse};

const ENDINGS: [&str; 5] = ["yaml", "yml", "json", "conf", "properties"];
/// Folders that build tools and package managers fill; they are skipped.
const MADE: [&str; 3] = ["node_modules", "target", "vendor"];
/// A folder with more files is refused.
const MOST: usize = 10_000;

/// Returns the files below a folder, in order; links and hidden folders are left out, so nothing comes twice.
pub(crate) fn files_below(folder: &Path) -> Result<Vec<PathBuf>, Diagnostics> {
    let (mut files, mut folders) = (Vec::new(), vec![folder.to_owned()]);
    while let Some(folder) = folders.pop() {
        let name = folder.display().to_string();
        let entries = fs::read_dir(&folder)
            .map_err(|error| refuse(say!("cannot read `{}`: {}", name, reason(&error)), "check its permissions"))?;
        for entry in entries.flatten() {
            let (path, kind) = (entry.path(), entry.file_type());
            let is_hidden = entry.file_name().to_string_lossy().starts_with('.')
                || MADE.iter().any(|name| entry.file_name() == *name);
            let is_meant =
                path.extension().is_some_and(|ending| ENDINGS.iter().any(|known| ending.eq_ignore_ascii_case(known)));
            match kind {
                Ok(kind) if kind.is_dir() && !is_hidden => folders.push(path),
                Ok(kind) if kind.is_file() && is_meant => files.push(path),
                _ => {}
            }
        }
        if files.len() > MOST {
            return Err(refuse(
                say!("there are more than {} files below `{}`", MOST, name),
                "name a folder with fewer of them",
            ));
        }
    }
    files.sort();
    Ok(files)
}
