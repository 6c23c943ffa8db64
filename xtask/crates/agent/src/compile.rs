//! Compiles the Java agent for Java 8, with warnings as errors.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;
use common::process;

use crate::project;
use crate::tools;

const JAVA_8_FLAGS: [&str; 5] = ["--release", "8", "-encoding", "UTF-8", "-proc:none"];

/// The Java package of the status collector. It is built into `rmq-collector.jar`, and left out of `rmq-agent.jar`.
const COLLECTOR_PACKAGE: &str = "src/dev/rmq/agent/status";

/// The debug information of the agent's classes: what a stack trace shows.
const LINE_NUMBERS: &str = "-g:lines,source";
const NO_DEBUG_INFO: &str = "-g:none";

/// Compiles the agent into `output`, except the status collector, which has its own jar.
pub fn compile_agent_classes(output: &Path) -> Result<()> {
    let collector = project::agent_path(COLLECTOR_PACKAGE);
    let mut files = project::find_files(&project::agent_path("src/dev/rmq/agent"), "java")?;
    files.retain(|file| !file.starts_with(&collector));
    process::run(eclipse_compiler_command(LINE_NUMBERS, output)?.args(files))
}

/// Compiles the collector and the classes that it uses.
pub fn compile_collector_classes(output: &Path) -> Result<()> {
    let mut ecj = eclipse_compiler_command(NO_DEBUG_INFO, output)?;
    ecj.arg("-sourcepath").arg(project::agent_path("src"));
    process::run(ecj.args(project::find_files(&project::agent_path(COLLECTOR_PACKAGE), "java")?))
}

pub fn compile_acl_classes(output: &Path) -> Result<()> {
    compile_against_rocketmq("src/dev/rmq/acl", NO_DEBUG_INFO, output)
}

/// Compiles the replication guard and the classes that it uses, which include forwarding.
pub fn compile_replication_guard_classes(output: &Path) -> Result<()> {
    compile_against_rocketmq("src/dev/rmq/store", LINE_NUMBERS, output)
}

fn compile_against_rocketmq(package: &str, debug_info: &str, output: &Path) -> Result<()> {
    let mut ecj = eclipse_compiler_command(debug_info, output)?;
    ecj.arg("-cp").arg(std::env::join_paths(tools::ROCKETMQ.fetch_jars()?)?);
    ecj.arg("-sourcepath").arg(project::agent_path("src"));
    process::run(ecj.args(project::find_files(&project::agent_path(package), "java")?))
}

/// Compiles tests and the classes that they use, with the same compiler and options as the jar.
pub fn compile_tests(files: &[PathBuf], output: &Path) -> Result<()> {
    let mut ecj = eclipse_compiler_command(LINE_NUMBERS, output)?;
    ecj.arg("-cp").arg(std::env::join_paths(tools::test_class_path()?)?);
    ecj.arg("-sourcepath").arg(std::env::join_paths(["src", "test"].map(project::agent_path))?);
    process::run(ecj.args(files))
}

/// Compiles all Java files with `javac`, whose warnings differ from those of the pinned Eclipse compiler.
pub fn lint_with_javac() -> Result<()> {
    let output = tempfile::tempdir()?;
    let mut javac = Command::new("javac");
    // Disable the `options` lint, under which JDK 21 and later warn that Java 8 is obsolete.
    javac.args(JAVA_8_FLAGS).args(["-Xlint:all,-options", "-Werror", "-d"]).arg(output.path());
    let jars = [tools::test_class_path()?, tools::GRPC_CLIENT.fetch_jars()?, tools::SPRING_CLIENT.fetch_jars()?];
    javac.arg("-cp").arg(std::env::join_paths(jars.concat())?);
    process::run(javac.args(project::java_files()?))
}

fn eclipse_compiler_command(debug_info: &str, output: &Path) -> Result<Command> {
    let mut ecj = tools::ECLIPSE_COMPILER.java_command()?;
    ecj.arg("org.eclipse.jdt.internal.compiler.batch.Main").args(JAVA_8_FLAGS);
    ecj.args([debug_info, "-failOnWarning", "-d"]).arg(output);
    Ok(ecj)
}
