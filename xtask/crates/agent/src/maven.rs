//! Compiles and tests the agent with its Maven build, `agent/pom.xml`.

use std::path::PathBuf;

use anyhow::{Result, ensure};
use common::{maven, process};

use crate::project;

/// The supported versions of RocketMQ, one at the start of each line.
const RELEASES_FILE: &str = "src/rocketmq/keys/data/releases.txt";

/// The servers whose jars were not published.
const UNPUBLISHED: [(&str, &str); 5] =
    [("4.9.8", "broker"), ("4.9.8", "namesrv"), ("5.1.4", "proxy"), ("5.3.0", "namesrv"), ("5.3.0", "proxy")];

/// Returns the directory with the classes of a module.
pub fn classes(module: &str) -> PathBuf {
    project::agent_path(module).join("target/classes")
}

/// Compiles every module. No class of an earlier build remains.
pub fn compile() -> Result<()> {
    for module in project::MODULES {
        if classes(module).exists() {
            std::fs::remove_dir_all(classes(module))?;
        }
    }
    maven::compile(&project::agent_path(""))
}

/// Runs the test classes that `args` names, or all of them. Arguments that start with `-D` set system properties.
pub fn test(args: &[&str]) -> Result<()> {
    let (properties, names): (Vec<&str>, Vec<&str>) = args.iter().partition(|arg| arg.starts_with("-D"));
    // Maven would accept a name that no module has, because each module lacks most of them.
    let files = project::java_files()?;
    for name in &names {
        ensure!(files.iter().any(|file| file.ends_with(format!("{name}.java"))), "no test class `{name}`");
    }

    let mut command = maven::command();
    command.arg("-f").arg(project::agent_path("pom.xml")).arg("test").args(properties);
    if !names.is_empty() {
        command.arg(format!("-Dtest={}", names.join(",")));
    }
    if names.is_empty() || names.contains(&"LinkageTest") {
        command.arg(format!("-Drmq.rocketmq={}", std::env::join_paths(fetch_releases()?)?.display()));
    }
    process::run(&mut command)
}

/// Returns the directory with the servers' jars for each supported version.
fn fetch_releases() -> Result<Vec<PathBuf>> {
    let releases = std::fs::read_to_string(process::project_root().join(RELEASES_FILE))?;
    let mut directories = Vec::new();
    for version in releases.lines().filter_map(|line| line.split(' ').next()) {
        let mut servers = vec!["namesrv", "broker", "proxy"];
        servers.retain(|server| !UNPUBLISHED.contains(&(version, server)));
        servers.retain(|server| *server != "proxy" || !version.starts_with('4'));
        if !servers.is_empty() {
            directories.push(maven::fetch_rocketmq(version, &servers)?);
        }
    }
    Ok(directories)
}
