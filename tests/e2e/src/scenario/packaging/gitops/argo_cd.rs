//! Runs Argo CD as processes, with the Application of the guide.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::repository::Repository;
use super::{Deployer, REACTION_TIMEOUT, SYNC_TIMEOUT, apply, await_object, block_containing, contains, start_daemon};
use crate::process::{Daemon, EXIT_SUCCESS, wait_for};
use crate::testbed::Testbed;

const APPLICATION: &str = "/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/rocketmq";

const INSTALLATION: &str = include_str!("../../../../values/argo-cd.yaml");

const REDIS: [&str; 2] = ["--redis", "127.0.0.1:6379"];
const REPO_SERVER: [&str; 5] = ["-n", "argocd", "--repo-server", "127.0.0.1:8081", "--repo-server-plaintext"];

pub(super) struct ArgoCd<'a> {
    repository: &'a Repository<'a>,
    _daemons: Vec<Daemon>,
}

impl<'a> ArgoCd<'a> {
    pub(super) fn start(repository: &'a Repository<'a>) -> Result<Self> {
        let shell = &repository.guide.shell;
        let testbed = shell.testbed;
        let dir = testbed.tools.argo_cd.as_ref().context("the scenario does not say that it needs Argo CD")?;
        testbed.control_plane.install_crds(&testbed.tools.kubernetes, &dir.join("crds"))?;
        testbed.create_privileged_namespace("argocd")?;
        apply(repository.guide, INSTALLATION)?;

        let mut redis = Command::new(dir.join("redis-server"));
        let mut daemons = vec![start_daemon(testbed, "redis", redis.args(["--bind", "127.0.0.1", "--save", ""]))?];
        for (name, arguments) in [
            ("argocd-repo-server", vec!["--address", "127.0.0.1", "--disable-tls"]),
            ("argocd-application-controller", REPO_SERVER.to_vec()),
            ("argocd-server", [&REPO_SERVER[..], &["--address", "127.0.0.1", "--insecure", "--disable-auth"]].concat()),
        ] {
            daemons.push(start_daemon(testbed, name, program(testbed, dir, name)?.args(REDIS).args(arguments))?);
        }

        let client = shell.dir.join("argocd");
        let script = "#!/bin/sh\nARGOCD_BINARY_NAME=argocd exec PROGRAM --server 127.0.0.1:8080 --plaintext \"$@\"\n";
        fs::write(&client, script.replace("PROGRAM", &dir.join("cmd").to_string_lossy()))?;
        fs::set_permissions(&client, fs::Permissions::from_mode(0o755))?;
        wait_for("Argo CD's API server", REACTION_TIMEOUT, || {
            daemons.iter_mut().try_for_each(Daemon::ensure_running)?;
            Ok(shell.run("./argocd app list", EXIT_SUCCESS).ok())
        })?;
        Ok(Self { repository, _daemons: daemons })
    }

    /// Returns what the guide's check of the tracking method prints.
    pub(super) fn tracking_method(&self) -> Result<String> {
        self.repository.guide.step_output("tracking")
    }

    /// Returns whether `status --live` and `plan --live` warn about label tracking. Fails if they disagree.
    pub(super) fn is_warned(&self) -> Result<bool> {
        let guide = self.repository.guide;
        guide.install_kubectl_wrapper()?;

        let mut warnings = Vec::new();
        for command in ["rmq status --live -n mq", "rmq plan --live -n mq values.yaml"] {
            let stderr = String::from_utf8(guide.shell.output(&format!("PATH=$PWD:$PATH {command}"))?.stderr)?;
            let is_warned = stderr.contains("warning[RMQ069]");
            ensure!(is_warned || !stderr.contains("RMQ066"), "{command}: {stderr}");
            warnings.push(is_warned);
        }
        ensure!(warnings[0] == warnings[1], "status and plan disagree: {warnings:?}");
        Ok(warnings[0])
    }

    /// Waits until the sync asks to confirm the pruning of an object of this kind.
    pub(super) fn await_prompt(&self, kind: &str) -> Result<()> {
        let prompt = format!("Waiting for pruning confirmation of apps/v1/{kind}/");
        self.await_application(&prompt, REACTION_TIMEOUT, |status| {
            contains(&status["operationState"]["message"], &prompt)
        })
    }

