//! The user's Git repository, and the remote that the tools read.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use super::block_containing;
use crate::process::EXIT_SUCCESS;
use crate::release::Release;
use crate::scenario::guide::GuideSession;

/// The name of the agent's ConfigMap in the manifests that stand for an earlier `rmq`.
pub(super) const EARLIER_AGENT: &str = "rocketmq-agent-0123456789";

/// What the user commits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    Manifests,
    Chart,
}

/// The build of `rmq` that renders a commit.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Build {
    Current,
    /// The agent's ConfigMap has another name, as after any change of the agent.
    Earlier,
    /// That ConfigMap also lacks `PruneLast`.
    WithoutPruneLast,
}

pub(super) struct Repository<'a> {
    pub(super) guide: &'a GuideSession<'a>,
    pub(super) format: Format,
    /// The directory that contains the bare repository `platform.git`.
    pub(super) remote_dir: PathBuf,
}

impl<'a> Repository<'a> {
    pub(super) fn new(guide: &'a GuideSession<'a>, format: Format) -> Result<Self> {
        let remote_dir = guide.shell.testbed.scratch.empty_dir("git-remote")?;
        let remote = remote_dir.join("platform.git").display().to_string();
        let commands =
            format!("git init -b main && git init --bare -b main {remote} && git remote add origin {remote}");
        guide.shell.run(&commands, EXIT_SUCCESS)?;
        Ok(Self { guide, format, remote_dir })
    }

    /// Renders and commits these values with the guide's commands, and pushes the commit.
    pub(super) fn push(&self, values: &str, build: Build) -> Result<Release> {
        let release = self.guide.write_values(values)?;
        let (dir, render) = match self.format {
            Format::Manifests => ("manifests", "git commit -m \"Update RocketMQ\""),
            Format::Chart => ("chart", "-o chart"),
        };
        self.run(&format!("set -e\n{}", block_containing(self.guide, render)?))?;

        if build != Build::Current {
            let mut names = release.objects.iter().filter_map(|object| object["metadata"]["name"].as_str());
            let agent = names.find(|name| name.starts_with("rocketmq-agent-")).context("no agent")?;
            imitate_build(&self.guide.shell.dir.join(dir), agent, build)?;
            self.run(&format!("git add {dir} && git commit --amend --no-edit"))?;
        }
        self.run("git push origin main")?;
        Ok(release)
    }

    /// Commits and pushes manifests that an earlier `rmq` has rendered.
    pub(super) fn push_manifests(&self, manifests: &str) -> Result<()> {
        let dir = self.guide.shell.dir.join("manifests");
        fs::create_dir_all(&dir)?;
        fs::write(dir.join("all.yaml"), manifests)?;
        self.run("git add manifests && git commit -m RocketMQ && git push origin main").map(drop)
    }

    pub(super) fn push_empty_commit(&self) -> Result<()> {
        self.run("git commit --allow-empty -m Nothing && git push origin main").map(drop)
    }

    pub(super) fn revert(&self) -> Result<()> {
        self.run("git revert --no-edit HEAD && git push origin main").map(drop)
    }

    pub(super) fn revision(&self) -> Result<String> {
        Ok(self.run("git rev-parse HEAD")?.trim().to_owned())
    }

    pub(super) fn chart_version(&self) -> Result<String> {
        let chart = fs::read_to_string(self.guide.shell.dir.join("chart/Chart.yaml"))?;
        let version = chart.lines().find_map(|line| line.strip_prefix("version: ")).context("no chart version")?;
        Ok(version.trim_matches('"').to_owned())
    }

    fn run(&self, commands: &str) -> Result<String> {
        self.guide.shell.run(commands, EXIT_SUCCESS)
    }
}

/// Changes the agent's name, and the hashes that depend on it: in the Jobs' names and in the chart's version.
fn rename_agent(text: &str, agent: &str) -> String {
    text.replace(agent, EARLIER_AGENT)
        .replace("rocketmq-topics-", "rocketmq-topics-0")
        .replace("rocketmq-secrets-", "rocketmq-secrets-0")
        .replace("0.1.0+", "0.1.0+0")
}

/// Edits the rendered files in `dir`, so that they look like those of `build`.
fn imitate_build(dir: &Path, agent: &str, build: Build) -> Result<()> {
    for entry in fs::read_dir(dir)?.collect::<Result<Vec<_>, _>>()? {
        let path = entry.path();
        if path.is_dir() {
            imitate_build(&path, agent, build)?;
            continue;
        }

        let mut text = rename_agent(&fs::read_to_string(&path)?, agent);
        if build == Build::WithoutPruneLast {
            text = text.split_inclusive('\n').filter(|line| !line.contains("PruneLast=true")).collect();
        }
        fs::remove_file(&path)?;
        fs::write(rename_agent(&path.to_string_lossy(), agent), text)?;
    }
    Ok(())
}
