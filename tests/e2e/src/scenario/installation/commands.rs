//! Runs the commands of the web UI's Install tab verbatim, for every install method.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde::Deserialize;

use crate::manifest;
use crate::process::{EXIT_SUCCESS, wait_for};
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::scenario::Scenario;
use crate::scenario::harness::Harness;
use crate::scenario::shell::{Shell, create_symlink};
use crate::testbed::Testbed;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "commands",
    description: "the commands of the web UI's Install tab create the cluster's objects, for kubectl, Helm 3, Helm 4 and \
            Argo CD",
    tools: &[Tool::Helm],
    run,
};

/// The time within which objects must stop changing after the last command.
const SETTLE_TIMEOUT: Duration = Duration::from_mins(1);
/// The input file with the web UI's instructions.
const INSTRUCTIONS_FILE: &str = "commands.json";
/// The input file with Argo CD's `Application` CRD.
const APPLICATION_CRD_FILE: &str = "application-crd.yaml";

/// The web UI's install instructions for the release `name` with the YAML `values`, as
/// tests/page/commands.test.mjs writes them.
#[derive(Debug, Deserialize)]
struct InstallInstructions {
    name: String,
    values: String,
    /// The install methods.
    ways: Vec<InstallMethod>,
}

/// One install method on the web UI's Install tab, such as Helm 4, with its commands in `steps`.
#[derive(Debug, Deserialize)]
struct InstallMethod {
    /// The method's ID: `helm`, `kubectl`, `helm3`, `helm4` or `argocd`.
    word: String,
    namespace: String,
    steps: Vec<String>,
    /// The files that the web UI provides for the commands.
    files: BTreeMap<String, String>,
}

/// Runs the commands of each install method that the web UI lists (`ways`). `word` is the ID of a method.
fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let dir = harness.inputs.commands.clone().context("no folder; give one by --commands DIR")?;
    let json = std::fs::read(dir.join(INSTRUCTIONS_FILE))
        .with_context(|| format!("no {INSTRUCTIONS_FILE} in {}", dir.display()))?;
    let instructions: InstallInstructions = serde_json::from_slice(&json)?;
    ensure!(!instructions.ways.is_empty(), "the page names no tool");
    for method in &instructions.ways {
        let start = Instant::now();
        let test = InstallTest::new(&harness.testbed, &dir, &instructions, method)?;
        Assertion::Commands.label_error(test.run().context(method.word.clone()))?;
        harness.testbed.drain_namespace(&method.namespace)?;
        measured.notes.push(format!(
            "{}: {} steps, {:.0} s",
            method.word,
            method.steps.len(),
            start.elapsed().as_secs_f64()
        ));
    }
    Ok(())
}

/// Tests one install method, such as Helm. The working directory of `shell` holds the files that the commands need.
struct InstallTest<'a> {
    instructions: &'a InstallInstructions,
    method: &'a InstallMethod,
    shell: Shell<'a>,
}

impl<'a> InstallTest<'a> {
    /// Prepares a shell with the method's Helm version, the web UI's files, and links to the files in `inputs`.
    fn new(
        testbed: &'a Testbed,
        inputs: &Path,
        instructions: &'a InstallInstructions,
        method: &'a InstallMethod,
    ) -> Result<Self> {
        let method_id = &method.word;
        let helm_binaries = testbed.tools.helm()?;
        let helm = if method_id == "helm4" { &helm_binaries.four } else { &helm_binaries.three };
        let shell = Shell::new(testbed, &format!("commands-{method_id}"), &[("helm", helm)])?;
        for (name, text) in &method.files {
            std::fs::write(shell.dir.join(name), text)?;
        }
        for entry in std::fs::read_dir(inputs)? {
            let entry = entry?;
            create_symlink(&entry.path().canonicalize()?, &shell.dir.join(entry.file_name()))?;
        }
        if method_id == "helm4" {
            // Unpack the plugin where `cargo xtask install` puts it.
            let plugins = "~/.local/share/rmq/helm4";
            shell.run(&format!("mkdir -p {plugins} && tar -xzf rmq-post-renderer-*.tgz -C {plugins}"), EXIT_SUCCESS)?;
        }
        Ok(Self { instructions, method, shell })
    }

    /// Runs all steps, and checks that the objects exist.
    fn run(&self) -> Result<()> {
        let method_id = self.method.word.as_str();
        match method_id {
            "kubectl" => self.run_kubectl_steps()?,
            "helm" | "helm3" | "helm4" => self.run_helm_steps()?,
            "argocd" => self.run_argo_cd_steps()?,
            other => bail!("nobody has tried `{other}`"),
        }
        self.check_objects_exist()
    }

