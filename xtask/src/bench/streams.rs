//! Compares `rmq post-render` with `cat` and kustomize on 5 MB of multi-document YAML.

use std::ffi::OsString;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::measure::{self, BenchmarkSubject};
use super::millis;
use super::ratio::Ratio;
use crate::process;
use crate::support::build::{self, Profile};
use crate::tools::go::{self, BuildMode};

/// The number of documents in each input.
const DOCUMENT_COUNT: usize = 1280;
/// In the mixed input, every n-th document is a workload that gets edited.
const WORKLOAD_INTERVAL: usize = 20;
/// kustomize runs fewer times, because each run takes seconds.
const KUSTOMIZE_RUN_COUNT: usize = 5;
/// How many times each program is measured in the comparisons with `cat`.
const RUN_COUNT: usize = 21;

const POST_RENDER_CONFIG: &str = "images: {registry: mirror.example}\n";
const KUSTOMIZATION: &str = "resources: [in.yaml]\nimages: [{name: nginx, newName: mirror.example/nginx}]\n";

/// An input and its budget.
struct Case {
    name: &'static str,
    /// Appends the document with this index.
    push_document: fn(&mut String, usize),
    budget: Budget,
}

/// The CPU budget of `rmq post-render`, relative to another program on the same input.
enum Budget {
    /// The maximum ratio of the CPU time of `rmq` to that of `cat`, with a pipe on both sides, as in Helm.
    MaxRatioToCat(f64),
    /// The minimum ratio of the CPU time of kustomize to that of `rmq`.
    MinKustomizeRatio(f64),
}

const CASES: [Case; 4] = [
    Case { name: "unrelated ConfigMaps", push_document: push_config_map, budget: Budget::MaxRatioToCat(3.0) },
    Case { name: "third-party CRDs", push_document: push_crd, budget: Budget::MaxRatioToCat(3.0) },
    Case {
        name: "5 % of the documents edited",
        push_document: push_mixed_document,
        budget: Budget::MinKustomizeRatio(60.0),
    },
    Case { name: "all documents edited", push_document: push_workload, budget: Budget::MinKustomizeRatio(8.0) },
];

/// The maximum peak memory per byte of input, after subtracting the memory of an empty process.
const MAX_MEMORY_RATIO: f64 = 2.0;

/// Prints the measurements, and returns whether every budget is met.
pub fn run_benchmark() -> Result<bool> {
    let rmq = build::native_binary("rmq", Profile::Dist)?;
    let empty_program = build::native_binary("empty", Profile::Dist)?;
    let kustomize = go::ensure_installed("kustomize", go::KUSTOMIZE, BuildMode::Default)?;
    println!("\npost-render of about 5 MB of manifests, CPU of a whole process, means");
    println!("{:<30} {:>9} {:>9} {:>9}  {:>8} {:>7}", "", "rmq ms", "peer ms", "ratio", "budget", "");
    let mut within_budget = true;
    for case in &CASES {
        let dir = case.write_input_files()?;
        within_budget &= case.benchmark_cpu(&rmq, &kustomize, &dir)?;
        within_budget &= case.benchmark_memory(&rmq, &empty_program, &dir)?;
    }
    Ok(within_budget)
}

impl Case {
    /// Writes the manifests and the config files for `rmq` and kustomize, and returns their directory.
    fn write_input_files(&self) -> Result<PathBuf> {
        let dir = build::target().join("bench").join(self.name.replace([' ', '%'], "-"));
        std::fs::create_dir_all(&dir)?;
        std::fs::write(dir.join("in.yaml"), self.generate_manifests())?;
        std::fs::write(dir.join("config.yaml"), POST_RENDER_CONFIG)?;
        std::fs::write(dir.join("kustomization.yaml"), KUSTOMIZATION)?;
        Ok(dir)
    }

    fn generate_manifests(&self) -> String {
        let mut out = String::new();
        for index in 0..DOCUMENT_COUNT {
            let _ = writeln!(out, "---\n# Source: shop/templates/part-{index}.yaml");
            (self.push_document)(&mut out, index);
        }
        out
    }