    /// Waits until Argo CD has compared the last commit, and runs no sync. Objects that it must keep are out of sync.
    pub(super) fn await_idle(&self) -> Result<()> {
        let revision = self.repository.revision()?;
        self.await_application("finished sync", SYNC_TIMEOUT, |status| {
            let operation = &status["operationState"];
            status["sync"]["revision"] == revision
                && operation["phase"] == "Succeeded"
                && (status["sync"]["status"] == "Synced" || operation["syncResult"]["revision"] == revision)
        })
    }

    pub(super) fn await_rejection(&self) -> Result<()> {
        self.await_application("rejection", REACTION_TIMEOUT, |status| contains(status, "volumeClaimTemplates"))
    }

    fn await_application(&self, description: &str, timeout: Duration, holds: impl Fn(&Value) -> bool) -> Result<()> {
        await_object(self.repository.guide.shell.testbed, APPLICATION, description, timeout, |application| {
            let is_refreshed = application["metadata"]["annotations"]["argocd.argoproj.io/refresh"].is_null();
            is_refreshed && holds(&application["status"])
        })
    }

    fn run(&self, command: &str) -> Result<()> {
        self.repository.guide.shell.run(command, EXIT_SUCCESS).map(drop)
    }
}

impl Deployer for ArgoCd<'_> {
    fn install(&self) -> Result<()> {
        let guide = self.repository.guide;
        let application = block_containing(guide, "kind: Application")?
            .replace("https://git.example", &format!("file://{}", self.repository.remote_dir.display()))
            .replace("{prune: true}", "{prune: true, selfHeal: true}");
        apply(guide, &application)?;

        // The test's Kubernetes is much newer than its Argo CD.
        guide.run_steps(&["server-side-diff"])
    }

    fn notify(&self) -> Result<()> {
        self.run("kubectl -n argocd annotate --overwrite application rocketmq argocd.argoproj.io/refresh=normal")
    }

    fn await_synced(&self) -> Result<()> {
        let revision = self.repository.revision()?;
        self.await_application("synced Application", SYNC_TIMEOUT, |status| {
            status["sync"]["revision"] == revision
                && status["sync"]["status"] == "Synced"
                && status["health"]["status"] == "Healthy"
                && status["operationState"]["phase"] != "Running"
        })
    }

    fn retry_after(&self, repair: &dyn Fn() -> Result<()>) -> Result<()> {
        self.await_rejection()?;
        repair()
    }

    fn confirm_removal(&self) -> Result<()> {
        self.await_prompt("StatefulSet")?;
        self.repository.guide.run_steps(&["confirm"])
    }

    fn end_blocked_sync(&self) -> Result<()> {
        self.repository.guide.run_steps(&["terminate"])
    }

    fn finds_drift(&self) -> Result<bool> {
        let client = self.repository.guide.shell.testbed.client();
        let before = client.find(APPLICATION)?.unwrap_or_default();
        self.notify()?;
        self.await_application("comparison", REACTION_TIMEOUT, |_| true)?;

        let after = client.find(APPLICATION)?.unwrap_or_default();
        Ok(after["status"]["sync"]["status"] != "Synced"
            || after["status"]["operationState"] != before["status"]["operationState"])
    }

    fn delete(&self) -> Result<()> {
        self.run("./argocd app delete rocketmq --yes")?;
        await_object(self.repository.guide.shell.testbed, APPLICATION, "deletion", SYNC_TIMEOUT, Value::is_null)
    }
}

/// Returns the command of one of Argo CD's programs, which keeps its files in the scratch directory.
fn program(testbed: &Testbed, dir: &Path, name: &str) -> Result<Command> {
    let data = testbed.scratch.dir("argo-cd-data")?;
    let mut command = Command::new(dir.join("cmd"));
    command.env("ARGOCD_BINARY_NAME", name).env("ARGOCD_GPG_ENABLED", "false");
    // This sends the Application's in-cluster destination to the API server in `KUBECONFIG`.
    command.env("ARGOCD_FAKE_IN_CLUSTER", "true");
    command.env("ARGOCD_ASK_PASS_SOCK", data.join("ask-pass.sock"));
    for variable in ["ARGOCD_TLS_DATA_PATH", "ARGOCD_SSH_DATA_PATH", "ARGOCD_PLUGINSOCKFILEPATH"] {
        command.env(variable, &data);
    }
    Ok(command)
}
