//! Compiles the Java agent for Java 8, with warnings as errors.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;
use common::process;

use crate::project::{self, Scratch};
use crate::tools;

const JAVA_8: [&str; 5] = ["--release", "8", "-encoding", "UTF-8", "-proc:none"];

/// Compiles `agent/src` for the jar.
pub fn for_jar(output: &Path) -> Result<()> {
    process::run(ecj(output)?.args(project::files(&project::path("src"), "java")?))
}

/// Compiles tests and the classes that they use, with the same compiler and options as the jar.
pub fn tests(files: &[PathBuf], output: &Path) -> Result<()> {
    let mut ecj = ecj(output)?;
    ecj.arg("-cp").arg(std::env::join_paths(tools::JUNIT.jars()?)?);
    ecj.arg("-sourcepath").arg(std::env::join_paths(["src", "test"].map(project::path))?);
    process::run(ecj.args(files))
}

/// Compiles all Java files with `javac`, whose warnings differ from those of the pinned Eclipse compiler.
pub fn lint() -> Result<()> {
    let output = Scratch::new("javac")?;
    let mut javac = Command::new("javac");
    // Disable the `options` lint, under which JDK 21 and later warn that Java 8 is obsolete.
    javac.args(JAVA_8).args(["-Xlint:all,-options", "-Werror", "-d"]).arg(output.path());
    javac.arg("-cp").arg(std::env::join_paths(tools::JUNIT.jars()?)?);
    process::run(javac.args(project::java_files()?))
}

fn ecj(output: &Path) -> Result<Command> {
    let mut ecj = tools::ECJ.java()?;
    ecj.arg("org.eclipse.jdt.internal.compiler.batch.Main").args(JAVA_8);
    // Line numbers would enlarge the jar by a seventh. Stack traces still name the methods.
    ecj.args(["-g:none", "-failOnWarning", "-d"]).arg(output);
    Ok(ecj)
}
