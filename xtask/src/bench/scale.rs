//! How CPU time grows with the number of objects, and how much memory a very long YAML list needs.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use rmq::values::{API_VERSION, KIND};

use super::measure::{self, BenchmarkSubject};
use super::millis;
use super::ratio::Ratio;
use crate::support::build::{self, Profile};

/// The number of objects in the small and the large input.
const OBJECT_COUNTS: [usize; 2] = [500, 2000];
/// The maximum cost ratio of two inputs that differ fourfold in size: linear growth, plus 10 % tolerance.
pub(super) const MAX_GROWTH_RATIO: f64 = 4.4;

/// The size in bytes of the YAML list in the memory benchmark.
const LARGE_LIST_BYTES: usize = 60 * 1024 * 1024;
/// The maximum peak memory per byte of the YAML list in the memory benchmark.
const MAX_MEMORY_RATIO: f64 = 2.0;

/// A row's name, a function that generates an input of a given size, and the arguments before the file name.
type Case = (&'static str, fn(usize) -> String, &'static [&'static str]);

const CASES: [Case; 5] = [
    ("--harden, broker StatefulSets", broker_manifests, &["post-render", "--harden"]),
    ("--harden, the same as one list", broker_list_manifest, &["post-render", "--harden"]),
    ("--harden, all in one broker group", single_group_manifests, &["post-render", "--harden"]),
    ("lint, all in one broker group", single_group_manifests, &["lint"]),
    ("20 patches of each StatefulSet", values_with_patches, &["render", "-f"]),
];

/// Measures each case with both `OBJECT_COUNTS`, then the memory for a long list, and prints the results.
/// Returns whether every ratio is within its budget.
pub fn run_benchmark() -> Result<bool> {
    let rmq = build::native_binary("rmq", Profile::Dist)?;
    println!("\n{:<34} {:>8} {:>8} {:>7}", "CPU in ms, means", OBJECT_COUNTS[0], OBJECT_COUNTS[1], "ratio");
    let mut within_budget = true;
    for (number, (name, generate_input, arguments)) in CASES.into_iter().enumerate() {
        let make_subject = |object_count: usize| -> Result<BenchmarkSubject> {
            let file = write_input(&format!("{number}-{object_count}"), &generate_input(object_count))?;
            let rmq = rmq.clone();
            let make_command = move || {
                let mut command = Command::new(&rmq);
                command.args(arguments).arg(&file);
                command
            };
            Ok(BenchmarkSubject { name: name.to_owned(), object_count, make_command: Box::new(make_command) })
        };
        let [small_count, large_count] = OBJECT_COUNTS;
        let subjects = [make_subject(small_count)?, make_subject(large_count)?];
        within_budget &= benchmark_growth(name, subjects.each_ref())?;
    }
    Ok(benchmark_list_memory(&rmq)? && within_budget)
}

/// Prints the peak memory of `post-render` per byte of a very long YAML list, and returns whether the budget is met.
fn benchmark_list_memory(rmq: &Path) -> Result<bool> {
    let cluster = format!("apiVersion: {API_VERSION}\nkind: {KIND}\nmetadata: {{name: mq}}\n");
    let item = "1, ";
    let items = item.repeat(LARGE_LIST_BYTES / item.len());
    let list = format!("{cluster}---\napiVersion: v1\nkind: ConfigMap\ndata: [{items}]\n");
    let mut command = Command::new(rmq);
    command.arg("post-render").arg(write_input("list", &list)?);
    #[expect(clippy::cast_precision_loss, reason = "megabytes")]
    let ratio = measure::measure_peak_memory(&command)? as f64 / list.len() as f64;
    Ok(report_budget_row("memory / a list of 60 MB", &format!("{:>17}", ""), ratio, MAX_MEMORY_RATIO))
}

/// Prints the CPU times for an input and one that is four times as large, and returns whether they grow linearly.
pub(super) fn benchmark_growth(name: &str, subjects: [&BenchmarkSubject; 2]) -> Result<bool> {
    let [small, large] = measure::measure_growth(subjects)?;
    let measured = format!("{:>8.1} {:>8.1}", millis(small.mean()), millis(large.mean()));
    Ok(report_ratio(name, &measured, Ratio::of_means(&large, &small), MAX_GROWTH_RATIO))
}

/// Prints one row of the results table, and returns whether `ratio` is within `budget`.
pub(super) fn report_budget_row(name: &str, measured: &str, ratio: f64, budget: f64) -> bool {
    report_ratio(name, measured, Ratio::exact(ratio), budget)
}

fn report_ratio(name: &str, measured: &str, ratio: Ratio, budget: f64) -> bool {
    let status = if ratio.may_be_at_most(budget) { "met" } else { "MISSED" };
    println!("{name:<34} {measured} {ratio:>7}  budget at most {budget}: {status}");
    ratio.may_be_at_most(budget)
}

/// Writes a benchmark input to the file `name` in `target/bench/scale`, and returns its path.
pub(super) fn write_input(name: &str, text: &str) -> Result<PathBuf> {
    let dir = build::target().join("bench").join("scale");
    std::fs::create_dir_all(&dir)?;
    let path = dir.join(name);
    std::fs::write(&path, text).with_context(|| path.display().to_string())?;
    Ok(path)
}

/// Returns manifests for `count` brokers, two per broker group. Each has its own StatefulSet, Service and ConfigMap.
fn broker_manifests(count: usize) -> String {
    grouped_broker_manifests(count, |index| (index / 2, index % 2))
}

/// Like [`broker_manifests`], with the store on PVCs, so that a restart loses no messages.
pub(super) fn persistent_broker_manifests(count: usize) -> String {
    let mount = r#""volumeMounts": [{"name": "data", "mountPath": "/home/rocketmq/store"}, "#;
    let claim_templates = r#""volumeClaimTemplates": [{"metadata": {"name": "data"}}], "replicas""#;
    broker_manifests(count).replace(r#""volumeMounts": ["#, mount).replace(r#""replicas""#, claim_templates)
}

/// Like [`broker_manifests`], with the same `brokerName` for all brokers.
fn single_group_manifests(count: usize) -> String {
    grouped_broker_manifests(count, |index| (0, index))
}

/// Returns manifests for `count` brokers. `group_and_id` maps a broker's index to its group and `brokerId`.
fn grouped_broker_manifests(count: usize, group_and_id: fn(usize) -> (usize, usize)) -> String {
    let mut out = String::new();
    for index in 0..count {
        let (group, id) = group_and_id(index);
        let _ = write!(
            out,
            "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: conf-{index}}}\ndata:\n  broker.conf: |\n    \
             brokerClusterName=c\n    brokerName=b{group}\n    brokerId={id}\n---\napiVersion: v1\nkind: Service\nmetadata: {{name: \
             b{index}}}\nspec:\n  clusterIP: None\n  selector: {{app: b{}}}\n  ports:\n  - {{port: 10911}}\n---\n{}\n",
            index / 2,
            broker_stateful_set(index)
        );
    }
    out
}

/// Returns the StatefulSet of the broker with this index, as JSON. Each pair of brokers shares an `app` label.
fn broker_stateful_set(index: usize) -> String {
    let labels = format!("{{\"app\": \"b{}\"}}", index / 2);
    format!(
        "{{\"apiVersion\": \"apps/v1\", \"kind\": \"StatefulSet\", \"metadata\": {{\"name\": \"b{index}\"}}, \"spec\": \
         {{\"serviceName\": \"b{index}\", \"replicas\": 1, \"selector\": {{\"matchLabels\": {labels}}}, \"template\": {{\"metadata\": \
         {{\"labels\": {labels}}}, \"spec\": {{\"containers\": [{{\"name\": \"broker\", \"image\": \"apache/rocketmq:4.9.7\", \"command\": \
         [\"sh\", \"mqbroker\", \"-c\", \"/conf/broker.conf\"], \"volumeMounts\": [{{\"name\": \"conf\", \"mountPath\": \"/conf\"}}]}}], \
         \"volumes\": [{{\"name\": \"conf\", \"configMap\": {{\"name\": \"conf-{index}\"}}}}]}}}}}}}}"
    )
}

/// Returns one `List` object that holds `count` broker StatefulSets.
fn broker_list_manifest(count: usize) -> String {
    let items: Vec<String> = (0..count).map(broker_stateful_set).collect();
    format!("{{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [\n{}\n]}}\n", items.join(",\n"))
}

/// Returns values with `count` broker groups, one StatefulSet each, and 20 patches that target all StatefulSets.
fn values_with_patches(count: usize) -> String {
    let mut out = format!("broker: {{groups: {count}}}\npatches:\n");
    for index in 0..20 {
        let _ = write!(
            out,
            "- target: {{kind: StatefulSet}}\n  strategic: {{metadata: {{annotations: {{example.com/{index}: a}}}}}}\n"
        );
    }
    out
}
