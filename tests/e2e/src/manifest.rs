//! Runs `rmq` and parses the manifests that it prints.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::process;
use crate::tools::Tools;

/// Runs `rmq render` and returns the objects in output order.
///
/// Paths in `args` are relative to the repository root.
pub fn render(tools: &Tools, name: &str, namespace: &str, args: &[&str]) -> Result<Vec<Value>> {
    let mut rmq = Command::new(&tools.rmq);
    rmq.current_dir(&tools.project).args(["render", name, "-n", namespace, "-q", "-o", "json"]).args(args);
    let printed = process::capture_stdout(&mut rmq).with_context(|| format!("rmq render {}", args.join(" ")))?;
    let mut list: Value = serde_json::from_slice(&printed).context("rmq printed no JSON")?;
    match list["items"].take() {
        Value::Array(items) => Ok(items),
        // A single object is not wrapped in a `List`.
        _ => Ok(vec![list]),
    }
}

/// Runs `rmq` with this stdin and returns its stdout.
///
/// Paths in `args` are relative to the repository root.
pub fn run_rmq(tools: &Tools, args: &[&str], stdin: &str) -> Result<String> {
    let mut rmq = Command::new(&tools.rmq);
    rmq.current_dir(&tools.project).args(args).arg("-q");
    let printed = process::output_with_stdin(&mut rmq, stdin).with_context(|| format!("rmq {}", args.join(" ")))?;
    String::from_utf8(printed).context("rmq printed no text")
}

/// Runs `rmq render` and returns its findings in the concise text format.
pub fn render_findings(tools: &Tools, args: &[&str]) -> Result<String> {
    let mut rmq = Command::new(&tools.rmq);
    rmq.current_dir(&tools.project).args(["render", "-q", "--message-format", "concise"]).args(args);
    let printed = rmq.output().context("cannot start rmq")?;
    Ok(String::from_utf8_lossy(&printed.stderr).into_owned())
}

/// Returns the object with this kind and name.
pub fn find<'a>(objects: &'a [Value], kind: &str, name: &str) -> Result<&'a Value> {
    let matches = |object: &&Value| object["kind"] == kind && object["metadata"]["name"] == name;
    objects.iter().find(matches).with_context(|| format!("no {kind} {name} in what rmq printed"))
}

/// Returns the kind and name of an object, such as `StatefulSet rocketmq-broker`.
pub fn display_name(object: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    format!("{} {}", text(&object["kind"]), text(&object["metadata"]["name"]))
}

/// Returns true if the object is the StatefulSet of a broker group.
pub fn is_broker_group(object: &Value) -> bool {
    object["kind"] == "StatefulSet" && object["metadata"]["labels"]["app.kubernetes.io/component"] == "broker"
}

/// Returns the path of the values file that reduces a cluster's resource use for the tests.
pub fn small_values_path(tools: &Tools) -> std::path::PathBuf {
    tools.project.join(Path::new("tests/e2e/values/small.yaml"))
}
