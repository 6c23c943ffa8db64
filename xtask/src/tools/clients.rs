//! Builds the programs that `rmq client` generates. It uses their own build files and edits nothing.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde::Serialize;

use super::{go, maven, scripts};
use crate::{cache, process};

/// The client languages that work through a RocketMQ proxy.
pub const PROXY_LANGUAGES: &[&str] = &["java", "spring", "java-grpc", "go-grpc", "python", "node"];
/// The client languages that use the Remoting protocol, and so need no proxy.
pub const REMOTING_LANGUAGES: &[&str] = &["java", "spring", "go"];
/// The client locations that `rmq client --from` accepts.
pub const CLIENT_LOCATIONS: [&str; 3] = ["same-namespace", "other-namespace", "outside"];

/// The Kubernetes namespace of the cluster that the clients connect to.
const CLUSTER_NAMESPACE: &str = "mq";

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
/// `cluster_args` contains the `rmq` arguments that describe the cluster, separated by spaces.
pub fn build_client(rmq: &Path, cluster_args: &str, location: &str, language: &str) -> Result<Program> {
    let files = generate_files(rmq, cluster_args, location, language)?;
    let mut cache_key = vec![language];
    cache_key.extend(files.iter().flat_map(|(name, text)| [name.as_str(), text.as_str()]));
    let dir = cache::get_or_build(&format!("client-{language}"), &cache_key, |dir| {
        for (name, text) in &files {
            std::fs::write(dir.join(name), text)?;
        }
        process::timed_step(&format!("compile the {language} client {location}"), || compile(language, dir))
    })?;
    match language {
        "go" | "go-grpc" => {
            Ok(Program { command_line: vec![path_to_string(&dir.join("client"))?], folders: vec![dir] })
        }
        "python" => script_program(&dir, "client.py", scripts::install_python_dependencies(&dir)?),
        "node" => script_program(&dir, "client.js", scripts::install_node_dependencies(&dir)?),
        _ => java_program(language, dir),
    }
}

/// Downloads the libraries of the compiled Java client in `dir`, and returns how to run the client.
fn java_program(language: &str, dir: PathBuf) -> Result<Program> {
    let title = format!("libraries of the {language} client");
    let pom = std::fs::read_to_string(dir.join("pom.xml"))?;
    let libraries = maven::fetch_dependencies(&format!("client-{language}-lib"), &title, &pom)?;
    let class_path = format!("{}:{}/*", path_to_string(&dir.join("target/classes"))?, path_to_string(&libraries)?);
    let main = if language == "spring" { "com.example.Application" } else { "Client" };
    let command_line = ["java", "-cp", &class_path, main].map(str::to_owned);
    Ok(Program { command_line: command_line.into(), folders: vec![dir, libraries] })
}

/// Returns how to run the script `name` in `dir`. `libraries` is the directory with the script's dependencies.
pub(super) fn script_program(dir: &Path, name: &str, (interpreter, libraries): (PathBuf, PathBuf)) -> Result<Program> {
    let mut folders = vec![dir.to_owned(), libraries];
    let interpreter_prefix = scripts::interpreter_prefix(&interpreter)?;
    // The e2e containers always mount /usr.
    if !interpreter_prefix.starts_with("/usr") {
        folders.push(interpreter_prefix);
    }
    Ok(Program { command_line: vec![path_to_string(&interpreter)?, path_to_string(&dir.join(name))?], folders })
}

/// Returns the name and contents of each file that `rmq client` writes.
fn generate_files(rmq: &Path, cluster_args: &str, location: &str, language: &str) -> Result<Vec<(String, String)>> {
    let dir = std::env::temp_dir().join(format!("rmq-client-{}-{location}-{language}", std::process::id()));
    let mut command = Command::new(rmq);
    command.current_dir(process::project_root()).args(["client", "-q", "-n", CLUSTER_NAMESPACE]);
    command.args(["--lang", language, "--from", location]).args(cluster_args.split(' '));
    process::output(command.arg("--output-dir").arg(&dir))?;
    let files = read_files(&dir);
    std::fs::remove_dir_all(&dir)?;
    let files = files?;
    ensure!(files.len() > 1, "rmq client wrote {} files", files.len());
    Ok(files)
}

/// Returns the name and contents of each file in `dir`, sorted by name.
fn read_files(dir: &Path) -> Result<Vec<(String, String)>> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(dir)? {
        let entry = entry?;
        files.push((path_to_string(Path::new(&entry.file_name()))?, std::fs::read_to_string(entry.path())?));
    }
    files.sort();
    Ok(files)
}

/// Compiles the generated client in `dir`. For Python and Node.js, checks that the script starts instead.
fn compile(language: &str, dir: &Path) -> Result<()> {
    match language {
        "go" | "go-grpc" => compile_go(dir),
        "python" => {
            let (interpreter, _) = scripts::install_python_dependencies(dir)?;
            scripts::check_client_starts(&interpreter, &dir.join("client.py"))
        }
        "node" => {
            let (interpreter, _) = scripts::install_node_dependencies(dir)?;
            scripts::check_client_starts(&interpreter, &dir.join("client.js"))
        }
        _ => maven::compile(dir),
    }
}

/// Checks the Go client in `dir` with `gofmt` and `go vet`, then builds it as the executable `client`.
fn compile_go(dir: &Path) -> Result<()> {
    let unformatted_files = process::output(Command::new("gofmt").arg("-l").arg(dir))?;
    ensure!(unformatted_files.is_empty(), "gofmt would change {}", String::from_utf8_lossy(&unformatted_files));
    process::output(go::reproducible_command("vet").arg("./...").current_dir(dir))?;
    process::output(go::reproducible_command("build").args(["-o", "client", "."]).current_dir(dir)).map(drop)
}

fn path_to_string(path: &Path) -> Result<String> {
    Ok(path.to_str().context("a path is not valid UTF-8")?.to_owned())
}
