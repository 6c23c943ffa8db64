//! Runs the steps of a guide verbatim. Each step is the code block after a marker such as `<!-- step: join -->`.

use std::ffi::OsStr;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};

use super::shell::Shell;
use crate::manifest;
use crate::node::NodeMode;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::release::Release;
use crate::report::assertion::Assertion;
use crate::testbed::Testbed;

/// The namespace that the guides use.
pub const NAMESPACE: &str = "mq";

/// The values file that the guides use.
const VALUES_FILE: &str = "values.yaml";
const APPLY_COMMAND: &str = "rmq render -f values.yaml -n mq | kubectl apply --server-side -f -";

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

    /// Installs a `kubectl` wrapper that runs commands in the toolbox, because the simulated kubelet does not serve
    /// `kubectl exec`.
    /// Does nothing on real nodes, or if the release has no toolbox Pod.
    fn install_kubectl_wrapper(&self) -> Result<()> {
        let kubelet = &self.testbed.kubelet;
        let toolboxes = || kubelet.pods(NAMESPACE).into_iter().filter(|pod| pod.name.starts_with("rocketmq-toolbox-"));
        if self.testbed.node_mode() == NodeMode::Real || toolboxes().next().is_none() {
            return Ok(());
        }
        // This is the `nsenter` command that enters the toolbox. The script below appends the command to run.
        let command = wait_for("toolbox", Duration::from_mins(1), || {
            let running = toolboxes().filter(|pod| !pod.is_deleted()).find_map(|pod| pod.snapshot().exec_handle);
            Ok(running.and_then(|handle| handle.exec(&["env".to_owned()])))
        })?;
        let exec = to_shell_command(&command);
        let kubectl = shell_quote(self.testbed.tools.kubernetes.join("kubectl").as_os_str());
        // If the arguments contain `--`, the script runs the rest in the toolbox. Otherwise it runs the real `kubectl`.
        let script = format!(
            "#!/bin/bash\nfor ((i = 1; i < $#; i++)); do\n  \
             [ \"${{!i}}\" = -- ] && exec env -i {exec} \"${{@:i + 1}}\"\ndone\nexec {kubectl} \"$@\"\n"
        );
        let program = self.shell.dir.join("kubectl");
        fs::write(&program, script)?;
        fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).context("cannot make it a program")
    }
}

/// Formats a command as one shell line: its environment variables, its program, and its arguments.
fn to_shell_command(command: &std::process::Command) -> String {
    let mut tokens = Vec::new();
    for (name, value) in command.get_envs() {
        if let Some(value) = value {
            tokens.push(format!("{}={}", name.display(), shell_quote(value)));
        }
    }
    tokens.push(shell_quote(command.get_program()));
    tokens.extend(command.get_args().map(shell_quote));
    tokens.join(" ")
}

fn shell_quote(text: &OsStr) -> String {
    format!("'{}'", text.to_string_lossy().replace('\'', "'\\''"))
}
