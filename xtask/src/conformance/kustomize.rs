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
use crate::tools::go::{self, BuildMode};

/// The expected number of StatefulSets: name servers, controllers and two broker groups.
const EXPECTED_STATEFUL_SETS: usize = 4;
const DOC_PAGE: &str = "docs/post-render.md";
const KUSTOMIZE_BUILD_ARGS: [&str; 3] = ["build", "--enable-alpha-plugins", "--enable-exec"];

/// Checks the behaviour that docs/post-render.md describes.
pub fn run() -> Result<()> {
    let fixture = Fixture::new()?;
    check_documented_examples(&fixture)?;
    check_transformer(&fixture)?;
    check_generator(&fixture)?;
    check_kustomize_fn_run(&fixture)?;
    check_harden(&fixture)?;
    check_invalid_cluster_fails(&fixture)?;
    check_documented_commands(&fixture)?;
    // Negative control: without `rmq` the build must fail, which shows that no other program expanded the cluster.
    std::fs::remove_file(fixture.dir.join("bin/rmq"))?;
    let without = fixture.run_kustomize(&[&KUSTOMIZE_BUILD_ARGS[..], &["transformer"]].concat())?;
    ensure!(!without.status.success() && without.stdout.is_empty(), "kustomize expands a cluster without rmq");
    Ok(())
}

/// An isolated directory with the examples, and a `bin` with kustomize and `rmq`.
struct Fixture {
    dir: PathBuf,
}

impl Fixture {
    fn new() -> Result<Self> {
        let dir = build::target().join("kustomize");
        if dir.is_dir() {
            std::fs::remove_dir_all(&dir)?;
        }
        std::fs::create_dir_all(dir.join("bin"))?;
        let kustomize = go::ensure_installed("kustomize", go::KUSTOMIZE, BuildMode::Unoptimised)?.canonicalize()?;
        symlink(kustomize, dir.join("bin/kustomize"))?;
        symlink(build::native_binary("rmq", Profile::Dev)?.canonicalize()?, dir.join("bin/rmq"))?;
        for example in ["transformer", "generator"] {
            let from = process::project_root().join("packaging/krm").join(example);
            std::fs::create_dir(dir.join(example))?;
            for entry in std::fs::read_dir(from)? {
                let entry = entry?;
                std::fs::copy(entry.path(), dir.join(example).join(entry.file_name()))?;
            }
        }
        Ok(Self { dir })
    }

    /// Returns a command that runs `program` in the fixture's directory, with the fixture's `bin` first on the PATH.
    fn command(&self, program: &Path) -> Result<Command> {
        let mut command = Command::new(program);
        let path = std::env::join_paths([self.dir.join("bin"), "/usr/bin".into(), "/bin".into()])?;
        command.env_clear().env("PATH", path).env("HOME", &self.dir).current_dir(&self.dir);
        Ok(command)
    }

    fn run_kustomize(&self, args: &[&str]) -> Result<Output> {
        Ok(self.command(&self.dir.join("bin/kustomize"))?.args(args).output()?)
    }

    /// Returns the output of `kustomize build` for a subdirectory.
    fn kustomize_build(&self, dir: &str) -> Result<String> {
        successful_stdout(&self.run_kustomize(&[&KUSTOMIZE_BUILD_ARGS[..], &[dir]].concat())?, dir)
    }

    fn run_rmq(&self, args: &[&str]) -> Result<String> {
        successful_stdout(&self.command(&self.dir.join("bin/rmq"))?.args(args).output()?, &args.join(" "))
    }

    /// Writes these files to a subdirectory.
    fn write_files(&self, dir: &str, files: &[(&str, &str)]) -> Result<()> {
        std::fs::create_dir_all(self.dir.join(dir))?;
        for (name, text) in files {
            std::fs::write(self.dir.join(dir).join(name), text)?;
        }
        Ok(())
    }

    fn read(&self, file: &str) -> Result<String> {
        std::fs::read_to_string(self.dir.join(file)).with_context(|| format!("cannot read {file}"))
    }

    /// Returns the contents of every file below a subdirectory.
    fn read_all_files(&self, dir: &str) -> Result<BTreeMap<PathBuf, String>> {
        let mut contents = BTreeMap::new();
        let mut pending = vec![self.dir.join(dir)];
        while let Some(next) = pending.pop() {
            for entry in std::fs::read_dir(next)? {
                let path = entry?.path();
                if path.is_dir() {
                    pending.push(path);
                } else {
                    contents.insert(path.clone(), std::fs::read_to_string(&path)?);
                }
            }
        }
        Ok(contents)
    }
}

fn successful_stdout(output: &Output, description: &str) -> Result<String> {
    let stderr = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{description}: {}\n{stderr}", output.status);
    Ok(String::from_utf8(output.stdout.clone())?)
}

