//! Builds the programs that `rmq client` generates, unchanged and with their own build files.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde::Serialize;

use super::{go, maven, scripts};
use crate::{cache, process};

/// The languages that work through a proxy. [`REMOTING`] lists those that work without one.
pub const BY_PROXY: &[&str] = &["java", "spring", "java-grpc", "go-grpc", "python", "node"];
pub const REMOTING: &[&str] = &["java", "spring", "go"];
/// The client locations that `rmq client --from` accepts.
pub const POSITIONS: [&str; 3] = ["same-namespace", "other-namespace", "outside"];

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
pub fn built(rmq: &Path, cluster: &str, position: &str, language: &str) -> Result<Program> {
    let files = printed(rmq, cluster, position, language)?;
    let mut recipe = vec![language];
    recipe.extend(files.iter().flat_map(|(name, text)| [name.as_str(), text.as_str()]));
    let folder = cache::keyed(&format!("client-{language}"), &recipe, |folder| {
        for (name, text) in &files {
            std::fs::write(folder.join(name), text)?;
        }
        process::step(&format!("compile the {language} client {position}"), || compile(language, folder))
    })?;
    match language {
        "go" | "go-grpc" => Ok(Program { command_line: vec![text(&folder.join("client"))?], folders: vec![folder] }),
        "python" => script(&folder, "client.py", scripts::python(&folder)?),
        "node" => script(&folder, "client.js", scripts::node(&folder)?),
        _ => java(language, folder),
    }
}

fn java(language: &str, folder: PathBuf) -> Result<Program> {
    let title = format!("libraries of the {language} client");
    let pom = std::fs::read_to_string(folder.join("pom.xml"))?;
    let libraries = maven::libraries(&format!("client-{language}-lib"), &title, &pom)?;
    let class_path = format!("{}:{}/*", text(&folder.join("target/classes"))?, text(&libraries)?);
    let main = if language == "spring" { "com.example.Application" } else { "Client" };
    let words = ["java", "-cp", &class_path, main].map(str::to_owned);
    Ok(Program { command_line: words.into(), folders: vec![folder, libraries] })
}

fn script(folder: &Path, name: &str, (interpreter, libraries): (PathBuf, PathBuf)) -> Result<Program> {
    let mut folders = vec![folder.to_owned(), libraries];
    // Test containers always have /usr mounted.
    folders.extend(Some(scripts::home(&interpreter)?).filter(|home| !home.starts_with("/usr")));
    Ok(Program { command_line: vec![text(&interpreter)?, text(&folder.join(name))?], folders })
}

/// Returns the name and contents of each file that `rmq client` writes.
fn printed(rmq: &Path, cluster: &str, position: &str, language: &str) -> Result<Vec<(String, String)>> {
    let folder = std::env::temp_dir().join(format!("rmq-client-{}-{position}-{language}", std::process::id()));
    let mut command = Command::new(rmq);
    command.current_dir(process::project_root()).args(["client", "-q", "-n", NAMESPACE]);
    command.args(["--lang", language, "--from", position]).args(cluster.split(' '));
    process::output(command.arg("--output-dir").arg(&folder))?;
    let files = read(&folder);
    std::fs::remove_dir_all(&folder)?;
    let files = files?;
    ensure!(files.len() > 1, "rmq client wrote {} files", files.len());
    Ok(files)
}

fn read(folder: &Path) -> Result<Vec<(String, String)>> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder)? {
        let entry = entry?;
        files.push((text(Path::new(&entry.file_name()))?, std::fs::read_to_string(entry.path())?));
    }
    files.sort();
    Ok(files)
}

fn compile(language: &str, folder: &Path) -> Result<()> {
    match language {
        "go" | "go-grpc" => compile_go(folder),
        "python" => scripts::try_out(&scripts::python(folder)?.0, &folder.join("client.py")),
        "node" => scripts::try_out(&scripts::node(folder)?.0, &folder.join("client.js")),
        _ => maven::compile(folder),
    }
}

fn compile_go(folder: &Path) -> Result<()> {
    let formatted = process::output(Command::new("gofmt").arg("-l").arg(folder))?;
    ensure!(formatted.is_empty(), "gofmt would change {}", String::from_utf8_lossy(&formatted));
    process::output(go::reproducible("vet").arg("./...").current_dir(folder))?;
    process::output(go::reproducible("build").args(["-o", "client", "."]).current_dir(folder)).map(drop)
}

fn text(path: &Path) -> Result<String> {
    Ok(path.to_str().context("a path that is no text")?.to_owned())
}
