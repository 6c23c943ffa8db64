//! Applies manifest files to a separate API server, without running any Pod.

use anyhow::{Context, Result, ensure};

use crate::control_plane::{ControlPlane, ControlPlaneSettings};
use crate::process;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::testbed::NODE_PORT_RANGE;

pub const SCENARIO: Scenario = Scenario {
    name: "manifests",
    description: "an empty API server accepts each --manifests file, without unknown fields or warnings",
    tools: &[],
    run,
};

/// Applies each `--manifests` file to a separate, empty API server, and deletes its objects again.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    ensure!(!harness.inputs.manifests.is_empty(), "no file; give one by --manifests FILE");
    let (testbed, bin_dir) = (&harness.testbed, &harness.testbed.tools.kubernetes);
    let settings = ControlPlaneSettings { name: "empty-plane", port: 7643, node_port_range: NODE_PORT_RANGE };
    let control_plane = ControlPlane::start(bin_dir, &testbed.scratch, settings)?;
    for file in &harness.inputs.manifests {
        let mut kubectl = control_plane.kubectl(bin_dir);
        kubectl.args(["apply", "--server-side", "--validate=strict", "--warnings-as-errors", "-o", "name", "-f"]);
        let apply_result = process::capture_stdout(kubectl.arg(file)).with_context(|| file.display().to_string());
        let stdout = Assertion::ApiServer.label_error(apply_result)?;
        let applied = String::from_utf8(stdout)?;
        Assertion::ApiServer.check(applied.lines().count() > 1, || format!("{}: {applied}", file.display()))?;
        measured.notes.push(format!("{}: {} objects", file.display(), applied.lines().count()));
        // Remove each PersistentVolume's finalizer, because this control plane has no controller to do so.
        for volume in applied.lines().filter(|name| name.starts_with("persistentvolume/")) {
            let patch = r#"{"metadata":{"finalizers":null}}"#;
            process::capture_stdout(control_plane.kubectl(bin_dir).args([
                "patch",
                volume,
                "--type=merge",
                "--patch",
                patch,
            ]))?;
        }
        let mut delete = control_plane.kubectl(bin_dir);
        process::capture_stdout(delete.args(["delete", "--wait", "--timeout=2m", "-f"]).arg(file))?;
    }
    Ok(())
}