/// The documentation must show every file of the examples, apart from comments.
fn check_documented_examples(fixture: &Fixture) -> Result<()> {
    let page = std::fs::read_to_string(process::project_root().join(DOC_PAGE))?;
    let files: Vec<_> =
        fixture.read_all_files("transformer")?.into_iter().chain(fixture.read_all_files("generator")?).collect();
    ensure!(files.len() == 5, "expected 5 files in packaging/krm, found {}", files.len());
    for (path, text) in files {
        let without_comments: String = text
            .lines()
            .filter(|line| !line.trim_start().starts_with('#'))
            .map(|line| line.to_owned() + "\n")
            .collect();
        let name = path.file_name().and_then(|name| name.to_str()).context("no name")?;
        ensure!(
            page.contains(&format!("```yaml\n# {name}\n{without_comments}```\n")),
            "{DOC_PAGE} does not show {}",
            path.display()
        );
    }
    Ok(())
}

/// The transformer must yield the objects that `rmq render` prints, with the kustomization's prefix and namespace.
fn check_transformer(fixture: &Fixture) -> Result<()> {
    fixture.write_files(
        "values",
        &[("values.yaml", "broker: {groups: 2}\nimage: {registry: 'registry.example:5000'}\n")],
    )?;
    let rendered = fixture.run_rmq(&["render", "team-a-rocketmq", "-n", "mq", "-f", "values/values.yaml"])?;
    fixture.write_files("rendered", &[("all.yaml", &rendered), ("kustomization.yaml", "resources: [all.yaml]\n")])?;
    let built = fixture.kustomize_build("transformer")?;
    let expected = fixture.kustomize_build("rendered")?;
    ensure!(built == expected, "the transformer and rmq render produce different objects: {}", fixture.dir.display());
    ensure!(
        expected.matches("\nkind: StatefulSet\n").count() == EXPECTED_STATEFUL_SETS,
        "rmq render printed the wrong number of StatefulSets"
    );
    Ok(())
}

/// Checks that the generator's output matches `rmq render`.
/// Also confirms a warning in the docs: `namePrefix` renames objects, but not the names inside config files.
fn check_generator(fixture: &Fixture) -> Result<()> {
    fixture.write_files("plain-values", &[("values.yaml", "broker: {groups: 2}\n")])?;
    let rendered = fixture.run_rmq(&["render", "rocketmq", "-n", "mq", "-f", "plain-values/values.yaml"])?;
    fixture
        .write_files("plain-rendered", &[("all.yaml", &rendered), ("kustomization.yaml", "resources: [all.yaml]\n")])?;
    let built = fixture.kustomize_build("generator")?;
    ensure!(
        built == fixture.kustomize_build("plain-rendered")?,
        "the generator and rmq render produce different objects"
    );
    let cluster = fixture.read("generator/cluster.yaml")?;
    let prefixed = "namePrefix: x-\ngenerators: [cluster.yaml]\n";
    fixture.write_files("prefixed", &[("cluster.yaml", &cluster), ("kustomization.yaml", prefixed)])?;
    let prefixed_output = fixture.kustomize_build("prefixed")?;
    let is_inconsistent = prefixed_output.contains("name: x-rocketmq-broker\n")
        && !prefixed_output.contains("brokerName=x-rocketmq-broker");
    ensure!(is_inconsistent, "kustomize renames generated objects consistently: remove the warning from {DOC_PAGE}");
    Ok(())
}

/// `kustomize fn run` must keep the cluster's file, write files for its objects, and be idempotent.
fn check_kustomize_fn_run(fixture: &Fixture) -> Result<()> {
    let unrelated = "# kept\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: other # kept\n";
    let cluster = fixture.read("generator/cluster.yaml")?;
    fixture.write_files("files", &[("cluster.yaml", &cluster), ("other.yaml", unrelated)])?;
    std::fs::create_dir_all(fixture.dir.join("results"))?;
    successful_stdout(&kustomize_fn_run(fixture)?, "fn run")?;
    let after_first_run = fixture.read_all_files("files")?;
    // A lower bound: besides the two input files, there must be one file for each object of the cluster.
    ensure!(after_first_run.len() > 12, "kustomize wrote {} files", after_first_run.len());
    ensure!(fixture.read("files/cluster.yaml")? == cluster, "the file of the cluster was changed");
    ensure!(fixture.read("files/other.yaml")? == unrelated, "the unrelated file was changed");
    let results = fixture.read("results/results-0.yaml")?;
    ensure!(results.contains("expanded: ") && results.contains("path: cluster.yaml"), "unexpected results: {results}");
    // The second run must revert a manual edit of a generated file.
    let edited_broker = with_stale_replicas(&after_first_run)?;
    std::fs::write(fixture.dir.join("files/mq/statefulset_rocketmq-broker.yaml"), edited_broker)?;
    successful_stdout(&kustomize_fn_run(fixture)?, "fn run")?;
    ensure!(fixture.read_all_files("files")? == after_first_run, "the second run changed the files");
    check_failed_fn_run_writes_only_results(fixture, &cluster)
}

/// Runs the KRM functions in the directory `files`, and writes their findings to the directory `results`.
fn kustomize_fn_run(fixture: &Fixture) -> Result<Output> {
    fixture.run_kustomize(&["fn", "run", "files", "--enable-exec", "--results-dir", "results"])
}

