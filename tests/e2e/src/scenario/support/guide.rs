//! Runs the steps of a guide verbatim. Each step is the code block after a marker such as `<!-- step: join -->`.

use std::fs;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use serde_json::Value;

use crate::manifest;
use crate::node::NodeMode;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::progress::log_progress;
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::scenario::kubectl_wrapper;
use crate::scenario::shell::Shell;
use crate::testbed::Testbed;

/// The namespace that the guides use.
pub const NAMESPACE: &str = "mq";

/// The values file that the guides use.
const VALUES_FILE: &str = "values.yaml";
const APPLY_COMMAND: &str = "rmq render -f values.yaml -n mq | kubectl apply --server-side -f -";

const MAX_LOGGED_LINES: usize = 30;

/// A guide from docs/guides, with the shell in which its steps run.
pub struct GuideSession<'a> {
    pub shell: Shell<'a>,
    testbed: &'a Arc<Testbed>,
    page: &'static str,
}

impl<'a> GuideSession<'a> {
    /// Opens a guide with its own shell.
    pub fn open(testbed: &'a Arc<Testbed>, page: &'static str) -> Result<Self> {
        let name = page.rsplit('/').next().unwrap_or(page).trim_end_matches(".md");
        Ok(Self { shell: Shell::new(testbed, &format!("guide-{name}"), &[])?, testbed, page })
    }

    /// Installs the cluster that the guide assumes to exist.
    pub fn install_cluster(&self, values: &str) -> Result<Release> {
        self.testbed.create_namespace(NAMESPACE)?;
        let release = self.write_values(values)?;
        Assertion::ApiServer.label_error(self.shell.run(APPLY_COMMAND, EXIT_SUCCESS))?;
        Ok(release)
    }

    /// Overwrites the values file, and returns the release that it describes.
    pub fn write_values(&self, values: &str) -> Result<Release> {
        fs::write(self.shell.dir.join(VALUES_FILE), values)?;
        let release = self.render_release(&[VALUES_FILE])?;
        release.create_volume_directories()?;
        Ok(release)
    }

    /// Renders a release from values files in the shell's working directory.
    pub fn render_release(&self, files: &[&str]) -> Result<Release> {
        let paths: Vec<String> = files.iter().map(|file| self.shell.dir.join(file).display().to_string()).collect();
        let arguments: Vec<&str> = paths.iter().flat_map(|path| ["-f", path]).collect();
        let objects = manifest::render(&self.testbed.tools, Release::DEFAULT_NAME, NAMESPACE, &arguments)?;
        Ok(Release::from_objects(self.testbed, NAMESPACE, objects))
    }

    /// Runs these steps in order.
    pub fn run_steps(&self, steps: &[&str]) -> Result<()> {
        for step in steps {
            self.install_kubectl_wrapper()?;
            let result = self.shell.run_step(self.page, &format!("step: {step}"));
            // Report a kubelet failure first, because it may be the cause of a failed step.
            Assertion::Kubelet.label_error(self.testbed.kubelet.ensure_no_failures())?;
            result?;
        }
        Ok(())
    }

    /// Runs one step and returns its stdout.
    pub fn step_output(&self, step: &str) -> Result<String> {
        self.install_kubectl_wrapper()?;
        self.shell.step_output(self.page, &format!("step: {step}"))
    }

    /// Runs a step of any page, after replacing the page's example names. Logs and returns its stdout.
    pub fn run_edited(&self, page: &'static str, step: &str, edits: &[(&str, &str)]) -> Result<String> {
        let printed = self.shell.run_commands(page, &self.prepare_step(page, step, edits)?)?;
        printed
            .lines()
            .filter(|line| !line.contains("serverside-applied"))
            .take(MAX_LOGGED_LINES)
            .for_each(log_progress);
        Ok(printed)
    }

    /// Pastes a step into a shell without `set -e`. Fails unless it prints `reason`, and deletes no PVC.
    pub fn ensure_refused(&self, page: &str, step: &str, edits: &[(&str, &str)], reason: &str) -> Result<()> {
        let claims = || -> Result<Vec<Value>> {
            let mut claims = self.testbed.client().list("v1", "PersistentVolumeClaim", Some(NAMESPACE))?;
            claims.retain(|claim| claim["metadata"]["deletionTimestamp"].is_null());
            Ok(claims.iter().map(|claim| claim["metadata"]["uid"].clone()).collect())
        };
        let before = claims()?;
        let commands = self.prepare_step(page, step, edits)?;
        let output = self.shell.output(&format!("exec 2>&1\nPATH=$PWD:$PATH\n{commands}"))?;
        let printed = String::from_utf8_lossy(&output.stdout);
        printed.lines().for_each(log_progress);

        let after = claims()?;
        let is_refused = before.iter().all(|uid| after.contains(uid)) && !output.status.success();
        Assertion::Commands.check(is_refused && printed.contains(reason), || format!("{commands}\n{printed}"))
    }

    fn prepare_step(&self, page: &str, step: &str, edits: &[(&str, &str)]) -> Result<String> {
        self.install_kubectl_wrapper()?;
        let mut commands = self.shell.read_code_block(page, &format!("step: {step}"))?;
        for (example, actual) in edits {
            commands = commands.replace(example, actual);
        }
        log_progress(&format!("step: {step}"));
        Ok(commands)
    }

    /// Lets the steps use `kubectl exec` and `kubectl logs` on simulated nodes. Waits for the toolbox, if there is one.
    pub fn install_kubectl_wrapper(&self) -> Result<()> {
        if self.testbed.node_mode() == NodeMode::Real {
            return Ok(());
        }
        wait_for("toolbox", Duration::from_mins(1), || {
            let mut toolboxes = self.testbed.kubelet.pods(NAMESPACE);
            toolboxes.retain(|pod| pod.name.starts_with("rocketmq-toolbox-"));
            let is_running = toolboxes.iter().any(|pod| !pod.is_deleted() && pod.snapshot().is_running);
            Ok((is_running || toolboxes.is_empty()).then_some(()))
        })?;
        kubectl_wrapper::install(self.testbed, NAMESPACE, &self.shell.dir)
    }
}

/// Returns the shell words that stand for `-f values.yaml` in a release that was rendered from other arguments.
pub fn values_arguments(release: &Release) -> String {
    let mut words = Vec::new();
    let mut is_file = false;
    for argument in release.render_arguments() {
        let word =
            if is_file { release.testbed.tools.project.join(argument).into_os_string() } else { argument.into() };
        words.push(kubectl_wrapper::shell_quote(&word));
        is_file = argument == "-f";
    }
    words.join(" ")
}
