//! Runs the real Helm 3 and Helm 4 with `rmq` as the post-renderer, isolated from the user's Helm settings.

use std::path::{Path, PathBuf};
use std::process::Output;

use anyhow::{Context, Result, ensure};

use crate::testbed::Testbed;
use crate::{manifest, process};

/// The plugin name of the post-renderer in Helm 4.
const POST_RENDERER_PLUGIN: &str = "rmq-post-renderer";

/// A Helm binary with its own home directory.
#[derive(Debug)]
pub struct Helm {
    /// `helm-3` or `helm-4`.
    pub name: &'static str,
    /// The flags that select `rmq` as the post-renderer.
    post_renderer: Vec<String>,
    program: PathBuf,
    home: PathBuf,
    kubeconfig: PathBuf,
    /// The repository root, which is Helm's working directory.
    project: PathBuf,
}

/// The output of a failed Helm command.
#[derive(Debug)]
pub struct HelmFailure {
    pub stderr: String,
    /// The content of the post-renderer's report file.
    pub report: String,
}

impl Helm {
    /// Returns Helm 3 and Helm 4.
    pub fn all_versions(testbed: &Testbed) -> Result<[Self; 2]> {
        Ok([Self::v3(testbed)?, Self::v4(testbed)?])
    }

    /// Returns Helm 3, which selects the post-renderer by the path of its executable.
    pub fn v3(testbed: &Testbed) -> Result<Self> {
        let helm_tools = testbed.tools.helm()?;
        let program = helm_tools.post_renderer.join("bin").join(POST_RENDERER_PLUGIN).display().to_string();
        Self::new(testbed, "helm-3", &helm_tools.three, vec!["--post-renderer".to_owned(), program])
    }

    /// Returns Helm 4, which selects the post-renderer by plugin name, and installs that plugin.
    pub fn v4(testbed: &Testbed) -> Result<Self> {
        let helm_tools = testbed.tools.helm()?;
        let post_renderer = ["--post-renderer", POST_RENDERER_PLUGIN].map(str::to_owned).to_vec();
        let helm = Self::new(testbed, "helm-4", &helm_tools.four, post_renderer)?;
        if !helm.home.join("data/plugins").is_dir() {
            helm.run(&["plugin", "install", &helm_tools.post_renderer.display().to_string()])?;
        }
        Ok(helm)
    }

    fn new(testbed: &Testbed, name: &'static str, program: &Path, post_renderer: Vec<String>) -> Result<Self> {
        Ok(Self {
            name,
            post_renderer,
            program: program.to_owned(),
            home: testbed.scratch.dir(name)?,
            kubeconfig: testbed.control_plane.kubeconfig.clone(),
            project: testbed.tools.project.clone(),
        })
    }

    /// Runs Helm without the post-renderer and returns its stdout. Fails if Helm fails or prints a warning of its own.
    pub fn run(&self, args: &[&str]) -> Result<String> {
        let output = self.run_unchecked(args)?;
        ensure!(output.status.success(), "{} {}: {}", self.name, args.join(" "), stderr_text(&output));
        let diagnostics = stderr_text(&output);
        let is_helm_warning = |line: &str| line.to_lowercase().contains("warn") && !line.contains("rmq: warning[");
        ensure!(!diagnostics.lines().any(is_helm_warning), "{} {} warns: {diagnostics}", self.name, args.join(" "));
        Ok(String::from_utf8(output.stdout)?)
    }

    /// Like [`Self::run`], with the post-renderer.
    pub fn run_with_post_renderer(&self, args: &[&str]) -> Result<String> {
        self.run(&self.with_post_renderer(args))
    }

    /// Rolls back to the previous revision. Helm 4 warns about each object that it has kept since that revision.
    pub fn roll_back(&self, release: &str, namespace: &str) -> Result<()> {
        let output = self.run_unchecked(&["rollback", release, "-n", namespace])?;
        ensure!(output.status.success(), "{} rollback: {}", self.name, stderr_text(&output));
        Ok(())
    }

    /// Runs a Helm command that must fail.
    pub fn expect_failure(&self, args: &[&str]) -> Result<HelmFailure> {
        let report = self.report_path();
        let _ = std::fs::remove_file(&report);
        let output = self.run_unchecked(args)?;
        ensure!(!output.status.success(), "{} {} was not refused", self.name, args.join(" "));
        Ok(HelmFailure { stderr: stderr_text(&output), report: std::fs::read_to_string(report).unwrap_or_default() })
    }

    /// Like [`Self::expect_failure`], with the post-renderer.
    pub fn expect_failure_with_post_renderer(&self, args: &[&str]) -> Result<HelmFailure> {
        self.expect_failure(&self.with_post_renderer(args))
    }

    /// Returns `args`, followed by the flags that select `rmq` as the post-renderer.
    fn with_post_renderer<'a>(&'a self, args: &[&'a str]) -> Vec<&'a str> {
        args.iter().copied().chain(self.post_renderer.iter().map(String::as_str)).collect()
    }

    /// Returns the file to which the post-renderer writes its findings (`RMQ_REPORT`).
    fn report_path(&self) -> PathBuf {
        self.home.join("report.txt")
    }

    /// Runs Helm without checking its exit status. Paths in `args` are relative to the repository root.
    fn run_unchecked(&self, args: &[&str]) -> Result<Output> {
        let mut helm = common::helm::isolated_command(&self.program, &self.home);
        helm.args(args).current_dir(&self.project);
        helm.env("KUBECONFIG", &self.kubeconfig).env("RMQ_REPORT", self.report_path());
        helm.output().with_context(|| format!("cannot start {}", self.name))
    }
}

/// Exports the cluster `name` as a chart, and returns the chart's directory.
pub fn export_chart(testbed: &Testbed, name: &str, namespace: &str, args: &[&str]) -> Result<String> {
    let directory = testbed.scratch.path(&format!("chart-{namespace}")).display().to_string();
    let render = ["render", name, "-n", namespace, "-o", "chart", "--output-dir", &directory];
    manifest::run_rmq(&testbed.tools, &[&render, args].concat(), "")?;
    Ok(directory)
}

/// Parses multi-document YAML into objects, using a client-side dry run of `kubectl create`.
/// `name` is the stem of the scratch file that holds the YAML.
pub fn parse_objects(testbed: &Testbed, name: &str, yaml: &str) -> Result<Vec<serde_json::Value>> {
    let file = testbed.scratch.path(&format!("{name}.yaml"));
    std::fs::write(&file, yaml)?;
    let mut kubectl = testbed.kubectl();
    kubectl.args(["create", "--dry-run=client", "--validate=false", "-o", "json", "-f"]).arg(file);
    let printed = process::capture_stdout(&mut kubectl)?;
    Ok(serde_json::Deserializer::from_slice(&printed).into_iter().collect::<Result<_, _>>()?)
}

fn stderr_text(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).trim_end().to_owned()
}
