//! Command-line options.

use std::path::PathBuf;
use std::str::FromStr;

use anyhow::{Context, Result, bail, ensure};

use crate::node::NodeMode;
use crate::scenario::Level;

/// The parsed command line. docs/contributing/e2e.md describes the flags.
#[derive(Debug, Default)]
pub struct Options {
    /// The names of scenarios and claims.
    pub names: Vec<String>,
    pub level: Option<Level>,
    pub skip: Vec<String>,
    /// Run only the scenarios whose proof is not current.
    pub stale: bool,
    /// Run the stalest scenarios for about this many minutes.
    pub oldest: Option<u64>,
    pub shard: Option<Shard>,
    /// Select only the scenarios for these nodes. Real nodes also run any scenario that is named.
    pub nodes: Option<NodeMode>,
    /// Select from the benchmarks. `cargo xtask bench` passes this.
    pub bench: bool,
    /// One line of [`Query::Batches`], which replaces the selection. `cargo xtask e2e` passes this.
    pub batch: Option<String>,
    /// Keep the cluster running after the last scenario, until the process is killed.
    pub keep: bool,
    pub query: Option<Query>,
    /// The directory for container logs. By default, logs go to the scratch directory and are kept only on failure.
    pub logs: Option<PathBuf>,
    pub inputs: ScenarioInputs,
    /// The file for the JSON report.
    pub json: Option<PathBuf>,
}

/// `--shard I/N`: part I of N.
#[derive(Clone, Copy, Debug)]
pub struct Shard {
    pub number: usize,
    pub count: usize,
}

impl FromStr for Shard {
    type Err = anyhow::Error;

    fn from_str(text: &str) -> Result<Self> {
        let (number, count) = text.split_once('/').context("no slash")?;
        let (number, count) = (number.parse()?, count.parse()?);
        ensure!((1..=count).contains(&number));
        Ok(Self { number, count })
    }
}

/// What to print about the selected scenarios, instead of running them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Query {
    List,
    /// An error unless each has a current proof. `cargo xtask release` asks this.
    Check,
    /// The scenarios of each testbed, one line each. `cargo xtask e2e` asks this.
    Batches,
    /// The required tools. `cargo xtask e2e` asks this.
    Tools,
}

/// The flags that change what a scenario does.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct ScenarioInputs {
    /// Files for the scenario `manifests`.
    pub manifests: Vec<PathBuf>,
    /// The directory for the scenario `commands`.
    pub commands: Option<PathBuf>,
    /// Whether `apply` and `fragments` run every case instead of a sample.
    pub exhaustive: bool,
    /// The RocketMQ version of `acl-matrix` and `forwarding`.
    pub rocketmq: Option<String>,
    /// The seed of the `chaos` scenarios.
    pub seed: Option<u64>,
    /// The duration of `chaos-soak`.
    pub minutes: Option<u64>,
    /// The milliseconds between two sends of each producer in `chaos-soak`, for a slow machine.
    pub send_interval: Option<u64>,
}

impl Options {
    pub fn parse(arguments: &[String]) -> Result<Self> {
        let mut options = Self::default();
        let rest = &mut arguments.iter();
        while let Some(flag) = rest.next() {
            match flag.as_str() {
                "--all" => options.level = Some(Level::Full),
                "--level" => {
                    options.level = Some(match rest.next().map(String::as_str) {
                        Some("push") => Level::Push,
                        Some("core") => Level::Core,
                        Some("full") => Level::Full,
                        _ => bail!("--level takes push, core or full"),
                    });
                }
                "--skip" => options.skip.push(value(flag, rest, "a scenario")?),
                "--stale" => options.stale = true,
                "--oldest" => options.oldest = Some(value(flag, rest, "minutes")?),
                "--shard" => options.shard = Some(value(flag, rest, "I/N, with I from 1 to N")?),
                "--real" => options.nodes = Some(NodeMode::Real),
                "--simulated" => options.nodes = Some(NodeMode::Simulated),
                "--bench" => options.bench = true,
                "--batch" => options.batch = Some(value(flag, rest, "scenarios")?),
                "--keep" => options.keep = true,
                "--list" => options.query = Some(Query::List),
                "--check" => options.query = Some(Query::Check),
                "--batches" => options.query = Some(Query::Batches),
                "--tools" => options.query = Some(Query::Tools),
                "--logs" => options.logs = Some(value(flag, rest, "a path")?),
                "--json" => options.json = Some(value(flag, rest, "a path")?),
                "--manifests" => options.inputs.manifests.push(value(flag, rest, "a path")?),
                "--commands" => options.inputs.commands = Some(value(flag, rest, "a path")?),
                "--exhaustive" => options.inputs.exhaustive = true,
                "--rocketmq" => options.inputs.rocketmq = Some(value(flag, rest, "a version")?),
                "--seed" => options.inputs.seed = Some(value(flag, rest, "a whole number")?),
                "--send-interval" => options.inputs.send_interval = Some(value(flag, rest, "milliseconds")?),
                "--minutes" => options.inputs.minutes = Some(value(flag, rest, "a whole number")?),
                _ if flag.starts_with('-') => bail!("unknown flag {flag}; `cargo xtask help` lists the flags"),
                name => options.names.push(name.to_owned()),
            }
        }
        if options.query == Some(Query::List) && options.names.is_empty() {
            options.level.get_or_insert(if options.oldest.is_some() { Level::Full } else { Level::Named });
        }
        Ok(options)
    }

    /// Fails with the reason if the flags or the environment keep a run out of the record of proof.
    pub fn ensure_recordable(&self, is_set: impl Fn(&str) -> bool) -> Result<()> {
        ensure!(!self.bench, "benchmarks have no rows");
        ensure!(self.inputs == ScenarioInputs::default(), "a flag changes the scenarios' inputs");
        for variable in ["CI", "RMQ_BUDGETS", "RMQ_E2E_FROM", "RMQ_E2E_MUTANT", "RMQ_E2E_WITHOUT"] {
            ensure!(!is_set(variable), "{variable} is set");
        }
        Ok(())
    }
}

/// Parses the argument after `flag`.
fn value<T: FromStr>(flag: &str, rest: &mut std::slice::Iter<String>, expected: &str) -> Result<T> {
    rest.next().and_then(|text| text.parse().ok()).with_context(|| format!("{flag} takes {expected}"))
}

#[cfg(test)]
pub mod tests {
    use super::*;

    pub fn parse(arguments: &str) -> Result<Options> {
        Options::parse(&arguments.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn invalid_flags_are_named() {
        for arguments in ["--everything", "--json", "--level named", "--shard 0/3", "--shard 4/3", "--shard 1"] {
            let error = parse(arguments).unwrap_err().to_string();
            assert!(error.contains(arguments.split(' ').next().unwrap()), "{error}");
        }
    }

    #[test]
    fn only_default_inputs_outside_ci_are_recorded() {
        let is_recorded = |arguments, set| parse(arguments).unwrap().ensure_recordable(|name| name == set).is_ok();
        assert!(is_recorded("boot --logs out --oldest 5", ""));
        assert!(!is_recorded("--minutes 1", "") && !is_recorded("--seed 2", "") && !is_recorded("--bench", ""));
        assert!(!is_recorded("", "CI") && !is_recorded("", "RMQ_E2E_MUTANT"));
    }
}
