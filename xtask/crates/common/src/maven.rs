//! Downloads dependencies and compiles projects with Maven.

use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use crate::{cache, process};

const COPY_DEPENDENCIES_GOAL: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";
const GET_ARTIFACT_GOAL: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:get";

/// Downloads the runtime dependencies of `pom` into the cache of `tool`, and returns their directory.
/// `pom` is the text of a `pom.xml`. `title` is shown in the progress output.
pub fn fetch_dependencies(tool: &str, title: &str, pom: &str) -> Result<PathBuf> {
    let dir = cache::get_or_build(tool, &[COPY_DEPENDENCIES_GOAL, pom], |dir| {
        let pom_path = dir.join("pom.xml");
        std::fs::write(&pom_path, pom)?;
        let mut maven = command();
        maven.arg("-f").arg(&pom_path).arg(COPY_DEPENDENCIES_GOAL).arg("-DincludeScope=runtime");
        maven.arg(format!("-DoutputDirectory={}", dir.join("lib").display()));
        process::timed_step(title, || run_locked(&mut maven))
    })?;
    Ok(dir.join("lib"))
}

/// RocketMQ's artifact with the benchmark programs. They need none of the dependencies of its other examples.
pub const BENCHMARK_ARTIFACT: &str = "example";

/// Returns the directory with the jars of these `rocketmq-` artifacts and their dependencies.
pub fn fetch_rocketmq(version: &str, artifacts: &[impl Display]) -> Result<PathBuf> {
    let dependency = |artifact: String| {
        let exclusions = if artifact == BENCHMARK_ARTIFACT {
            "<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>"
        } else {
            ""
        };
        format!(
            "<dependency><groupId>org.apache.rocketmq</groupId><artifactId>rocketmq-{artifact}</artifactId>\
             <version>{version}</version>{exclusions}</dependency>"
        )
    };
    let dependencies: String = artifacts.iter().map(ToString::to_string).map(dependency).collect();
    let pom = format!(
        "<project xmlns=\"http://maven.apache.org/POM/4.0.0\"><modelVersion>4.0.0</modelVersion>\
         <groupId>rmq</groupId><artifactId>judge</artifactId><version>1</version><packaging>pom</packaging>\
         <dependencies>{dependencies}</dependencies></project>\n"
    );
    fetch_dependencies(&format!("rocketmq-{version}"), &format!("jars of RocketMQ {version}"), &pom)
}

/// Downloads one artifact, `GROUP:NAME:VERSION`. Fails if it is not published.
pub fn fetch(artifact: &str) -> Result<()> {
    let mut maven = command();
    maven.args([GET_ARTIFACT_GOAL, "-Dtransitive=false"]).arg(format!("-Dartifact={artifact}"));
    process::timed_step(artifact, || run_locked(&mut maven))
}

/// Runs `mvn compile` for the `pom.xml` in a directory.
pub fn compile(dir: &Path) -> Result<()> {
    run_locked(command().arg("-f").arg(dir.join("pom.xml")).arg("compile"))
}

/// Returns an `mvn` command that is non-interactive and prints only errors.
pub fn command() -> Command {
    let mut maven = Command::new("mvn");
    maven.args(["-B", "-ntp", "-q"]);
    maven
}

/// Runs one Maven process at a time. Test steps run concurrently, and share the local repository.
fn run_locked(maven: &mut Command) -> Result<()> {
    let _lock = cache::lock_exclusive(&cache::root()?.join(".maven.lock"), "a Maven project")?;
    process::run_buffered(maven)
}
