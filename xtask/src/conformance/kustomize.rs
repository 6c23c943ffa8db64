//! Runs `rmq post-render` as a KRM function in kustomize.
//!
//! All directories are kept in target/kustomize for debugging.

use std::collections::BTreeMap;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::support::build::{self, Profile};
use crate::tools::go::{self, Compiler};

/// The expected number of StatefulSets: name servers, controllers and two broker groups.
const WORKLOADS: usize = 4;
const PAGE: &str = "docs/kustomize.md";
const FLAGS: [&str; 3] = ["build", "--enable-alpha-plugins", "--enable-exec"];

/// Checks the behaviour that docs/kustomize.md describes.
pub fn run() -> Result<()> {
    let place = Place::make()?;
    examples_are_those_of_the_page(&place)?;
    same_as_rendered(&place)?;
    generator(&place)?;
    files(&place)?;
    hardened(&place)?;
    failure(&place)?;
    the_lines_of_the_page(&place)?;
    // The same command must fail once `rmq` is removed. Otherwise another program expanded the cluster.
    std::fs::remove_file(place.folder.join("bin/rmq"))?;
    let without = place.kustomize(&[&FLAGS[..], &["transformer"]].concat())?;
    ensure!(!without.status.success() && without.stdout.is_empty(), "kustomize expands a cluster without rmq");
    Ok(())
}

/// An isolated directory with the examples, and a `bin` with kustomize and `rmq`.
struct Place {
    folder: PathBuf,
}

impl Place {
    fn make() -> Result<Self> {
        let folder = build::target().join("kustomize");
        if folder.is_dir() {
            std::fs::remove_dir_all(&folder)?;
        }
        std::fs::create_dir_all(folder.join("bin"))?;
        let kustomize = go::installed("kustomize", go::KUSTOMIZE, Compiler::Quick)?.canonicalize()?;
        symlink(kustomize, folder.join("bin/kustomize"))?;
        symlink(build::native("rmq", Profile::Dev)?.canonicalize()?, folder.join("bin/rmq"))?;
        for example in ["transformer", "generator"] {
            let from = process::project_root().join("packaging/krm").join(example);
            std::fs::create_dir(folder.join(example))?;
            for entry in std::fs::read_dir(from)? {
                let entry = entry?;
                std::fs::copy(entry.path(), folder.join(example).join(entry.file_name()))?;
            }
        }
        Ok(Self { folder })
    }

    fn command(&self, program: &Path) -> Result<Command> {
        let mut command = Command::new(program);
        let path = std::env::join_paths([self.folder.join("bin"), "/usr/bin".into(), "/bin".into()])?;
        command.env_clear().env("PATH", path).env("HOME", &self.folder).current_dir(&self.folder);
        Ok(command)
    }

    fn kustomize(&self, args: &[&str]) -> Result<Output> {
        Ok(self.command(&self.folder.join("bin/kustomize"))?.args(args).output()?)
    }

    /// Returns the output of `kustomize build` for a subdirectory.
    fn built(&self, folder: &str) -> Result<String> {
        said(&self.kustomize(&[&FLAGS[..], &[folder]].concat())?, folder)
    }

    fn rmq(&self, args: &[&str]) -> Result<String> {
        said(&self.command(&self.folder.join("bin/rmq"))?.args(args).output()?, &args.join(" "))
    }

    /// Writes these files to a subdirectory.
    fn with(&self, folder: &str, files: &[(&str, &str)]) -> Result<()> {
        std::fs::create_dir_all(self.folder.join(folder))?;
        for (name, text) in files {
            std::fs::write(self.folder.join(folder).join(name), text)?;
        }
        Ok(())
    }

    fn read(&self, file: &str) -> Result<String> {
        std::fs::read_to_string(self.folder.join(file)).with_context(|| format!("cannot read {file}"))
    }

    /// Returns the contents of every file below a subdirectory.
    fn all(&self, folder: &str) -> Result<BTreeMap<PathBuf, String>> {
        let mut found = BTreeMap::new();
        let mut open = vec![self.folder.join(folder)];
        while let Some(next) = open.pop() {
            for entry in std::fs::read_dir(next)? {
                let path = entry?.path();
                if path.is_dir() {
                    open.push(path);
                } else {
                    found.insert(path.clone(), std::fs::read_to_string(&path)?);
                }
            }
        }
        Ok(found)
    }
}