fn check_failed_fn_run_writes_only_results(fixture: &Fixture, valid_cluster: &str) -> Result<()> {
    let misspelt_cluster = valid_cluster.replace("groups", "grops");
    fixture.write_files("files", &[("cluster.yaml", &misspelt_cluster)])?;
    let before = fixture.read_all_files("files")?;
    let failed = kustomize_fn_run(fixture)?;
    ensure!(!failed.status.success() && fixture.read_all_files("files")? == before, "a failure writes files");
    let results = fixture.read("results/results-0.yaml")?;
    ensure!(results.contains("code: RMQ010") && results.contains("path: spec.broker.grops"), "no reason: {results}");
    Ok(())
}

/// Returns the first broker group's StatefulSet with a different replica count, to simulate output of an earlier run.
fn with_stale_replicas(files: &BTreeMap<PathBuf, String>) -> Result<String> {
    let is_broker = |path: &&PathBuf| path.ends_with("mq/statefulset_rocketmq-broker.yaml");
    let path = files.keys().find(is_broker).context("no file for the first broker group")?;
    let text = files[path].replace("replicas: 3", "replicas: 5");
    ensure!(text != files[path], "the first broker group does not have 3 replicas");
    Ok(text)
}

/// With `harden: true`, the KRM function must change a third-party chart exactly as `--harden` does.
fn check_harden(fixture: &Fixture) -> Result<()> {
    let chart = std::fs::read_to_string(process::project_root().join("tests/data/streams/raft-chart.yaml"))?;
    let config = fixture.read("transformer/post-render.yaml")?;
    let (head, _) = config.split_once("spec:").context("no spec in post-render.yaml")?;
    let config = format!("{head}spec: {{harden: true}}\n");
    let kustomization = "resources: [chart.yaml]\ntransformers: [post-render.yaml]\n";
    fixture.write_files(
        "harden",
        &[("chart.yaml", &chart), ("post-render.yaml", &config), ("kustomization.yaml", kustomization)],
    )?;
    let piped = fixture.run_rmq(&["post-render", "--harden", "-q", "harden/chart.yaml"])?;
    fixture.write_files("piped", &[("chart.yaml", &piped), ("kustomization.yaml", "resources: [chart.yaml]\n")])?;
    let sorted_objects = |dir: &str| -> Result<Vec<String>> {
        let mut objects: Vec<String> =
            fixture.kustomize_build(dir)?.split("---\n").map(|object| object.trim().to_owned()).collect();
        // New objects come last in a ResourceList, but directly after their workload in multi-document YAML.
        objects.sort();
        Ok(objects)
    };
    let built = sorted_objects("harden")?;
    ensure!(
        built == sorted_objects("piped")?,
        "the function and --harden produce different objects: {}",
        fixture.dir.display()
    );
    ensure!(built.iter().any(|object| object.contains("kind: PodDisruptionBudget")), "nothing was hardened");
    Ok(())
}

/// An invalid cluster must produce an error on stderr, and nothing on stdout.
fn check_invalid_cluster_fails(fixture: &Fixture) -> Result<()> {
    for example in ["transformer", "generator"] {
        // Copy the example, with the key `groups` misspelt.
        let dir = format!("{example}-wrong");
        for (path, text) in fixture.read_all_files(example)? {
            let name = path.file_name().and_then(|name| name.to_str()).context("no name")?;
            fixture.write_files(&dir, &[(name, &text.replace("groups", "grops"))])?;
        }
        let failed = fixture.run_kustomize(&[&KUSTOMIZE_BUILD_ARGS[..], &[&dir]].concat())?;
        let stderr = String::from_utf8_lossy(&failed.stderr);
        let is_reported = stderr.contains("RMQ010") && stderr.contains("did you mean `groups`?");
        ensure!(!failed.status.success() && failed.stdout.is_empty() && is_reported, "{example}: {stderr}");
    }
    Ok(())
}

/// Runs the documented commands verbatim in the copy of packaging/krm.
fn check_documented_commands(fixture: &Fixture) -> Result<()> {
    let cluster = fixture.read("transformer/cluster.yaml")?;
    fixture
        .write_files("plain", &[("cluster.yaml", &cluster), ("kustomization.yaml", "resources: [cluster.yaml]\n")])?;
    let page = std::fs::read_to_string(process::project_root().join(DOC_PAGE))?;
    let blocks: Vec<&str> = casebook::markdown::blocks(&page, "sh");
    ensure!(blocks.len() == 4, "expected four blocks in {DOC_PAGE}, found {}", blocks.len());
    for block in blocks {
        let output = fixture.command(Path::new("/bin/sh"))?.args(["-e", "-c", block]).output()?;
        let text = successful_stdout(&output, block)?;
        ensure!(
            text.matches("kind: StatefulSet\n").count() == EXPECTED_STATEFUL_SETS,
            "the cluster is missing:\n{block}\n{text}"
        );
    }
    Ok(())
}
