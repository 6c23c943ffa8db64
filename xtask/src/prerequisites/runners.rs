//! Tests that each job of the GitHub workflows has the prerequisites of the tasks that it runs.
//!
//! Sources: `actions/runner-images` (Ubuntu 24.04, August 2026), and Ubuntu's package index.

use serde_json::Value;

use super::Prerequisite::{self, *};
use super::programs::REQUIRED_PROGRAMS;
use super::version::{self, Version};
use crate::test::steps::{STEPS, Suite};
use crate::{e2e, process};

const PREINSTALLED: [(Prerequisite, Version); 13] = [
    (RustToolchain, Version(0, 0)),
    (Chromium, Version(0, 0)),
    (CCompiler, Version(13, 0)),
    (CxxCompiler, Version(13, 0)),
    (Gpg, Version(2, 4)),
    (Skopeo, Version(1, 13)),
    (Node, Version(22, 0)),
    (Npm, Version(10, 0)),
    (Python, Version(3, 12)),
    (Go, Version(1, 24)),
    (Jdk, Version(17, 0)),
    (Maven, Version(3, 9)),
    (OpenSsl, Version(3, 0)),
];

/// What `xtask` can install or use if it runs as root.
const WITH_ROOT: [(Prerequisite, Version); 5] = [
    (Namespaces, Version(0, 0)),
    (CrossCompilers, Version(13, 0)),
    (Emulators, Version(8, 2)),
    (ShellCheck, Version(0, 9)),
    (Prometheus, Version(2, 45)),
];

fn read(path: &str) -> String {
    std::fs::read_to_string(process::project_root().join(path)).unwrap()
}

fn provided(job: &Value, is_root: bool) -> Vec<(Prerequisite, Version)> {
    let mut steps = job["steps"].to_string();
    if steps.contains("./.github/actions/tools") {
        steps += &read(".github/actions/tools/action.yml");
    }

    let mut provided = PREINSTALLED.to_vec();
    if let Some((_, rest)) = steps.split_once("go-version-file: ") {
        let module = read(rest.lines().next().unwrap());
        provided.push((Go, version::parse(module.split_once("\ngo ").unwrap().1).unwrap()));
    }
    for (prerequisite, prefix) in [(Node, "nodejs="), (Python, "python="), (Jdk, "openjdk="), (Maven, "apache-maven:")]
    {
        if let Some((_, rest)) = steps.split_once(prefix) {
            let number: String = rest.chars().take_while(|c| c.is_ascii_digit() || *c == '.').collect();
            provided.push((prerequisite, version::parse(&format!("{number}.0")).unwrap()));
        }
    }
    if is_root {
        provided.extend(WITH_ROOT);
        provided.extend(steps.contains("conda-forge micromamba").then_some((RealNodes, Version(0, 0))));
    } else if steps.contains("/usr/local/bin/firefox-esr") {
        // Firefox refuses to run as root with another user's home directory.
        provided.push((Firefox, Version(140, 0)));
    }
    provided
}

fn required(task: &str) -> Vec<Prerequisite> {
    let words: Vec<&str> = task.split_whitespace().collect();
    let suites: &[Suite] = match words[..] {
        ["e2e", ..] | ["bench", "--cluster", ..] => {
            return [e2e::PREREQUISITES, e2e::REAL_NODE_PREREQUISITES, &[Prometheus]].concat();
        }
        ["test"] => &[Suite::Test],
        ["prove"] => &[Suite::Prove, Suite::ProveQuick],
        _ => &[],
    };
    let steps = STEPS.iter().filter(|step| suites.contains(&step.suite) || words[1..].contains(&step.name));
    steps.flat_map(|step| step.prerequisites).copied().collect()
}

/// Returns each task of a workflow with the prerequisites that its job lacks.
fn find_unmet(workflow: &str) -> Vec<(String, Vec<Prerequisite>)> {
    let workflow: Value = serde_yaml::from_str(workflow).unwrap();
    let mut results = Vec::new();
    for job in workflow["jobs"].as_object().unwrap().values() {
        for command in job["steps"].as_array().into_iter().flatten().filter_map(|step| step["run"].as_str()) {
            let Some((prefix, task)) = command.split_once("cargo xtask ") else { continue };
            let provided = provided(job, prefix.starts_with("sudo "));
            let matrix = job["strategy"]["matrix"]["task"].as_array();
            let tasks = matrix.map_or(vec![task], |tasks| tasks.iter().filter_map(Value::as_str).collect());

            for task in tasks {
                let mut unmet = required(task);
                unmet.retain(|needed| {
                    let program = REQUIRED_PROGRAMS.iter().find(|program| program.prerequisite == *needed);
                    let minimum = program.map_or(Version(0, 0), |program| program.min_version);
                    !provided.iter().any(|(prerequisite, version)| prerequisite == needed && *version >= minimum)
                });
                results.push((task.to_owned(), unmet));
            }
        }
    }
    results
}

#[test]
fn every_job_has_its_prerequisites() {
    for name in ["ci", "scheduled"] {
        let workflow = read(&format!(".github/workflows/{name}.yml"));
        let results = find_unmet(&workflow);
        assert!(results.len() >= 2 && results.iter().all(|(_, unmet)| unmet.is_empty()), "{name}: {results:?}");

        let without_tools = find_unmet(&workflow.replace("./.github/actions/tools", "./other"));
        assert!(without_tools.iter().any(|(_, unmet)| unmet.contains(&Go)), "{name}");
    }
}
