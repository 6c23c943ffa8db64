//! Checkstyle and `javac` for the Java files, and `ShellCheck` for the scripts.

use std::process::Command;

use anyhow::{Result, ensure};
use common::process;

use crate::{project, tools};

pub fn run_checkstyle() -> Result<()> {
    let mut java = tools::CHECKSTYLE.java_command()?;
    java.args(["com.puppycrawl.tools.checkstyle.Main", "-c"]).arg(project::agent_path("checkstyle.xml"));
    // Checkstyle exits with the number of violations, which wraps around to success at 256.
    let output = java.args(project::java_files()?).output()?;
    let report = String::from_utf8_lossy(&output.stdout);
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success() && !report.contains("[ERROR]"), "\n{report}{errors}");
    Ok(())
}

/// Compiles the end-to-end tests' Java clients with all of `javac`'s warnings.
pub fn lint_clients() -> Result<()> {
    let output = tempfile::tempdir()?;
    let mut javac = Command::new("javac");
    // Disable the `options` lint, under which JDK 21 and later warn that Java 8 is obsolete.
    javac.args(["--release", "8", "-encoding", "UTF-8", "-proc:none", "-Xlint:all,-options", "-Werror", "-d"]);
    let jars = tools::CLIENT_LIBRARIES.iter().map(tools::Tool::fetch_jars).collect::<Result<Vec<_>>>()?;
    javac.arg(output.path()).arg("-cp").arg(std::env::join_paths(jars.concat())?);
    process::run(javac.args(project::client_files()?))
}

pub fn run_shellcheck() -> Result<()> {
    process::run(
        Command::new("shellcheck").arg("--norc").args(project::find_files(&project::agent_path("scripts"), "sh")?),
    )?;
    let scripts = [
        "templates/topics.sh",
        "templates/controller-liveness.sh",
        "templates/wait-for-broker.sh",
        "tests/tools/kubectl/kubectl",
        ".github/kind/failover.sh",
    ];
    process::run(
        Command::new("shellcheck").args(["--norc", "--shell=bash"]).args(scripts).current_dir(process::project_root()),
    )
}