fn said(output: &Output, call: &str) -> Result<String> {
    let stderr = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{call}: {}\n{stderr}", output.status);
    Ok(String::from_utf8(output.stdout.clone())?)
}

/// The documentation must show every file of the examples, apart from comments.
fn examples_are_those_of_the_page(place: &Place) -> Result<()> {
    let page = std::fs::read_to_string(process::project_root().join(PAGE))?;
    let files: Vec<_> = place.all("transformer")?.into_iter().chain(place.all("generator")?).collect();
    ensure!(files.len() == 5, "expected 5 files in packaging/krm, found {}", files.len());
    for (path, text) in files {
        let plain: String =
            text.lines().filter(|line| !line.trim_start().starts_with('#')).map(|l| l.to_owned() + "\n").collect();
        let name = path.file_name().and_then(|name| name.to_str()).context("no name")?;
        ensure!(page.contains(&format!("```yaml\n# {name}\n{plain}```\n")), "{PAGE} does not show {}", path.display());
    }
    Ok(())
}

/// The transformer must yield the objects that `rmq render` prints, with the kustomization's prefix and namespace.
fn same_as_rendered(place: &Place) -> Result<()> {
    place.with("values", &[("values.yaml", "broker: {groups: 2}\nimage: {registry: 'registry.example:5000'}\n")])?;
    let rendered = place.rmq(&["render", "team-a-rocketmq", "-n", "mq", "-f", "values/values.yaml"])?;
    place.with("rendered", &[("all.yaml", &rendered), ("kustomization.yaml", "resources: [all.yaml]\n")])?;
    let (built, want) = (place.built("transformer")?, place.built("rendered")?);
    ensure!(built == want, "the transformer gives other objects than rmq render: {}", place.folder.display());
    ensure!(want.matches("\nkind: StatefulSet\n").count() == WORKLOADS, "rmq render gives no cluster");
    Ok(())
}

/// The generator must yield the same objects, and the documented problem with `namePrefix` must still exist.
fn generator(place: &Place) -> Result<()> {
    place.with("plain-values", &[("values.yaml", "broker: {groups: 2}\n")])?;
    let rendered = place.rmq(&["render", "rocketmq", "-n", "mq", "-f", "plain-values/values.yaml"])?;
    place.with("plain-rendered", &[("all.yaml", &rendered), ("kustomization.yaml", "resources: [all.yaml]\n")])?;
    let built = place.built("generator")?;
    ensure!(built == place.built("plain-rendered")?, "the generator gives other objects than rmq render");
    let cluster = place.read("generator/cluster.yaml")?;
    let prefixed = "namePrefix: x-\ngenerators: [cluster.yaml]\n";
    place.with("prefixed", &[("cluster.yaml", &cluster), ("kustomization.yaml", prefixed)])?;
    let wrong = place.built("prefixed")?;
    let is_torn = wrong.contains("name: x-rocketmq-broker\n") && !wrong.contains("brokerName=x-rocketmq-broker");
    ensure!(is_torn, "kustomize renames what a generator made as a whole: {PAGE} need not warn any more");
    Ok(())
}

/// `kustomize fn run` must keep the cluster's file, write files for its objects, and be idempotent.
fn files(place: &Place) -> Result<()> {
    let foreign = "# kept\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: other # kept\n";
    let cluster = place.read("generator/cluster.yaml")?;
    place.with("files", &[("cluster.yaml", &cluster), ("other.yaml", foreign)])?;
    let run = |results: &str| place.kustomize(&["fn", "run", "files", "--enable-exec", "--results-dir", results]);
    place.with("results", &[])?;
    said(&run("results")?, "fn run")?;
    let once = place.all("files")?;
    ensure!(once.len() > 12, "kustomize wrote {} files", once.len());
    ensure!(place.read("files/cluster.yaml")? == cluster, "the file of the cluster was changed");
    ensure!(place.read("files/other.yaml")? == foreign, "the file of another was changed");
    let results = place.read("results/results-0.yaml")?;
    ensure!(results.contains("expanded: ") && results.contains("path: cluster.yaml"), "other results: {results}");
    std::fs::write(place.folder.join("files/mq/statefulset_rocketmq-broker.yaml"), changed(&once)?)?;
    said(&run("results")?, "fn run")?;
    ensure!(place.all("files")? == once, "the second run gives other files");
    // A failed run must write only the results file.
    place.with("files", &[("cluster.yaml", &cluster.replace("groups", "grops"))])?;
    let (before, failed) = (place.all("files")?, run("results")?);
    ensure!(!failed.status.success() && place.all("files")? == before, "a failure writes files");
    let results = place.read("results/results-0.yaml")?;
    ensure!(results.contains("code: RMQ010") && results.contains("path: spec.broker.grops"), "no reason: {results}");
    Ok(())
}

