//! Generates random cases. A given seed yields the same cases on every machine.

mod fault;
mod invocation;
mod object;
mod shape;
mod values;
mod yaml;

use anyhow::{Result, anyhow};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use serde_json::Value;

use super::case::{Case, ExpectedOutcome};

/// The number of random cases that must render successfully.
pub const VALID_CASE_COUNT: usize = 200;
/// The number of random cases that must be rejected.
pub const INVALID_CASE_COUNT: usize = 50;

/// Generates the cases for a seed.
pub fn random_cases(seed: u64) -> Result<Vec<Case>> {
    let mut runner = seeded_runner(seed);
    let mut cases = Vec::new();
    for number in 0..VALID_CASE_COUNT {
        let (invocation, values) = sample(&mut runner, &(invocation::arbitrary_invocation(), valid_values()))?;
        cases.push(invocation.into_case(&values, format!("renders-{number:03}")));
    }
    for number in 0..INVALID_CASE_COUNT {
        let (values, fault) = sample(&mut runner, &(valid_values(), fault::arbitrary_fault()))?;
        let case = Case::from_values(format!("fails-{number:03}"), String::new());
        cases.push(Case { expected_outcome: ExpectedOutcome::Fails, ..fault.apply(case, values) });
    }
    Ok(cases)
}

/// Generates values that render successfully.
fn valid_values() -> impl Strategy<Value = Value> {
    shape::arbitrary_topology().prop_flat_map(|topology| values::arbitrary_values(&topology))
}

fn seeded_runner(seed: u64) -> TestRunner {
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&seed.to_le_bytes());
    TestRunner::new_with_rng(Config::default(), TestRng::from_seed(RngAlgorithm::ChaCha, &bytes))
}

fn sample<S: Strategy>(runner: &mut TestRunner, strategy: &S) -> Result<S::Value> {
    let tree = strategy.new_tree(runner).map_err(|reason| anyhow!("cannot generate a case: {reason}"))?;
    Ok(tree.current())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generation_is_deterministic() {
        let text = |seed| format!("{:?}", random_cases(seed).unwrap());
        assert_eq!(text(7), text(7));
        assert_ne!(text(7), text(8));
    }

    #[test]
    fn generates_enough_distinct_cases() {
        let cases = random_cases(1).unwrap();
        let count = |expected_outcome| cases.iter().filter(|case| case.expected_outcome == expected_outcome).count();
        assert_eq!((count(ExpectedOutcome::Renders), count(ExpectedOutcome::Fails)), (200, 50));
        let calls: std::collections::BTreeSet<String> =
            cases.iter().map(|case| case.web_request().to_string()).collect();
        // A few of the 250 random cases may be identical.
        assert!(calls.len() > 240, "only {} different calls", calls.len());
    }
}
