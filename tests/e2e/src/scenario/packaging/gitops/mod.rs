//! Follows the guides for Argo CD and Flux, with the real tools.

mod argo_cd;
pub mod defaults;
mod flux;
pub mod label_tracking;
pub mod lifecycle;
mod objects;
mod repository;
pub mod unpinned;

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::process::{Daemon, EXIT_SUCCESS, wait_for};
use crate::scenario::guide::GuideSession;
use crate::testbed::Testbed;

/// The guide with the marked steps.
const PAGE: &str = "docs/guides/argo-cd.md";
const ALL_PAGES: [&str; 3] = ["docs/guides/gitops.md", PAGE, "docs/guides/flux.md"];

/// The time for one change, which can restart six brokers in turn.
const SYNC_TIMEOUT: Duration = Duration::from_mins(15);

/// The time for a tool to react to a commit or a request.
const REACTION_TIMEOUT: Duration = Duration::from_mins(4);

/// Argo CD or Flux, with the object that the guide gives it. Each method does what the guide says for that tool.
trait Deployer {
    fn install(&self) -> Result<()>;

    /// Tells the tool about a push, as a webhook does.
    fn notify(&self) -> Result<()>;

    /// Waits until the tool reports that the last commit is applied and healthy.
    fn await_synced(&self) -> Result<()>;

    /// Waits until the tool reports that Kubernetes rejects the last commit, and syncs again after `repair`.
    fn retry_after(&self, repair: &dyn Fn() -> Result<()>) -> Result<()>;

    /// Lets the tool delete the StatefulSet of a removed broker group.
    fn confirm_removal(&self) -> Result<()> {
        Ok(())
    }

    /// Ends a sync that waits for a broken Pod.
    fn end_blocked_sync(&self) -> Result<()> {
        Ok(())
    }

    /// Compares the cluster with the last commit, and returns true if the tool finds a difference to correct.
    fn finds_drift(&self) -> Result<bool>;

    fn delete(&self) -> Result<()>;
}

/// Returns the guides' first code block that contains this text.
fn block_containing(guide: &GuideSession, text: &str) -> Result<String> {
    let pages = ALL_PAGES.iter().map(|page| fs::read_to_string(guide.shell.testbed.tools.project.join(page)));
    let page = pages.collect::<Result<String, _>>()?;
    let block = casebook::markdown::all_blocks(&page).map(|(.., code)| code).find(|code| code.contains(text));
    Ok(block.with_context(|| format!("no GitOps guide has a block with `{text}`"))?.to_owned())
}

fn apply(guide: &GuideSession, manifests: &str) -> Result<()> {
    fs::write(guide.shell.dir.join("applied.yaml"), manifests)?;
    // Argo CD's finalizer causes a warning about its name.
    guide.shell.run("kubectl apply -f applied.yaml 2>&1", EXIT_SUCCESS).map(drop)
}

/// Starts a program with the test cluster's kubeconfig and its own home directory. Its log joins the Pods' logs.
fn start_daemon(testbed: &Testbed, name: &str, command: &mut Command) -> Result<Daemon> {
    let home = testbed.scratch.empty_dir(name)?;
    command.env("KUBECONFIG", &testbed.control_plane.kubeconfig).env("HOME", &home).env("TMPDIR", &home);
    let log: PathBuf = testbed.kubelet.log_dir().join(format!("{name}.log"));
    Daemon::start(name, command.current_dir(&home), &log)
}

/// Waits until the object at an API path satisfies `condition`. A timeout shows the object's status.
fn await_object(
    testbed: &Testbed,
    path: &str,
    description: &str,
    timeout: Duration,
    condition: impl Fn(&Value) -> bool,
) -> Result<()> {
    let mut object = Value::Null;
    let result = wait_for(description, timeout, || {
        std::thread::sleep(Duration::from_millis(900));
        testbed.kubelet.ensure_no_failures()?;
        object = testbed.client().find(path)?.unwrap_or_default();
        Ok(condition(&object).then_some(()))
    });
    result.with_context(|| object["status"].to_string())
}

fn contains(value: &Value, text: &str) -> bool {
    value.to_string().contains(text)
}