/// Returns the first broker group's StatefulSet with a different replica count, as an earlier run might have left it.
fn changed(files: &BTreeMap<PathBuf, String>) -> Result<String> {
    let is_it = |path: &&PathBuf| path.ends_with("mq/statefulset_rocketmq-broker.yaml");
    let path = files.keys().find(is_it).context("no file for the first broker group")?;
    let text = files[path].replace("replicas: 3", "replicas: 5");
    ensure!(text != files[path], "the first broker group has not 3 members");
    Ok(text)
}

/// With `harden: true`, the function must change a third-party chart exactly as `--harden` does.
fn hardened(place: &Place) -> Result<()> {
    let chart = std::fs::read_to_string(process::project_root().join("tests/data/streams/raft-chart.yaml"))?;
    let config = place.read("transformer/post-render.yaml")?;
    let (head, _) = config.split_once("spec:").context("no spec in post-render.yaml")?;
    let config = format!("{head}spec: {{harden: true}}\n");
    let function = "resources: [chart.yaml]\ntransformers: [post-render.yaml]\n";
    place.with("harden", &[("chart.yaml", &chart), ("post-render.yaml", &config), ("kustomization.yaml", function)])?;
    let piped = place.rmq(&["post-render", "--harden", "-q", "harden/chart.yaml"])?;
    place.with("piped", &[("chart.yaml", &piped), ("kustomization.yaml", "resources: [chart.yaml]\n")])?;
    let objects = |folder: &str| -> Result<Vec<String>> {
        let mut objects: Vec<String> =
            place.built(folder)?.split("---\n").map(|object| object.trim().to_owned()).collect();
        // New objects come last in a ResourceList, but directly after their workload in multi-document YAML.
        objects.sort();
        Ok(objects)
    };
    let built = objects("harden")?;
    ensure!(built == objects("piped")?, "the function hardens otherwise than --harden: {}", place.folder.display());
    ensure!(built.iter().any(|object| object.contains("kind: PodDisruptionBudget")), "nothing was hardened");
    Ok(())
}

/// An invalid cluster must produce an error on stderr, and nothing on stdout.
fn failure(place: &Place) -> Result<()> {
    for example in ["transformer", "generator"] {
        let folder = format!("{example}-wrong");
        for (path, text) in place.all(example)? {
            let name = path.file_name().and_then(|name| name.to_str()).context("no name")?;
            place.with(&folder, &[(name, &text.replace("groups", "grops"))])?;
        }
        let failed = place.kustomize(&[&FLAGS[..], &[&folder]].concat())?;
        let stderr = String::from_utf8_lossy(&failed.stderr);
        let is_told = stderr.contains("RMQ010") && stderr.contains("did you mean `groups`?");
        ensure!(!failed.status.success() && failed.stdout.is_empty() && is_told, "{example}: {stderr}");
    }
    Ok(())
}

/// Runs the documented commands verbatim in the copy of packaging/krm.
fn the_lines_of_the_page(place: &Place) -> Result<()> {
    let cluster = place.read("transformer/cluster.yaml")?;
    place.with("plain", &[("cluster.yaml", &cluster), ("kustomization.yaml", "resources: [cluster.yaml]\n")])?;
    let page = std::fs::read_to_string(process::project_root().join(PAGE))?;
    let blocks: Vec<&str> = page.split("```sh\n").skip(1).filter_map(|rest| rest.split("```").next()).collect();
    ensure!(blocks.len() == 4, "expected four blocks in {PAGE}, found {}", blocks.len());
    for block in blocks {
        let text = said(&place.command(Path::new("/bin/sh"))?.args(["-e", "-c", block]).output()?, block)?;
        ensure!(text.matches("kind: StatefulSet\n").count() == WORKLOADS, "the cluster is missing:\n{block}\n{text}");
    }
    Ok(())
}
