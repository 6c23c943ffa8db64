//! Builds the programs that `rmq client` generates, unchanged and with their own build files.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde::Serialize;

use super::{go, maven, scripts};
use crate::{cache, process};

/// The client languages that work through a RocketMQ proxy.
pub const VIA_PROXY: &[&str] = &["java", "spring", "java-grpc", "go-grpc", "python", "node"];
pub const REMOTING: &[&str] = &["java", "spring", "go"];
/// The client locations that `rmq client --from` accepts.
pub const LOCATIONS: [&str; 3] = ["same-namespace", "other-namespace", "outside"];

/// The Kubernetes namespace that the programs are for.
const NAMESPACE: &str = "mq";

/// A built client, serialised for tests/e2e/src/tools.rs.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Program {
    /// The executable and its arguments.
    pub command_line: Vec<String>,
    /// The directories that the client needs at run time. The first contains the generated files.
    pub folders: Vec<PathBuf>,
}

/// Builds the client for a language and location, unless it is cached.
///
/// `cluster` contains the `rmq` arguments that describe the cluster, separated by spaces.
pub fn build_client(rmq: &Path, cluster: &str, location: &str, language: &str) -> Result<Program> {
    let files = generate_files(rmq, cluster, location, language)?;
    let mut recipe = vec![language];
    recipe.extend(files.iter().flat_map(|(name, text)| [name.as_str(), text.as_str()]));
    let dir = cache::keyed(&format!("client-{language}"), &recipe, |dir| {
        for (name, text) in &files {
            std::fs::write(dir.join(name), text)?;
        }
        process::step(&format!("compile the {language} client {location}"), || compile(language, dir))
    })?;
    match language {
        "go" | "go-grpc" => Ok(Program { command_line: vec![text(&dir.join("client"))?], folders: vec![dir] }),
        "python" => script(&dir, "client.py", scripts::python(&dir)?),
        "node" => script(&dir, "client.js", scripts::node(&dir)?),
        _ => java(language, dir),
    }
}

fn java(language: &str, dir: PathBuf) -> Result<Program> {
    let title = format!("libraries of the {language} client");
    let pom = std::fs::read_to_string(dir.join("pom.xml"))?;
    let libraries = maven::libraries(&format!("client-{language}-lib"), &title, &pom)?;
    let class_path = format!("{}:{}/*", text(&dir.join("target/classes"))?, text(&libraries)?);
    let main = if language == "spring" { "com.example.Application" } else { "Client" };
    let command_line = ["java", "-cp", &class_path, main].map(str::to_owned);
    Ok(Program { command_line: command_line.into(), folders: vec![dir, libraries] })
}

fn script(dir: &Path, name: &str, (interpreter, libraries): (PathBuf, PathBuf)) -> Result<Program> {
    let mut folders = vec![dir.to_owned(), libraries];
    // Test containers always have /usr mounted.
    folders.extend(Some(scripts::home(&interpreter)?).filter(|home| !home.starts_with("/usr")));
    Ok(Program { command_line: vec![text(&interpreter)?, text(&dir.join(name))?], folders })
}

/// Returns the name and contents of each file that `rmq client` writes.
fn generate_files(rmq: &Path, cluster: &str, location: &str, language: &str) -> Result<Vec<(String, String)>> {
    let dir = std::env::temp_dir().join(format!("rmq-client-{}-{location}-{language}", std::process::id()));
    let mut command = Command::new(rmq);
    command.current_dir(process::project_root()).args(["client", "-q", "-n", NAMESPACE]);
    command.args(["--lang", language, "--from", location]).args(cluster.split(' '));
    process::output(command.arg("--output-dir").arg(&dir))?;
    let files = read(&dir);
    std::fs::remove_dir_all(&dir)?;
    let files = files?;
    ensure!(files.len() > 1, "rmq client wrote {} files", files.len());
    Ok(files)
}

fn read(dir: &Path) -> Result<Vec<(String, String)>> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(dir)? {
        let entry = entry?;
        files.push((text(Path::new(&entry.file_name()))?, std::fs::read_to_string(entry.path())?));
    }
    files.sort();
    Ok(files)
}

fn compile(language: &str, dir: &Path) -> Result<()> {
    match language {
        "go" | "go-grpc" => compile_go(dir),
        "python" => scripts::check_starts(&scripts::python(dir)?.0, &dir.join("client.py")),
        "node" => scripts::check_starts(&scripts::node(dir)?.0, &dir.join("client.js")),
        _ => maven::compile(dir),
    }
}

fn compile_go(dir: &Path) -> Result<()> {
    let formatted = process::output(Command::new("gofmt").arg("-l").arg(dir))?;
    ensure!(formatted.is_empty(), "gofmt would change {}", String::from_utf8_lossy(&formatted));
    process::output(go::reproducible("vet").arg("./...").current_dir(dir))?;
    process::output(go::reproducible("build").args(["-o", "client", "."]).current_dir(dir)).map(drop)
}

fn text(path: &Path) -> Result<String> {
    Ok(path.to_str().context("a path is not valid UTF-8")?.to_owned())
}
