//! Builds the clients of the e2e tests' mixed workload that need their own libraries.

use std::path::{Path, PathBuf};

use anyhow::{Result, bail};

use super::clients::{Program, script_program};
use super::{maven, rocketmq, scripts};
use crate::{cache, process};

/// The last rocketmq-spring that sends every message with `WAIT=false`.
const SPRING_VERSION: &str = "2.2.1";

/// Builds one client. The gRPC clients use the library versions of `rmq client`.
pub fn build(client: &str) -> Result<Program> {
    let templates = process::project_root().join("templates/clients").join(client);
    match client {
        "java-grpc" => {
            let pom = std::fs::read_to_string(templates.join("pom.xml"))?;
            let jars = maven::fetch_dependencies("client-java-grpc-lib", "libraries of the java-grpc client", &pom)?;
            java_program("tests/e2e/java/grpc", "GrpcMixture", &pom, jars)
        }
        "spring" => {
            let jars = super::maven::fetch_rocketmq(SPRING_VERSION, &["spring-boot-starter"])?;
            java_program("tests/e2e/java/spring", "SpringMixture", SPRING_VERSION, jars)
        }
        "python" => {
            let dir = copy_to_cache(client, "mixture.py", &templates, &["requirements.txt"])?;
            script_program(&dir, "mixture.py", scripts::install_python_dependencies(&dir)?)
        }
        "node" => {
            let dir = copy_to_cache(client, "mixture.js", &templates, &["package.json", "package-lock.json"])?;
            script_program(&dir, "mixture.js", scripts::install_node_dependencies(&dir)?)
        }
        _ => bail!("there is no test client `{client}`"),
    }
}

/// `libraries` identifies the contents of `jars` in the cache.
fn java_program(sources: &str, main_class: &str, libraries: &str, jars: PathBuf) -> Result<Program> {
    let classes = rocketmq::compile_java_classes("mixture", &[sources, rocketmq::E2E_HISTORY], libraries, &jars)?;
    let class_path = format!("{}:{}/*", classes.display(), jars.display());
    let options = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Duser.home=/tmp"];
    let command_line = [&["java"][..], &options, &["-cp", &class_path, main_class]].concat();
    Ok(Program { command_line: command_line.into_iter().map(str::to_owned).collect(), folders: vec![classes, jars] })
}

/// Returns a directory with a client's script, and with the files in `templates` that pin its libraries.
pub fn copy_to_cache(client: &str, script: &str, templates: &Path, pins: &[&str]) -> Result<PathBuf> {
    let source = process::project_root().join("tests/e2e").join(client).join(script);
    let mut names = vec![script];
    let mut texts = vec![std::fs::read_to_string(source)?];
    for pin in pins {
        names.push(pin);
        texts.push(std::fs::read_to_string(templates.join(pin))?);
    }

    let cache_key: Vec<&str> = texts.iter().map(String::as_str).collect();
    cache::get_or_build(&format!("mixture-{client}"), &cache_key, |dir| {
        for (name, text) in names.iter().zip(&texts) {
            std::fs::write(dir.join(name), text)?;
        }
        Ok(())
    })
}
