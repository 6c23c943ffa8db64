//! The commands of the page's tab, typed into a shell as they stand, for every tool that it names.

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
    about: "what the page's tab Install says, typed into a shell: kubectl, Helm 3 and 4 bring the cluster up, Argo CD takes it",
    extent: Extent::Named,
    tools: &[Tool::Helm],
    run,
};

/// The longest that the objects may change by themselves after all commands.
const SETTLED: Duration = Duration::from_mins(1);
/// The file of the folder that holds what the page says.
const SAID: &str = "commands.json";
/// The types of Argo CD, as its cluster has them.
const ARGO_CD: &str = "application-crd.yaml";

/// What the page says, as tests/page/commands.test.mjs writes it.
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
    /// What the page gives to the commands.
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

/// The commands for one tool, and a folder with the values and what else they name.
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
            // The same files, in the same place, as after `cargo xtask install`.
            let plugins = "~/.local/share/rmq/helm4";
            desk.typed(&format!("mkdir -p {plugins} && tar -xzf rmq-post-renderer-*.tgz -C {plugins}"), 0)?;
        }
        Ok(Self { said, way, desk })
    }

    /// Does all that the page says, and looks at what is there then.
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
                // By this code `kubectl diff` says that something changes.
                let shown = self.desk.typed(step, 1)?;
                ensure!(shown.contains("kind: StatefulSet"), "{step}\nshows no StatefulSet:\n{shown}");
            } else {
                self.desk.typed(step, 0)?;
            }
        }
        // While a controller writes a status, the two that are compared are of different times.
        let settled = wait_for("end of the changes, after all of it", SETTLED, || {
            let again = self.desk.output(diffs[0])?;
            Ok((again.status.success() && again.stdout.is_empty()).then_some(()))
        });
        // What would still change is in the failure of the last try.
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

    /// Argo CD itself is not here: its cluster is asked about the Application, and the repository applied as it would be.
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
        // A field that Argo CD does not know must be refused: else nothing was judged.
        self.desk
            .typed("sed 's/syncOptions/syncOption/' application.yaml | kubectl create --validate=strict -f -", 1)?;
        self.desk.typed("kubectl create --validate=strict -f application.yaml", 0)?;

        self.desk.typed(&format!("kubectl create namespace {}", self.way.namespace), 0)?;
        self.desk.typed("kubectl apply --server-side -f manifests", 0).map(drop)
    }

    /// Every object that `rmq` prints for these values is in the cluster.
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