    /// Runs the `kubectl` steps. The `kubectl diff` step must show changes at first, and none after all steps.
    fn run_kubectl_steps(&self) -> Result<()> {
        let diffs: Vec<&String> = self.method.steps.iter().filter(|step| step.contains("kubectl diff")).collect();
        ensure!(diffs.len() == 1, "{} steps show what changes", diffs.len());
        let diff_step = diffs[0];
        for step in &self.method.steps {
            if step == diff_step {
                // `kubectl diff` exits with 1 if there are differences.
                let diff = self.shell.run(step, 1)?;
                ensure!(diff.contains("kind: StatefulSet"), "{step}\nshows no StatefulSet:\n{diff}");
            } else {
                self.shell.run(step, EXIT_SUCCESS)?;
            }
        }
        // Retry until the diff is empty: while a controller updates a status, `kubectl diff` shows false differences.
        let settled = wait_for("end of the changes, after all of it", SETTLE_TIMEOUT, || {
            let again = self.shell.output(diff_step)?;
            Ok((again.status.success() && again.stdout.is_empty()).then_some(()))
        });
        // After a timeout, run `kubectl diff` once more, so that the error shows the remaining differences.
        settled.or_else(|_| self.shell.run(diff_step, EXIT_SUCCESS).map(drop))
    }

    fn run_helm_steps(&self) -> Result<()> {
        if self.method.word == "helm" {
            self.shell.run("helm lint --strict ./*-chart.tgz", EXIT_SUCCESS)?;
        }
        for step in &self.method.steps {
            let printed = self.shell.run(step, EXIT_SUCCESS)?;
            if step.starts_with("helm test") {
                ensure!(printed.contains("Succeeded"), "{step}\n{printed}");
            }
        }
        Ok(())
    }

    /// Tests the Argo CD steps without Argo CD: the API server validates the `Application`, and `kubectl` applies the
    /// manifests in the Git repository.
    fn run_argo_cd_steps(&self) -> Result<()> {
        // The first step is a script that fills the Git repository, and the second is the `Application` manifest.
        let [fill_repository, application] = self.method.steps.as_slice() else {
            bail!("{} steps", self.method.steps.len())
        };
        self.shell.run("git init -q .", EXIT_SUCCESS)?;
        self.shell.run(fill_repository, EXIT_SUCCESS)?;
        self.shell.run(fill_repository, EXIT_SUCCESS).context("a second time")?;
        let staged = self.shell.run("git diff --cached --name-only", EXIT_SUCCESS)?;
        ensure!(staged.lines().any(|file| file == "manifests/manifests.yaml"), "staged is\n{staged}");

        std::fs::write(self.shell.dir.join("application.yaml"), application)?;
        self.shell.run(&format!("kubectl apply --server-side -f {APPLICATION_CRD_FILE}"), EXIT_SUCCESS)?;
        let await_crd = "kubectl wait --for condition=established --timeout=60s crd/applications.argoproj.io";
        self.shell.run(await_crd, EXIT_SUCCESS)?;
        self.shell.run("kubectl create namespace argocd", EXIT_SUCCESS)?;
        // Negative control: the API server must reject a misspelt field. This proves that the resource is validated.
        let create_misspelt =
            "sed 's/syncOptions/syncOption/' application.yaml | kubectl create --validate=strict -f -";
        let rejection_exit_code = 1;
        self.shell.run(create_misspelt, rejection_exit_code)?;
        self.shell.run("kubectl create --validate=strict -f application.yaml", EXIT_SUCCESS)?;

        self.shell.run(&format!("kubectl create namespace {}", self.method.namespace), EXIT_SUCCESS)?;
        self.shell.run("kubectl apply --server-side -f manifests", EXIT_SUCCESS).map(drop)
    }

    /// Renders the values with `rmq`, and checks that every rendered object exists in the cluster.
    fn check_objects_exist(&self) -> Result<()> {
        let values = self.shell.dir.join("wanted.yaml");
        std::fs::write(&values, &self.instructions.values)?;
        let values = values.to_str().context("the path is not valid UTF-8")?;
        let objects = manifest::render(
            &self.shell.testbed.tools,
            &self.instructions.name,
            &self.method.namespace,
            &["-f", values],
        )?;
        // A sanity check: with an almost empty list, the loop below would prove nothing.
        ensure!(objects.len() > 10, "{} objects", objects.len());
        for object in &objects {
            self.shell.testbed.client().get_live(object).with_context(|| format!("{}", object["metadata"]["name"]))?;
        }
        Ok(())
    }
}
