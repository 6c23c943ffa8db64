//! The Go oracle: a program that wraps the Kubernetes YAML parser and the CoreDNS parser. It produces golden files.

#![expect(clippy::disallowed_methods, reason = "the rule is for the library")]

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use super::go;
use crate::{cache, process};

/// What to do with golden files that differ from the oracle's output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoldenMode {
    /// Report an error.
    Check,
    /// Rewrite the golden files with the oracle's output.
    Bless,
}

/// What Kubernetes parses from multi-document YAML.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ParsedYaml {
    /// The non-null documents before the first error.
    pub documents: Vec<Value>,
    /// True if parsing ended with an error.
    pub is_rejected: bool,
}

/// Builds the oracle, a Go program that wraps the Kubernetes YAML parser and the CoreDNS parser, unless it is cached.
/// Returns its path.
pub fn build() -> Result<PathBuf> {
    let sources = process::project_root().join("tests/tools/go-oracle");
    let read = |name: &str| std::fs::read_to_string(sources.join(name)).with_context(|| format!("cannot read {name}"));
    let cache_key = [read("go.mod")?, read("go.sum")?, read("main.go")?, read("corefile.go")?, go::version()?];
    let dir = cache::get_or_build("go-oracle", &cache_key.each_ref().map(String::as_str), |dir| {
        process::run(
            go::reproducible_command("build").arg("-o").arg(dir.join("go-oracle")).arg(".").current_dir(&sources),
        )
    })?;
    Ok(dir.join("go-oracle"))
}

/// Checks or updates the golden files. Runs the oracle on all test cases and on the output of the YAML writer.
pub fn check_golden_files(mode: GoldenMode) -> Result<()> {
    let oracle = build()?;
    let tests = process::project_root().join("tests");
    let query_yaml_parser = |texts: &[&str]| raw_yaml_results(&oracle, texts);
    let query_corefile_parser =
        |texts: &[&str]| Ok(parse_corefiles(&oracle, texts)?.iter().map(server_block_lines).collect());
    let stale = [
        check_cases(&tests.join("yaml/reading.txt"), query_yaml_parser, mode)?,
        check_writer_output(&oracle, &tests.join("yaml/written"), mode)?,
        check_cases(&tests.join("fuzz/corpus/reader.txt"), query_yaml_parser, mode)?,
        check_cases(&tests.join("corefile/cases.txt"), query_corefile_parser, mode)?,
    ];
    let stale: Vec<String> = stale.concat();
    if !stale.is_empty() {
        bail!("golden files differ from the Go oracle: {}; see `cargo xtask go-oracle --bless`", stale.join(", "));
    }
    Ok(())
}

/// Checks or updates the expected results in a file of test cases. Returns the names of the cases that are stale.
fn check_cases(
    path: &Path,
    query_oracle: impl Fn(&[&str]) -> Result<Vec<Vec<String>>>,
    mode: GoldenMode,
) -> Result<Vec<String>> {
    let mut cases = casebook::read(path)?;
    let results = query_oracle(&cases.iter().map(|case| case.text.as_str()).collect::<Vec<_>>())?;
    let mut stale = Vec::new();
    for (case, result) in cases.iter_mut().zip(results).filter(|(case, result)| case.results != *result) {
        stale.push(case.name.clone());
        case.results = result;
    }
    if mode == GoldenMode::Bless {
        casebook::write(path, &cases)?;
        stale.clear();
    }
    Ok(stale)
}

/// Formats the CoreDNS parser's result for a golden file: one line per server block.
/// If the result is a status string instead, such as for an invalid Corefile, that string is the only line.
fn server_block_lines(result: &Value) -> Vec<String> {
    match result {
        Value::String(status) => vec![status.clone()],
        Value::Array(server_blocks) => server_blocks.iter().map(Value::to_string).collect(),
        _ => Vec::new(),
    }
}

/// Parses each text with the CoreDNS parser.
pub fn parse_corefiles(oracle: &Path, texts: &[&str]) -> Result<Vec<Value>> {
    let results = process::output_with_input(Command::new(oracle).arg("corefile"), serde_json::to_vec(texts)?)?;
    let results: Vec<Value> = serde_json::from_slice(&results)?;
    ensure!(results.len() == texts.len(), "the oracle returned {} results for {} inputs", results.len(), texts.len());
    Ok(results)
}

/// Checks or updates the golden file for the YAML writer's output. Returns its path if it is stale.
fn check_writer_output(oracle: &Path, dir: &Path, mode: GoldenMode) -> Result<Vec<String>> {
    let results = run_oracle(oracle, std::fs::read(dir.join("streams.json"))?)?;
    let path = dir.join("answers.json");
    if mode == GoldenMode::Bless {
        std::fs::write(&path, &results)?;
    }
    let is_current = std::fs::read(&path).is_ok_and(|golden| golden == results);
    Ok(if is_current { Vec::new() } else { vec![path.display().to_string()] })
}

/// Parses each multi-document YAML text with the Kubernetes parser.
pub fn parse_yaml_streams(oracle: &Path, inputs: &[&str]) -> Result<Vec<ParsedYaml>> {
    raw_yaml_results(oracle, inputs)?.iter().map(|lines| parse_result(lines)).collect()
}

/// Returns the oracle's raw output for each input: one line per document, and one for an error.
fn raw_yaml_results(oracle: &Path, inputs: &[&str]) -> Result<Vec<Vec<String>>> {
    let results: Vec<String> = serde_json::from_slice(&run_oracle(oracle, serde_json::to_vec(inputs)?)?)?;
    ensure!(results.len() == inputs.len(), "the oracle returned {} results for {} inputs", results.len(), inputs.len());
    Ok(results.iter().map(|result| result.split_terminator('\n').map(str::to_owned).collect()).collect())
}

/// Parses the oracle's output for one YAML text. Each line is `document JSON`, or else an error.
fn parse_result(lines: &[String]) -> Result<ParsedYaml> {
    let mut parsed = ParsedYaml::default();
    for line in lines {
        match line.strip_prefix("document ") {
            Some(json) => parsed.documents.push(serde_json::from_str(json)?),
            None => parsed.is_rejected = true,
        }
    }
    Ok(parsed)
}

/// Sends a JSON array of inputs to the oracle, and returns the JSON array of its results.
fn run_oracle(oracle: &Path, inputs: Vec<u8>) -> Result<Vec<u8>> {
    process::output_with_input(&mut Command::new(oracle), inputs)
}