    /// Returns the arguments that make `rmq` rewrite images, in the cases that are compared with kustomize.
    /// The other cases edit nothing, and need no arguments.
    fn config_args(&self, dir: &Path) -> Vec<OsString> {
        match self.budget {
            Budget::MinKustomizeRatio(_) => vec!["--config".into(), dir.join("config.yaml").into()],
            Budget::MaxRatioToCat(_) => Vec::new(),
        }
    }

    /// Returns the `rmq post-render` command for the input file in `dir`.
    fn post_render_command(&self, rmq: &Path, dir: &Path) -> Command {
        let mut command = Command::new(rmq);
        command.arg("post-render").arg(dir.join("in.yaml")).args(self.config_args(dir));
        command
    }

    /// Prints the CPU time of `rmq` and of the baseline program, and returns whether the budget is met.
    fn benchmark_cpu(&self, rmq: &Path, kustomize: &Path, dir: &Path) -> Result<bool> {
        let samples = match self.budget {
            Budget::MaxRatioToCat(_) => {
                let subjects =
                    [benchmark_subject(Command::new(rmq).arg("post-render")), benchmark_subject(&Command::new("cat"))];
                measure::measure_filters(&subjects, RUN_COUNT, &std::fs::read(dir.join("in.yaml"))?)?
            }
            Budget::MinKustomizeRatio(_) => {
                let subjects = [
                    benchmark_subject(&self.post_render_command(rmq, dir)),
                    benchmark_subject(Command::new(kustomize).arg("build").arg(dir)),
                ];
                measure::measure_interleaved(&subjects, KUSTOMIZE_RUN_COUNT)?
            }
        };
        let [rmq_ms, baseline_ms] = [0, 1].map(|index| millis(samples[index].mean()));
        let (ratio, budget, within_budget) = match self.budget {
            Budget::MaxRatioToCat(maximum) => {
                let ratio = Ratio::of_means(&samples[0], &samples[1]);
                (ratio, format!("<= {maximum}"), ratio.may_be_at_most(maximum))
            }
            Budget::MinKustomizeRatio(minimum) => {
                let ratio = Ratio::of_means(&samples[1], &samples[0]);
                (ratio, format!(">= {minimum}"), ratio.may_be_at_least(minimum))
            }
        };
        let status = if within_budget { "met" } else { "MISSED" };
        println!("{:<30} {rmq_ms:>9.2} {baseline_ms:>9.2} {ratio:>9}  {budget:>8} {status:>7}", self.name);
        Ok(within_budget)
    }

