//! Locates the files in `agent/`.

use std::path::{Path, PathBuf};

use anyhow::Result;
use common::process;

/// The modules of `agent/pom.xml`.
pub const MODULES: [&str; 3] = ["core", "acl", "server"];

/// Returns the absolute form of a path that is relative to `agent/`.
pub fn agent_path(relative: &str) -> PathBuf {
    process::project_root().join("agent").join(relative)
}

/// Returns the sorted paths of all files with this extension below a directory.
pub fn find_files(directory: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    let mut matching = Vec::new();
    for entry in walkdir::WalkDir::new(directory) {
        let path = entry?.into_path();
        if path.extension().is_some_and(|actual| actual == extension) {
            matching.push(path);
        }
    }
    matching.sort();
    Ok(matching)
}

/// Returns all Java files: the program, its tests, and the newer end-to-end test clients.
pub fn java_files() -> Result<Vec<PathBuf>> {
    let mut files = client_files()?;
    for module in MODULES {
        files.extend(find_files(&agent_path(module).join("src"), "java")?);
    }
    Ok(files)
}

pub fn client_files() -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for directory in ["tests/e2e/acl", "tests/e2e/java/history", "tests/e2e/java/grpc", "tests/e2e/java/spring"] {
        files.extend(find_files(&process::project_root().join(directory), "java")?);
    }
    Ok(files)
}

/// Returns `path` relative to `root`, with its components joined by `separator` on every operating system.
pub fn relative_name(path: &Path, root: &Path, separator: &str) -> Result<String> {
    let parts: Vec<_> = path.strip_prefix(root)?.iter().map(|part| part.to_string_lossy()).collect();
    Ok(parts.join(separator))
}
