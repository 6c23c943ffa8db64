//! Differential tests on mutated inputs, against the parsers of Kubernetes and CoreDNS.
//!
//! This module post-renders mutated manifests. The output must equal the input, or Kubernetes must parse exactly the
//! planned objects from it. [`corefile`] covers Corefiles.

#[path = "../../../tests/corefile/answer.rs"]
mod answer;
mod compare;
pub mod corefile;
mod mutate;

use std::path::Path;

use anyhow::{Result, ensure};
use rmq::post_render::{Config, config::Images};

use crate::process;
use crate::tools::go_oracle::{self, ParsedYaml};
use compare::{PostRenderAttempt, Verdict};
use mutate::Rng;

/// A fixed seed, so that every run tests the same inputs.
const SEED: u64 = 5;
/// The number of inputs per run of the oracle, a Go program that parses YAML as Kubernetes does.
const ORACLE_BATCH_SIZE: usize = 500;

/// Tests a few hundred mutated inputs.
pub fn run() -> Result<()> {
    test_mutated_inputs(400)
}

/// Tests 20,000 mutated inputs.
pub fn run_all() -> Result<()> {
    test_mutated_inputs(20_000)
}

/// Post-renders the seed manifests and `count` mutations of them, with image mirroring and with hardening.
/// Fails if any output is wrong, and prints a minimised input for each kind of failure.
fn test_mutated_inputs(count: usize) -> Result<()> {
    let oracle = go_oracle::build()?;
    let seeds = read_seed_manifests()?;
    let mut rng = Rng::new(SEED);
    let mut inputs: Vec<String> = seeds.clone();
    inputs.extend((0..count).map(|_| mutate::mutated_input(&seeds, &mut rng)));
    let mut edited = 0;
    let mut failed = Vec::new();
    for config in [image_mirror_config(), Config { harden: true, ..Config::default() }] {
        for batch in inputs.chunks(ORACLE_BATCH_SIZE) {
            for (input, verdict) in batch.iter().zip(post_render_and_assess(&oracle, &config, batch)?) {
                match verdict {
                    Verdict::EditedAsPlanned => edited += 1,
                    Verdict::Unchanged => {}
                    Verdict::Failed(reason) => {
                        failed.push(Failure { input: input.clone(), reason, config: config.clone() });
                    }
                }
            }
        }
    }
    println!(
        "    {count} mutated inputs from {} files, in two configurations: {edited} edited, {} wrong (seed {SEED})",
        seeds.len(),
        failed.len()
    );
    print_minimised_failures(&oracle, &failed)?;
    ensure!(
        failed.is_empty(),
        "{} outcomes are wrong with seed {SEED}; minimised inputs are printed above",
        failed.len()
    );
    ensure!(edited > count / 10, "only {edited} were edited: too many inputs are invalid for a meaningful test");
    Ok(())
}

fn image_mirror_config() -> Config {
    let images =
        Images { registry: "mirror.example".to_owned(), pull_secrets: vec!["pull".to_owned()], ..Images::default() };
    Config { images, ..Config::default() }
}

/// Post-renders each input, parses input and output with the Go oracle, and returns one verdict per input.
fn post_render_and_assess(oracle: &Path, config: &Config, inputs: &[String]) -> Result<Vec<Verdict>> {
    let attempts: Vec<PostRenderAttempt> =
        inputs.iter().map(|input| compare::attempt_post_render(config, input)).collect();
    let before: Vec<&str> = inputs.iter().map(String::as_str).collect();
    let after: Vec<&str> = attempts.iter().map(|attempt| attempt.output.as_str()).collect();
    let parsed_inputs: Vec<ParsedYaml> = go_oracle::parse_yaml_streams(oracle, &before)?;
    let parsed_outputs: Vec<ParsedYaml> = go_oracle::parse_yaml_streams(oracle, &after)?;
    let mut verdicts = Vec::new();
    for (index, input) in inputs.iter().enumerate() {
        verdicts.push(compare::assess_output(input, &attempts[index], &parsed_inputs[index], &parsed_outputs[index]));
    }
    Ok(verdicts)
}

/// An input that was post-rendered wrongly with `config`.
struct Failure {
    input: String,
    reason: &'static str,
    config: Config,
}

/// For each failure reason, prints how often it occurred, and a minimised input that causes it.
fn print_minimised_failures(oracle: &Path, failures: &[Failure]) -> Result<()> {
    let mut reasons: Vec<&str> = failures.iter().map(|failure| failure.reason).collect();
    reasons.sort_unstable();
    reasons.dedup();
    for reason in reasons {
        let matching: Vec<&Failure> = failures.iter().filter(|failure| failure.reason == reason).collect();
        eprintln!("    {} times: {reason}", matching.len());
        if let Some(shortest) = matching.iter().min_by_key(|failure| failure.input.len()) {
            let minimised = minimise_failing_input(oracle, &shortest.config, &shortest.input, reason)?;
            eprintln!("    {minimised:?}\n{minimised}");
        }
    }
    Ok(())
}

/// Minimises a failing input by removing lines while it still fails for the same reason.
fn minimise_failing_input(oracle: &Path, config: &Config, input: &str, reason: &str) -> Result<String> {
    let mut smallest = input.to_owned();
    loop {
        let lines: Vec<&str> = smallest.split_inclusive('\n').collect();
        let without_line = |index: usize| format!("{}{}", lines[..index].concat(), lines[index + 1..].concat());
        let smaller: Vec<String> = (0..lines.len()).map(without_line).collect();
        let verdicts = post_render_and_assess(oracle, config, &smaller)?;
        let fails_alike = |verdict: &Verdict| matches!(verdict, Verdict::Failed(cause) if *cause == reason);
        let Some(index) = verdicts.iter().position(fails_alike) else { return Ok(smallest) };
        smallest.clone_from(&smaller[index]);
    }
}

/// Returns the inputs to mutate: a workload in every YAML style, and the output of real charts.
fn read_seed_manifests() -> Result<Vec<String>> {
    let mut seeds = vec![include_str!("forms.yaml").to_owned()];
    let entries = std::fs::read_dir(process::project_root().join("tests/data/streams"))?;
    let mut paths: Vec<_> = entries.map(|entry| Ok(entry?.path())).collect::<Result<_>>()?;
    paths.sort();
    for path in paths.iter().filter(|path| path.extension().is_some_and(|extension| extension == "yaml")) {
        seeds.push(std::fs::read_to_string(path)?);
    }
    Ok(seeds)
}