    /// Returns a shell command that pipes the input in `dir` into `rmq post-render`, as Helm does.
    fn piped_command(&self, rmq: &Path, dir: &Path) -> Command {
        let mut shell = Command::new("sh");
        shell.args(["-c", r#"cat "$0" | "$@""#]).arg(dir.join("in.yaml")).arg(rmq).arg("post-render");
        shell.args(self.config_args(dir));
        shell
    }

    /// Prints the peak memory of `rmq` per byte of input, for a file and for a pipe. Returns whether both meet the
    /// budget.
    fn benchmark_memory(&self, rmq: &Path, empty_program: &Path, dir: &Path) -> Result<bool> {
        let size = std::fs::metadata(dir.join("in.yaml"))?.len();
        let empty_process_bytes = measure::measure_peak_memory(&Command::new(empty_program))?;
        let mut within_budget = true;
        for (label, command) in [
            ("  memory / input, file", self.post_render_command(rmq, dir)),
            ("  memory / input, pipe", self.piped_command(rmq, dir)),
        ] {
            let rmq_bytes = measure::measure_peak_memory(&command)?;
            #[expect(clippy::cast_precision_loss, reason = "megabytes")]
            let ratio = rmq_bytes.saturating_sub(empty_process_bytes) as f64 / size as f64;
            let status = if ratio <= MAX_MEMORY_RATIO { "met" } else { "MISSED" };
            println!("{label:<30} {:>9} {:>9} {ratio:>9.2}  {:>8} {status:>7}", "", "", "<= 2");
            within_budget &= ratio <= MAX_MEMORY_RATIO;
        }
        Ok(within_budget)
    }
}

/// Returns an unnamed subject that runs a copy of `command`, with the same program and arguments.
fn benchmark_subject(command: &Command) -> BenchmarkSubject {
    let arguments: Vec<_> = std::iter::once(command.get_program()).chain(command.get_args()).map(Into::into).collect();
    let make_command = move || -> Command {
        let arguments: &[OsString] = &arguments;
        let mut command = Command::new(&arguments[0]);
        command.args(&arguments[1..]);
        command
    };
    BenchmarkSubject { name: String::new(), object_count: 0, make_command: Box::new(make_command) }
}

/// Appends a workload at every `WORKLOAD_INTERVAL`-th index, and a ConfigMap otherwise.
fn push_mixed_document(out: &mut String, index: usize) {
    if index.is_multiple_of(WORKLOAD_INTERVAL) { push_workload(out, index) } else { push_config_map(out, index) }
}

/// Appends a CRD that is unrelated to RocketMQ. It contains strings from real charts that the post-renderer's
/// text search could mistake for RocketMQ.
fn push_crd(out: &mut String, index: usize) {
    let _ = write!(
        out,
        "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  name: part{index}.shop.example\nspec:\n  \
         group: shop.example\n  names: {{kind: Part{index}, plural: part{index}}}\n  scope: Namespaced\n  versions:\n  - name: v1\n    \
         schema:\n      openAPIV3Schema:\n        description: The binary that reads the queue of rabbitmq or mqtt.\n        \
         example: AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnk{index}\n        pattern: \"^(\\\\.[0-9]+)$\"\n        properties:\n"
    );
    for field in 0..19 {
        let _ = write!(
            out,
            "          field{field}:\n            description: The name of a ConfigMap or a Secret that the containers read \
             when they start; it must be set unless another field is.\n            type: string\n"
        );
    }
}

/// Appends a Deployment with five containers, each with an image that the benchmark rewrites.
fn push_workload(out: &mut String, index: usize) {
    let _ = write!(
        out,
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web-{index}\n  namespace: shop\nspec:\n  replicas: 3\n  \
         selector:\n    matchLabels: {{app: web-{index}}}\n  template:\n    metadata:\n      labels: {{app: web-{index}}}\n    \
         spec:\n      # {index}\n      containers:\n"
    );
    for container in 0..5 {
        let _ = write!(
            out,
            "      - name: c{container}\n        image: nginx:1.27\n        args: [\"--port\", \"8080\", \"--mode=fast\"]\n        \
             env:\n        - name: A_{container}\n          value: \"some value {index}\"\n        - name: B_{container}\n          \
             valueFrom:\n            fieldRef:\n              fieldPath: metadata.name\n        ports:\n        - containerPort: \
             80{container}0\n          name: http-{container}\n        resources:\n          requests: {{cpu: 100m, memory: 128Mi}}\n          \
             limits: {{memory: 256Mi}}\n        livenessProbe:\n          httpGet:\n            path: /healthz\n            port: \
             http-{container}\n          initialDelaySeconds: 10\n        volumeMounts:\n        - name: config\n          \
             mountPath: /etc/config\n          readOnly: true\n"
        );
    }
    out.push_str(
        "      volumes:\n      - name: config\n        configMap:\n          name: web\n          defaultMode: 0644\n",
    );
}

fn push_config_map(out: &mut String, index: usize) {
    let _ = write!(out, "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: cfg-{index}\n  namespace: shop\ndata:\n");
    for key in 0..19 {
        let _ = write!(
            out,
            "  key-{key}.conf: |\n    # settings of {index}\n    level = info\n    path = /var/lib/app/{key}\n    text = \"a longer \
             line of text that fills the file\"\n  flag-{key}: \"true\"\n  number-{key}: \"12{key}\"\n"
        );
    }
}

/// Fails unless `rmq` does the same work as kustomize: it must rewrite every image of every workload.
pub fn check_all_images_rewritten() -> Result<()> {
    let all_edited_case = &CASES[3];
    let dir = all_edited_case.write_input_files()?;
    let rmq = build::native_binary("rmq", Profile::Dist)?;
    let stdout = process::output(&mut all_edited_case.post_render_command(&rmq, &dir))?;
    let text = String::from_utf8(stdout).context("not text")?;
    let changed = text.matches("image: mirror.example/nginx:1.27").count();
    let containers_per_workload = 5;
    ensure!(
        changed == DOCUMENT_COUNT * containers_per_workload,
        "rmq changed {changed} images of {}",
        DOCUMENT_COUNT * containers_per_workload
    );
    Ok(())
}
