//! Command-line options.

use std::path::PathBuf;

use anyhow::{Context, Result, bail};

use crate::node::NodeMode;

/// The end of the usage message, which follows `e2e [SCENARIO…]`: the flags, and the form of the `change` scenario.
const USAGE_FLAGS: &str =
    "[--all] [--real] [--shard I/N] [--seed N] [--minutes N] [--send-interval MS] [--keep] [--list] [--logs DIR] [--json FILE] [--manifests FILE]… [--commands DIR]
or:    e2e change OLD NEW [--orphan]";

/// The parsed command line.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The names of the scenarios to run. If empty, the default scenarios run.
    pub scenarios: Vec<String>,
    /// `--all`: also run the scenarios that are skipped by default (`RunTier::All`).
    pub all: bool,
    /// Run only a part of the selected scenarios.
    pub shard: Option<Shard>,
    /// Whether to use real or simulated nodes. Naming a scenario that needs real nodes also selects real nodes.
    pub nodes: NodeMode,
    /// Keep the cluster running after the last scenario, until the process is killed.
    pub keep: bool,
    /// List the scenarios (`--list`) or their required tools (`--tools`) instead of running them.
    pub list: Option<ListMode>,
    /// The directory for container logs. By default, logs go to the scratch directory and are kept only on failure.
    pub logs: Option<PathBuf>,
    pub inputs: ScenarioInputs,
    /// The file for the JSON report.
    pub json: Option<PathBuf>,
}

/// `--shard I/N`: every Nth scenario, starting with number I. Slow scenarios are adjacent, so this spreads them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    number: usize,
    count: usize,
}

impl Shard {
    fn parse(text: &str) -> Option<Self> {
        let (number, count) = text.split_once('/')?;
        let (number, count) = (number.parse().ok()?, count.parse().ok()?);
        (1..=count).contains(&number).then_some(Self { number, count })
    }

    pub fn select<T>(self, scenarios: Vec<T>) -> Vec<T> {
        scenarios.into_iter().skip(self.number - 1).step_by(self.count).collect()
    }
}

/// What to list instead of running scenarios.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ListMode {
    Scenarios,
    /// The tools that the scenarios need. `cargo xtask e2e` reads this list.
    Tools,
}

/// Command-line inputs for the `manifests`, `commands` and `change` scenarios, which run only when named.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct ScenarioInputs {
    /// Files for the scenario `manifests`.
    pub manifests: Vec<PathBuf>,
    /// The directory for the scenario `commands`.
    pub commands: Option<PathBuf>,
    /// The old and new values files for the scenario `change`.
    pub change: Option<[PathBuf; 2]>,
    /// What the `change` scenario does if the API server rejects the update of a StatefulSet.
    pub on_rejection: OnRejection,
    /// The seed of the `chaos` scenarios.
    pub seed: Option<u64>,
    /// The duration of `chaos-soak`.
    pub minutes: Option<u64>,
    /// The milliseconds between two sends of each producer in `chaos-soak`, for a slow machine.
    pub send_interval: Option<u64>,
}

/// What to do if the API server rejects the update of a StatefulSet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OnRejection {
    /// Leave the StatefulSet unchanged.
    #[default]
    Keep,
    /// Delete the StatefulSet with `--cascade=orphan` and create it again.
    Orphan,
}

impl Options {
    pub fn parse(arguments: &[String]) -> Result<Self> {
        let mut options = Self::default();
        let mut arguments = arguments.iter();
        while let Some(argument) = arguments.next() {
            let mut next_path =
                || arguments.next().map(PathBuf::from).with_context(|| format!("{argument} takes a path"));
            match argument.as_str() {
                "--all" => options.all = true,
                "--real" => options.nodes = NodeMode::Real,
                "--shard" => {
                    let shard = arguments.next().and_then(|text| Shard::parse(text));
                    options.shard = Some(shard.context("--shard takes I/N, with I from 1 to N")?);
                }
                "--seed" => {
                    let seed = arguments.next().and_then(|text| text.parse().ok());
                    options.inputs.seed = Some(seed.context("--seed takes a whole number")?);
                }
                "--send-interval" => {
                    let millis = arguments.next().and_then(|text| text.parse().ok());
                    options.inputs.send_interval = Some(millis.context("--send-interval takes milliseconds")?);
                }
                "--minutes" => {
                    let minutes = arguments.next().and_then(|text| text.parse().ok());
                    options.inputs.minutes = Some(minutes.context("--minutes takes a whole number")?);
                }
                "--keep" => options.keep = true,
                "--orphan" => options.inputs.on_rejection = OnRejection::Orphan,
                "--list" => options.list = Some(ListMode::Scenarios),
                "--tools" => options.list = Some(ListMode::Tools),
                "--logs" => options.logs = Some(next_path()?),
                "--json" => options.json = Some(next_path()?),
                "--manifests" => options.inputs.manifests.push(next_path()?),
                "--commands" => options.inputs.commands = Some(next_path()?),
                flag if flag.starts_with('-') => {
                    bail!("no flag {flag}; usage: e2e [SCENARIO…] {USAGE_FLAGS}")
                }
                name => {
                    if name == "change" {
                        options.inputs.change = Some([next_path()?, next_path()?]);
                    }
                    options.scenarios.push(name.to_owned());
                }
            }
        }
        Ok(options)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(arguments: &[&str]) -> Result<Options> {
        Options::parse(&arguments.iter().map(|argument| (*argument).to_owned()).collect::<Vec<_>>())
    }

    #[test]
    fn scenario_names_and_flags_can_be_interleaved() {
        let options = parse(&["boot", "--logs", "out", "outside", "--all"]).unwrap();
        assert_eq!(options.scenarios, ["boot", "outside"]);
        assert!(options.all && !options.keep);
        assert_eq!(options.logs, Some(PathBuf::from("out")));
    }

    #[test]
    fn each_scenario_is_in_exactly_one_shard() {
        let select = |shard| parse(&["--shard", shard]).unwrap().shard.unwrap().select(vec![1, 2, 3, 4]);
        assert_eq!(["1/3", "2/3", "3/3"].map(select), [vec![1, 4], vec![2], vec![3]]);
        assert!(["0/3", "4/3", "1/0", "1"].iter().all(|shard| parse(&["--shard", shard]).is_err()));
    }

    #[test]
    fn change_scenario_requires_two_paths() {
        let options = parse(&["change", "old.yaml", "new.yaml", "boot"]).unwrap();
        assert_eq!(options.scenarios, ["change", "boot"]);
        assert_eq!(options.inputs.change, Some(["old.yaml", "new.yaml"].map(PathBuf::from)));
        assert_eq!(options.inputs.on_rejection, OnRejection::Keep);
        assert_eq!(parse(&["change", "a", "b", "--orphan"]).unwrap().inputs.on_rejection, OnRejection::Orphan);
        assert!(parse(&["change", "old.yaml"]).unwrap_err().to_string().contains("change takes a path"));
    }

    #[test]
    fn unknown_flags_and_missing_paths_are_rejected() {
        assert!(parse(&["--everything"]).unwrap_err().to_string().contains("no flag --everything"));
        assert!(parse(&["--json"]).unwrap_err().to_string().contains("--json takes a path"));
    }
}
