//! Checks that `helm template` of charts/rocketmq prints the same objects as `rmq render`, in Helm 3 and 4.
//!
//! No cluster is involved. The e2e scenarios `helm` and `helm-boot` test the chart against an API server.

mod compare;
mod flips;
mod helm;
mod pages;
mod parent;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use crate::process;
use helm::{Helm, Place};

/// The name and the namespace of every release here.
const RELEASE: (&str, &str) = ("orders", "mq");

/// Checks only Helm 4, with the examples and a few invalid values.
pub fn run_quick() -> Result<()> {
    let place = Place::quick()?;
    let [helm] = place.helms.as_slice() else { bail!("one Helm is expected") };
    helm.lint(&place.chart)?;
    forgotten(helm, &place.chart)?;
    examples(helm, &place.chart)?;
    failures(helm, &place)
}

/// Checks both Helm versions. Individual values are checked only with Helm 3, which has the same template engine.
///
/// Fails if the output differs from `rmq render`, or if an injected fault goes undetected.
pub fn run() -> Result<()> {
    let place = Place::make()?;
    ask(&place, &place.helms[..1])
}

/// Like [`run`], but checks individual values with both Helm versions.
pub fn run_all() -> Result<()> {
    let place = Place::make()?;
    ask(&place, &place.helms)
}

fn ask(place: &Place, about_values: &[Helm]) -> Result<()> {
    for helm in &place.helms {
        let asked = || -> Result<()> {
            helm.lint(&place.chart)?;
            forgotten(helm, &place.chart)?;
            examples(helm, &place.chart)?;
            failures(helm, place)?;
            parent::run(helm, place)?;
            pages::run(helm, place)
        };
        asked().with_context(|| helm.name)?;
    }
    let flips = flips::run(place, about_values)?;
    println!("    {} examples, {flips} changed values", example_files()?.len());
    planted(place)
}

/// Returns the regular objects and the hooks of a release with these values.
fn released(helm: &Helm, chart: &Path, args: &[String]) -> Result<(Vec<Value>, Vec<Value>)> {
    let printed = helm.template(chart, RELEASE, args)?;
    let objects = compare::read(&printed)?;
    Ok(objects.into_iter().partition(|object| object["metadata"]["annotations"]["helm.sh/hook"].is_null()))
}

/// Fails unless the release has the objects that `rmq render` prints, and its test hook matches the smoke test.
fn ensure_rendered(helm: &Helm, chart: &Path, args: &[String]) -> Result<()> {
    let (objects, hooks) = released(helm, chart, args)?;
    compare::ensure_same(&helm.rendered(RELEASE, args)?, &objects)?;
    let smoke_test = helm.rendered(RELEASE, &[args, &["--only".to_owned(), "smoke-test".to_owned()]].concat())?;
    compare::ensure_test(&smoke_test, &hooks)
}

fn examples(helm: &Helm, chart: &Path) -> Result<()> {
    for example in example_files()? {
        let args = ["-f".to_owned(), example.display().to_string()];
        ensure_rendered(helm, chart, &args).with_context(|| example.display().to_string())?;
    }
    Ok(())
}

fn example_files() -> Result<Vec<PathBuf>> {
    let root = process::project_root();
    let entries = std::fs::read_dir(root.join("examples"))?;
    let mut files = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    files.push(root.join("tests/tools/helm/smoke-test.yaml"));
    files.sort();
    Ok(files)
}

/// Without the post-renderer, the output must contain a kind whose name tells the user what is missing.
fn forgotten(helm: &Helm, chart: &Path) -> Result<()> {
    let plain = compare::read(&helm.template_plain(chart, RELEASE, &[])?)?;
    let kinds: Vec<&str> = plain.iter().filter_map(|object| object["kind"].as_str()).collect();
    ensure!(kinds == ["InstallWithRmqPostRenderer", "RocketMQCluster", "Job"], "without post-renderer: {kinds:?}");
    let (objects, hooks) = released(helm, chart, &[])?;
    let is_ours = |object: &&Value| object["apiVersion"].as_str().is_some_and(|group| group.starts_with("rmq.dev/"));
    ensure!(!objects.iter().chain(&hooks).any(|object| is_ours(&object)), "a document of ours is left");
    Ok(())
}

/// Helm rejects schema violations itself. `rmq` rejects rule violations, but Helm 4 does not show its report.
fn failures(helm: &Helm, place: &Place) -> Result<()> {
    let report = place.folder.join(format!("{}-report.txt", helm.name));
    for (set, code) in [("broker.replicas=1", "RMQ404"), ("broker.config.flushDiskTyp=SYNC_FLUSH", "RMQ302")] {
        std::fs::write(&report, "")?;
        let refused = helm.refused(&place.chart, RELEASE, &["--set", set], &report)?;
        let told = std::fs::read_to_string(&report)?;
        ensure!(told.contains(code), "--set {set}: the report lacks {code}:\n{told}");
        let is_shown = refused.contains(code);
        ensure!(is_shown == helm.shows_errors, "--set {set}: {} says\n{refused}", helm.name);
    }
    std::fs::write(&report, "")?;
    let refused = helm.refused(&place.chart, RELEASE, &["--set", "broker.replica=3"], &report)?;
    ensure!(refused.contains("replica"), "an unknown key: {refused}");
    ensure!(std::fs::read_to_string(&report)?.is_empty(), "the schema did not refuse an unknown key before rmq");
    Ok(())
}

/// Faults to inject into a copy of the chart: the file, the old text and the new text. Each must be detected.
const FAULTS: &[(&str, &str, &str)] = &[
    ("templates/tests/smoke-test.yaml", "terminationGracePeriodSeconds: 5", "terminationGracePeriodSeconds: 6"),
    ("templates/tests/smoke-test.yaml", "$test.priorityClassName", "$test.priority"),
    ("templates/cluster.yaml", "{{ .Release.Namespace | quote }}", "other"),
    ("templates/_helpers.tpl", "\"enabled\" \"fullnameOverride\"", "\"enabled\" \"fullnameOverride\" \"timezone\""),
    ("files/smoke-test.sh", "sleep 3", "sleep 4"),
    ("files/defaults.json", "\"port\": 9876", "\"port\": 9875"),
];

fn planted(place: &Place) -> Result<()> {
    let root = process::project_root();
    let values = ["tests/tools/helm/smoke-test.yaml", "examples/minimal.yaml"].map(|file| root.join(file));
    for helm in &place.helms {
        for (file, old, new) in FAULTS {
            let chart = place.altered_chart(file, old, new)?;
            let is_missed = |values: &PathBuf| {
                ensure_rendered(helm, &chart, &["-f".to_owned(), values.display().to_string()]).is_ok()
            };
            ensure!(!values.iter().all(is_missed), "{}: {new} in {file} was not seen", helm.name);
        }
    }
    println!("    {} planted faults", FAULTS.len());
    Ok(())
}
