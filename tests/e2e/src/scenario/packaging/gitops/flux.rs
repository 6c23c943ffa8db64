//! Runs Flux's controllers as processes, with the `HelmRelease` or the `Kustomization` of the guide.

use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::Value;

use super::repository::{Format, Repository};
use super::{Deployer, REACTION_TIMEOUT, SYNC_TIMEOUT, apply, await_object, block_containing, contains, start_daemon};
use crate::process::{Daemon, EXIT_SUCCESS};
use crate::scenario::shell::create_symlink;

const GIT_ADDRESS: &str = "127.0.0.1:8000";
const ARTIFACT_ADDRESS: &str = "127.0.0.1:8001";

/// The source that `flux bootstrap` creates.
const SOURCE: &str = "apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: 'http://ADDRESS/platform.git', ref: {branch: main}}
";

/// The guide recommends this flag. Without it, a revert waits for the timeout of the broken rollout.
const CANCEL_FLAG: &str = "--feature-gates=CancelHealthCheckOnNewRevision=true";

pub(super) struct Flux<'a> {
    repository: &'a Repository<'a>,
    kind: &'static str,
    /// The API path of the `HelmRelease` or `Kustomization`.
    path: &'static str,
    _daemons: Vec<Daemon>,
}

impl<'a> Flux<'a> {
    pub(super) fn start(repository: &'a Repository<'a>) -> Result<Self> {
        let shell = &repository.guide.shell;
        let testbed = shell.testbed;
        let dir = testbed.tools.flux.as_ref().context("the scenario does not say that it needs Flux")?;
        testbed.control_plane.install_crds(&testbed.tools.kubernetes, &dir.join("crds"))?;
        testbed.create_privileged_namespace("flux-system")?;
        create_symlink(&dir.join("flux"), &shell.dir.join("flux"))?;

        let (kind, controller, path) = match repository.format {
            Format::Chart => (
                "HelmRelease",
                "helm-controller",
                "/apis/helm.toolkit.fluxcd.io/v2/namespaces/flux-system/helmreleases/rocketmq",
            ),
            Format::Manifests => (
                "Kustomization",
                "kustomize-controller",
                "/apis/kustomize.toolkit.fluxcd.io/v1/namespaces/flux-system/kustomizations/rocketmq",
            ),
        };
        let storage = testbed.scratch.empty_dir("flux-artifacts")?.display().to_string();
        let storage_flags =
            ["--storage-path", &storage, "--storage-addr", ARTIFACT_ADDRESS, "--storage-adv-addr", ARTIFACT_ADDRESS];

        let mut git = Command::new(dir.join("git-server"));
        let mut daemons = vec![start_daemon(testbed, "git-server", git.arg(GIT_ADDRESS).arg(&repository.remote_dir))?];
        for (name, flags) in [("source-controller", &storage_flags[..]), (controller, &[CANCEL_FLAG])] {
            let mut command = Command::new(dir.join(name));
            command.args(["--metrics-addr=0", "--health-addr=0"]).args(flags);
            daemons.push(start_daemon(testbed, name, &mut command)?);
        }
        Ok(Self { repository, kind, path, _daemons: daemons })
    }

    fn await_status(&self, description: &str, timeout: Duration, holds: impl Fn(&Value) -> bool) -> Result<()> {
        await_object(self.repository.guide.shell.testbed, self.path, description, timeout, |object| {
            holds(&object["status"])
        })
    }

    fn run(&self, command: &str) -> Result<String> {
        self.repository.guide.shell.run(command, EXIT_SUCCESS)
    }

    /// Returns how often the controller has reported that it changes an object.
    fn count_corrections(&self) -> Result<u64> {
        let events = self.repository.guide.shell.testbed.client().list("v1", "Event", Some("flux-system"))?;
        let mut count = 0;
        for event in events {
            if event["reason"] == "DriftDetected" || contains(&event["message"], "/mq/") {
                count += event["count"].as_u64().unwrap_or(1);
            }
        }
        Ok(count)
    }
}

impl Deployer for Flux<'_> {
    fn install(&self) -> Result<()> {
        let guide = self.repository.guide;
        let mut objects = block_containing(guide, &format!("kind: {}", self.kind))?;
        if self.repository.format == Format::Chart {
            objects.push_str("  driftDetection: {mode: enabled}\n");
        }
        apply(guide, &format!("{}---\n{objects}", SOURCE.replace("ADDRESS", GIT_ADDRESS)))
    }

    fn notify(&self) -> Result<()> {
        self.run("./flux reconcile source git flux-system").map(drop)
    }

    fn await_synced(&self) -> Result<()> {
        let revision = match self.repository.format {
            Format::Chart => self.repository.chart_version()?,
            Format::Manifests => format!("main@sha1:{}", self.repository.revision()?),
        };
        self.await_status(&format!("ready {}", self.kind), SYNC_TIMEOUT, |status| {
            let mut conditions = status["conditions"].as_array().into_iter().flatten();
            status["lastAttemptedRevision"] == revision
                && conditions.any(|condition| condition["type"] == "Ready" && condition["status"] == "True")
        })
    }

    fn retry_after(&self, repair: &dyn Fn() -> Result<()>) -> Result<()> {
        self.await_status("rejection", REACTION_TIMEOUT, |status| contains(status, "volumeClaimTemplates"))?;
        repair()?;

        let commands = block_containing(self.repository.guide, "flux reconcile")?;
        let command = commands.lines().find(|line| line.contains(&self.kind.to_lowercase())).context("no command")?;
        self.run(&format!("./{command}")).map(drop)
    }

    fn finds_drift(&self) -> Result<bool> {
        let before = self.count_corrections()?;
        self.run(&format!("./flux reconcile {} rocketmq", self.kind.to_lowercase()))?;
        // The controller sends its events in the background.
        std::thread::sleep(Duration::from_secs(3));
        Ok(self.count_corrections()? > before)
    }

    fn delete(&self) -> Result<()> {
        self.run(&format!("kubectl -n flux-system delete {} rocketmq", self.kind)).map(drop)
    }
}
