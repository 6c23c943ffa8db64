//! Compares `rmq lint` (schema validation and rules) with kubeconform (schema validation only) on 5 MB of manifests.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use super::measure::{self, BenchmarkSubject};
use super::millis;
use super::ratio::Ratio;
use super::scale::{benchmark_growth, report_budget_row};
use crate::support::build::{self, Profile};
use crate::tools::go::{self, BuildMode, KUBECONFORM};

/// The manifests of one cluster. The benchmark input repeats them, each time in a different namespace.
const CLUSTER_MANIFESTS: &str = include_str!("../../../tests/data/lint/healthy.yaml");
/// The number of copies of `CLUSTER_MANIFESTS` in the large input.
const CLUSTER_COUNT: usize = 2000;
/// How many times each program is measured.
const RUN_COUNT: usize = 7;
/// The Go module that contains the Kubernetes `OpenAPI` specification.
const KUBERNETES_GO_MODULE: &str = "k8s.io/kubernetes@v1.35.6";
/// For each kind, the name of its schema file and the name of its definition in the `OpenAPI` specification.
const SCHEMA_DEFINITIONS: [(&str, &str); 3] = [
    ("configmap-v1", "io.k8s.api.core.v1.ConfigMap"),
    ("service-v1", "io.k8s.api.core.v1.Service"),
    ("statefulset-apps-v1", "io.k8s.api.apps.v1.StatefulSet"),
];

/// Prints the measurements, and returns whether `rmq` uses less CPU than kubeconform and scales linearly.
pub fn run_benchmark() -> Result<bool> {
    let dir = build::target().join("bench").join("lint");
    fs::create_dir_all(&dir)?;
    let file = dir.join("clusters.yaml");
    let in_namespace = |number| {
        CLUSTER_MANIFESTS
            .replace("namespace: shop", &format!("namespace: shop{number}"))
            .replace(".shop.", &format!(".shop{number}."))
    };
    let quarter_file = dir.join("quarter.yaml");
    for (file, count) in [(&file, CLUSTER_COUNT), (&quarter_file, CLUSTER_COUNT / 4)] {
        fs::write(file, (0..count).map(in_namespace).collect::<Vec<_>>().join("---\n"))?;
    }
    let rmq = build::native_binary("rmq", Profile::Dist)?;
    let kubeconform = go::ensure_installed("kubeconform", KUBECONFORM, BuildMode::Default)?;
    // kubeconform fills in the Go template `{{.ResourceKind}}{{.KindSuffix}}` to find each schema file.
    let schemas = format!("{}/{{{{.ResourceKind}}}}{{{{.KindSuffix}}}}.json", write_json_schemas(&dir)?.display());
    let is_small = check_peak_memory(&rmq, &dir)?;
    let subjects = [
        benchmark_subject("rmq lint", rmq.clone(), vec!["lint".to_owned()], &file),
        benchmark_subject("kubeconform", kubeconform, vec!["-schema-location".to_owned(), schemas], &file),
    ];
    let samples = measure::measure_interleaved(&subjects, RUN_COUNT)?;
    let [rmq_ms, kubeconform_ms] = [0, 1].map(|index| millis(samples[index].mean()));
    let ratio = Ratio::of_means(&samples[0], &samples[1]);
    println!("\nCPU in ms for 5 MB of manifests: rmq lint {rmq_ms:.0}, kubeconform {kubeconform_ms:.0}, ratio {ratio}");
    let quarter = benchmark_subject("a quarter", rmq, vec!["lint".to_owned()], &quarter_file);
    let is_linear = benchmark_growth("lint, four times the clusters", [&quarter, &subjects[0]])?;
    Ok(is_small && ratio.may_be_at_most(1.0) && is_linear)
}

/// Lints 61 MiB of rendered clusters, and returns whether the peak memory is at most ten times that.
fn check_peak_memory(rmq: &Path, dir: &Path) -> Result<bool> {
    const INPUT_BYTES: usize = 61 << 20;
    // The jars are single strings, which would make the input easier.
    let output = Command::new(rmq).args(["render", "-n", "shop", "--set", "agent.embed=false"]).output()?;
    anyhow::ensure!(output.status.success(), "rmq render failed");
    let cluster = String::from_utf8(output.stdout)?;
    let copies = (0..INPUT_BYTES / cluster.len()).map(|number| cluster.replace("shop", &format!("s{number:03x}")));
    let file = dir.join("large.yaml");
    fs::write(&file, copies.collect::<Vec<_>>().join("---\n"))?;
    let peak_bytes = measure::measure_peak_memory(Command::new(rmq).arg("lint").arg(&file))?;
    #[expect(clippy::cast_precision_loss, reason = "megabytes")]
    let ratio = peak_bytes as f64 / INPUT_BYTES as f64;
    Ok(report_budget_row("lint, peak memory / 61 MiB", &format!("{:>14} MB", peak_bytes / 1_000_000), ratio, 10.0))
}

/// Returns a subject that runs `program` with `arguments`, followed by the manifest file `file`.
fn benchmark_subject(name: &str, program: PathBuf, arguments: Vec<String>, file: &Path) -> BenchmarkSubject {
    let file = file.to_owned();
    let make_command = move || {
        let mut command = Command::new(&program);
        command.args(&arguments).arg(&file);
        command
    };
    let objects_per_cluster = 5;
    let object_count = CLUSTER_COUNT * objects_per_cluster;
    BenchmarkSubject { name: name.to_owned(), object_count, make_command: Box::new(make_command) }
}

/// Writes a JSON Schema for each kind to `dir`, including all definitions that it references. Returns `dir`.
fn write_json_schemas(dir: &Path) -> Result<PathBuf> {
    let file = go::download_module(KUBERNETES_GO_MODULE)?.join("api/openapi-spec/swagger.json");
    let spec: Value = serde_json::from_str(&fs::read_to_string(&file).with_context(|| file.display().to_string())?)?;
    for (name, root) in SCHEMA_DEFINITIONS {
        let needed = reachable_definitions(&spec, root);
        let schema = json!({"$ref": format!("#/definitions/{root}"), "definitions": needed});
        fs::write(dir.join(format!("{name}.json")), schema.to_string())?;
    }
    Ok(dir.to_owned())
}

/// Returns the definition `root` of the specification, and every definition that `root` references transitively.
fn reachable_definitions(spec: &Value, root: &str) -> BTreeMap<String, Value> {
    let mut definitions = BTreeMap::new();
    let mut pending = vec![root.to_owned()];
    while let Some(name) = pending.pop() {
        if definitions.contains_key(&name) {
            continue;
        }
        // Quantities and ports can be numbers or strings, but the specification declares them as strings.
        // Replace their definitions with the schema `true`, which accepts any value.
        let is_int_or_string = name.ends_with("IntOrString") || name.ends_with("Quantity");
        let definition = if is_int_or_string { Value::Bool(true) } else { spec["definitions"][&name].clone() };
        let text = definition.to_string();
        let referenced_names = text.split("\"#/definitions/").skip(1).filter_map(|rest| rest.split('"').next());
        pending.extend(referenced_names.map(str::to_owned));
        definitions.insert(name, definition);
    }
    definitions
}
