//! The tool cache: a directory outside the work tree that keeps built tools between runs.

use std::fs::File;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

/// Returns the XDG cache directory of `rmq`, and creates it if necessary.
pub fn root() -> Result<PathBuf> {
    let base = match std::env::var_os("XDG_CACHE_HOME").map(PathBuf::from) {
        Some(path) if path.is_absolute() => path,
        _ => PathBuf::from(std::env::var_os("HOME").context("neither XDG_CACHE_HOME nor HOME is set")?).join(".cache"),
    };
    let root = base.join("rmq");
    std::fs::create_dir_all(&root).with_context(|| format!("cannot create {}", root.display()))?;
    Ok(root)
}

/// Returns the cache directory of a tool, and calls `build` to fill it if it does not exist yet.
/// The directory is named after a hash of `cache_key`, which must list all build inputs.
///
/// An existing directory is always complete, because `build` fills a staging directory that is renamed afterwards.
/// If several processes request the same directory, one creates it and the others wait.
pub fn get_or_build(tool: &str, cache_key: &[&str], build: impl FnOnce(&Path) -> Result<()>) -> Result<PathBuf> {
    let root = root()?;
    let name = format!("{tool}-{}", hash_cache_key(cache_key));
    let dir = root.join(&name);
    if dir.is_dir() {
        return Ok(dir);
    }
    let _lock = lock_exclusive(&root.join(format!(".{name}.lock")), tool)?;
    // Another process may have built the tool while this one waited for the lock.
    if dir.is_dir() {
        return Ok(dir);
    }
    let staging_dir = root.join(format!(".{name}"));
    crate::directories::recreate_dir(&staging_dir)?;
    let result = build(&staging_dir);
    if result.is_err() {
        let _ = std::fs::remove_dir_all(&staging_dir);
    }
    result?;
    std::fs::rename(&staging_dir, &dir).with_context(|| format!("cannot rename to {}", dir.display()))?;
    Ok(dir)
}

/// Returns the path to which [`get_or_build`] renames a staging directory: the same name without the leading dot.
pub fn final_directory(staging_dir: &Path) -> PathBuf {
    staging_dir.with_file_name(staging_dir.file_name().unwrap_or_default().to_string_lossy().trim_start_matches('.'))
}

/// Takes an exclusive lock, held until the file is dropped. The kernel releases it if the process is killed.
pub fn lock_exclusive(path: &Path, tool: &str) -> Result<File> {
    let file = File::create(path).with_context(|| format!("cannot write {}", path.display()))?;
    if file.try_lock().is_err() {
        eprintln!("    waiting for another process to build {tool}");
        file.lock().with_context(|| format!("cannot lock {}", path.display()))?;
    }
    Ok(file)
}

/// Returns the first 16 hexadecimal digits of the SHA-256 hash of `cache_key`, whose parts are NUL-terminated.
fn hash_cache_key(cache_key: &[&str]) -> String {
    let mut hash = Sha256::new();
    for part in cache_key {
        hash.update(part.as_bytes());
        hash.update([0]);
    }
    let bytes = hash.finalize();
    bytes
        .iter()
        .take(8)
        .flat_map(|byte| [byte >> 4, byte & 0x0f])
        .filter_map(|nibble| char::from_digit(nibble.into(), 16))
        .collect()
}
