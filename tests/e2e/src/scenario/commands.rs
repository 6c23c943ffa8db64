//! Runs the commands of the web UI's Install tab verbatim, for every install method.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde::Deserialize;

use super::harness::Harness;
use super::shell::{Shell, create_symlink};
use super::{RunTier, Scenario};
use crate::manifest;
use crate::process::wait_for;
use crate::report::assertion::Assertion;
use crate::report::measured::Measurements;
use crate::testbed::Testbed;
use crate::tools::Tool;

pub const SCENARIO: Scenario = Scenario {
    name: "commands",
    description: "the commands of the web UI's Install tab create the cluster's objects, for kubectl, Helm 3, Helm 4 and \
            Argo CD",
    tier: RunTier::Named,
    tools: &[Tool::Helm],
    run,
};

/// The time within which objects must stop changing after the last command.
const SETTLE_TIMEOUT: Duration = Duration::from_mins(1);
/// The input file with the web UI's instructions.
const INSTRUCTIONS_FILE: &str = "commands.json";
/// The input file with Argo CD's `Application` CRD.
const APPLICATION_CRD_FILE: &str = "application-crd.yaml";

/// The web UI's instructions, as tests/page/commands.test.mjs writes them.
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
    /// The method's ID: `kubectl`, `helm3`, `helm4` or `argocd`.
    word: String,
    namespace: String,
    steps: Vec<String>,
    /// The files that the web UI provides for the commands.
    files: BTreeMap<String, String>,
}

fn run(harness: &mut Harness, measured: &mut Measurements) -> Result<()> {
    let dir = harness.inputs.commands.clone().context("no folder; give one by --commands DIR")?;
    let instructions = std::fs::read(dir.join(INSTRUCTIONS_FILE))
        .with_context(|| format!("no {INSTRUCTIONS_FILE} in {}", dir.display()))?;
    let instructions: InstallInstructions = serde_json::from_slice(&instructions)?;
    ensure!(!instructions.ways.is_empty(), "the page names no tool");
    harness.delete_shared_cluster()?;
    for method in &instructions.ways {
        let start = Instant::now();
        let test = InstallTest::new(&harness.testbed, &dir, &instructions, method)?;
        Assertion::Commands.attribute_error(test.run().context(method.word.clone()))?;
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
        let helm = testbed.tools.helm()?;
        let helm = if method.word == "helm4" { &helm.four } else { &helm.three };
        let shell = Shell::new(testbed, &format!("commands-{}", method.word), &[("helm", helm)])?;
        for (name, text) in &method.files {
            std::fs::write(shell.dir.join(name), text)?;
        }
        for entry in std::fs::read_dir(inputs)? {
            let entry = entry?;
            create_symlink(&entry.path().canonicalize()?, &shell.dir.join(entry.file_name()))?;
        }
        if method.word == "helm4" {
            // Unpack the plugin where `cargo xtask install` puts it.
            let plugins = "~/.local/share/rmq/helm4";
            shell.run(&format!("mkdir -p {plugins} && tar -xzf rmq-post-renderer-*.tgz -C {plugins}"), 0)?;
        }
        Ok(Self { instructions, method, shell })
    }

    /// Runs all steps, and checks that the objects exist.
    fn run(&self) -> Result<()> {
        match self.method.word.as_str() {
            "kubectl" => self.run_kubectl_steps()?,
            "helm3" | "helm4" => self.run_helm_steps()?,
            "argocd" => self.run_argo_cd_steps()?,
            other => bail!("nobody has tried `{other}`"),
        }
        self.check_objects_exist()
    }

    /// Runs the `kubectl` steps. The `kubectl diff` step must show changes at first, and none after all steps.
    fn run_kubectl_steps(&self) -> Result<()> {
        let diffs: Vec<&String> = self.method.steps.iter().filter(|step| step.contains("kubectl diff")).collect();
        ensure!(diffs.len() == 1, "{} steps show what changes", diffs.len());
        for step in &self.method.steps {
            if step == diffs[0] {
                // `kubectl diff` exits with 1 if there are differences.
                let diff = self.shell.run(step, 1)?;
                ensure!(diff.contains("kind: StatefulSet"), "{step}\nshows no StatefulSet:\n{diff}");
            } else {
                self.shell.run(step, 0)?;
            }
        }
        // Retry until the diff is empty: while a controller updates a status, `kubectl diff` shows false differences.
        let settled = wait_for("end of the changes, after all of it", SETTLE_TIMEOUT, || {
            let again = self.shell.output(diffs[0])?;
            Ok((again.status.success() && again.stdout.is_empty()).then_some(()))
        });
        // After a timeout, run `kubectl diff` once more, so that the error shows the remaining differences.
        settled.or_else(|_| self.shell.run(diffs[0], 0).map(drop))
    }

    fn run_helm_steps(&self) -> Result<()> {
        for step in &self.method.steps {
            let printed = self.shell.run(step, 0)?;
            if step.starts_with("helm test") {
                ensure!(printed.contains("Succeeded"), "{step}\n{printed}");
            }
        }
        Ok(())
    }

    /// Tests the Argo CD steps without Argo CD: the API server validates the `Application`, and `kubectl` applies the
    /// manifests in the Git repository.
    fn run_argo_cd_steps(&self) -> Result<()> {
        let [repository, application] = self.method.steps.as_slice() else {
            bail!("{} steps", self.method.steps.len())
        };
        self.shell.run("git init -q .", 0)?;
        self.shell.run(repository, 0)?;
        self.shell.run(repository, 0).context("a second time")?;
        let staged = self.shell.run("git diff --cached --name-only", 0)?;
        ensure!(staged.lines().any(|file| file == "manifests/manifests.yaml"), "staged is\n{staged}");

        std::fs::write(self.shell.dir.join("application.yaml"), application)?;
        self.shell.run(&format!("kubectl apply --server-side -f {APPLICATION_CRD_FILE}"), 0)?;
        self.shell.run("kubectl wait --for condition=established --timeout=60s crd/applications.argoproj.io", 0)?;
        self.shell.run("kubectl create namespace argocd", 0)?;
        // Negative control: the API server must reject a misspelt field. This proves that the resource is validated.
        self.shell
            .run("sed 's/syncOptions/syncOption/' application.yaml | kubectl create --validate=strict -f -", 1)?;
        self.shell.run("kubectl create --validate=strict -f application.yaml", 0)?;

        self.shell.run(&format!("kubectl create namespace {}", self.method.namespace), 0)?;
        self.shell.run("kubectl apply --server-side -f manifests", 0).map(drop)
    }

    /// Renders the values with `rmq`, and checks that every rendered object exists in the cluster.
    fn check_objects_exist(&self) -> Result<()> {
        let values = self.shell.dir.join("wanted.yaml");
        std::fs::write(&values, &self.instructions.values)?;
        let values = values.to_str().context("a path that is no text")?;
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
