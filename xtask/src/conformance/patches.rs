//! Checks that `patches:` in the values changes an object exactly as `kubectl patch --local` does.
//!
//! tests/tools/kubectl/patches.yaml has the cases. No cluster is involved. Each case's directory is kept in
//! target/patches for debugging.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, anyhow, ensure};
use rmq::diagnostic::source::{Sources, Span};
use rmq::yaml::{Duplicates, parse};
use serde::Deserialize;
use serde_json::Value;

use crate::process;
use crate::support::build::{self, Profile};
use crate::tools::kubernetes;

const CASES_FILE: &str = "tests/tools/kubectl/patches.yaml";

/// One patch of one object.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    kind: String,
    /// The name of the object to patch.
    object: String,
    /// The patch type: `strategic`, `merge` or `json`.
    part: String,
    patch: Value,
    /// True if both programs must reject the patch.
    #[serde(default)]
    refused: bool,
    /// True for a self-test of the comparison: `rmq` gets a different patch than kubectl, so the results must differ.
    #[serde(default)]
    planted: bool,
}

/// Applies each patch in `CASES_FILE` with `rmq` and with kubectl, and fails if the results differ.
pub fn run() -> Result<()> {
    let cases = read_cases()?;
    let programs =
        Programs { rmq: build::native_binary("rmq", Profile::Dev)?, kubectl: kubernetes::build()?.join("kubectl") };
    let dir = build::target().join("patches");
    if dir.is_dir() {
        std::fs::remove_dir_all(&dir)?;
    }
    let unpatched =
        programs.render_with_patches(&dir.join("plain"), &Value::Array(Vec::new()))?.context("rmq renders nothing")?;
    let mut failures = Vec::new();
    for (number, case) in cases.iter().enumerate() {
        let case_dir = dir.join(format!("{number:02}"));
        let rmq_result = programs.patch_with_rmq(case, &case_dir).with_context(|| case.name.clone())?;
        let kubectl_result =
            programs.patch_with_kubectl(case, &unpatched, &case_dir).with_context(|| case.name.clone())?;
        ensure!(
            case.refused == kubectl_result.is_none(),
            "{}: `refused` does not match the result of kubectl: {}",
            case.name,
            case_dir.display()
        );
        let results_differ = rmq_result != kubectl_result;
        // A `planted` case tests the comparison itself: `rmq` gets a different patch than kubectl.
        let must_differ = case.planted;
        if results_differ != must_differ {
            failures.push(format!("{} ({})", case.name, case_dir.display()));
        }
    }
    for line in &failures {
        eprintln!("    {line}");
    }
    println!("    {} patches", cases.len());
    ensure!(
        cases.iter().any(|case| case.planted) && cases.len() >= 20,
        "expected at least 20 cases and an injected fault"
    );
    ensure!(failures.is_empty(), "{} patches differ from kubectl", failures.len());
    Ok(())
}

fn read_cases() -> Result<Vec<Case>> {
    let text = std::fs::read_to_string(process::project_root().join(CASES_FILE))?;
    let source = Sources::new().add(CASES_FILE, text.as_str());
    let tree = parse(source, &text, Span::new(0, text.len()), Duplicates::Refuse);
    let tree = tree.map_err(|errors| anyhow!("{CASES_FILE}: {errors:?}"))?;
    Ok(serde_json::from_value(serde_json::to_value(&tree)?)?)
}

/// The paths of the two programs whose patch results are compared.
struct Programs {
    rmq: PathBuf,
    kubectl: PathBuf,
}

impl Programs {
    /// Returns the objects rendered with these patches, or `None` if `rmq` rejects them.
    fn render_with_patches(&self, case_dir: &Path, patches: &Value) -> Result<Option<Vec<Value>>> {
        std::fs::create_dir_all(case_dir)?;
        let values = case_dir.join("values.yaml");
        std::fs::write(&values, serde_json::to_string_pretty(&serde_json::json!({ "patches": patches }))?)?;
        let output =
            Command::new(&self.rmq).args(["render", "mq", "-n", "mq", "-o", "json", "-f"]).arg(values).output()?;
        if !output.status.success() {
            return Ok(None);
        }
        let list: Value = serde_json::from_slice(&output.stdout)?;
        Ok(list["items"].as_array().cloned())
    }

    /// Returns the object as `rmq` patches it, or `None` if `rmq` rejects the patch.
    /// A `planted` case is a self-test: it gets a different patch, so that the result must differ from that of kubectl.
    fn patch_with_rmq(&self, case: &Case, case_dir: &Path) -> Result<Option<Value>> {
        let patch =
            if case.planted { &serde_json::json!({"metadata": {"labels": {"planted": "x"}}}) } else { &case.patch };
        let target = serde_json::json!({ "kind": case.kind, "name": case.object });
        let patch_type = case.part.as_str();
        let patches = serde_json::json!([{ "target": target, patch_type: patch }]);
        let objects = self.render_with_patches(case_dir, &patches)?;
        let Some(objects) = objects else { return Ok(None) };
        Ok(Some(case.find_target(&objects)?.clone()))
    }

    /// Returns the object as kubectl patches it, or `None` if kubectl rejects the patch.
    fn patch_with_kubectl(&self, case: &Case, unpatched: &[Value], case_dir: &Path) -> Result<Option<Value>> {
        let (object, patch) = (case_dir.join("object.json"), case_dir.join("patch.json"));
        std::fs::write(&object, serde_json::to_string_pretty(case.find_target(unpatched)?)?)?;
        std::fs::write(&patch, serde_json::to_string_pretty(&case.patch)?)?;
        let mut kubectl = Command::new(&self.kubectl);
        let patch_type = case.part.as_str();
        kubectl.args(["patch", "--local", "-o", "json", "--type", patch_type, "-f"]).arg(object);
        kubectl.arg("--patch-file").arg(patch).env_clear().env("HOME", case_dir);
        let output = kubectl.output()?;
        Ok(if output.status.success() { Some(serde_json::from_slice(&output.stdout)?) } else { None })
    }
}

impl Case {
    fn find_target<'a>(&self, objects: &'a [Value]) -> Result<&'a Value> {
        let is_target = |object: &&Value| object["kind"] == *self.kind && object["metadata"]["name"] == *self.object;
        objects.iter().find(is_target).with_context(|| format!("no {} {}", self.kind, self.object))
    }
}
