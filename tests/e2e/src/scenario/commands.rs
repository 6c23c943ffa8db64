//! Runs the commands of the web UI's Install tab verbatim, for every install method.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use serde::Deserialize;

use super::desk::{Desk, link};
use super::stage::Stage;
use super::{Extent, Scenario};
use crate::manifest;
use crate::process::wait_for;
use crate::report::assertion::Assertion;
use crate::report::measured::Measured;
use crate::tools::Tool;
use crate::world::World;

pub const SCENARIO: Scenario = Scenario {
    name: "commands",
    about: "the commands of the web UI's Install tab create the cluster's objects, for kubectl, Helm 3, Helm 4 and \
            Argo CD",
    extent: Extent::Named,
    tools: &[Tool::Helm],
    run,
};

/// The time within which objects must stop changing after the last command.
const SETTLED: Duration = Duration::from_mins(1);
/// The input file with the web UI's instructions.
const SAID: &str = "commands.json";
/// The input file with Argo CD's `Application` CRD.
const ARGO_CD: &str = "application-crd.yaml";

/// The web UI's instructions, as tests/page/commands.test.mjs writes them.
#[derive(Debug, Deserialize)]
struct Said {
    name: String,
    values: String,
    ways: Vec<Way>,
}

#[derive(Debug, Deserialize)]
struct Way {
    word: String,
    namespace: String,
    steps: Vec<String>,
    /// The files that the web UI provides for the commands.
    files: BTreeMap<String, String>,
}

fn run(stage: &mut Stage, measured: &mut Measured) -> Result<()> {
    let folder = stage.given.commands.clone().context("no folder; give one by --commands DIR")?;
    let said = std::fs::read(folder.join(SAID)).with_context(|| format!("no {SAID} in {}", folder.display()))?;
    let said: Said = serde_json::from_slice(&said)?;
    ensure!(!said.ways.is_empty(), "the page names no tool");
    stage.spend()?;
    for way in &said.ways {
        let start = Instant::now();
        let work = Work::new(&stage.world, &folder, &said, way)?;
        Assertion::Commands.holds_if(work.all().context(way.word.clone()))?;
        stage.world.vacate_namespace(&way.namespace)?;
        measured.notes.push(format!("{}: {} steps, {:.0} s", way.word, way.steps.len(), start.elapsed().as_secs_f64()));
    }
    Ok(())
}

/// The test of one install method, with a shell whose directory holds the required files.
struct Work<'a> {
    said: &'a Said,
    way: &'a Way,
    desk: Desk<'a>,
}

impl<'a> Work<'a> {
    fn new(world: &'a World, given: &Path, said: &'a Said, way: &'a Way) -> Result<Self> {
        let helm = world.tools.helm()?;
        let helm = if way.word == "helm4" { &helm.four } else { &helm.three };
        let desk = Desk::new(world, &format!("commands-{}", way.word), &[("helm", helm)])?;
        for (name, text) in &way.files {
            std::fs::write(desk.folder.join(name), text)?;
        }
        for entry in std::fs::read_dir(given)? {
            let entry = entry?;
            link(&entry.path().canonicalize()?, &desk.folder.join(entry.file_name()))?;
        }
        if way.word == "helm4" {
            // Unpack the plugin where `cargo xtask install` puts it.
            let plugins = "~/.local/share/rmq/helm4";
            desk.typed(&format!("mkdir -p {plugins} && tar -xzf rmq-post-renderer-*.tgz -C {plugins}"), 0)?;
        }
        Ok(Self { said, way, desk })
    }

    /// Runs all steps, and checks that the objects exist.
    fn all(&self) -> Result<()> {
        match self.way.word.as_str() {
            "kubectl" => self.kubectl()?,
            "helm3" | "helm4" => self.helm()?,
            "argocd" => self.argo_cd()?,
            other => bail!("nobody has tried `{other}`"),
        }
        self.everything_is_there()
    }

    fn kubectl(&self) -> Result<()> {
        let diffs: Vec<&String> = self.way.steps.iter().filter(|step| step.contains("kubectl diff")).collect();
        ensure!(diffs.len() == 1, "{} steps show what changes", diffs.len());
        for step in &self.way.steps {
            if step == diffs[0] {
                // `kubectl diff` exits with 1 if there are differences.
                let shown = self.desk.typed(step, 1)?;
                ensure!(shown.contains("kind: StatefulSet"), "{step}\nshows no StatefulSet:\n{shown}");
            } else {
                self.desk.typed(step, 0)?;
            }
        }
        // While a controller updates a status, `kubectl diff` compares versions from different times.
        let settled = wait_for("end of the changes, after all of it", SETTLED, || {
            let again = self.desk.output(diffs[0])?;
            Ok((again.status.success() && again.stdout.is_empty()).then_some(()))
        });
        // Run it once more, so that the error shows the remaining diff.
        settled.or_else(|_| self.desk.typed(diffs[0], 0).map(drop))
    }

    fn helm(&self) -> Result<()> {
        for step in &self.way.steps {
            let printed = self.desk.typed(step, 0)?;
            if step.starts_with("helm test") {
                ensure!(printed.contains("Succeeded"), "{step}\n{printed}");
            }
        }
        Ok(())
    }

    /// Argo CD is not installed. The API server validates the `Application`, and `kubectl` applies the repository.
    fn argo_cd(&self) -> Result<()> {
        let [repository, application] = self.way.steps.as_slice() else { bail!("{} steps", self.way.steps.len()) };
        self.desk.typed("git init -q .", 0)?;
        self.desk.typed(repository, 0)?;
        self.desk.typed(repository, 0).context("a second time")?;
        let staged = self.desk.typed("git diff --cached --name-only", 0)?;
        ensure!(staged.lines().any(|file| file == "manifests/manifests.yaml"), "staged is\n{staged}");

        std::fs::write(self.desk.folder.join("application.yaml"), application)?;
        self.desk.typed(&format!("kubectl apply --server-side -f {ARGO_CD}"), 0)?;
        self.desk.typed("kubectl wait --for condition=established --timeout=60s crd/applications.argoproj.io", 0)?;
        self.desk.typed("kubectl create namespace argocd", 0)?;
        // Negative control: the API server must reject an unknown field, or it has validated nothing.
        self.desk
            .typed("sed 's/syncOptions/syncOption/' application.yaml | kubectl create --validate=strict -f -", 1)?;
        self.desk.typed("kubectl create --validate=strict -f application.yaml", 0)?;

        self.desk.typed(&format!("kubectl create namespace {}", self.way.namespace), 0)?;
        self.desk.typed("kubectl apply --server-side -f manifests", 0).map(drop)
    }

    /// Checks that every object that `rmq` renders for these values exists in the cluster.
    fn everything_is_there(&self) -> Result<()> {
        let values = self.desk.folder.join("wanted.yaml");
        std::fs::write(&values, &self.said.values)?;
        let values = values.to_str().context("a path that is no text")?;
        let objects = manifest::render(&self.desk.world.tools, &self.said.name, &self.way.namespace, &["-f", values])?;
        ensure!(objects.len() > 10, "{} objects", objects.len());
        for object in &objects {
            self.desk.world.client().read(object).with_context(|| format!("{}", object["metadata"]["name"]))?;
        }
        Ok(())
    }
}
