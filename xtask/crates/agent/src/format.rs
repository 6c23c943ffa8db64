//! Formats Java files with google-java-format, in AOSP style.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use common::process;

use crate::{project, tools};

/// The internal javac packages that google-java-format needs the JVM to export.
const JAVAC_PACKAGES: [&str; 6] = ["api", "code", "file", "parser", "tree", "util"];

/// Formats the files and directories in `paths`, or all of `agent/` if `paths` is empty.
pub fn format_in_place(paths: &[&str]) -> Result<()> {
    let mut files = if paths.is_empty() { project::java_files()? } else { Vec::new() };
    for path in paths.iter().map(PathBuf::from) {
        if path.is_dir() {
            files.extend(project::find_files(&path, "java")?);
        } else {
            let is_java = path.is_file() && path.extension().is_some_and(|extension| extension == "java");
            ensure!(is_java, "{} is not a Java file or a directory", path.display());
            files.push(path);
        }
    }
    process::run(formatter_command()?.arg("--replace").args(files))
}

/// Prints the files that are not formatted, and fails if there are any.
pub fn check() -> Result<()> {
    process::run(formatter_command()?.args(["--dry-run", "--set-exit-if-changed"]).args(project::java_files()?))
        .context("run `cargo xtask agent fmt`")
}

fn formatter_command() -> Result<Command> {
    let mut java = tools::FORMATTER.java_command()?;
    java.args(JAVAC_PACKAGES.map(|name| format!("--add-exports=jdk.compiler/com.sun.tools.javac.{name}=ALL-UNNAMED")));
    java.args(["com.google.googlejavaformat.java.Main", "--aosp"]);
    Ok(java)
}
