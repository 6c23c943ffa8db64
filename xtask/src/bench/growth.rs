//! Checks that `lint`, `import` and `plan` take linear time and memory, even on highly repetitive inputs.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use super::measure::{self, Subject};
use super::millis;
use super::scale::{MAX_GROWTH, SPAWNS, print_row, write_input};
use crate::support::build::{self, Profile};

const CLUSTER: &str = include_str!("../../../tests/data/lint/healthy.yaml");

/// Writes an input of the given size under the given name, and returns the arguments that read it.
type Input = fn(&str, usize) -> Result<Vec<PathBuf>>;

/// The benchmark cases: a label, the larger input size, the `rmq` arguments, and the function that writes the input.
const CASES: [(&str, usize, &[&str], Input); 8] = [
    ("lint, 20,000 ACL accounts", 20_000, &["lint"], accounts),
    ("lint, 2,000 equal directories", 2000, &["lint"], |name, count| Ok(vec![directories(name, count)?])),
    ("lint, the same files by name", 2000, &["lint"], files_of_directories),
    ("lint, 2,000 copies in one file", 2000, &["lint"], |name, count| {
        write(name, count, |_| format!("---\n{CLUSTER}"))
    }),
    ("lint, 20,000 findings as SARIF", 20_000, &["lint", "--message-format", "sarif"], findings),
    ("import, 20,000 ACL accounts", 20_000, &["import"], accounts),
    ("import, 50,000 topics", 50_000, &["import"], topics),
    ("plan, 20,000 other Deployments", 20_000, &["plan"], applications),
];

/// Prints the measurements, and returns whether every budget is met.
pub fn print() -> Result<bool> {
    let rmq = build::native("rmq", Profile::Dist)?;
    println!("\n{:<34} {:>8} {:>8} {:>7}", "CPU in ms, and peak memory in MB", "a quarter", "all", "ratio");
    let mut is_met = true;
    for (number, (name, size, arguments, input)) in CASES.into_iter().enumerate() {
        let subject = |objects: usize| -> Result<Subject> {
            let (rmq, paths) = (rmq.clone(), input(&format!("growth-{number}-{objects}"), objects)?);
            let call = move || {
                let mut command = Command::new(&rmq);
                command.args(arguments).args(&paths);
                command
            };
            Ok(Subject { name: name.to_owned(), objects, call: Box::new(call) })
        };
        let subjects = [subject(size / 4)?, subject(size)?];
        let samples = measure::interleaved(&subjects, SPAWNS)?;
        let [small_value, large_value] =
            [0, 1].map(|side: usize| samples.get(side).map_or(0.0, |samples| millis(samples.median())));
        is_met &=
            print_row(name, &format!("{small_value:>8.1} {large_value:>8.1}"), large_value / small_value, MAX_GROWTH);
        #[expect(clippy::cast_precision_loss, reason = "megabytes")]
        let [small_value, large_value] =
            subjects.map(|subject| measure::peak_memory(&(subject.call)()).map(|bytes| bytes as f64 / 1e6));
        let (small_value, large_value) = (small_value?, large_value?);
        is_met &= print_row(
            "  memory",
            &format!("{small_value:>8.1} {large_value:>8.1}"),
            large_value / small_value,
            MAX_GROWTH,
        );
    }
    Ok(is_met)
}

fn write(name: &str, count: usize, piece: impl Fn(usize) -> String) -> Result<Vec<PathBuf>> {
    Ok(vec![write_input(name, &(0..count).map(piece).collect::<String>())?])
}

fn accounts(name: &str, count: usize) -> Result<Vec<PathBuf>> {
    write(name, count, |index| {
        let head = if index == 0 { "accounts:\n" } else { "" };
        format!(
            "{head}- accessKey: account{index}\n  secretKey: password{index}x\n  topicPerms: [t{index}=PUB, u{index}=SUB]\n"
        )
    })
}

fn topics(name: &str, count: usize) -> Result<Vec<PathBuf>> {
    let topic =
        |index| format!(r#""t{index}":{{"topicName":"t{index}","perm":6,"readQueueNums":8,"writeQueueNums":8}}"#);
    let topics: Vec<String> = (0..count).map(topic).collect();
    Ok(vec![write_input(name, &format!("{{\"topicConfigTable\":{{{}}}}}", topics.join(",\n")))?])
}

/// Writes ConfigMaps with two lint findings each. An `rmq:ignore` comment suppresses one of the two.
fn findings(name: &str, count: usize) -> Result<Vec<PathBuf>> {
    write(name, count, |index| {
        format!(
            "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: c{index}}}\ndata:\n  broker.conf: |\n    \
             brokerClusterName=c\n    brokerName=b{index}\n    brokerIP1=127.0.0.1\n    \
             # rmq:ignore RMQ333 a test cluster\n    autoCreateTopicEnable=true\n"
        )
    })
}

/// Writes a cluster among many unrelated Deployments. Returns the path twice, as the old and new input of `rmq plan`.
fn applications(name: &str, count: usize) -> Result<Vec<PathBuf>> {
    let paths = write(name, count, |index| {
        let (head, labels) = (if index == 0 { CLUSTER } else { "" }, format!("{{app: app{index}}}"));
        format!(
            "{head}---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: app{index}, namespace: shop}}\nspec:\n  \
             selector: {{matchLabels: {labels}}}\n  template:\n    metadata: {{labels: {labels}}}\n    spec: {{containers: \
             [{{name: app, image: \"app:1\", env: [{{name: NAMESRV_ADDR, value: \"mq-namesrv:9876\"}}]}}]}}\n---\n\
             apiVersion: v1\nkind: Service\nmetadata: {{name: app{index}, namespace: shop}}\n\
             spec: {{selector: {labels}, ports: [{{port: 80}}]}}\n"
        )
    })?;
    Ok([paths.as_slice(), &paths].concat())
}

/// Writes directories that each hold the same cluster, and returns their parent.
fn directories(name: &str, count: usize) -> Result<PathBuf> {
    let root = build::target().join("bench").join("scale").join(name);
    for index in 0..count {
        let directory = root.join(index.to_string());
        std::fs::create_dir_all(&directory)?;
        std::fs::write(directory.join("mq.yaml"), CLUSTER)?;
    }
    Ok(root)
}

fn files_of_directories(name: &str, count: usize) -> Result<Vec<PathBuf>> {
    let root = directories(name, count)?;
    Ok((0..count).map(|index| root.join(index.to_string()).join("mq.yaml")).collect())
}
