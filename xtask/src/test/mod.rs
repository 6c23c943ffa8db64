//! `cargo xtask test` and `cargo xtask prove`: run named steps, continue after failures, and print a summary.

mod rust;
mod steps;
mod summary;
mod workflows;

use std::panic::catch_unwind;
use std::thread::JoinHandle;
use std::time::Instant;

use anyhow::{Result, bail};

use crate::bench::measure::cpu_of_children;
use crate::prerequisites::Needs;
use steps::{STEPS, Step, When};
use summary::{Line, Outcome, Summary};

/// Runs the steps of `cargo xtask test`, or those that the arguments name.
pub fn test(args: &[String]) -> Result<()> {
    run(&[When::Test], args)
}

/// Runs the steps of `cargo xtask prove`, or those that the arguments name.
pub fn prove(args: &[String]) -> Result<()> {
    let (flags, rest): (Vec<String>, Vec<String>) = args.iter().cloned().partition(|arg| arg == "--all");
    let long = if flags.is_empty() { When::ProveInShort } else { When::ProveAll };
    run(&[When::Prove, long], &rest)
}

/// Runs steps and prints the summary.
///
/// A step with unmet prerequisites is skipped. With `CI=true`, a skipped step fails the run.
fn run(usual: &[When], args: &[String]) -> Result<()> {
    if args == ["--list"] {
        list(usual);
        return Ok(());
    }
    let needs = Needs::new();
    // Install all prerequisites before prefetching starts: two processes cannot install packages concurrently.
    let steps: Vec<_> = chosen(usual, args)?.into_iter().map(|step| (step, needs.provide(step.needs).err())).collect();
    let ahead =
        fetch_ahead(steps.iter().filter(|(_, lack)| lack.is_none()).filter_map(|(step, _)| step.ahead).collect());
    let mut summary = Summary::default();
    let count = steps.len();
    for (number, (step, lack)) in steps.into_iter().enumerate() {
        println!("==> [{}/{count}] {}: {}", number + 1, step.name, step.proves);
        summary.lines.push(timed(step.name, || lack.map_or_else(|| attempt(step), Outcome::Skipped))?);
    }
    // Wait for the prefetch thread, which can outlive a step that failed early.
    let _ = ahead.join();
    println!("\n{summary}");
    let strict = std::env::var_os("CI").is_some_and(|value| value == "true");
    if summary.is_success(strict) { Ok(()) } else { bail!("not every step passed") }
}

/// Runs a step, then prints and returns its outcome and duration.
fn timed(name: &'static str, run: impl FnOnce() -> Outcome) -> Result<Line> {
    let (start, cpu) = (Instant::now(), cpu_of_children()?);
    let outcome = run();
    let (seconds, cpu) = (start.elapsed().as_secs_f64(), cpu_of_children()?.saturating_sub(cpu).as_secs_f64());
    let line = Line { name, seconds, cpu, outcome };
    println!("    {}", line.text());
    Ok(line)
}

/// Builds the tools of later steps in the background. Errors are ignored: each step retries and reports its own.
fn fetch_ahead(tasks: Vec<fn() -> Result<()>>) -> JoinHandle<()> {
    std::thread::spawn(move || {
        for task in tasks {
            let _ = task();
        }
    })
}

fn list(usual: &[When]) {
    for step in STEPS {
        let mark = if usual.contains(&step.when) { '*' } else { ' ' };
        println!("{mark} {:<18} {}", step.name, step.proves);
    }
    println!("\n* runs without being named; any other can be named");
}

fn chosen(usual: &[When], names: &[String]) -> Result<Vec<&'static Step>> {
    if let Some(unknown) = names.iter().find(|name| STEPS.iter().all(|step| step.name != name.as_str())) {
        bail!("no step `{unknown}`; `--list` shows them");
    }
    let is_named = |step: &Step| names.iter().any(|name| *name == step.name);
    let is_usual = |step: &Step| names.is_empty() && usual.contains(&step.when);
    Ok(STEPS.iter().filter(|step| is_named(step) || is_usual(step)).collect())
}

fn attempt(step: &Step) -> Outcome {
    match catch_unwind(step.run) {
        Ok(Ok(())) => Outcome::Passed,
        Ok(Err(error)) => {
            eprintln!("    {error:#}");
            Outcome::Failed(format!("{error:#}"))
        }
        Err(_) => Outcome::Failed("the step itself panicked".into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHORT: [When; 2] = [When::Prove, When::ProveInShort];
    const LONG: [When; 2] = [When::Prove, When::ProveAll];

    fn names(usual: &[When], args: &[&str]) -> Result<Vec<&'static str>> {
        let args: Vec<String> = args.iter().map(|arg| (*arg).to_owned()).collect();
        Ok(chosen(usual, &args)?.into_iter().map(|step| step.name).collect())
    }

    #[test]
    fn arguments_choose_the_steps_in_their_own_order() {
        assert_eq!(names(&[When::Test], &["clippy", "fmt"]).unwrap(), ["fmt", "clippy"]);
        assert_eq!(names(&SHORT, &["parity-dist"]).unwrap(), ["parity-dist"]);
        assert!(names(&SHORT, &["clipy"]).unwrap_err().to_string().contains("no step `clipy`"));
    }

    #[test]
    fn every_step_runs_without_being_named() {
        let (test, short, long) =
            (names(&[When::Test], &[]).unwrap(), names(&SHORT, &[]).unwrap(), names(&LONG, &[]).unwrap());
        assert!(short.contains(&"e2e") && !short.contains(&"e2e-all"));
        assert!(long.contains(&"e2e-all") && !long.contains(&"e2e"));
        for step in STEPS {
            assert!([&test, &short, &long].into_iter().any(|run| run.contains(&step.name)), "{}", step.name);
        }
    }

    #[test]
    fn a_step_that_panics_is_a_failed_step() {
        let broken = steps::step("broken", When::Test, "nothing", &[], || panic!("on purpose"));
        assert!(matches!(attempt(&broken), Outcome::Failed(_)));
    }
}
